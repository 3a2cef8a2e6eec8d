// The sentences about a real cluster. Each says only what a node has reported, and each duration is by the clock of one node.

import { frameEntry } from '../stage/frame.js';

/** @import { Card, Event } from './timeline.js' */
/** @typedef {{ what: string, start: number, index?: number, took?: number }} Span `took` comes when it ends */
/** @typedef {{ text: string, isMajor?: boolean, span?: Span }} News while the cluster is busy, only major news is told */
/** @typedef {{ election?: Span, write?: Span, asked?: number }} Memory of one node */

export const ABSENT = { up: '', down: 'not running', silent: 'does not answer', refused: 'cannot be watched' };
export const number = (/** @type {number} */ value) => value.toLocaleString('en');
export const duration = (/** @type {number} */ micros) =>
  micros < 1e6 ? `${(micros / 1e3).toFixed(micros < 1e4 ? 1 : 0)} ms` : `${(micros / 1e6).toFixed(1)} s`;
export const termOf = (/** @type {Partial<Card>} */ { node }) => node?.epoch?.number ?? 0;
const absence = (/** @type {Card} */ { state, why }) =>
  `${state === 'down' ? 'is ' : ''}${ABSENT[state]}${why && `: ${why}`}.`;
const membersOf = (/** @type {Card} */ { node }) => node?.facts.find(({ name }) => name === 'members')?.value;
/** @type {(text: string, span?: Span) => News} */
const major = (text, span) => ({ text, span, isMajor: true });

/** @param {Event} event @param {Memory} memory @returns {News | undefined} */
export function newsOf({ id, before, after, sent, received, hasGaps }, memory) {
  const [card, { state, pid, node: old } = /** @type {Partial<Card>} */ ({})] = [after[id], before[id]];
  const [{ node, time }, term] = [card, termOf(card)];
  const who = state === 'up' && old?.mark === 'crown' ? `The leader ${id}` : id;
  if (card.state !== 'up' || !node) return state && state !== card.state ? major(`${who} ${absence(card)}`) : undefined;
  if (state !== 'up' || pid !== card.pid || !old) {
    memory.election = memory.write = memory.asked = undefined;
    if (old && node.committed < old.committed && node.last_slot >= old.committed)
      return major(`${id} is back with its log, but forgot its commit index.`);
    return major(old ? `${id} answers again, as ${node.role} in term ${term}.` : `${id} answers for the first time.`);
  }
  const [leads, isNewRole] = [node.mark === 'crown', node.role !== old.role || term !== termOf(before[id])];
  const asks = node.role === 'pre-candidate' && sent.some(({ message }) => message.kind === 'ask');
  if (asks || (node.mark === 'seeking' && old.mark !== 'seeking')) memory.election = { what: 'election', start: time };
  const hasGrown = leads && node.last_slot > old.last_slot;
  if (hasGrown || hasGaps) memory.write = hasGaps ? undefined : { what: 'commit', start: time, index: node.last_slot };
  // Without a majority, a node asks the same again and again.
  const { election, write, asked } = memory;
  memory.asked = asks ? term : node.leader ? undefined : asked;
  if (asks && asked !== term) return major(`Pre-vote: ${id} asks who would elect it in term ${term + 1}.`, election);
  if (isNewRole && node.role === 'candidate') return major(`${id} starts term ${term} and asks for votes.`, election);
  if (isNewRole && leads && election && received) election.took ??= time - election.start;
  if (isNewRole && leads) return major(`${id} wins the election and leads term ${term}.`, election);
  if (old.mark === 'crown' && !leads) {
    const why = node.quorums.flat().includes(id) ? 'hears from no majority' : 'no longer votes';
    return major(`${id} ${term > termOf(before[id]) ? `is now in term ${term}` : why}, and stops leading.`);
  }
  if (leads && membersOf(card) !== membersOf(before[id])) return major(`${who} proposes members ${membersOf(card)}.`);
  const entries = (/** @type {number} */ from, /** @type {number} */ to) => {
    const slot = node.slots.find(({ index, kind }) => index === to && kind !== 'members');
    if (to > from + 1) return `entries ${number(from + 1)} to ${number(to)}`;
    return `entry ${number(to)}${slot ? ` (${frameEntry(slot).text})` : ''}`;
  };
  if (leads && node.committed > old.committed) {
    const span = write?.index === node.committed ? Object.assign(write, { took: time - write.start }) : undefined;
    // A leader before it may have committed the earlier ones.
    const upTo = node.committed > old.committed + 1 ? 'up to ' : '';
    return { text: `With a majority, ${id} commits ${upTo}${entries(node.committed - 1, node.committed)}.`, span };
  }
  const gone = old.slots.find((slot) => node.slots.some((it) => it.index === slot.index && it.digest !== slot.digest));
  if (gone) return major(`${id} replaces its uncommitted entry ${number(gone.index)} with the leader’s.`);
  if (hasGrown) return { text: `${who} appends ${entries(old.last_slot, node.last_slot)}.`, span: write };
  const [slot, gets] = [node.snapshot?.slot, received?.message.kind === 'snapshot' ? 'installs' : 'now has'];
  if (slot && slot !== old.snapshot?.slot) return { text: `${id} ${gets} a snapshot up to entry ${number(slot)}.` };
  const passed = sent.find(({ message }) => message.kind === 'request')?.message;
  return passed && { text: `${id} passes ${passed.text} on to ${passed.to}.` };
}

/** How things stand, or how much was committed since `before`. @param {Record<string, Card>} before @param {Card[]} cards */
export function situation(before, cards) {
  const [up, refusing] = [cards.filter(({ state }) => state === 'up'), cards.find(({ state }) => state === 'refused')];
  if (refusing) return `${refusing.id} ${absence(refusing)}`;
  const [leader] = up.filter(({ node }) => node?.mark === 'crown').sort((a, b) => termOf(b) - termOf(a));
  const voters = up.find(({ node }) => node?.quorums[0]?.length)?.node?.quorums[0] ?? cards.map(({ id }) => id);
  const [present, needed] = [up.filter(({ id }) => voters.includes(id)).length, Math.floor(voters.length / 2) + 1];
  if (!leader?.node)
    return `No leader in sight. Voters that answer: ${present} of ${voters.length}; it takes ${needed}.`;
  const [{ id, time }, node, old] = [leader, leader.node, before[leader.id]];
  const count = old?.node ? node.committed - old.node.committed : 0;
  if (count > 1) return `The leader ${id} commits ${number(count)} entries in ${duration(time - old.time)}.`;
  return `${id} leads term ${termOf(leader)}${node.peers.length > 0 ? ' and sends heartbeats' : ''}.`;
}
