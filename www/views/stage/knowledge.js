// Decides when the picture shows what a single node knows. A healthy cluster at rest shows none of it.

/** @typedef {import('./frame.js').FrameNode} FrameNode */

/**
 * Whether a node knows that the entry at an index is committed. Undefined if the frame doesn't say, and for a crashed
 * node, of which only the disk is left.
 *
 * @param {FrameNode} node
 * @param {number} index
 */
export function knowsCommit({ isUp, commitIndex }, index) {
  if (!isUp || commitIndex === undefined) return undefined;
  return index <= commitIndex;
}

/**
 * A pre-vote happens in the old epoch, whose votes have nothing to do with it.
 *
 * @param {FrameNode} node
 */
const countsVotes = ({ counts, role }) => counts.length > 0 && !counts[0].isCopies && role !== 'pre-candidate';

/**
 * Whom a follower has voted for, as long as any node counts the votes of that epoch.
 *
 * @param {FrameNode} node
 * @param {FrameNode[]} nodes with named counts; see counts.js
 */
export function shownVote({ isUp, mark, vote, epoch }, nodes) {
  if (!isUp || mark !== 'plain') return undefined;
  const isElection = nodes.some((other) => countsVotes(other) && other.epoch?.text === epoch?.text);
  return isElection ? vote : undefined;
}
