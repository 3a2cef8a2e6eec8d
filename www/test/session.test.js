// Session, player and app together: most tests use the real simulation, those about panics and violations a fake one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { actionWithKey } from '../core/session/menus.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { parseOptions } from '../core/session/url-options.js';
import { formatReport } from '../core/dialogs/failure.js';
import { findLeader } from '../core/model/selectors.js';
import { createFakeWasm } from './fake-wasm.js';
import { wasm } from './packages.js';

function createApp(settings = {}, exported = wasm) {
  const session = new Session(exported, settings);
  return new App(session, new SessionPlayer(session));
}

/** Plays frame by frame at the speed of real time. */
function play({ player, session }, millis) {
  player.clock.speed = 1;
  player.clock.isPlaying = true;
  player.tick(0);
  for (let wall = 16; wall <= millis; wall += 16) player.tick(wall);
  session.runUntil(player.now);
}

test('a run opens ten milliseconds before its first event', () => {
  const { session, player } = createApp();
  assert.equal(session.view.steps, 0);
  assert.ok(session.view.due !== undefined && session.view.due - player.now <= 10_000);
});

test('at the first speed, a leader is visible two seconds after the page has opened', () => {
  const { session, player } = createApp(parseOptions(() => null, wasm, []).settings);
  for (let wall = 0; wall <= 2000; wall += 16) player.tick(wall);
  assert.ok(findLeader(session.view));
});

test('the cluster elects a leader and answers a request', () => {
  const app = createApp();
  play(app, 500);
  assert.ok(findLeader(app.session.view));
  assert.equal(app.submit({ client: 'c1', operation: 'put', key: 'a', value: 'val_1' }), true);
  play(app, 500);
  assert.equal(app.session.view.clients[0].last?.answer, 'OK');
});

test('the frame rate does not change a run', () => {
  const hashes = [5, 40].map((frame) => {
    const { player, session } = createApp();
    player.clock.speed = 1;
    player.tick(0);
    for (let wall = frame; wall <= 1000; wall += frame) player.tick(wall);
    session.runUntil(player.now);
    return [session.view.now, session.view.hash];
  });
  assert.deepEqual(hashes[0], hashes[1]);
});

test('if the simulation is too slow, the clock waits for it', async () => {
  const app = createApp({ num_nodes: 9, heartbeat: '1ms', election: '10ms..20ms' });
  const { player, session } = app;
  player.clock.speed = 1000;
  player.tick(0);
  player.tick(100);
  const { now, steps } = session.view;
  assert.ok(steps > 0 && now < 100_000_000, `${now} after ${steps} events`);
  assert.ok(player.now - now < 1);
  assert.equal(session.apply('latency all 10s'), undefined);
  // So many messages are in flight then that the simulation refuses.
  assert.equal(await app.seekTime(3_000_000_000), false);
  assert.notEqual(app.feedback('caption'), '');
  assert.deepEqual([session.view.now, session.view.steps], [now, steps + 1]);
});

test('a frame without events does not call the simulation', () => {
  const { player, session } = createApp();
  const { view } = session;
  player.clock.speed = 0.001;
  for (let wall = 0; wall < 1000; wall += 16) player.tick(wall);
  assert.equal(session.view, view);
});

test('the next event is one step, and pauses', () => {
  const { player, session } = createApp();
  for (let steps = 1; steps <= 20; steps += 1) {
    assert.equal(player.nextEvent(), undefined);
    assert.equal(session.view.steps, steps);
  }
  assert.equal(player.isPlaying, false);
});

test('skipping details ends at another event', () => {
  const { player, session } = createApp();
  assert.equal(player.skipDetails(), undefined);
  assert.ok(session.events.some(({ weight }) => weight !== 'detail'));
});

test('a refused step changes nothing, and its error appears at the place that asked', () => {
  const app = createApp();
  const { hash } = app.session.view;
  assert.equal(app.apply('inspector', 'crash n99'), false);
  assert.match(app.feedback('inspector'), /n99/);
  assert.equal(app.feedback('caption'), '');
  assert.equal(app.session.view.hash, hash);
  assert.equal(app.apply('inspector', 'crash n1'), true);
  assert.equal(app.feedback('inspector'), '');
});

test('an action updates the page once', async () => {
  const app = createApp();
  let updates = 0;
  app.subscribe(() => (updates += 1));
  app.select({ kind: 'node', id: 'n1' });
  app.apply('inspector', 'crash n1', 'restart n1');
  assert.equal(updates, 0);
  await new Promise((done) => setTimeout(done, 5));
  assert.equal(updates, 1);
});

