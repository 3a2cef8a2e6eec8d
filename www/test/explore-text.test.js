import assert from 'node:assert/strict';
import test from 'node:test';
import {
  STATE_LIMITS,
  defaultBounds,
  describeBounds,
  describeProgress,
  describeResult,
  formatMemory,
} from '../views/break-it/explore-text.js';

/** @typedef {import('../views/break-it/explore-text.js').JobStatus} JobStatus */

/** @type {import('../core/model/types.js').Limit[]} */
const LIMITS = [
  { name: 'epochs', label: 'more terms', sentence: '', max: 9, value: 1 },
  { name: 'crashes', label: 'crashes', sentence: '', max: 9, value: 0 },
];
const bounds = defaultBounds(LIMITS);

/**
 * @param {Partial<JobStatus>} [special]
 * @returns {JobStatus}
 */
const createStatus = (special) => ({
  ...{ status: 'running', states: 1, max_states: 1_000_000, moves: 9, depth: 3 },
  ...{ waiting: 4, renamings: 6, memory: 3_145_728 },
  ...special,
});

test('bounds start with the defaults of the protocol', () => {
  const { epochs, crashes, states, search } = bounds;
  assert.deepEqual([epochs, crashes, states, search], ['1', '0', String(STATE_LIMITS[1]), 'breadth']);
  assert.equal(describeBounds(LIMITS, bounds, 'en'), 'more terms: 1');
});

test('bounds fit into one line', () => {
  const chosen = { ...bounds, crashes: '2', in_order: 'true', late: 'false', depth: '12', may: 'heal' };
  assert.equal(
    describeBounds(LIMITS, chosen, 'en'),
    'more terms: 1, crashes: 2, links in order, no late messages, at most 12 steps, once each: heal',
  );
  assert.equal(describeBounds(LIMITS, { ...bounds, epochs: '0' }, 'en'), 'only messages in flight');
});

test('the result says how much was explored', () => {
  const describe = (/** @type {Partial<JobStatus>} */ special, isRunning = false, chosen = bounds) =>
    Object.values(describeResult(createStatus(special), isRunning, chosen, 'en')).join(' ');
  assert.match(describe({ status: 'exhausted', states: 1 }), /^No failure in all 1 state /);
  assert.match(describe({ status: 'exhausted', states: 1491 }), /all 1,491 states within these bounds/);
  assert.match(describe({ status: 'full', states: 100_004 }), /^At the limit: .*100,004 states/);
  assert.equal(describe({}, true), 'Exploring: no failure in 1 state');
  assert.match(describe({}), /^Stopped:/);
  const found = { invariant: 'one-leader', sentence: '', section: '', text: '', moves: 7, steps: 9, scenario: '' };
  assert.equal(describe({ status: 'found', found }), 'Found a schedule of 7 steps among 1 state');
});

test('a search by depth with a limit may miss states', () => {
  const describe = (/** @type {Record<string, string>} */ chosen) =>
    describeResult(createStatus({ status: 'exhausted' }), false, { ...bounds, ...chosen }, 'en').rest;
  assert.match(describe({ search: 'depth', depth: '9' }), /may miss some/);
  assert.match(describe({ depth: '9' }), /^in all/);
});

test('the progress has a value for each part', () => {
  const parts = Object.fromEntries(describeProgress(createStatus({ states: 12_345 }), 34_567, 'en'));
  assert.deepEqual(
    [parts.states, parts['per second'], parts.memory, parts.depth],
    ['12,345 of at most 1,000,000', '35,000', '3 MB', '3 steps'],
  );
  assert.equal(Object.fromEntries(describeProgress(createStatus(), undefined, 'en'))['per second'], '–');
  assert.deepEqual(
    [1, 1_250_000_000].map((bytes) => formatMemory(bytes, 'en')),
    ['1 MB', '1,250 MB'],
  );
});
