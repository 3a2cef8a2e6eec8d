// A history file in the page: which files count as one, what the worker hands out, and the chart of it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { historyJobs } from '../../../../www/addons/history/history-job.js';
import { breakLines } from '../../../../www/views/diagram/diagram-file.js';
import { findHistory } from '../../../../www/core/dialogs/files.js';
import { WINDOW_SIZE, cutMiddle, describeWindow, layoutWindow } from '../../../../www/addons/history/history-window.js';
import { JudgedHistory, initSync } from '../../../../www/pkg/fast/fast.js';

initSync({ module: readFileSync(new URL('../../../../www/pkg/fast/fast_bg.wasm', import.meta.url)) });

/**
 * Opens a file as the worker does.
 *
 * @returns the first report, and a function that asks for another
 */
function open(content, model, { size = content.length, effort = 1 } = {}) {
  const start = historyJobs(JudgedHistory, () => new Uint8Array(Buffer.from(content)).buffer);
  const ask = (request) => start({ size: WINDOW_SIZE, ...request }).status();
  return [ask({ open: { file: { name: 'h.jsonl', size }, model, effort } }), ask];
}

/** Requests one after another, each as `[op, key, value]`. */
const inSequence = (requests) =>
  requests
    .map(([op, key, value], at) => {
      const [asked, result] = op === 'get' ? [{}, { ok: true, value }] : [{ value }, { ok: true }];
      return JSON.stringify({ client: 1 + (at % 3), op, key, ...asked, call: 2 * at, return: 2 * at + 1, result });
    })
    .join('\n');

test('the content tells a history from a scenario, and else the name', async () => {
  const isHistory = async (content, name = 'x.txt') =>
    Boolean(await findHistory({ files: [new File([content], name)], text: '' }));
  const log = `${'INFO  jepsen.core - starting\n'.repeat(500)}INFO  jepsen.util - 0\t:invoke\t:read\tnil`;
  for (const content of ['{"op":1}', ' [\n {:f 1}]', '({:f 1})', '; why\n[]', '#jepsen.history.Op{:f 1}', log]) {
    assert.ok(await isHistory(content), content);
    assert.ok(await isHistory(Buffer.from(`\ufeff${content}`, 'utf16le')), content);
  }
  assert.ok(await isHistory('', 'empty.edn'));
  assert.ok(await findHistory({ files: [], text: '{:f 1}' }));
  for (const content of [
    '# {a}\nseed = 1',
    '[network]\nloss = 1',
    '[[part]]\nscenario = "a"',
    'story = "a :invoke b"',
  ]) {
    assert.ok(!(await isHistory(content, 'x.log')), content);
  }
  assert.ok(!(await isHistory('https://example.org/#v1=abc')));
});

test('the verdict comes first, then a contradiction whose requests are far apart comes into one window', () => {
  const reads = Array.from({ length: 300 }, () => ['get', 'x', '1']);
  const requests = [['put', 'a', '1'], ['put', 'x', '1'], ...reads, ['get', 'x', '2'], ...reads];
  const [first, ask] = open(inSequence(requests), 'kv');
  assert.deepEqual([first.verdict, first.why, first.key], ['not_linearizable', undefined, 'x']);
  const conflict = ask({ findsConflict: true });
  assert.ok(conflict.why && conflict.isConflict && conflict.total === conflict.requests.length);
  const { bars } = layoutWindow(conflict);
  assert.ok(bars.every(({ kind }) => kind === 'contradiction'));
  assert.deepEqual([bars.at(-1).label, bars.at(-1).place], ['get x → "2"', 'line 303']);
  assert.match(describeWindow(conflict), /^The contradiction: \d among 602 requests for key x\./);

  const around = ask({ all: true });
  assert.equal(around.requests.length, WINDOW_SIZE);
  assert.ok(around.requests.some(({ place, contradicts }) => contradicts && place === 'line 303'));
  assert.match(describeWindow(ask({ key: 'a' })), /^1 request for key a\..* says nothing about this key/);
});

