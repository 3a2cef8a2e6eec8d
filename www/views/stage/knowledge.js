// Decides when the picture shows what a single node knows. A healthy cluster at rest shows none of it.

/** @typedef {import('./frame.js').FrameNode} FrameNode */

/**
 * Whether a node knows that the entry at an index is committed. Undefined if the frame doesn't say.
 *
 * @param {FrameNode} node
 * @param {number} index
 */
export function knowsCommit({ commitIndex }, index) {
  if (commitIndex === undefined) return undefined;
  return index <= commitIndex;
}

/**
 * A pre-vote happens in the old epoch, whose votes have nothing to do with it.
 *
 * @param {FrameNode} node
 */
const countsVotes = ({ counts, role }) => counts.length > 0 && !counts[0].isCopies && role !== 'pre-candidate';

/**
 * Whether no candidate has most of the votes that were cast.
 *
 * @param {FrameNode[]} nodes of one epoch
 */
function isSplitVote(nodes) {
  const votes = nodes.flatMap(({ vote }) => vote ?? []);
  return votes.every((candidate) => 2 * votes.filter((vote) => vote === candidate).length <= votes.length);
}

/**
 * Whom a follower has voted for, as long as any node counts the votes of that epoch. After a split vote the candidates
 * may give up, and the votes then stay until the next epoch.
 *
 * @param {FrameNode} node
 * @param {FrameNode[]} nodes with named counts; see counts.js
 */
export function shownVote({ isUp, mark, vote, epoch }, nodes) {
  if (!isUp || mark !== 'plain' || !vote || !epoch) return undefined;
  const peers = nodes.filter((other) => other.epoch?.number === epoch.number);
  if (peers.some(countsVotes)) return vote;

  const isLatestEpoch = nodes.every((other) => (other.epoch?.number ?? 0) <= epoch.number);
  const hasLeader = peers.some((other) => other.mark === 'crown');
  return isLatestEpoch && !hasLeader && isSplitVote(peers) ? vote : undefined;
}
