// What each release offered to JavaScript still works: its programs run, and its names exist. Both are in
// tests/released/. tests/e2e/released.spec.js has what needs a browser, and tests/crates/released.test.js what needs
// the program or npm.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import {
  findMissing,
  listExports,
  listSim,
  listSite,
  listTypes,
  loadPackages,
  loadSim,
} from '../../tools/compat/public-names.mjs';
import { Session } from '../core/session/session.js';
import { sendTold } from '../core/session/compat.js';
import * as fast from '../pkg/fast/fast.js';
import { createFakeWasm } from './fake-wasm.js';
import { releasedFiles } from './released-files.js';

const packages = await loadPackages();
// `session.whole()` fetches this package, and Node cannot fetch a file.
fast.initSync({ module: readFileSync('www/pkg/fast/fast_bg.wasm') });
const sim = await loadSim();
const createSession = () => new Session(packages.raft, {});

const programArguments = { 'wasm.js': () => packages, 'sim.js': () => sim, 'session.js': createSession };

for (const [name, argument] of Object.entries(programArguments)) {
  for (const { release, path } of releasedFiles(name, 'js')) {
    test(`${name} of ${release} runs`, async () => (await import(pathToFileURL(path).href)).default(argument()));
  }
}

test('no wasm export, type or field of a release is gone', () => {
  assert.deepEqual(findMissing(['export', 'type', 'npm-type'], [...listExports(packages), ...listTypes()]), []);
});

test('no export or call of `raft-playground/sim` of a release is gone', async () => {
  assert.deepEqual(findMissing(['sim'], await listSim(sim)), []);
});

test('no public file of the site of a release is gone', () => {
  assert.deepEqual(findMissing(['site-file'], listSite()), []);
});

for (const isStage of [false, true]) {
  test(`\`told\` has each event once, and those of a time travel ${isStage ? 'on the stage' : 'not in the Lab'}`, async () => {
    const session = createSession();
    /** @type {number[]} */
    const numbers = [];
    sendTold({ session }, (_, event) => numbers.push(/** @type {any} */ (event).number), isStage);
    const upToNow = () => Array.from({ length: session.view.event_count }, (_, index) => index + 1);
    await session.travel('event');
    const first = upToNow();
    await session.travel('next_key_event');
    assert.deepEqual(numbers.splice(0), isStage ? upToNow() : first);
    await session.start({});
    await session.travel('event');
    assert.deepEqual(numbers, first, 'another run counts from 1');
  });
}

test('the report of a panic has the steps under their old name, too', () => {
  const session = new Session(createFakeWasm().wasm, {});
  session.apply('panic');
  assert.deepEqual(/** @type {any} */ (session.failure).taken, [
    { when: session.failure?.steps[0].moment, text: 'panic' },
  ]);
});
