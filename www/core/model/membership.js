// The members of a cluster: who they are, and the steps that change them.
//
// While members change, two sets of nodes count: the members before and after. A majority of each must agree.

/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').NodeCard} NodeCard */
/** @typedef {import('./types.js').Tally} Tally */
/** @typedef {Map<string, number>} Memberships for each node FULL_MEMBER, PASSIVE_MEMBER or NON_MEMBER */
/** @typedef {import('./types.js').Quorum} Quorum */

/** How a node takes part. These are indexes of `Vocabulary.membership_labels`. */
export const FULL_MEMBER = 0;
export const PASSIVE_MEMBER = 1;
export const NON_MEMBER = 2;

/**
 * How a node takes part, according to another node.
 *
 * @param {NodeCard} observer
 * @param {string} id
 */
export function membershipOf({ node }, id) {
  if (node.quorums.some((ids) => ids.includes(id))) return FULL_MEMBER;
  return node.learners.includes(id) ? PASSIVE_MEMBER : NON_MEMBER;
}

/**
 * The members according to one node.
 *
 * @param {View} view
 * @param {NodeCard} observer
 * @returns {Memberships}
 */
export const membershipsOf = (view, observer) => new Map(view.nodes.map(({ id }) => [id, membershipOf(observer, id)]));

/**
 * @param {Memberships} memberships
 * @param {number} membership
 */
const idsWith = (memberships, membership) =>
  [...memberships].filter(([, each]) => each === membership).map(([id]) => id);

/**
 * The step that changes all members at once.
 *
 * @param {string} leader
 * @param {Memberships} wanted
 * @param {boolean} staysJoint whether the old members keep counting until the operator ends the change
 */
export function changeAllStep(leader, wanted, staysJoint) {
  const passive = idsWith(wanted, PASSIVE_MEMBER);
  const suffix = `${passive.length > 0 ? ` learners ${passive.join(' ')}` : ''}${staysJoint ? ' stay' : ''}`;
  return `tell ${leader} members ${idsWith(wanted, FULL_MEMBER).join(' ')}${suffix}`;
}

/**
 * The steps that change one node at a time: additions first, then removals, the leader last.
 *
 * @param {string} leader
 * @param {Memberships} now
 * @param {Memberships} wanted
 */
export function changeOneByOneSteps(leader, now, wanted) {
  const changed = [...wanted].filter(([id, membership]) => now.get(id) !== membership);
  const verbs = ['add', 'learn', 'remove'];
  const rank = (/** @type {[string, number]} */ [id, membership]) => membership + (id === leader ? NON_MEMBER + 1 : 0);
  return changed
    .sort((a, b) => rank(a) - rank(b))
    .map(([id, membership]) => `tell ${leader} ${verbs[membership]} ${id}`);
}

/**
 * What a decision of a node needs, the new voters first. Real nodes report only their groups of voters, and have no
 * injected bugs, so there it is a majority of each.
 *
 * @param {NodeCard} card
 * @returns {Quorum[]}
 */
export const quorumsOf = ({ quorums, node }) =>
  quorums ?? node.quorums.map((voters) => ({ voters, needed: Math.floor(voters.length / 2) + 1 }));

/**
 * The node whose list of members counts: the leader, else a candidate, else the node that knows most.
 *
 * @param {View} view
 * @returns {NodeCard | undefined}
 */
export function findObserver(view) {
  /** @type {Record<string, number>} */
  const rankByMark = { crown: 2, seeking: 1 };
  // The role counts first, then the epoch, then the length of the log.
  const rank = (/** @type {NodeCard['node']} */ { mark, epoch, last_slot }) =>
    (rankByMark[mark] ?? 0) * 1e12 + (epoch?.number ?? 0) * 1e6 + last_slot;
  return view.nodes.filter((card) => card.up).sort((a, b) => rank(b.node) - rank(a.node))[0];
}

/**
 * The two sets of members during a change.
 *
 * @param {View} view
 * @returns {{ observer: NodeCard, before: Quorum, after: Quorum } | undefined} undefined if no change is going on
 */
export function jointMembers(view) {
  const observer = findObserver(view);
  if (!observer || observer.node.quorums.length < 2) return undefined;
  const [after, before] = quorumsOf(observer);
  return { observer, before, after };
}

/**
 * The nodes of a view. A new member that has not heard of its membership yet is shown as "joining".
 *
 * @param {View} view
 * @returns {NodeCard[]}
 */
export function markJoiningNodes(view) {
  const observer = findObserver(view);
  return view.nodes.map((card) => {
    if (!observer || card.node.mark !== 'absent') return card;
    const isPassive = observer.node.learners.includes(card.id);
    if (!isPassive && !observer.node.quorums.flat().includes(card.id)) return card;
    return { ...card, node: { ...card.node, role: 'joining', mark: isPassive ? 'passive' : 'plain' } };
  });
}

/**
 * The slot that a leader commits next.
 *
 * @param {NodeCard} leader
 */
export const nextSlotToCommit = ({ node }) => Math.min(node.committed + 1, node.last_slot);

/**
 * The nodes that have a slot on their disk, as far as the leader knows.
 *
 * @param {NodeCard} leader
 * @param {number} slot
 */
function holdersOf({ id, node }, slot) {
  const own = (node.durable ?? node.last_slot) >= slot ? [id] : [];
  return [...own, ...node.peers.filter(({ matched }) => matched >= slot).map((peer) => peer.node)];
}

/**
 * During a change of members, what a node has counted in each of the two sets: answers to its candidacy or, if it
 * leads, nodes that have the slot to commit next.
 *
 * @param {NodeCard} card
 * @returns {Tally[]} empty if no change is going on, or the node counts nothing
 */
export function jointTallies(card) {
  const { node } = card;
  const isLeader = node.mark === 'crown';
  if (node.quorums.length < 2 || (!node.tally && !isLeader)) return [];
  const granted = node.tally?.granted ?? holdersOf(card, nextSlotToCommit(card));
  const [after, before] = quorumsOf(card);
  return [before, after].map(({ voters, needed }) => ({
    voters,
    granted: voters.filter((id) => granted.includes(id)),
    refused: voters.filter((id) => node.tally?.refused.includes(id)),
    needed,
  }));
}

/**
 * Whether the members have changed in this run. The logs also tell of a change that a later one has reverted.
 *
 * @param {View} view
 */
export const hasMembershipChanged = ({ nodes }) =>
  nodes.some((card) => card.has_other_members || card.node.slots.some(({ content }) => content?.type === 'members'));
