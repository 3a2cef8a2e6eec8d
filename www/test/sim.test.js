// `raft-playground/sim`, as it is built.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { Playground, protocols } from '../../dist/raft.js';
import { createCluster } from '../../dist/sim.js';

async function withLeader(settings) {
  const cluster = await createCluster(settings);
  cluster.runUntil('leader');
  return cluster;
}

test('each queued request gets its own result, in every protocol, despite traffic and retries', async () => {
  await createCluster();
  for (const { protocol } of protocols()) {
    // Some of the other protocols apply a retried put twice.
    const loss = protocol === 'raft' ? '20%' : '0%';
    const { submit, apply, tick, free } = await createCluster({ protocol, traffic: true, 'network.loss': loss });
    tick('1s');
    const ask = (operation, key, value) => submit({ client: 'c1', operation, key, value });
    const requests = [ask('get', 'x'), ask('put', 'x', 'OK'), ask('put', 'x', '2')];
    apply('put c1 y 3');
    assert.equal(submit('c1', 'get', 'y'), undefined);
    requests.push(ask('get', 'x'), ask('get', 'y'), ask('delete', 'x'));
    requests.push(submit({ client: 'c2', operation: 'delete', key: 'z' }));
    assert.deepEqual(requests[0], { client: 'c1', operation: 'get', key: 'x', submitted: 1e6, done: false });
    tick('30s');
    free();
    assert.ok(requests.every(({ done, submitted, answered }) => done && answered > submitted));
    const results = requests.map(({ ok, value, error }) => (ok ? value : error));
    const afterSecondPut = protocol === 'eventual' ? [undefined, '2'] : ['key-exists', 'OK'];
    assert.deepEqual(results, ['key-not-found', undefined, ...afterSecondPut, '3', undefined, 'key-not-found']);
  }
});

test('a response also arrives through step and apply', async () => {
  const cluster = await withLeader({ protocol: 'single_server' });
  for (const deliver of [() => cluster.step(), (id) => cluster.apply(`deliver ${id}`)]) {
    const request = cluster.submit({ client: 'c1', operation: 'get', key: 'a' });
    const response = () => cluster.view().messages.find(({ to }) => to === 'c1');
    cluster.runUntil(response);
    assert.equal(request.done, false);
    deliver(response().id);
    assert.deepEqual([request.answer, request.answered], ['key not found: a', cluster.view().now]);
  }
});

test('after a fault there is no leader until a successor is elected, for 100 seeds', async () => {
  for (let seed = 1; seed <= 100; seed += 1) {
    for (const fault of ['isolate', 'crash', 'pause']) {
      const cluster = await withLeader({ seed, num_nodes: 3 });
      const old = cluster.leader();
      cluster.apply(`${fault} leader`);
      assert.equal(cluster.leader(), undefined);
      for (const condition of ['no leader', `not leader ${old.id}`]) assert.equal(cluster.runUntil(condition), 0);
      assert.ok(cluster.runUntil('leader') > 0);
      assert.notEqual(cluster.leader().id, old.id);
      cluster.free();
    }
  }
});

test('a replaced leader does not count when it is connected again', async () => {
  await createCluster();
  const settingsOf = { raft: {}, multi_paxos: { num_leaders: 2 }, viewstamped: {} };
  for (const { protocol } of protocols().filter((card) => card.protocol in settingsOf)) {
    const cluster = await withLeader({ protocol, ...settingsOf[protocol] });
    const { id, node } = cluster.leader();
    cluster.apply(`pause ${id}`);
    cluster.apply(`isolate ${id}`);
    cluster.runUntil('leader');
    for (const step of ['crash leader', 'heal', `resume ${id}`]) cluster.apply(step);
    assert.equal(cluster.runUntil(`role ${id} = ${node.role}`), 0);
    assert.equal(cluster.leader(), undefined);
  }
});

