// Two entries that are committed at one index, which only a broken guarantee allows.

/** @import { NodeCard, View } from './types.js' */

/**
 * A view marks only the entry that was committed first at each index. After a bug has lost that entry, a leader commits
 * another one there, which must not look uncommitted.
 *
 * @param {View} view
 * @returns {View}
 */
export function withRivalCommits(view) {
  if (!view.violation) return view;
  const leaders = view.nodes.filter(({ up, node }) => up && node.mark === 'crown');
  const commits = leaders.flatMap(({ node }) => node.slots.filter(({ index }) => index <= node.committed));

  const markSlot = (/** @type {NodeCard['node']['slots'][number]} */ slot) => {
    const isRival = commits.some(({ index, digest }) => index === slot.index && digest === slot.digest);
    return isRival ? { ...slot, committed: true } : slot;
  };
  const nodes = view.nodes.map((card) => ({ ...card, node: { ...card.node, slots: card.node.slots.map(markSlot) } }));
  return { ...view, nodes };
}
