// A program for `raft-playground/sim` of this release. It gets the module.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

async function failOver(createCluster) {
  const cluster = await createCluster({ num_nodes: 3, seed: 7 });
  assert.equal(cluster.leader(), undefined);
  assert.equal(cluster.runUntil('leader'), cluster.view().now);
  const first = cluster.leader().id;
  assert.ok(cluster.events().some(({ kind, who }) => kind === 'elected' && who === first));
  assert.deepEqual(cluster.events(), []);

  // The request gets its result in place.
  const submitted = cluster.view().now;
  const write = cluster.submit({ client: 'c1', operation: 'put', key: 'a', value: '1', to: 'leader' });
  assert.deepEqual([write.done, write.ok, write.submitted], [false, undefined, submitted]);
  assert.ok(cluster.tick('500ms') > 0);
  assert.equal(cluster.view().now, submitted + 500_000);
  assert.deepEqual([write.done, write.ok, write.answered > submitted], [true, true, true]);

  // An isolated leader doesn't count, although it still believes that it leads.
  cluster.apply('isolate leader');
  assert.equal(cluster.leader(), undefined);
  assert.throws(() => cluster.runUntil('leader', 1000), { kind: 'limit-reached' });
  assert.ok(cluster.runUntil('leader', '5s') > 0);
  assert.notEqual(cluster.leader().id, first);

  const read = cluster.submit({ client: 'c1', operation: 'get', key: 'a', by: 'index' });
  const secondWrite = cluster.submit({ client: 'c1', operation: 'put', key: 'a', value: '2' });
  cluster.runUntil(() => secondWrite.done);
  assert.deepEqual([read.done, read.ok, read.value], [true, true, '1']);
  assert.deepEqual([secondWrite.ok, secondWrite.error], [false, 'key-exists']);
  assert.throws(() => cluster.tick('soon'));
  cluster.free();
}

async function stopAtViolation(createCluster) {
  const cluster = await createCluster({ num_nodes: 3, bug: 'ignore_voted_for' });
  for (const step of ['timeout n1', 'timeout n2']) cluster.apply(step);
  assert.throws(() => cluster.runUntil(() => false, '1s'), { kind: 'violation' });
  assert.ok(cluster.view().violation);
  cluster.free();
}

/** Only the first call loads the wasm, so this needs a process of its own. The tests run in the repository's root. */
function loadWasmFromElsewhere() {
  const folder = mkdtempSync(join(tmpdir(), 'wasm-url-'));
  const wasmUrl = join(folder, 'moved.wasm');
  const program = `
    import assert from 'node:assert/strict';
    import { createCluster } from ${JSON.stringify(pathToFileURL(resolve('dist/sim.js')))};
    const wasmUrl = ${JSON.stringify(wasmUrl)};
    await assert.rejects(createCluster({}, { wasmUrl: wasmUrl + '.missing' }));
    const cluster = await createCluster({ num_nodes: 3 }, { wasmUrl });
    assert.equal(cluster.view().nodes.length, 3);`;
  try {
    copyFileSync('dist/raft_bg.wasm', wasmUrl);
    execFileSync(process.execPath, ['--input-type=module', '--eval', program]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export default async function ({ createCluster }) {
  await failOver(createCluster);
  await stopAtViolation(createCluster);
  loadWasmFromElsewhere();
}