test('runUntil throws at its limit, and the cluster can continue', async () => {
  const cluster = await createCluster();
  assert.throws(() => cluster.runUntil('leader', '10ms'), { kind: 'limit-reached', message: /10ms: no node leads/ });
  assert.equal(cluster.runUntil('commit leader >= 1'), cluster.view().now - 10_000);
  assert.throws(() => cluster.runUntil(() => false), { kind: 'limit-reached', values: { limit: 60e6 } });
});

test('tick and runUntil stop at the first violation, like the wasm', async () => {
  const settings = { num_nodes: 5, bug: 'ignore_voted_for' };
  const clusters = [await createCluster(settings), await createCluster(settings), new Playground(settings)];
  for (const cluster of clusters) for (const id of ['n1', 'n2']) cluster.apply(`timeout ${id}`);
  const [waiting, ticking, core] = clusters;
  assert.throws(() => waiting.runUntil('committed 9'), { kind: 'violation' });
  assert.equal(ticking.tick('1s'), core.tick(1e6));
  assert.deepEqual(waiting.view(), core.view());
  assert.equal(ticking.tick('250000'), core.tick(250_000));
  assert.deepEqual(ticking.view(), core.view());
});

test('events are the same however rarely they are read, even if one step overflows the log', async () => {
  async function readEvents(interval) {
    const cluster = await createCluster({ num_nodes: 3, traffic: true });
    const batches = [];
    for (const step of ['pause n3', 'crash n3', 'restart n3']) {
      cluster.apply(step);
      for (let time = 0; time < 40e6; time += interval) {
        cluster.tick(interval);
        batches.push(cluster.events());
      }
    }
    assert.deepEqual(cluster.events(), []);
    assert.equal(batches.flat().length, cluster.view().event_count);
    return batches.flat();
  }
  const events = await readEvents(40e6);
  assert.ok(events.filter(({ kind, at }) => kind === 'message-lost' && at === 40e6).length > 500);
  assert.ok(events.every(({ number }, index) => number === index + 1));
  assert.deepEqual(events, await readEvents(100_000));
});

test('an invalid call says what is wrong, and changes nothing', async () => {
  const cluster = await createCluster();
  const before = cluster.view();
  const get = { client: 'c1', operation: 'get', key: 'a' };
  for (const [method, argument, message] of [
    ['submit', { ...get, node: 'n2' }, /unknown request field `node`/],
    ['submit', { ...get, value: 'n2' }, /only to a put/],
    ['submit', { ...get, client: undefined }, /no `client`/],
    ['tick', 'soon', /soon/],
    ['tick', { limit: '5s' }, /invalid duration/],
    ['tick', '3601s', /at most/],
    ['runUntil', 'leader crash n1', /unexpected `crash n1`/],
    ['runUntil', 'leader n9', /no n9/],
    ['runUntil', 'role n1 = king', /king/],
    ['runUntil', '', /condition/],
    ['runUntil', false, /invalid condition/],
    ['runUntil', () => cluster.leader, /returned a function/],
    ['runUntil', async () => false, /promise/],
  ]) {
    assert.throws(() => cluster[method](argument), message);
  }
  assert.deepEqual(cluster.view(), before);

  const { free, ...methods } = cluster;
  free();
  free();
  for (const method of Object.values(methods)) assert.throws(method, /after free\(\)/);
});

test('the error for an invalid setting names it', async () => {
  await createCluster();
  const general = ['protocol', 'seed', 'traffic', 'requests_per_client', 'deletes', 'overwrite', 'preset', 'bug'];
  const inTables = ['network.latency', 'network.loss', 'disk.all', 'clocks.n1', 'clocks.n9', 'given.n1.log'];
  for (const { protocol, counts } of protocols()) {
    const options = new Playground({ protocol }).options();
    for (const name of [...general, ...inTables, ...[...counts, ...options].map(({ name }) => name)]) {
      await assert.rejects(createCluster({ protocol, seed: 3, [name]: 'much' }), {
        message: new RegExp(`\`${name}[\` ]`),
      });
    }
  }
  await assert.rejects(createCluster({ seed: 3, heartbeat: 50000 }), { message: /^`heartbeat`: .*50000/ });
  await assert.rejects(createCluster({ 'clocks.n5': '+5%', seed: 3, num_nodes: 3 }), {
    message: '`clocks.n5` with `num_nodes`: there is no n5: expected n1 to n3',
  });
  await assert.rejects(createCluster({ num_nodes: 10 }), { message: /^`num_nodes = 10` is out of range/ });
});

