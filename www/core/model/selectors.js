// Answers about a view that several parts of the page need.

import { keyOf } from './commands.js';
import { quorumsOf } from './membership.js';
import { localName } from './names.js';
import { nameTexts } from './texts/names.js';

/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').NodeCard} NodeCard */

/**
 * Whether a node has a commitIndex that means anything. Only views from the simulator can deny it.
 *
 * @param {NodeCard} card
 */
export const tracksCommits = (card) => card.tracks_commits !== false;

/**
 * The running node that leads. If several nodes think they lead, the one in the highest epoch.
 *
 * @param {View} view
 * @returns {NodeCard | undefined}
 */
export function findLeader(view) {
  const leaders = view.nodes.filter((card) => card.up && card.node.mark === 'crown');
  const epochOf = (/** @type {NodeCard} */ card) => card.node.epoch?.number ?? 0;
  return leaders.sort((a, b) => epochOf(b) - epochOf(a))[0];
}

/**
 * Whether so many nodes have crashed that those that still run can agree on nothing.
 *
 * @param {View} view
 */
export function lacksMajority({ nodes }) {
  const running = nodes.filter(({ up }) => up);
  if (running.length === 0) return true;
  const isLost = (/** @type {import('./types.js').Quorum} */ { voters, needed }) =>
    running.filter(({ id }) => voters.includes(id)).length < needed;
  // A node that has just started knows no members.
  const known = running.map(quorumsOf).filter((quorums) => quorums.length > 0);
  return known.length > 0 && known.every((quorums) => quorums.some(isLost));
}

/**
 * The name that people use for a server or a client.
 *
 * @param {View} view
 * @param {string} id
 * @param {string} [tag] of a language
 */
export const displayName = (view, id, tag = 'en') =>
  localName(view.nodes.find((card) => card.id === id)?.name ?? id, tag);

/**
 * The moment of a view as scripts write it: `250ms`. If more events are due at the same time, the number of steps makes
 * it unique: `250ms#312`.
 *
 * @param {View} view
 */
export const momentText = ({ now, due, steps }) => (due === now ? `${now}us#${steps}` : `${now}us`);

/**
 * The key of the newest request or answer.
 *
 * @param {View} view
 * @returns {string | undefined}
 */
export function findLastKey(view) {
  let latest = -1;
  let key;
  for (const { running, last } of view.clients) {
    if (running && running.since > latest) {
      latest = running.since;
      key = keyOf(running);
    }
    if (last && last.at > latest) {
      latest = last.at;
      key = keyOf(last);
    }
  }
  return key;
}

/**
 * What is wrong with a node's machine, the worst first.
 *
 * @param {Pick<NodeCard, 'up' | 'paused' | 'isolated'>} card
 * @param {string} [tag] of a language
 */
export const nodeProblems = ({ up, paused, isolated }, tag = 'en') => [
  ...(up ? [] : [nameTexts(tag).problem.crashed]),
  ...(paused ? [nameTexts(tag).problem.paused] : []),
  ...(isolated ? [nameTexts(tag).problem.isolated] : []),
];

/**
 * The worst problem of a node's machine, or an empty text.
 *
 * @param {Pick<NodeCard, 'up' | 'paused' | 'isolated'>} card
 * @param {string} [tag] of a language
 */
export const nodeProblem = (card, tag = 'en') => nodeProblems(card, tag)[0] ?? '';

/**
 * What a node claims that contradicts other nodes, after a violation. Empty if it contradicts none.
 *
 * @param {View} view
 * @param {string} node
 * @param {number} [slot] only claims about this slot
 */
export const contradictionOf = ({ violation }, node, slot) =>
  (violation?.claims ?? [])
    .filter((claim) => claim.node === node && (slot === undefined || claim.slot === slot))
    .map(({ slot: at, value }) => (at && !slot ? `${at}: ${value}` : value))
    .join('; ');

/**
 * Whether a put replaces the value of its key.
 *
 * @param {import('./types.js').Settings} settings
 */
export const overwrites = ({ overwrite }) => String(overwrite) === 'true';

/**
 * A key and a value for a write that succeeds. The default store needs a new key. A store that overwrites gets a new
 * value for a key that it has, which is what it is there to show. Both differ from the writes that are still under way.
 *
 * @param {View} view
 * @param {import('./types.js').Settings} [settings]
 */
export function suggestWrite({ nodes, clients }, settings = {}) {
  const stored = nodes.flatMap(({ node }) => node.store?.map(([key, value]) => ({ key, value })) ?? []);
  // A store lacks uncommitted entries, and is empty after a restart.
  const commands = [...nodes.flatMap(({ node }) => node.slots), ...clients.map(({ running }) => running)];
  const writes = [...stored, ...commands.flatMap((each) => (each?.content?.type === 'put' ? [each.content] : []))];
  // Requests that still wait for their turn have probably taken the first free keys and values.
  const queued = clients.reduce((sum, client) => sum + client.queued, 0);

  if (overwrites(settings)) {
    const key = writes[0]?.key ?? 'x';
    const numbers = writes.filter((write) => write.key === key).map(({ value }) => Number(value));
    return { key, value: String(Math.max(0, ...numbers.filter(Number.isSafeInteger)) + queued + 1) };
  }

  const taken = new Set(writes.map(({ key }) => key));
  const free = [...'abcdefghijklmnopqrstuvwxyz'].filter((key) => !taken.has(key));
  const value = String(taken.size + queued + 1);
  return { key: free[queued] ?? `k${value}`, value };
}

/**
 * The values that differ from the most frequent one. If no value is the most frequent, all of them.
 *
 * @param {string[]} values
 * @returns {Set<string>}
 */
export function findOutliers(values) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  if (counts.size < 2) return new Set();
  const most = Math.max(...counts.values());
  const winners = [...counts].filter(([, count]) => count === most);
  if (winners.length === 1) counts.delete(winners[0][0]);
  return new Set(counts.keys());
}

/**
 * For each slot where nodes differ, the digests that differ from the majority.
 *
 * @param {NodeCard[]} nodes
 * @returns {Map<number, Set<string>>}
 */
export function findLogDifferences(nodes) {
  /** @type {Map<number, string[]>} */
  const digests = new Map();
  for (const card of nodes) {
    for (const slot of card.node.slots) digests.set(slot.index, [...(digests.get(slot.index) ?? []), slot.digest]);
  }
  const found = [...digests].map(([index, values]) => /** @type {const} */ ([index, findOutliers(values)]));
  return new Map(found.filter(([, outliers]) => outliers.size > 0));
}

/**
 * The first slot that the log panel shows. It always shows some slots, and at most one free place after the last slot.
 *
 * @param {number} last the highest slot of all nodes
 * @param {number} count how many slots fit
 * @param {number | undefined} from the slot that the user scrolled to; undefined follows the end
 */
export function firstVisibleSlot(last, count, from) {
  const end = Math.max(1, last - count + 2);
  return from === undefined ? end : Math.min(Math.max(1, from), end);
}

/**
 * The step that separates the chosen nodes from all others.
 *
 * @param {View} view
 * @param {string[]} chosen
 * @returns {string | undefined} undefined if one side is empty
 */
export function partitionStep(view, chosen) {
  const ids = view.nodes.map((card) => card.id);
  const one = ids.filter((id) => chosen.includes(id));
  const other = ids.filter((id) => !chosen.includes(id));
  return one.length > 0 && other.length > 0 ? `partition ${one.join(' ')} | ${other.join(' ')}` : undefined;
}
