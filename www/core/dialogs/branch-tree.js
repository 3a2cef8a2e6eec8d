// The branches of a run as a tree, and the comparison of two branches in words.

import { formatCount, formatMoment } from '../model/format.js';

/** @typedef {import('../model/types.js').BranchCard} BranchCard */
/** @typedef {import('../model/types.js').Difference} Difference */
/** @typedef {import('../model/types.js').NextStep} NextStep */
/** @typedef {{ branch: BranchCard, children: BranchNode[] }} BranchNode */

/**
 * @param {BranchCard[]} branches
 * @returns {BranchNode[]} the roots: branches without a parent, or whose parent was deleted
 */
export function buildBranchTree(branches) {
  const nodes = new Map(branches.map((branch) => [branch.id, { branch, children: /** @type {BranchNode[]} */ ([]) }]));
  return [...nodes.values()].filter((node) => {
    const parent = node.branch.parent === undefined ? undefined : nodes.get(node.branch.parent);
    parent?.children.push(node);
    return !parent;
  });
}

/**
 * A title for each branch id. Branches with the same name also get their number.
 *
 * @param {BranchCard[]} branches
 * @returns {Map<number, string>}
 */
export function branchTitles(branches) {
  const isShared = (/** @type {string} */ name) => branches.filter((other) => other.name === name).length > 1;
  return new Map(branches.map(({ id, name }) => [id, isShared(name) ? `${name} (${id})` : name]));
}

/**
 * Where a branch starts, how long it is, and how much the user changed.
 *
 * @param {BranchCard} branch
 */
export function describeBranch({ parent, fork, fork_steps: stepsBefore, end, manual_steps: changes }) {
  const isFromStart = stepsBefore === 0 && parent === undefined;
  const start = `starts at ${formatMoment(fork)}${parent === undefined ? ' of a deleted branch' : ''}`;
  const parts = [
    isFromStart ? 'from the start' : start,
    `${formatMoment(end)} long`,
    changes === 0 ? 'no changes' : formatCount(changes, 'change'),
  ];
  return parts.join('\u00a0· ');
}

/**
 * How many events two branches share.
 *
 * @param {Difference} difference
 * @param {string} leftTitle
 * @param {string} rightTitle
 */
export function describeSharedEvents({ number, left, right }, leftTitle, rightTitle) {
  const shared = formatCount(number - 1, 'event');
  if (!left && !right) return `“${leftTitle}” and “${rightTitle}” are equal: ${shared}.`;
  if (!left || !right) return `“${left ? rightTitle : leftTitle}” ends after ${shared}, equal so far.`;
  if (number === 1) return 'They differ from the first event on.';
  return number === 2 ? 'The first event is the same.' : `The first ${shared} are the same.`;
}

/**
 * The first step at which two branches differ, on each of them.
 *
 * @param {Difference} difference
 * @param {string} leftTitle
 * @param {string} rightTitle
 * @returns {(NextStep & { title: string })[]} one entry if the other branch ends there
 */
export function firstDifferentSteps({ left, right }, leftTitle, rightTitle) {
  return [...(left ? [{ ...left, title: leftTitle }] : []), ...(right ? [{ ...right, title: rightTitle }] : [])];
}
