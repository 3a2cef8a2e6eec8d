// What a single node knows or has decided, and when the picture shows it.

import { ROLE_MARK } from './role-marks.js';

/** @typedef {import('./frame.js').FrameNode} FrameNode */

/**
 * @typedef {object} CommitIndex
 * @property {number} known the node's commitIndex
 * @property {number} committedInLog what `known` will be once the node has learned of all commits
 */

/**
 * A node's commitIndex, and the index up to which its log holds committed entries without a gap. The second is higher
 * while the node has yet to learn of a commit. Undefined if the frame has no commitIndex.
 *
 * @param {FrameNode} node
 * @returns {CommitIndex | undefined}
 */
export function commitIndexOf({ commitIndex, first, entries }) {
  if (commitIndex === undefined) return undefined;

  let committedInLog = Math.max(commitIndex, first - 1);
  for (const { index, isCommitted } of entries) {
    if (isCommitted && index === committedInLog + 1) committedInLog = index;
  }
  return { known: commitIndex, committedInLog };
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
 * The vote to show below a follower, if any. It shows while some node counts the votes of that epoch. After a split
 * vote the candidates may give up, and the votes then stay until the next epoch.
 *
 * @param {FrameNode} node
 * @param {FrameNode[]} nodes all nodes, after `withCountKinds` in counts.js
 */
export function shownVote({ isUp, mark, vote, epoch }, nodes) {
  if (!isUp || mark !== ROLE_MARK.follower || !vote || !epoch) return undefined;
  const peers = nodes.filter((other) => other.epoch?.number === epoch.number);
  if (peers.some(countsVotes)) return vote;

  const isLatestEpoch = nodes.every((other) => (other.epoch?.number ?? 0) <= epoch.number);
  const hasLeader = peers.some((other) => other.mark === ROLE_MARK.leader);
  return isLatestEpoch && !hasLeader && isSplitVote(peers) ? vote : undefined;
}
