// The sentences about a real cluster.
//
// The simulator reports events, such as a vote that is granted, and knows why each one happens. A real node reports
// only its state after each step, with the messages that it has sent. So this module compares a node before and after a
// step, and says the most important difference: first whether the node answers at all, then its role, then its log.
// That is why this page has sentences of its own.
//
// Each sentence says only what a node has reported. A silent node "does not answer", because it may be suspended, cut
// off or busy, and nobody here can tell which. For the same reason, each duration begins and ends on one node: the
// difference of two clocks would measure mostly their skew.

import { frameEntry } from '../../views/stage/frame.js';

/** @import { Card, Event } from './causal-order.js' */
/** @typedef {NonNullable<Card['node']>} NodeView */

/**
 * A duration, in microseconds by the clock of one node. The news of its beginning and of its end share the object.
 * Since the replay lags behind, its first scene can usually say how long it took.
 *
 * @typedef {{ what: 'election' | 'commit', start: number, index?: number, took?: number }} Span
 */

/**
 * While the cluster is busy, only major news is told.
 *
 * @typedef {{ text: string, isMajor?: boolean, span?: Span }} News
 */

/**
 * @typedef {object} Memory what the earlier steps of one node have begun
 * @property {Span} [election]
 * @property {Span} [write] of the leader's last entry
 * @property {number} [preVoteTerm] the term in which its pre-vote was told
 */

/**
 * A step of a node that has reported before and after it.
 *
 * @typedef {Event & { old: NodeView, node: NodeView, time: number }} Change
 */

/** What the page says of a node in each state. */
export const ABSENT = { up: '', down: 'not running', silent: 'does not answer', refused: 'cannot be watched' };

export const formatNumber = (/** @type {number} */ value) => value.toLocaleString('en');

/**
 * With at least two digits from a millisecond on.
 *
 * @param {number} micros
 */
export function formatMicros(micros) {
  const millis = micros / 1000;
  if (millis >= 1000) return `${(millis / 1000).toFixed(1)} s`;
  return `${millis.toFixed(millis < 10 ? 1 : 0)} ms`;
}

export const termOf = (/** @type {NodeView | undefined} */ node) => node?.epoch?.number ?? 0;
export const isLeader = (/** @type {NodeView | undefined} */ node) => node?.mark === 'crown';
const membersOf = (/** @type {NodeView} */ { facts }) => facts.find(({ name }) => name === 'members')?.value;
const absenceOf = (/** @type {Card} */ { state, why }) =>
  `${state === 'down' ? 'is ' : ''}${ABSENT[state]}${why && `: ${why}`}.`;
/** @type {(text: string, span?: Span) => News} */
const major = (text, span) => ({ text, span, isMajor: true });

/**
 * @param {Event} event
 * @param {Memory} memory of its node, which this updates
 * @returns {News | undefined}
 */
export function newsOf(event, memory) {
  const { id } = event;
  /** @type {Partial<Card>} */
  const earlier = event.before[id] ?? {};
  const card = event.after[id];
  const old = earlier.node;
  const { node, time } = card;
  const who = earlier.state === 'up' && isLeader(old) ? `The leader ${id}` : id;

  if (card.state !== 'up' || !node) {
    return earlier.state && earlier.state !== card.state ? major(`${who} ${absenceOf(card)}`) : undefined;
  }
  // Another process means that the node has restarted between two polls.
  if (earlier.state !== 'up' || earlier.pid !== card.pid || !old) {
    memory.election = undefined;
    memory.write = undefined;
    memory.preVoteTerm = undefined;
    return major(arrivalText(id, old, node));
  }
  const change = { ...event, old, node, time };
  startSpans(change, memory);
  return roleNews(change, memory, who) ?? logNews(change, memory, who) ?? forwardingNews(event);
}

/**
 * @param {string} id
 * @param {NodeView | undefined} old
 * @param {NodeView} node
 */
function arrivalText(id, old, node) {
  if (!old) return `${id} answers for the first time.`;
  // The commit index is not on the disk. Without a word, its fall would look like lost data.
  if (node.committed < old.committed && node.last_slot >= old.committed) {
    return `${id} is back with its log, but forgot its commit index.`;
  }
  return `${id} answers again, as ${node.role} in term ${termOf(node)}.`;
}

/** @param {Change} change */
const asksForPreVotes = ({ node, sent }) =>
  node.role === 'pre-candidate' && sent.some(({ message }) => message.kind === 'ask');

/** @param {Change} change */
const appendsAsLeader = ({ old, node }) => isLeader(node) && node.last_slot > old.last_slot;

/**
 * @param {Change} change
 * @param {Memory} memory
 */
function startSpans(change, memory) {
  const { old, node, time, hasGaps } = change;
  if (asksForPreVotes(change) || (node.mark === 'seeking' && old.mark !== 'seeking')) {
    memory.election = { what: 'election', start: time };
  }
  // If steps are missing, the entry may be older than the step that shows it first.
  if (hasGaps) memory.write = undefined;
  else if (appendsAsLeader(change)) memory.write = { what: 'commit', start: time, index: node.last_slot };
}