test('wrong settings are an error, and the run continues', async () => {
  const app = createApp();
  const { runId, view } = app.session;
  for (const settings of [{ seed: 'banana' }, { num_nodes: 0 }, { num_nodes: 2.5 }, { protocol: 'none' }]) {
    assert.equal(await app.start(settings), false);
    assert.match(app.feedback('header'), /^(?!Error).{15,}/);
  }
  assert.equal(app.session.runId, runId);
  assert.equal(app.session.view, view);
});

test('a first run with wrong settings uses the defaults', () => {
  const session = new Session(wasm, { seed: '99999999999999999999999' });
  assert.match(String(session.settingsError), /seed/);
  assert.equal(session.runId, 1);
});

test('commands act on the leader and on the selected node', () => {
  const app = createApp();
  play(app, 500);
  const { session } = app;
  const leader = findLeader(session.view)?.id;
  app.run('crash-leader');
  assert.equal(session.view.nodes.find((card) => card.id === leader)?.up, false);
  app.run('recover-all');
  assert.ok(session.view.nodes.every((card) => card.up));
  app.run('crash-node');
  assert.match(app.feedback('caption'), /First select the server/);
  app.run('select-node', '2');
  const press = (key) => app.apply('caption', String(actionWithKey(app, key)?.step));
  press('x');
  assert.equal(session.view.nodes[1].up, false);
  press('x');
  assert.equal(session.view.nodes[1].up, true);
  press('p');
  assert.equal(session.view.nodes[1].isolated, true);
  press('p');
  assert.equal(session.view.nodes[1].isolated, false);
  app.run('select-node', '9');
  assert.match(app.feedback('caption'), /no server 9/);
});

test('each protocol runs and answers', () => {
  for (const { protocol, title } of wasm.protocols()) {
    const app = createApp({ protocol });
    play(app, 1000);
    app.submit({ client: 'c1', operation: 'put', key: 'a', value: 'val_1' });
    play(app, 2000);
    assert.equal(app.session.view.clients[0].last?.answer, 'OK', title);
    assert.equal(app.session.vocabulary.protocol, protocol);
  }
});

test('the memory of old runs is freed', async () => {
  const { wasm, countRuns } = createFakeWasm();
  const app = createApp({}, wasm);
  for (let i = 0; i < 5; i += 1) await app.start({});
  await new Promise((done) => setTimeout(done));
  assert.equal(countRuns(), 1);
  app.session.close();
  assert.equal(countRuns(), 0);
});

test('after a panic there is a report, and another run can start', async () => {
  const app = createApp({ seed: '7' }, createFakeWasm().wasm);
  app.apply('caption', 'crash n1');
  app.apply('caption', 'nonsense');
  play(app, 25);
  app.apply('caption', 'panic');
  const { failure } = app.session;
  assert.ok(failure);
  assert.deepEqual(
    failure.steps.map(({ text }) => text),
    ['crash n1', 'panic'],
  );
  for (const part of [/unreachable/, /seed=7/, /crash n1/, /panic/]) assert.match(formatReport(failure), part);
  assert.equal(app.apply('caption', 'crash n2'), true, 'the dead simulation is not called');
  assert.equal(await app.start({ seed: '7' }), true);
  assert.equal(app.session.failure, undefined);
});

test('each way in which an action can end has its own result, and the public methods convert it', async () => {
  const session = new Session(wasm, {});
  const actions = Session.withResults(session);
  const replaced = [actions.start({}), session.open('seed = 2')];
  assert.deepEqual(await actions.start({}), { status: 'done' });
  assert.deepEqual(await Promise.all(replaced), [{ status: 'cancelled' }, '']);

  const refusal = await actions.open({ run: { text: 'num_nodes = 99' } });
  assert.deepEqual(refusal, { status: 'refused', message: await session.open('num_nodes = 99') });

  for (const { id } of session.view.nodes) session.apply(`crash ${id}`);
  assert.deepEqual(await actions.travel('event'), { status: 'no-such-moment' });
  assert.equal(await session.travel('event'), '');
  assert.equal(await session.travel('event', 0, 'No more events.'), 'No more events.');

  const panicked = new Session(createFakeWasm().wasm, {});
  assert.equal(panicked.apply('panic'), undefined);
  assert.deepEqual(await Session.withResults(panicked).travel('event'), { status: 'stopped' });
  assert.equal(await panicked.travel('event'), undefined);
});

