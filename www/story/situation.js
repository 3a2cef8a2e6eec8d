// What can be said about a cluster at one moment, whatever its protocol is.

import { findLeader } from '../model/selectors.js';

/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').NodeCard} NodeCard */
/** A sentence by its kind; texts/en/narration.js has the words. @typedef {Pick<import('../texts/phrases.js').Source, 'kind' | 'values' | 'who'>} Saying */

/** @param {NodeCard} card */
export const isRunning = ({ up, paused }) => up && !paused;

/** The running nodes with which a node can exchange messages, and itself. @param {View} view @param {string} id */
export function reachedBy({ nodes, links }, id) {
  const isCut = (/** @type {string} */ other) =>
    links.some(({ from, to, cut }) => cut && ((from === id && to === other) || (from === other && to === id)));
  return nodes.filter((card) => isRunning(card) && !isCut(card.id)).map((card) => card.id);
}

/** @param {View} view @param {string | undefined} id */
export const nodeOf = (view, id) => view.nodes.find((card) => card.id === id)?.node;

/** The first of these sets of which some nodes are no majority. @param {string[][]} quorums @param {string[]} some */
export const findLacking = (quorums, some) =>
  quorums.find((ids) => ids.filter((id) => some.includes(id)).length <= ids.length / 2);

/** Multi-Paxos reports no quorums: it needs a majority of these nodes. @param {View} view */
const votersOf = ({ nodes }) => nodes.filter(({ node }) => node.role === 'acceptor').map(({ id }) => id);

/** True for a node whose protocol counts no majorities. @param {View} view @param {string} id */
export function reachesMajority(view, id) {
  const voters = votersOf(view);
  return !findLacking(voters.length > 0 ? [voters] : (nodeOf(view, id)?.quorums ?? []), reachedBy(view, id));
}

/** Whether a leader has lost its majority, and others have gone on to a later epoch. @param {View} view @param {string} id */
export const isOvertaken = (view, id) =>
  !reachesMajority(view, id) &&
  view.nodes.some(({ node }) => Number(node.epoch?.number) > Number(nodeOf(view, id)?.epoch?.number));

/** Whether the cluster can decide nothing until somebody repairs it. @param {View} view */
export function isStuck(view) {
  const counting = view.nodes.filter(({ node }) => node.quorums.length > 0);
  return !(counting.length > 0 ? counting : view.nodes).some(
    (card) => isRunning(card) && reachesMajority(view, card.id),
  );
}

/** @param {View} view */
export const waitingClient = ({ clients }) => clients.find(({ running }) => running);

/** The sentence for a moment at which nothing in particular happens. @param {View} view @returns {Saying} */
export function situation(view) {
  const { nodes } = view;
  const running = nodes.filter(isRunning);
  const client = waitingClient(view)?.id ?? '';
  const leader = findLeader({ ...view, nodes: running });
  if (running.length === 0) return { kind: 'none-runs', values: { client } };
  if (isStuck(view)) {
    const isPlain = running.every(({ node }) => node.quorums.length === 1 && node.quorums[0].length === nodes.length);
    const cause =
      votersOf(view).length > 0 ? 'role' : running.length > nodes.length / 2 || !isPlain ? 'reach' : 'count';
    return {
      kind: 'no-majority',
      values: { cause, running: running.length, of: nodes.length, client, hasLeader: leader !== undefined },
    };
  }
  if (client) return { kind: 'client-waits', who: client };
  if (!leader) {
    const stores = new Set(running.map(({ node }) => JSON.stringify(node.store)));
    if (view.last_slot > 0 || running.some(({ node }) => node.quorums.length > 0)) return { kind: 'nobody-leads' };
    return { kind: stores.size === 1 ? 'stores-equal' : 'stores-differ' };
  }
  const who = leader.id;
  const others = running.filter((card) => card !== leader);
  const old = others.find(({ node }) => node.mark === 'crown');
  if (old) return { kind: 'two-lead', who, values: { old: old.id } };
  if (!reachesMajority(view, who)) return { kind: isOvertaken(view, who) ? 'believes' : 'leads-minority', who };
  const seeker = others.find(({ node }) => node.mark === 'seeking')?.id;
  if (seeker) return { kind: 'leads-despite', who, values: { seeker, isInVain: !reachesMajority(view, seeker) } };
  const [voters = [], joint] = leader.node.quorums;
  const reached = reachedBy(view, who);
  const count = reached.filter((id) => voters.includes(id)).length;
  if (!joint && count < voters.length) return { kind: 'leads-enough', who, values: { count, of: voters.length } };
  if (reached.length < nodes.length) {
    const members = [...leader.node.quorums.flat(), ...leader.node.learners];
    if (members.length === 0 || members.some((id) => !reached.includes(id)))
      return { kind: 'leads-some', who, values: { count: reached.length - 1 } };
    return { kind: members.length > 1 ? 'leads-members' : 'runs-alone', who };
  }
  if (nodes.length === 1) return { kind: 'runs-alone', who };
  const digests = new Set(nodes.flatMap(({ node }) => node.slots.at(-1)?.digest ?? []));
  const areEqual = digests.size < 2 && nodes.every(({ node }) => node.last_slot === view.last_slot);
  return { kind: view.last_slot > 0 && areEqual ? 'leads-equal' : 'leads-all', who };
}
