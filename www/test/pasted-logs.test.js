// Pasted logs are read as they were meant or rejected, and no line is dropped without a word.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { wasm } from './packages.js';
import { READ, REJECTED } from './pasted-logs.js';

const written = (logs) => logs.map((terms) => terms.join(' ') || '-').join(' / ');

/** The problems of one severity, each as `LINE: TEXT`. */
const problemsOf = (text, wanted) =>
  wasm
    .read_logs(text)
    .problems.filter(({ severity }) => severity === wanted)
    .map(({ line, text: why }) => `${line}: ${why}`);

test('pasted logs are read as they were meant, with any line ending', () => {
  for (const [text, expected] of READ) {
    const { logs, scenario } = wasm.read_logs(text);
    assert.equal(written(logs), expected, `${text}\n${problemsOf(text, 'error')}`);
    const plain = logs.map((terms, at) => `n${at + 1}: ${terms.join(' ')}`).join('\n');
    assert.equal(scenario, wasm.read_logs(plain).scenario, text);
    for (const ending of ['\r\n', '\r']) {
      assert.deepEqual(wasm.read_logs(`${text}\n`.replaceAll('\n', ending)).logs, logs, text);
    }
  }
});

test('ambiguous texts are rejected with the reason', () => {
  for (const [text, expected] of REJECTED) {
    const errors = problemsOf(text, 'error');
    assert.ok(
      errors.some((error) => expected.test(error)),
      `${text}\n${errors}`,
    );
    const { logs, scenario } = wasm.read_logs(text);
    assert.deepEqual([logs, scenario], [[], undefined], text);
  }
});

test('a note names each line that gives no log, or several', () => {
  const skipped = 'skipped as a heading or markup';
  const notes = [
    ['Exercise 3\n# a comment\nS1: 1\n---\nS2: 1', [`1: ${skipped}`, `2: ${skipped}`, `4: ${skipped}`]],
    ['1 / 2 / 3', ['1: this line is read as the logs of 3 servers']],
    ['\n1 1\n1\n\n', []],
    ['S1: 1 1\n\nS2: 1', []],
    ['S1\n1 1', ['1: this is taken for the name of the log in line 2']],
  ];
  for (const [text, expected] of notes) assert.deepEqual(problemsOf(text, 'note'), expected, text);
});
