import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  branchTitles,
  buildBranchTree,
  describeBranch,
  describeSharedEvents,
  firstDifferentSteps,
} from '../core/dialogs/branch-tree.js';
import { ENGLISH } from '../core/texts/languages.js';

/** @typedef {import('../core/dialogs/branch-tree.js').BranchNode} BranchNode */
/** @typedef {import('../core/model/types.js').Difference} Difference */

/**
 * @param {number} id
 * @param {number} [parent]
 */
const branch = (id, parent, special = {}) => ({
  ...{ id, parent, name: `b${id}`, fork: 0, fork_steps: 0 },
  ...{ end: 3_400_000, end_steps: 700, manual_steps: 2, current: id === 1 },
  ...special,
});

test('branches without a parent, or with a deleted one, are roots', () => {
  const tree = buildBranchTree([branch(1), branch(2, 1), branch(5, 2), branch(6, 1), branch(7, 4)]);
  /**
   * @param {BranchNode[]} nodes
   * @returns {string}
   */
  const format = (nodes) => nodes.map((node) => `${node.branch.id}(${format(node.children)})`).join(' ');
  assert.equal(format(tree), '1(2(5()) 6()) 7()');
});

test('branches with the same name get a number', () => {
  const titles = branchTitles(
    [branch(1), branch(2, 1, { name: 'crash n3' }), branch(3, 1, { name: 'crash n3' })],
    ENGLISH,
  );
  assert.deepEqual([...titles.values()], ['b1', 'crash n3 (2)', 'crash n3 (3)']);
});

test('a branch is described by its start, its length and its changes', () => {
  const describe = (/** @type {import('../core/model/types.js').BranchCard} */ each) =>
    describeBranch(each).replaceAll('\u00a0·', ' ·');
  assert.equal(describe(branch(1)), 'from the start · 3.400 s long · 2 changes');
  const fork = { fork: 1_200_000, fork_steps: 312, manual_steps: 0 };
  assert.equal(describe(branch(2, 1, fork)), 'starts at 1.200 s · 3.400 s long · no changes');
  assert.match(describe(branch(2, undefined, fork)), /^starts at 1\.200 s of a deleted branch · /);
});

const left = { at: 1_200_000, step: 'crash n3', by_hand: true };
const right = { at: 1_210_000, step: 'deliver n1->n2#4', by_hand: false };

test('the shared events of two branches are counted', () => {
  const describe = (/** @type {Partial<Difference>} */ special) =>
    describeSharedEvents({ number: 313, differences: [], ...special }, 'A', 'B');
  assert.equal(describe({ left, right }), 'The first 312 events are the same.');
  assert.equal(describe({ left, right, number: 2 }), 'The first event is the same.');
  assert.equal(describe({ left, right, number: 1 }), 'They differ from the first event on.');
  assert.equal(describe({ left }), '“B” ends after 312 events, equal so far.');
  assert.equal(describe({ right }), '“A” ends after 312 events, equal so far.');
  assert.equal(describe({}), '“A” and “B” are equal: 312 events.');
});

test('the first different step of each branch has the title of the branch', () => {
  const steps = (/** @type {Partial<Difference>} */ special) =>
    firstDifferentSteps({ number: 313, differences: [], ...special }, 'A', 'B').map(
      ({ title, step }) => `${title}: ${step}`,
    );
  assert.deepEqual(steps({ left, right }), ['A: crash n3', 'B: deliver n1->n2#4']);
  assert.deepEqual(steps({ right }), ['B: deliver n1->n2#4']);
  assert.deepEqual(steps({}), []);
});