test('a window moves through a linearizable history, with the numbers of its order', () => {
  const [first, ask] = open(inSequence(Array.from({ length: 100 }, (_, at) => ['put', 'x', `${at}`])), 'register');
  assert.deepEqual([first.verdict, first.model, first.from, first.keys], ['linearizable', 'register', 0, ['x']]);
  const last = ask({ from: 99 });
  const { bars, lanes } = layoutWindow(last);
  assert.deepEqual([bars.length, bars.at(-1).effect.number], [WINDOW_SIZE, 100]);
  assert.deepEqual(
    lanes.map(({ label }) => label),
    ['c1', 'c2', 'c3'],
  );
  assert.match(describeWindow(last), /^93 to 100 of 100 requests for key x\./);
});

test('requests that touch overlap, also at times that JavaScript would round, and one without an answer is open', () => {
  const put = (client, call, end) =>
    `{"client":${client},"op":"put","key":"x","value":"1","call":900719925474099300${call}` +
    (end ? `,"return":900719925474099300${end},"result":{"ok":true}}` : '}');
  const [report] = open([put(1, 1, 2), put(2, 2, 3), put(3, 4)].join('\n'), 'kv');
  const [one, two, three] = layoutWindow(report).bars;
  assert.ok(two.x < one.x + one.width && two.x + two.width < three.x);
  assert.deepEqual([two.isOpen, three.isOpen], [false, true]);
  for (const { x, width, effect } of [one, two]) assert.ok(x < effect.x && effect.x < x + width);
});

test('a report lists no keys if there are too many, and any of them can be chosen', () => {
  const [first, ask] = open(inSequence(Array.from({ length: 2001 }, (_, at) => ['put', `k${at}`, '1'])));
  assert.deepEqual([first.keys, first.key], [[], 'k0']);
  assert.equal(ask({ key: 'k2000' }).requests[0].place, 'line 2001');
  assert.deepEqual(ask({ key: 'other' }).requests, []);
});

test('a long value keeps its end', () => {
  assert.equal(cutMiddle('abcdefghijkl😀', 9), 'abc…ijkl😀');
  assert.deepEqual(breakLines(`a ${'W'.repeat(25)} b`, 100, 10), ['a', 'W'.repeat(10), 'W'.repeat(10), 'WWWWW b']);
  const value = `${'x'.repeat(500)}end`;
  const [report] = open(
    inSequence([
      ['put', 'k', value],
      ['get', 'k', value],
    ]),
  );
  for (const { label } of layoutWindow(report).bars) assert.match(label, /^.{0,40}…x+end/);
});

test('a note names the model that fits', () => {
  const [, ask] = open(
    inSequence([
      ['put', 'x', '1'],
      ['put', 'x', '2'],
    ]),
  );
  const { notes, fits } = ask({ findsConflict: true });
  assert.match(notes.join(), /linearizable .*register/);
  assert.equal(fits, 'register');
});

test('a harmless guess is among the notes, and a verdict that rests on a guess is an error', () => {
  const [{ verdict, notes }] = open(inSequence([['delete', 'x', 0]]), 'kv');
  assert.equal(verdict, 'linearizable');
  assert.match(notes.join(), /^h\.jsonl:1: the value `0` is ignored/);
  const requests = [
    ['put', undefined, 1],
    ['remove', undefined, 3],
  ];
  assert.throws(() => open(inSequence(requests)), /h\.jsonl:2: the value `3` is ignored.*\nundecided: /);
  assert.throws(() => open(inSequence([...requests, ['get', undefined, 1]])), /h\.jsonl:2: cannot decide/);
});

test('without enough steps the verdict is undecided, and the requests have no numbers', () => {
  const [{ verdict, requests }] = open(
    inSequence([
      ['put', 'x', '1'],
      ['put', 'x', '2'],
    ]),
    'kv',
    { effort: 0 },
  );
  assert.deepEqual([verdict, requests.map(({ number }) => number)], ['undecided', [undefined, undefined]]);
});

test('a bad file gets one sentence', () => {
  assert.throws(() => open(`${inSequence([['put', 'x', '1']])}\n{"op":`), /h\.jsonl:2/);
  assert.throws(() => open('{}\0'), /“h.jsonl”, line 1: this is not UTF-8 text/);
  assert.throws(() => open('{}', undefined, { size: 2 ** 28 + 1 }), /too large: the limit is 256 MB/);
});