/**
 * Elections, and changes of the leader or the members.
 *
 * @param {Change} change
 * @param {Memory} memory
 * @param {string} who
 */
function roleNews(change, memory, who) {
  const { id, old, node, time, received } = change;
  const { election } = memory;
  const term = termOf(node);

  if (asksForPreVotes(change)) {
    // Without a majority, a node asks the same again and again.
    const isRepeated = memory.preVoteTerm === term;
    memory.preVoteTerm = term;
    if (!isRepeated) return major(`Pre-vote: ${id} asks who would elect it in term ${term + 1}.`, election);
  } else if (node.leader) memory.preVoteTerm = undefined;

  const hasNewRole = node.role !== old.role || term !== termOf(old);
  if (hasNewRole && node.role === 'candidate') return major(`${id} starts term ${term} and asks for votes.`, election);
  if (hasNewRole && isLeader(node)) {
    // Without the deciding vote, this may be only the first report after the win, and so too late.
    if (election && received) election.took ??= time - election.start;
    return major(`${id} wins the election and leads term ${term}.`, election);
  }
  if (isLeader(old) && !isLeader(node)) {
    if (term > termOf(old)) return major(`${id} is now in term ${term}, and stops leading.`);
    const isVoter = node.quorums.flat().includes(id);
    return major(`${id} ${isVoter ? 'hears from no majority' : 'no longer votes'}, and stops leading.`);
  }
  if (isLeader(node) && membersOf(node) !== membersOf(old)) return major(`${who} proposes members ${membersOf(node)}.`);
  return undefined;
}

/**
 * `entry 2 (x=7)`, or `entries 2 to 5`.
 *
 * @param {NodeView} node
 * @param {number} first
 * @param {number} last
 */
function entriesText(node, first, last) {
  if (last > first) return `entries ${formatNumber(first)} to ${formatNumber(last)}`;
  const slot = node.slots.find(({ index, kind }) => index === last && kind !== 'members');
  return `entry ${formatNumber(last)}${slot ? ` (${frameEntry(slot).text})` : ''}`;
}

/**
 * @param {Change} change
 * @param {Memory} memory
 * @param {string} who
 * @returns {News | undefined}
 */
function logNews(change, { write }, who) {
  const { id, old, node, time, received } = change;
  if (isLeader(node) && node.committed > old.committed) {
    const span = write?.index === node.committed ? write : undefined;
    if (span) span.took = time - span.start;
    // A leader before it may have committed the earlier ones.
    const upTo = node.committed > old.committed + 1 ? 'up to ' : '';
    return {
      text: `With a majority, ${id} commits ${upTo}${entriesText(node, node.committed, node.committed)}.`,
      span,
    };
  }
  const replaced = old.slots.find(({ index, digest }) =>
    node.slots.some((slot) => slot.index === index && slot.digest !== digest),
  );
  if (replaced) return major(`${id} replaces its uncommitted entry ${formatNumber(replaced.index)} with the leader’s.`);
  if (appendsAsLeader(change)) {
    return { text: `${who} appends ${entriesText(node, old.last_slot + 1, node.last_slot)}.`, span: write };
  }
  const snapshotEnd = node.snapshot?.slot;
  if (snapshotEnd && snapshotEnd !== old.snapshot?.slot) {
    const verb = received?.message.kind === 'snapshot' ? 'installs' : 'now has';
    return { text: `${id} ${verb} a snapshot up to entry ${formatNumber(snapshotEnd)}.` };
  }
  return undefined;
}

/**
 * A follower passes a client's request on to the leader.
 *
 * @param {Event} event
 * @returns {News | undefined}
 */
function forwardingNews({ id, sent }) {
  const request = sent.find(({ message }) => message.kind === 'request')?.message;
  return request && { text: `${id} passes ${request.text} on to ${request.to}.` };
}

/**
 * How things stand, or how much was committed since `before`.
 *
 * @param {Record<string, Card>} before
 * @param {Card[]} cards
 */
export function situation(before, cards) {
  const refusing = cards.find(({ state }) => state === 'refused');
  if (refusing) return `${refusing.id} ${absenceOf(refusing)}`;

  const answering = cards.filter(({ state }) => state === 'up');
  // A deposed leader believes in itself until it hears of the later term.
  const [leader] = answering.filter(({ node }) => isLeader(node)).sort((a, b) => termOf(b.node) - termOf(a.node));
  if (!leader?.node) {
    const voters =
      answering.find(({ node }) => node?.quorums[0]?.length)?.node?.quorums[0] ?? cards.map(({ id }) => id);
    const present = answering.filter(({ id }) => voters.includes(id)).length;
    const majority = Math.floor(voters.length / 2) + 1;
    return `No leader in sight. Voters that answer: ${present} of ${voters.length}; it takes ${majority}.`;
  }
  const { id, time, node } = leader;
  const earlier = before[id];
  const count = earlier?.node ? node.committed - earlier.node.committed : 0;
  if (count > 1)
    return `The leader ${id} commits ${formatNumber(count)} entries in ${formatMicros(time - earlier.time)}.`;
  return `${id} leads term ${termOf(node)}${node.peers.length > 0 ? ' and sends heartbeats' : ''}.`;
}
