// A real panic in wasm reaches the user with its text. These tests damage the instance, so they have their own file.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatReport } from '../core/dialogs/failure.js';
import { errorMessage } from '../core/model/errors.js';
import { JobRunner } from '../core/session/job-runner.js';
import { Session } from '../core/session/session.js';
import { wasm } from './packages.js';

const TEXT = /capacity overflow \(.+\.rs:\d+\)/;

/** Makes Rust panic, with a list that is too long for a `Vec`. */
function panic() {
  const { from } = Array;
  Array.from = () => {
    Array.from = from;
    return { length: 2 ** 30, 0: [] };
  };
  wasm.Playground.open([]);
}

test.beforeEach((t) => t.mock.method(console, 'error', () => {}));

test('the crash report contains the text of each panic', (t) => {
  t.mock.method(wasm.Playground.prototype, 'apply', panic);
  for (const seed of ['1', '2']) {
    const session = new Session(wasm, { seed });
    session.apply('crash n1');
    assert.match(formatReport(session.failure), TEXT);
    assert.match(errorMessage(session.lastError), TEXT);
  }
});

test('a job reports the text of its panic', () => {
  const reports = [];
  new JobRunner({ panic }, (report) => reports.push(report), {}).run({ command: 'start', kind: 'panic' });
  assert.match(reports[0].error, TEXT);
});

test('no other error gets the text of a panic', () => {
  assert.throws(panic, (trap) => {
    assert.equal(errorMessage(new Error('refused')), 'refused');
    return TEXT.test(errorMessage(trap));
  });
  assert.equal(errorMessage(new WebAssembly.RuntimeError('unreachable')), 'unreachable');
});

test('a protocol whose panics are caught can start after a panic', () => {
  assert.throws(panic, WebAssembly.RuntimeError);
  assert.equal(new wasm.Playground({ protocol: 'viewstamped' }).step(), true);
});
