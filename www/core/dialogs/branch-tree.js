// The branches of a run as a tree, and the comparison of two branches in words.

import { formatMoment } from '../model/format.js';
import { branchTexts } from './texts/branches.js';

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
 * @param {import('../texts/languages.js').Language} language
 * @returns {Map<number, string>}
 */
export function branchTitles(branches, { translate }) {
  const isShared = (/** @type {string} */ name) => branches.filter((other) => other.name === name).length > 1;
  return new Map(branches.map(({ id, name }) => [id, translate(name, 'branch') + (isShared(name) ? ` (${id})` : '')]));
}

/**
 * Where a branch starts, how long it is, and how much the user changed.
 *
 * @param {BranchCard} branch
 * @param {string} [tag] of a language
 */
export function describeBranch({ parent, fork, fork_steps: stepsBefore, end, manual_steps: changes }, tag = 'en') {
  const texts = branchTexts(tag).facts;
  const isFromStart = stepsBefore === 0 && parent === undefined;
  const start = (parent === undefined ? texts.startsInDeleted : texts.starts)({ time: formatMoment(fork) });
  const parts = [
    isFromStart ? texts.fromStart : start,
    texts.length({ time: formatMoment(end) }),
    texts.changes({ count: changes }),
  ];
  return parts.join('\u00a0· ');
}

/**
 * How many events two branches share.
 *
 * @param {Difference} difference
 * @param {string} leftTitle
 * @param {string} rightTitle
 * @param {string} [tag] of a language
 */
export function describeSharedEvents({ number, left, right }, leftTitle, rightTitle, tag = 'en') {
  const texts = branchTexts(tag).compare;
  const count = number - 1;
  if (!left && !right) return texts.equal({ left: leftTitle, right: rightTitle, count });
  if (!left || !right) return texts.ends({ title: left ? rightTitle : leftTitle, count });
  return count === 0 ? texts.noneShared : texts.shared({ count });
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
