import assert from 'node:assert/strict';
import test from 'node:test';
import {
  PAGE_SIZE,
  describeRequest,
  describeVerdict,
  effectPositions,
  firstOnPage,
  layoutRequests,
  nowPosition,
  shortAnswer,
} from '../core/model/request-chart.js';

/** @typedef {import('../core/model/types.js').ClientRequest} ClientRequest */
/** @typedef {import('../core/model/types.js').KeyReport} KeyReport */

/** @param {number} number */
const momentOf = (number) => ({ steps: number * 10, at: number * 1000 });

/**
 * @param {string} client
 * @param {string} text
 * @param {number} call
 * @param {number} [returned]
 * @param {string} [answer]
 * @returns {ClientRequest}
 */
const createRequest = (client, text, call, returned, answer) => ({
  ...{ client, text, answer, ok: returned === undefined ? undefined : answer === 'OK', call, returned },
  ...{ asked: momentOf(call), ended: returned === undefined ? undefined : momentOf(returned) },
});

/**
 * @param {Partial<KeyReport>} special
 * @returns {KeyReport}
 */
const createReport = (special) => ({
  ...{ key: 'a', requests: [0], verdict: 'linearizable', order: [], conflict: [] },
  ...special,
});

/** @param {ClientRequest[]} requests */
const historyOf = (requests) => ({ now: momentOf(99), requests, keys: [] });

/** A slow put, a get that sees its value early, and a get without an answer. */
const overlapping = [
  createRequest('c1', 'put a 1', 1, 5, 'OK'),
  createRequest('c2', 'get a', 2, 3, '"1"'),
  createRequest('c3', 'get a', 4),
];

test('a request takes effect between its call and its answer, in the order of the report', () => {
  assert.deepEqual(effectPositions(overlapping, [0, 1], 6), [2, 2.5], 'the put is first, though its answer is later');
  assert.deepEqual(effectPositions(overlapping, [1, 0, 2], 6), [2.5, 3.5, 5], 'without an answer, until the end');
});

test('bars are in the order of events, wide enough for their texts, in a lane for each client', () => {
  const report = createReport({ requests: [0, 1, 2], order: [0, 1] });
  const { bars, lanes, width, height, times } = layoutRequests(historyOf(overlapping), report);
  assert.deepEqual(
    lanes.map(({ label }) => label),
    ['c1', 'c2', 'c3'],
  );
  const [put, get, open] = bars;
  assert.ok(put.x < get.x && get.x + get.width < open.x && open.x < put.x + put.width);
  for (const bar of bars) {
    assert.ok(bar.width >= bar.label.length * 8, bar.label);
    assert.ok(bar.x >= 0 && bar.x + bar.width <= width && bar.y + 26 <= height);
  }
  assert.ok(put.effect && get.effect && put.effect.number === 1 && get.effect.number === 2);
  assert.ok(put.effect.x > get.x && put.effect.x < get.effect.x && get.effect.x < get.x + get.width);
  assert.deepEqual([open.isOpen, open.effect, put.isOpen], [true, undefined, false]);
  assert.equal(times[0].text, '0.001 s');
  const gaps = times.slice(1).map(({ x }, at) => x - times[at].x);
  assert.ok(gaps.every((gap) => gap >= 80));
});

test('overlapping requests of one client have rows of their own', () => {
  const requests = [
    createRequest('c1', 'put a 1', 1),
    createRequest('c1', 'put a 2', 2, 3, 'OK'),
    createRequest('c1', 'get a', 9, 10, '"2"'),
  ];
  const report = createReport({ requests: [0, 1, 2], order: [1, 2] });
  const { bars, lanes } = layoutRequests(historyOf(requests), report);
  assert.equal(lanes.length, 1);
  assert.ok(bars[1].y > bars[0].y);
  for (const one of bars) {
    for (const other of bars) {
      const isClear = one.y !== other.y || one.x + one.width < other.x || other.x + other.width < one.x;
      assert.ok(one === other || isClear);
    }
  }
});

test('contradicting requests are marked, and no request has a number', () => {
  const requests = [
    createRequest('c1', 'put a 1', 1, 2, 'OK'),
    createRequest('c2', 'get a', 3, 4, 'key not found: a'),
    createRequest('c2', 'get a', 5, 6, '"1"'),
  ];
  const report = createReport({
    requests: [0, 1, 2],
    verdict: 'not_linearizable',
    conflict: [0, 1],
    why: 'It was there.',
  });
  const { bars } = layoutRequests(historyOf(requests), report);
  assert.deepEqual(
    bars.map(({ kind, effect }) => [kind, effect]),
    [
      ['contradiction', undefined],
      ['contradiction', undefined],
      ['plain', undefined],
    ],
  );
  assert.equal(describeVerdict(report), 'Not linearizable: It was there.');
});

test('a long history opens on the last page, or on the one with the contradiction', () => {
  const requests = Array.from({ length: 3 * PAGE_SIZE }, (_, n) =>
    createRequest('c1', 'get a', 2 * n + 1, 2 * n + 2, 'OK'),
  );
  const all = requests.map((_, n) => n);
  const report = createReport({ requests: all, order: all });
  assert.equal(firstOnPage(report), 2 * PAGE_SIZE);
  const { bars } = layoutRequests(historyOf(requests), report, firstOnPage(report));
  assert.equal(bars.length, PAGE_SIZE);
  assert.equal(bars[0].effect?.number, 2 * PAGE_SIZE + 1, 'numbers count from the start');
  const from = firstOnPage(createReport({ requests: all, verdict: 'not_linearizable', conflict: [50, 51] }));
  assert.ok(from <= 50 && from + PAGE_SIZE > 51);
  assert.equal(firstOnPage(createReport({ requests: all, verdict: 'not_linearizable', conflict: [0, 1] })), 0);
  assert.equal(firstOnPage(createReport({ requests: [0], verdict: 'not_linearizable', conflict: [0] })), 0);
});

test('the line of the current moment is between the past and the future', () => {
  const chart = layoutRequests(historyOf(overlapping), createReport({ requests: [0, 1, 2], order: [0, 1] }));
  const [put, get] = chart.bars;
  const now = nowPosition(chart, 15);
  assert.ok(now !== undefined && now > put.x && now < get.x);
  assert.equal(nowPosition(chart, 0), 0);
  assert.equal(nowPosition(chart, 1000), undefined);
});

test('requests, answers and verdicts are described in words', () => {
  const [put, , open] = overlapping;
  const report = createReport({ requests: [0, 1, 2], order: [0, 1] });
  assert.equal(
    describeRequest(put, 1, report),
    'c1 put a 1: sent at 0.001 s, answered OK at 0.005 s, number 1 in the order',
  );
  assert.match(describeRequest(open, undefined, report), /no answer yet, never took effect$/);
  const failedWith = (kind) => ({ ...put, phrase: { kind, values: { key: 'a' } } });
  assert.equal(shortAnswer(failedWith('key-not-found')), 'not found');
  assert.equal(shortAnswer(failedWith('key-exists')), 'already exists');
  assert.equal(shortAnswer(open), '?');
  assert.match(describeVerdict(report), /^Linearizable: .* the same 2 answers\. 1 request without an answer/);
  assert.match(describeVerdict(createReport({ verdict: 'undecided' })), /^Undecided/);
});