test('an ignored argument or a likely typo gets one warning', async (context) => {
  const { mock } = context.mock.method(console, 'warn', () => {});
  const cluster = await createCluster();
  for (const value of [undefined, null, '']) cluster.submit('c1', 'get', 'a', value, 'n3');
  for (const traffic of [true, false]) await createCluster({ requests_per_client: 2, traffic });
  assert.equal(mock.callCount(), 0);
  for (const call of [
    () => cluster.submit('c1', 'get', 'a', 'n3'),
    () => cluster.submit('c1', 'delete', 'a', 'n3'),
    () => cluster.submit('c1', 'get', 'a', undefined, 'n3', 'index'),
    () => cluster.step(10),
    () => cluster.tick(5, 'ms'),
    () => cluster.apply('heal', 'n1'),
    () => cluster.view(1, 5),
    () => cluster.why('leader', 'n1'),
    () => cluster.apply('delete n1--n2'),
    () => cluster.runUntil('leader', '5m'),
    () => createCluster({ session_timeout: '300m' }),
    () => createCluster({ requests_per_client: 2 }),
    () => createCluster({}, 7),
    () => createCluster({}, { url: 'other.wasm' }),
    () => createCluster(new Map([['seed', 7]])),
    () => createCluster({}, { wasmUrl: 'other.wasm' }),
  ]) {
    mock.resetCalls();
    await call();
    await call();
    assert.equal(mock.callCount(), 1, String(call));
  }
});

test('a request can go to `leader`, and is no condition itself', async () => {
  const cluster = await withLeader();
  const fields = { client: 'c1', operation: 'get', key: 'a', to: 'leader' };
  const request = cluster.submit(fields);
  assert.equal(cluster.view().messages.find(({ from }) => from === 'c1').to, cluster.leader().id);
  assert.throws(() => cluster.runUntil(() => request), /request\.done/);
  cluster.apply('isolate leader');
  assert.throws(() => cluster.submit(fields), { kind: 'no-leader', values: {} });
});

test('the documented formula keeps messages on their path, and stops a lost one', async () => {
  const [, formula] = /const progress = (.*);/.exec(readFileSync('docs/sim/reference.md', 'utf8'));
  const progress = new Function('{ sent, arrives, lost }', 'now', `return ${formula}`);
  const cluster = await withLeader({ 'network.loss': '30%' });
  cluster.apply('pause follower');
  const has = (field) => cluster.view().messages.some((message) => message[field]);
  cluster.runUntil(() => has('lost') && has('held'));
  cluster.tick('30ms');
  const { now, messages } = cluster.view();
  for (const message of messages) {
    assert.ok(progress(message, now) >= 0 && progress(message, now) <= 1);
    if (message.lost) assert.equal(progress(message, now), progress(message, message.lost));
  }
});

test('a bundle that misses the wasm points to wasmUrl, and then loads it from there', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'sim-'));
  context.after(() => rmSync(folder, { recursive: true }));
  const contents = `import { createCluster } from './dist/sim.js';
    await createCluster().catch((error) => console.log(error.message));
    console.log((await createCluster({}, { wasmUrl: process.argv[2] })).step());`;
  const outfile = join(folder, 'bundle.mjs');
  await build({ stdin: { contents, resolveDir: '.' }, bundle: true, format: 'esm', outfile });
  for (const wasmUrl of ['dist/raft_bg.wasm', pathToFileURL('dist/raft_bg.wasm').href]) {
    const output = execFileSync(process.execPath, [outfile, wasmUrl], { encoding: 'utf8' });
    assert.match(output, /^cannot load raft_bg.wasm .*wasmUrl.*\ntrue\n$/);
  }
});
