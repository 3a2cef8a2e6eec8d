// Cuts the causal order into scenes that a person can follow.
//
// A real election takes milliseconds, and a scene takes seconds. So the page replays the cluster far more slowly than
// it runs, and must leave things out to keep up with it. A scene begins with an event that has news, and lasts until
// the next one. The more news is waiting, the less of it gets a scene:
//
//   little news        each gets its scene, in order
//   more, or gaps      only major news does, such as elections and crashes; a later sentence sums up the writes
//   much major news    the page skips to the last few, and says so
//   none               a sample of the traffic shows how things stand
//
// A frame claims no more than the reports do. It has no timers, clients or cut links, and a message whose receipt
// nobody has reported stays in the air, because it may be lost, or only missing from the record.

import { frameOf } from '../../views/stage/frame.js';
import { ABSENT, formatMicros, isLeader, situation, termOf } from './news.js';

/** @import { Card, Event, Flight, CausalOrder } from './causal-order.js' */
/** @typedef {import('../../views/stage/frame.js').Frame & { cards: Card[] }} Frame */
/**
 * `note` says how the scene differs from real time.
 *
 * @typedef {{ sentence: string, note: string, frames: Frame[], isSample?: boolean }} ReplayScene
 */

/** How much news may wait. At two to three seconds a scene, the replay is then about a quarter of a minute behind. */
const MAX_BACKLOG = 6;
/** How much major news stays after a skip: enough for a crash, the pre-vote, the election and the win. */
const KEPT_AFTER_SKIP = 4;
/** A scene has a fixed time, so more steps would be too fast to see. */
const MAX_STEPS = 60;
/**
 * What a message adds to the worth of a sample. One that carries an entry outweighs the heartbeats to four followers.
 */
const WORTH = { unreceived: 1, received: 2, entry: 9 };
/** A node that has never answered. */
const UNKNOWN = {
  mark: 'plain',
  slots: [],
  facts: [],
  quorums: [],
  learners: [],
  peers: [],
  first_slot: 1,
  last_slot: 0,
};
const ONLY_SOME = 'Only some messages are shown.';

/**
 * The nodes in their order, without those that were removed and have ended.
 *
 * @param {Record<string, Card>} all
 */
function shownCards(all) {
  const numberOf = (/** @type {Card} */ { id }) => Number(id.slice(1));
  const cards = Object.values(all).sort((a, b) => numberOf(a) - numberOf(b));
  // Of the nodes that know any members, the one that has committed most knows them best.
  const [informed] = cards
    .flatMap(({ node }) => (node?.quorums.flat().length ? [node] : []))
    .sort((a, b) => b.committed - a.committed);
  if (!informed) return cards;
  const members = [...informed.quorums.flat(), ...informed.learners];
  return cards.filter(({ id, state }) => state === 'up' || members.includes(id));
}

/**
 * A node reports only the commits that it knows of, but the stage marks every copy of a committed entry.
 *
 * @param {import('../../views/stage/frame.js').Entry[]} entries of all nodes
 */
function markCommittedCopies(entries) {
  const keyOf = (/** @type {typeof entries[0]} */ { index, digest }) => `${index} ${digest}`;
  const committed = new Set(entries.filter(({ isCommitted }) => isCommitted).map(keyOf));
  for (const entry of entries) entry.isCommitted = committed.has(keyOf(entry));
}

/**
 * @param {Record<string, Card>} all
 * @param {Flight[]} flights
 * @returns {Frame}
 */
function frameAt(all, flights) {
  const cards = shownCards(all);
  const nodes = cards.map(({ id, state, node }) => ({
    id,
    name: id,
    up: state === 'up',
    timers: [],
    node: node ?? UNKNOWN,
    lists_members: true,
    incoming_snapshot: node?.incoming_snapshot,
  }));
  const committed = Math.max(0, ...cards.map(({ node }) => node?.committed ?? 0));
  const frame = frameOf(/** @type {any} */ ({ nodes, committed, links: [], clients: [], messages: [] }));
  const newestLeaderTerm = Math.max(...cards.filter(({ node }) => isLeader(node)).map(({ node }) => termOf(node)));
  markCommittedCopies(frame.nodes.flatMap(({ entries }) => entries));
  for (const [at, node] of frame.nodes.entries()) {
    // A node that the page cannot reach may still hear its leader. Only a newer leader proves that a majority is lost.
    node.isDeposed = node.isUp && isLeader(cards[at].node) && termOf(cards[at].node) < newestLeaderTerm;
    node.role = ABSENT[cards[at].state] || node.role;
    // A node reports its store only when it is polled, so the picture could not keep it in step with the log.
    node.store = undefined;
  }
  return { ...frame, cards, messages: flights.map(({ message }) => message) };
}

