// The counts that the picture shows below a node: its tally of votes as a candidate, or of an entry's copies as a
// leader.
//
// A frame has only what a node counts at that moment, so a count vanishes in the very step that completes it. The
// picture keeps it for a while, since it says why the node has won or committed.

import { ROLE_MARK } from './role-marks.js';

/** @typedef {import('./frame.js').Count} Count */
/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').FrameMessage} FrameMessage */

/** @param {Count} count */
export const isFull = ({ granted, needed = Infinity }) => granted.length >= needed;

/**
 * Whether a message is a yes from a voter that the count does not have yet.
 *
 * @param {Count} count
 * @param {FrameMessage} message
 */
export const isNewYes = ({ voters, granted }, { kind, from }) =>
  kind === 'yes' && voters.includes(from) && !granted.includes(from);

/**
 * A count after a message has arrived.
 *
 * @param {Count} count
 * @param {FrameMessage} message
 */
export const withYes = (count, message) =>
  isNewYes(count, message) ? { ...count, granted: [...count.granted, message.from] } : count;

/**
 * Marks the counts of a leader as counts of copies. Those of any other node are votes.
 *
 * @param {FrameNode} node
 * @returns {FrameNode}
 */
export function withCountKinds(node) {
  if (node.mark !== ROLE_MARK.leader) return node;
  return { ...node, counts: node.counts.map((count) => ({ ...count, isCopies: true })) };
}

/**
 * Whether another node has an entry of a leader's epoch, so that there are copies to count.
 *
 * @param {FrameNode} leader
 * @param {Frame} frame
 */
function isCopied({ id, epoch }, { nodes }) {
  const others = nodes.filter((node) => node.id !== id);
  return others.some(({ entries }) => entries.some((entry) => entry.epoch.text === epoch?.text));
}

/**
 * Whether a message acknowledges only entries before the one whose copies are counted.
 *
 * @param {Count} count
 * @param {FrameMessage} message
 * @param {Frame} frame after its arrival
 */
const isForEarlierEntry = ({ index = 0 }, { from, to }, { matched }) => (matched?.[`${to}->${from}`] ?? index) < index;

/**
 * Chooses the counts to show below a node: those of the frame, or the previous ones. A leader's completed count stays
 * on screen and collects late replies, until the next count has something to show.
 *
 * @param {FrameNode} node after a step
 * @param {FrameNode | undefined} shown the same node as the picture has shown it before
 * @param {Frame} frame after the step
 * @param {{ message: FrameMessage, isCounted: boolean }} [arrival] at this node in this step
 * @returns {FrameNode}
 */
export function withShownCounts(node, shown, frame, arrival) {
  const isLeader = node.isUp && node.mark === ROLE_MARK.leader;
  if (!isLeader || !shown?.counts.length) return withCountKinds(node);

  const { counts } = node;
  const showsVotes = !shown.counts[0].isCopies;
  // The two majorities that end a membership change stay until a second node stores the next entry.
  const hasLeftJointConsensus = shown.counts.length > 1 && counts.length === 1;
  const keepsBothMajorities = !showsVotes && hasLeftJointConsensus && counts[0].granted.every((id) => id === node.id);
  // A winner may append an entry at once. Its votes stay until that has been copied, or it appends another one.
  const hasAppendedAgain = shown.mark === ROLE_MARK.leader && node.last > shown.last;
  const keepsVotes = showsVotes && !hasAppendedAgain && !isCopied(node, frame);
  if (counts.length > 0 && !keepsBothMajorities && !keepsVotes) return withCountKinds(node);

  // The previous counts stay, and a late reply is added to them.
  const isLateAnswer = arrival !== undefined && (arrival.isCounted || keepsBothMajorities);
  const kept = shown.counts.map((count) =>
    isLateAnswer && !isForEarlierEntry(count, arrival.message, frame) ? withYes(count, arrival.message) : count,
  );
  // If hidden replies completed a count, it is not full here, and would suggest that the leader lacks its majority.
  return kept.every(isFull) ? { ...node, counts: kept } : withCountKinds(node);
}

/**
 * The node whose two counts, of the old and the new voters in a membership change, are drawn as bands: horizontal bars
 * across the voters' columns. Bands take the room of all other counts, so there are none if a second node counts.
 *
 * @param {FrameNode[]} nodes
 */
export function findBandOwner(nodes) {
  const counting = nodes.filter(({ counts }) => counts.length > 0);
  // A band's name and its tally each need a gap between two columns, and so at least three nodes.
  if (counting.length !== 1 || nodes.length < 3) return undefined;
  const [node] = counting;
  return node.counts.length > 1 ? node : undefined;
}
