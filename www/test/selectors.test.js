import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatCount, formatDuration, formatMoment } from '../core/model/format.js';
import {
  contradictionOf,
  findLeader,
  findLogDifferences,
  findOutliers,
  firstVisibleSlot,
  lacksMajority,
  partitionStep,
} from '../core/model/selectors.js';
import * as samples from './sample-views.js';

const { epoch } = samples;
/** @type {(id: string, special?: object, card?: object) => any} */
const node = samples.node;
/** @type {(special: object) => any} */
const view = samples.view;

const leader = (/** @type {string} */ id, /** @type {number} */ number, card = {}) =>
  node(id, { mark: 'crown', epoch: epoch(number) }, card);

test('the leader is the running one in the highest epoch', () => {
  assert.equal(findLeader(view({ nodes: [leader('n1', 1), leader('n2', 3), node('n3')] }))?.id, 'n2');
  assert.equal(findLeader(view({ nodes: [leader('n1', 1), leader('n2', 3, { up: false })] }))?.id, 'n1');
  assert.equal(findLeader(view({ nodes: [node('n1')] })), undefined);
});

test('without a majority of running members, nothing can be decided', () => {
  const cluster = (/** @type {string[][]} */ quorums, /** @type {string} */ down) =>
    view({ nodes: ['n1', 'n2', 'n3', 'n4'].map((id) => node(id, { quorums }, { up: !down.includes(id) })) });
  const three = ['n1', 'n2', 'n3'];
  assert.equal(lacksMajority(cluster([three], 'n1 n4')), false);
  assert.equal(lacksMajority(cluster([three], 'n1 n2')), true);
  assert.equal(lacksMajority(cluster([three, ['n3', 'n4']], 'n4')), true, 'while members change, both sets count');
  assert.equal(lacksMajority(cluster([], 'n1 n2 n3')), false, 'the protocol does not say who decides');
  assert.equal(lacksMajority(cluster([], 'n1 n2 n3 n4')), true);
});

test('a contradiction belongs to a node, or to one of its slots', () => {
  const claims = [
    { node: 'n1', slot: 3, value: 'put a 1' },
    { node: 'n1', value: 'leads' },
    { node: 'n2', slot: 3, value: 'nothing' },
    { slot: 4, value: 'something else, before' },
  ];
  const violated = view({ violation: { claims } });
  assert.equal(contradictionOf(violated, 'n1'), '3: put a 1; leads');
  assert.equal(contradictionOf(violated, 'n1', 3), 'put a 1');
  assert.equal(contradictionOf(violated, 'n2', 4), '');
  assert.equal(contradictionOf(violated, 'n3'), '');
  assert.equal(contradictionOf(view({}), 'n1'), '');
});

test('outliers differ from the most frequent value; without one, all values are outliers', () => {
  const outliers = (/** @type {string[]} */ ...values) => [...findOutliers(values)].sort();
  assert.deepEqual(outliers(), []);
  assert.deepEqual(outliers('a', 'a', 'a'), []);
  assert.deepEqual(outliers('a', 'b', 'a'), ['b']);
  assert.deepEqual(outliers('a', 'b', 'a', 'b'), ['a', 'b']);
  assert.deepEqual(outliers('a', 'b', 'c', 'a'), ['b', 'c']);
});

test('logs differ where digests differ; a missing slot is no difference', () => {
  const slotsOf = (/** @type {string} */ digests) =>
    [...digests].map((digest, i) => ({ index: i + 1, epoch: epoch(1), text: '', digest }));
  const nodes = ['abc', 'abd', 'ab', 'abc'].map((digests, i) => node(`n${i + 1}`, { slots: slotsOf(digests) }));
  assert.deepEqual([...findLogDifferences(nodes)], [[3, new Set(['d'])]]);
});

test('the logs follow the end with one free place, and never scroll beyond it', () => {
  assert.equal(firstVisibleSlot(0, 8, undefined), 1);
  assert.equal(firstVisibleSlot(7, 8, undefined), 1);
  assert.equal(firstVisibleSlot(8, 8, undefined), 2);
  assert.equal(firstVisibleSlot(100, 8, 40), 40);
  assert.equal(firstVisibleSlot(100, 8, 1000), 94);
  assert.equal(firstVisibleSlot(100, 8, -5), 1);
});

test('a partition needs nodes on both sides', () => {
  const five = view({ nodes: ['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => node(id)) });
  assert.equal(partitionStep(five, ['n4', 'n2']), 'partition n2 n4 | n1 n3 n5');
  assert.equal(partitionStep(five, []), undefined);
  assert.equal(partitionStep(five, ['n1', 'n2', 'n3', 'n4', 'n5']), undefined);
});

test('durations, moments and counts are short', () => {
  const durations = [0, 999, 12_345, 150_000, 1_500_000].map(formatDuration);
  assert.deepEqual(durations, ['0 µs', '999 µs', '12.3 ms', '150 ms', '1.5 s']);
  assert.equal(formatMoment(1_234_567), '1.235 s');
  assert.equal(formatCount(1, 'event'), '1 event');
  assert.equal(formatCount(1200, 'event'), '1,200 events');
});
