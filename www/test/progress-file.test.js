// The progress as a file: what is refused, and how a file joins what the browser has.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeProgress, progressFileText, readProgressFile } from '../teaching/course/progress-file.js';
import { outcomesOf, readProgress, resultOf, writeProgress } from '../teaching/course/progress.js';
import { useStorage } from './fake-storage.js';
import { releasedFiles } from './released-files.js';

async function read(content) {
  const { progress, problem } = await readProgressFile(new Blob([content]));
  return progress ?? problem;
}

const lesson = (right, more) => ({ isDone: false, right, ...more });
const TASK = 'Do it.';
const merge = (own, opened) => mergeProgress(own, opened, [TASK]);
const SAMPLE = { commit: lesson(['May it say “stored”?'], { wrong: ['Why?'], unfolded: ['Why?'] }) };

test('a file of format 1 opens, also after an editor has saved it', async () => {
  const text = `{ "kind": "raft-playground-progress", "format": 1, "lessons": ${JSON.stringify(SAMPLE)} }\r\n`;
  assert.deepEqual(JSON.parse(progressFileText(SAMPLE)), JSON.parse(text));
  for (const content of [text, `\ufeff${text}`, Buffer.from(`\ufeff${text}`, 'utf16le')]) {
    assert.deepEqual(await read(content), SAMPLE);
  }
});

test('a file that is cut off anywhere is refused as such', async () => {
  const bytes = Buffer.from(progressFileText(SAMPLE).trimEnd());
  for (let length = 1; length < bytes.length; length += 1) {
    assert.equal(await read(bytes.subarray(0, length)), 'damaged', `${length} bytes`);
  }
});

test('a file in another encoding is refused with the line', async () => {
  const text = progressFileText({ commit: lesson(['Wer führt?']) });
  const readAs = (encoding) => readProgressFile(new Blob([Buffer.from(text, encoding)]));
  assert.deepEqual(await readAs('latin1'), { problem: 'notUtf8', line: 8 });
  assert.deepEqual(await readAs('utf16le'), { problem: 'notUtf8', line: 1 });
});

test('an empty, wrong, damaged or newer file is refused with its reason', async () => {
  const file = (more) => JSON.stringify({ kind: 'raft-playground-progress', format: 1, ...more });
  const withLesson = (commit) => file({ lessons: { election: lesson([]), commit } });
  const png = new Uint8Array([0x89, 0x50, 0, 0xff, 0]);
  const jpeg = new Uint8Array([0xff, 0xd8, 0, 0xff, 0xd9]);
  const refused = {
    empty: ['', ' \n'],
    other: ['title = "A run"', 'null', '[]', '{"format":2}'],
    notUtf8: [png, jpeg],
    newer: [file({ format: 2, lessons: 'another form' })],
    damaged: [
      file({}),
      file({ lessons: [] }),
      withLesson(null),
      withLesson(lesson('Why?')),
      withLesson(lesson([1])),
      withLesson(lesson([], { isDone: 'false' })),
      withLesson(lesson([], { wrong: null })),
      withLesson(lesson([], { unfolded: {} })),
      withLesson(lesson([], { attempts: [{}] })),
    ],
  };
  for (const [problem, contents] of Object.entries(refused)) {
    for (const content of contents) assert.equal(await read(content), problem, String(content));
  }
  const deleted = { size: 1, arrayBuffer: () => Promise.reject(new Error()) };
  assert.deepEqual(await readProgressFile(deleted), { problem: 'unreadable' });
});

test('a file adds to the lessons of this browser, and a right answer on either side counts', () => {
  const own = { commit: lesson(['A'], { isDone: true, wrong: ['B'], unfolded: ['A'] }), election: lesson(['E']) };
  const opened = { commit: lesson(['B'], { wrong: ['A', 'C'], unfolded: ['D'] }), later: lesson(['L']) };
  const merged = merge(own, opened);
  assert.deepEqual(Object.fromEntries(outcomesOf('commit', merged.commit)), { A: true, B: true, C: false });
  assert.deepEqual([merged.commit.isDone, merged.commit.unfolded], [true, ['A', 'D']]);
  assert.deepEqual([merged.election.right, merged.later.right], [['E'], ['L']]);
  assert.deepEqual(merge(merged, opened), merged);
});

test('questions of a later release never make more right answers than a lesson has questions', () => {
  useStorage();
  writeProgress({ commit: lesson(['A', 'B', 'C']) });
  assert.equal(resultOf('commit', 2, []).right, 2);
});

/** The current attempt and the earlier ones after a file was opened, which a second opening must not change. */
function attemptsAfter(own, opened) {
  const merged = merge({ exam: own }, { exam: opened });
  assert.deepEqual(merge(merged, { exam: opened }), merged);
  const attempts = [merged.exam, ...merged.exam.attempts];
  return attempts.map((attempt) => Object.fromEntries(outcomesOf('exam', attempt)));
}

test('a file continues the exam, and brings its earlier attempts', () => {
  const opened = lesson(['A'], { wrong: ['B'], attempts: [{ right: [], wrong: ['A'] }] });
  assert.deepEqual(attemptsAfter(lesson(['A', 'C']), opened), [{ A: true, B: false, C: true }, { A: false }]);
});

test('a file never changes a first answer, even under an earlier name, and becomes an earlier attempt', () => {
  const question = 'Which rule was broken in run 1?';
  assert.deepEqual(attemptsAfter(lesson([], { wrong: [question] }), lesson(['question-1', 'B', TASK])), [
    { [question]: false, [TASK]: true },
    { [question]: true, B: true },
  ]);
});

test('a file from before the reader started again leaves the new attempt alone', () => {
  const own = lesson(['A'], { attempts: [{ right: ['A', 'B', 'C'] }] });
  assert.deepEqual(attemptsAfter(own, lesson(['A', 'B', TASK])), [
    { A: true, [TASK]: true },
    { A: true, B: true, C: true },
  ]);
});

for (const { release, text } of releasedFiles('storage.json')) {
  const { storage } = JSON.parse(text);
  if (!storage['raft-playground.lessons']) continue;
  test(`${release}: the stored progress reaches another browser whole`, async () => {
    useStorage(storage);
    const stored = readProgress();
    const arrived = merge({}, await read(progressFileText(stored)));
    assert.deepEqual(Object.keys(arrived), Object.keys(stored));
    for (const [name, progress] of Object.entries(stored)) {
      for (const [field, value] of Object.entries(progress)) assert.deepEqual(arrived[name][field], value, name);
    }
  });
}