test('the report has exact moments and a command that repeats the run', () => {
  class Fragile extends wasm.Playground {
    apply(step) {
      if (step === 'panic') throw new WebAssembly.RuntimeError('unreachable');
      super.apply(step);
    }
  }
  const app = createApp({ seed: '1', num_nodes: 5 }, { ...wasm, Playground: Fragile });
  app.apply('caption', 'align');
  // Five timers are due at the same time. The crash comes after the fourth.
  for (let events = 0; events < 4; events += 1) app.run('next-event');
  app.apply('caption', 'crash n5');
  app.submit({ client: 'c1', operation: 'put', key: 'a', value: "it's" });
  const { now, steps } = app.session.view;
  assert.match(app.session.script(), /^at [\d.]+ms#5 crash n5$/m);
  app.apply('caption', 'panic');
  assert.ok(app.session.failure);
  const lines = formatReport(app.session.failure).split('\n');
  assert.ok(lines.includes(`  ${now}us#5 crash n5`));
  const command = lines.find((line) => line.includes('cargo')) ?? '';
  assert.ok(command.includes(`--set seed=1 --set num_nodes=5 --for ${now + 1_000_000}us`), command);
  assert.ok(command.endsWith(` '${now}us#5 crash n5' '${now}us put c1 a it'\\''s' '${now}us panic'`), command);
  assert.ok(steps > 5);
});

test('a violation pauses once, and another run plays on', async () => {
  const app = createApp({}, createFakeWasm().wasm);
  play(app, 50);
  app.apply('caption', 'violate');
  play(app, 16);
  assert.equal(app.player.isPlaying, false);
  app.run('play');
  play(app, 100);
  assert.equal(app.player.isPlaying, true);
  await app.start({});
  play(app, 50);
  assert.equal(app.player.isPlaying, true);
  assert.equal(app.session.view.violation, undefined);
});

test('time travel restores the run and its events', () => {
  const app = createApp({ seed: 3 });
  const { session, player } = app;
  play(app, 600);
  const { steps, hash } = session.view;
  app.run('previous-event');
  assert.equal(session.view.steps, steps - 1);
  app.run('previous-key-event');
  assert.ok(session.view.steps < steps);
  assert.ok((session.events.at(-1)?.number ?? 0) <= session.view.event_count);
  assert.equal(session.seekStep(steps), undefined);
  assert.equal(session.view.hash, hash);
  player.toggleBackwards();
  player.clock.speed = 10;
  for (let wall = 0; player.isPlaying; wall += 16) player.tick(wall);
  assert.deepEqual([session.view.steps, player.now], [0, 0]);
});

test('a change in the past starts a branch, and undo and redo work', () => {
  const app = createApp({ seed: 3 });
  const { session } = app;
  play(app, 600);
  assert.equal(app.apply('caption', 'crash n1'), true);
  app.run('undo');
  assert.deepEqual([session.view.nodes[0].up, session.view.timeline.redo], [true, true]);
  app.run('undo');
  assert.notEqual(app.feedback('caption'), '', 'nothing is left to undo');
  app.run('redo');
  assert.equal(session.view.nodes[0].up, false);
  assert.equal(app.seekTime(200_000), true);
  assert.equal(app.apply('caption', 'crash n2'), true);
  assert.deepEqual(
    session.branches().map(({ current }) => current),
    [false, true],
  );
  assert.match(session.deleteBranch(session.view.timeline.branch), /cannot delete the current branch/);
});

test('a run that cannot be imported as a branch does not keep out the runs after it', async () => {
  const session = new Session(wasm, {});
  const good = new Session(wasm, {});
  good.apply('crash n1');
  const error = await session.importBranches([
    { name: 'unreadable', text: 'script = "explode n1"' },
    { name: 'other cluster', text: 'num_nodes = 3' },
    { name: 'good', text: good.script() },
  ]);
  assert.match(String(error), /explode/);
  assert.equal(session.branches().at(-1)?.name, 'good');
});

test('the script of a scenario plays line by line', async () => {
  const app = createApp();
  const { session, player } = app;
  assert.equal(await app.open('open', "script = '''\ntimeout n1\nat 2s crash n1\n'''"), true);
  assert.deepEqual([session.view.steps, session.scriptPosition.by_hand], [0, true]);
  play(app, 1000);
  assert.equal(session.scriptPosition.next, 1);
  assert.ok(session.view.now < 2_000_000);
  play(app, 2000);
  assert.equal(session.view.nodes[0].up, false);
  assert.equal(session.scriptPosition.next, 2);
  assert.match(session.script(), /at 2s crash n1/);
  assert.equal(await app.open('open', 'num_nodes = 99'), false);
  assert.match(app.feedback('open'), /99/);
  assert.equal(session.view.nodes[0].up, false, 'the run continues');
  player.pause();
});