/**
 * A frame before the events, and one after each.
 *
 * @param {Event[]} events
 * @param {(flight: Flight) => boolean} isShown
 */
function framesOf(events, isShown) {
  const sent = events.flatMap((event) => event.sent);
  // What arrives in this scene and was sent in an earlier one is in the air from the start.
  let inAir = events
    .flatMap(({ received }) => (received && !sent.includes(received) ? [received] : []))
    .filter(isShown);
  const frames = [frameAt(events[0].before, inAir)];
  for (const event of events) {
    inAir = [...inAir.filter((flight) => flight !== event.received), ...event.sent.filter(isShown)];
    frames.push(frameAt(event.after, inAir));
  }
  return frames;
}

/** @param {Event} event */
function worthOf({ sent }) {
  const worths = sent.map(({ receipt, message }) => {
    if (!receipt) return WORTH.unreceived;
    return message.kind === 'entry' ? WORTH.entry : WORTH.received;
  });
  return worths.reduce((sum, worth) => sum + worth, 0);
}

/**
 * One round of messages with their replies: the last of those worth most.
 *
 * @param {Event[]} events
 * @param {Record<string, Card>} cards
 * @returns {ReplayScene}
 */
function sampleScene(events, cards) {
  const now = frameAt(cards, []);
  const sentence = situation(events[0]?.before ?? cards, now.cards);
  const first = events.reduce((best, event) => (worthOf(event) >= worthOf(best) ? event : best), events[0]);
  const flights = first?.sent.flatMap((flight) => [flight, ...(flight.receipt?.sent ?? [])]) ?? [];
  if (flights.length === 0) return { sentence, note: '', frames: [now], isSample: true };
  const round = events.filter((event) => event === first || flights.some(({ receipt }) => receipt === event));
  const frames = framesOf(round, (flight) => flights.includes(flight));
  return { sentence, note: `Slowed replay. ${ONLY_SOME}`, frames, isSample: true };
}

/**
 * The first news that gets a scene of its own.
 *
 * @param {CausalOrder} order
 * @returns {Event | undefined}
 */
export function firstNews({ events }) {
  const all = events.filter(({ news }) => news);
  if (all.length <= MAX_BACKLOG && !all.some(({ hasGaps }) => hasGaps)) return all[0];
  const major = all.filter(({ news }) => news?.isMajor);
  return major.at(major.length > MAX_BACKLOG ? -KEPT_AFTER_SKIP : 0);
}

/**
 * Takes the next scene out of the causal order.
 *
 * @param {CausalOrder} order
 * @returns {ReplayScene | undefined} none if it must wait
 */
export function nextScene(order) {
  const { events, cards, polls } = order;
  const first = firstNews(order);
  if (!first?.news) return sampleScene(events.splice(0), cards);
  // What follows from it may be in the next reports. Anything later than those is unlikely to belong to it.
  const isFromLatestPoll = first.poll === polls;
  if (isFromLatestPoll) return undefined;
  const skipped = events.splice(0, events.indexOf(first));
  const startsNextScene = (/** @type {Event} */ event) =>
    event !== first && (event.news || event.poll > first.poll + 1);
  const end = events.findIndex(startsNextScene);
  const own = events.splice(0, end < 0 ? events.length : end);

  const isShown = (/** @type {Flight | undefined} */ flight) => {
    if (!flight || flight.isRoutine) return false;
    // A leader tries a silent node again with each heartbeat, which would fill the air.
    return flight.receipt !== undefined || flight.message.kind === 'ask' || first.sent.includes(flight);
  };
  const steps = own.filter(
    (event) => event === first || event.isChange || [event.received, ...event.sent].some(isShown),
  );

  const { text, span } = first.news;
  const notes = [
    span?.took ? `Slowed replay: the ${span.what} really took ${formatMicros(span.took)}.` : 'Slowed replay.',
  ];
  if (skipped.some(({ news }) => news)) notes.unshift('Skipped ahead.');
  if (steps.length > MAX_STEPS || own.some(({ hasGaps }) => hasGaps)) notes.push(ONLY_SOME);
  return { sentence: text, note: notes.join(' '), frames: framesOf(steps.slice(0, MAX_STEPS), isShown) };
}
