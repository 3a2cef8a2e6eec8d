// Carries a step over to a compared cluster by role: what happens to the leader happens to the leader of each protocol.
//
// The two leaders trade their IDs, as do servers that have stopped together, and all others keep theirs. So a fault of
// a follower never hits a leader.

import { displayName, findLeader } from '../../../core/model/selectors.js';
import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../../core/model/types.js').View} View */

/** The steps that name servers. Others can contain the same words as a key or a value. */
const ABOUT_SERVERS =
  /^(crash|restart|pause|resume|isolate|tear|timeout|drift|disk|backup|restore|wipe|cut|heal|latency|partition|tell) /;
const SERVER = /\bn\d+\b/g;

/**
 * @param {string} step
 * @param {View} own where the user takes the step
 * @param {View} other
 * @param {Map<string, string>} stopped for a server of `own` that has crashed or is paused, the one that stopped with
 *   it
 * @param {string} tag
 * @returns {{ step: string } | { error: string }}
 */
export function counterpartStep(step, own, other, stopped, tag) {
  if (!ABOUT_SERVERS.test(step)) return { step };

  const ownLeader = findLeader(own)?.id;
  const otherLeader = findLeader(other)?.id;
  const pairs = new Map(stopped);
  // No server has the empty ID, so a leader without a counterpart counts as missing below.
  if (ownLeader && !pairs.has(ownLeader)) pairs.set(ownLeader, otherLeader ?? '');
  if (step.startsWith('partition ')) return partitionStep(step, own, other, pairs, tag);

  const missing = step.match(SERVER)?.find((id) => !hasServer(other, counterpartOf(id, pairs)));
  if (missing === undefined) return { step: step.replace(SERVER, (id) => counterpartOf(id, pairs)) };

  const texts = labTexts(tag).comparison;
  return {
    error: missing === ownLeader ? texts.noLeader : texts.noCounterpart({ name: displayName(own, missing, tag) }),
  };
}

/**
 * @param {View} view
 * @param {string} id
 */
const hasServer = ({ nodes }, id) => nodes.some((card) => card.id === id);

/**
 * A server keeps its ID, unless a pair has taken that. It then gets the ID which the pair has left free.
 *
 * @param {string} id
 * @param {Map<string, string>} pairs from IDs of the own cluster to those of the other
 */
function counterpartOf(id, pairs) {
  const paired = pairs.get(id);
  if (paired !== undefined) return paired;
  const takenBy = new Map([...pairs].map(([own, other]) => [other, own]));
  let free = id;
  while (takenBy.has(free)) free = /** @type {string} */ (takenBy.get(free));
  return free;
}

/**
 * Each side keeps its number of voters, and the leaders end up on the same side. Servers that only the other cluster
 * has, such as the spare leaders of Multi-Paxos, join the largest side.
 *
 * @param {string} step
 * @param {View} own
 * @param {View} other
 * @param {Map<string, string>} pairs
 * @param {string} tag
 */
function partitionStep(step, own, other, pairs, tag) {
  const isShared = (/** @type {string} */ id) => hasServer(own, id) && hasServer(other, id);
  const trades = new Map([...pairs].filter((pair) => pair.every(isShared)));
  const ownSides = step.split('|').map((side) => [...(side.match(SERVER) ?? [])]);
  const sides = ownSides.map((side) => side.filter(isShared).map((id) => counterpartOf(id, trades)));
  const largest = sides.reduce((one, next) => (next.length >= one.length ? next : one));

  const ownLeader = findLeader(own)?.id ?? '';
  const otherLeader = findLeader(other)?.id;
  const leadersSide = sides[ownSides.findIndex((side) => side.includes(ownLeader))];
  if (otherLeader && leadersSide) moveInto(leadersSide, otherLeader, sides);
  largest.push(...other.nodes.map(({ id }) => id).filter((id) => !sides.flat().includes(id)));

  const texts = sides.filter((side) => side.length > 0).map((side) => side.join(' '));
  if (texts.length < 2) return { error: labTexts(tag).comparison.oneSide };
  return { step: `partition ${texts.join(' | ')}` };
}

/**
 * A server that is on another side changes places with one of this side, if there is any.
 *
 * @param {string[]} side
 * @param {string} id
 * @param {string[][]} sides
 */
function moveInto(side, id, sides) {
  const before = sides.find((each) => each.includes(id));
  if (before === side) return;
  if (before) before.splice(before.indexOf(id), 1, ...side.splice(-1));
  side.push(id);
}
