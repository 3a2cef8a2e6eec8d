// Carries a step over to a compared cluster by role: what happens to the leader happens to the leader of each protocol.
//
// The two leaders trade their IDs and all other servers keep theirs, so a fault of a follower never hits a leader.

import { findLeader } from '../../model/selectors.js';

/** @typedef {import('../../model/types.js').View} View */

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
 * @returns {{ step: string } | { error: string }}
 */
export function counterpartStep(step, own, other, stopped) {
  if (!ABOUT_SERVERS.test(step)) return { step };
  const [ownLeader, otherLeader] = [own, other].map((view) => findLeader(view)?.id);
  const otherIds = other.nodes.map(({ id }) => id);
  const trade = (/** @type {string} */ id) => {
    if (id === ownLeader) return otherLeader;
    return id === otherLeader && ownLeader ? ownLeader : id;
  };
  const named = step.match(SERVER) ?? [];
  if (step.startsWith('partition ')) return partitionStep(step, (id) => trade(id) ?? id, otherIds);
  const counterpart = (/** @type {string} */ id) => stopped.get(id) ?? trade(id);
  const missing = named.find((id) => !otherIds.includes(counterpart(id) ?? ''));
  if (missing === undefined) return { step: step.replace(SERVER, (id) => counterpart(id) ?? id) };
  const reason = missing === ownLeader ? 'No server leads here' : `No server has the role of ${missing} here`;
  return { error: `${reason}, so nothing happens.` };
}

/**
 * Servers that only the other cluster has join the last group.
 *
 * @param {string} step
 * @param {(id: string) => string} trade
 * @param {string[]} ids of the other cluster
 */
function partitionStep(step, trade, ids) {
  const groups = step
    .split('|')
    .map((group) => (group.match(SERVER) ?? []).map(trade).filter((id) => ids.includes(id)));
  groups.at(-1)?.push(...ids.filter((id) => !groups.flat().includes(id)));
  const sides = groups.filter((group) => group.length > 0).map((group) => group.join(' '));
  return sides.length > 1
    ? { step: `partition ${sides.join(' | ')}` }
    : { error: 'All servers are on one side here, so nothing happens.' };
}
