// Cuts the timeline into scenes. A scene begins with news and lasts until the next. Without news, it is a sample of the traffic.

import { frameOf } from '../stage/frame.js';
import { ABSENT, duration, situation, termOf } from './news.js';

/** @import { Card, Event, Flight, Timeline } from './timeline.js' */
/** @typedef {import('../stage/frame.js').Frame & { cards: Card[] }} Frame */
/** @typedef {{ sentence: string, note: string, frames: Frame[], isSample?: boolean }} Scene */

/** With more news waiting, writes are merged. With more major news, all but the last `KEPT` is skipped. */
const [BACKLOG, KEPT, MAX_STEPS] = [6, 4, 60];
const UNKNOWN = { mark: 'plain', slots: [], facts: [], quorums: [], learners: [], first_slot: 1, last_slot: 0 };
const SOME = 'Only some messages are shown.';

/** @param {Record<string, Card>} all @param {Flight[]} flights @returns {Frame} */
function frameAt(all, flights) {
  const sorted = Object.values(all).sort((a, b) => Number(a.id.slice(1)) - Number(b.id.slice(1)));
  const known = sorted.flatMap(({ node }) => (node?.quorums.flat().length ? [node] : []));
  const [observer] = known.sort((a, b) => b.committed - a.committed);
  const members = observer && [...observer.quorums.flat(), ...observer.learners];
  const cards = sorted.filter(({ id, state }) => state === 'up' || !members || members.includes(id));
  const nodes = cards.map(({ id, state, node = UNKNOWN }) => ({ id, name: id, up: state === 'up', timers: [], node }));
  const committed = Math.max(0, ...cards.map(({ node }) => node?.committed ?? 0));
  const frame = frameOf(/** @type {any} */ ({ nodes, committed, links: [], clients: [], messages: [] }));
  // A node that the page cannot reach may still hear its leader. Only a newer leader proves that a majority is lost.
  const newest = Math.max(...cards.filter(({ node }) => node?.mark === 'crown').map(termOf));
  frame.nodes.forEach((node, i) => (node.isDeposed &&= termOf(cards[i]) < newest));
  frame.nodes.forEach((node, i) => (node.role = ABSENT[cards[i].state] || node.role));
  return { ...frame, cards, messages: flights.map(({ message }) => message) };
}

/** A message without a recorded receipt stays in the air. @param {Event[]} events @param {(flight: Flight) => unknown} shows */
function framesOf(events, shows) {
  const sent = events.flatMap((event) => event.sent);
  let air = events.flatMap(({ received }) => (received && !sent.includes(received) ? [received] : [])).filter(shows);
  const frames = [frameAt(events[0].before, air)];
  for (const event of events) {
    air = [...air.filter((flight) => flight !== event.received), ...event.sent.filter(shows)];
    frames.push(frameAt(event.after, air));
  }
  return frames;
}

/** The last of the fullest rounds of messages. @param {Event[]} events @param {Record<string, Card>} cards @returns {Scene} */
function sample(events, cards) {
  const worth = (/** @type {Flight} */ { receipt, message }) => (!receipt ? 1 : message.kind === 'entry' ? 9 : 2);
  const score = (/** @type {Event} */ { sent }) => sent.reduce((sum, flight) => sum + worth(flight), 0);
  const first = events.reduce((a, b) => (score(b) >= score(a) ? b : a), events[0]);
  const flights = first?.sent.flatMap((flight) => [flight, ...(flight.receipt?.sent ?? [])]) ?? [];
  const round = events.filter((event) => event === first || flights.some(({ receipt }) => receipt === event));
  const now = frameAt(cards, []);
  const frames = flights.length > 0 ? framesOf(round, (flight) => flights.includes(flight)) : [now];
  const sentence = situation(events[0]?.before ?? cards, now.cards);
  return { sentence, note: flights.length > 0 ? `Slowed replay. ${SOME}` : '', frames, isSample: true };
}

/** The first news that gets a scene of its own. @param {Timeline} timeline @returns {Event | undefined} */
export function firstNews({ events }) {
  const [all, major] = [events.filter(({ news }) => news), events.filter(({ news }) => news?.isMajor)];
  if (all.length <= BACKLOG && !all.some(({ hasGaps }) => hasGaps)) return all[0];
  return major.at(major.length > BACKLOG ? -KEPT : 0);
}

/** Takes the next scene out of the timeline. @param {Timeline} timeline @returns {Scene | undefined} none if it must wait */
export function nextScene(timeline) {
  const [{ events, cards, polls }, first] = [timeline, firstNews(timeline)];
  if (!first?.news) return sample(events.splice(0), cards);
  // What follows from it may be in the next reports.
  if (first.poll === polls) return undefined;
  const skipped = events.splice(0, events.indexOf(first)).some(({ news }) => news) ? 'Skipped ahead. ' : '';
  const end = events.findIndex(({ news, poll }, i) => i > 0 && (news || poll > first.poll + 1));
  const own = events.splice(0, end < 0 ? events.length : end);
  // A leader tries a silent node again with each heartbeat.
  const shows = (/** @type {Flight=} */ flight) =>
    flight && !flight.isRoutine && (flight.receipt || flight.message.kind === 'ask' || first.sent.includes(flight));
  const steps = own.filter((event) => event === first || event.isChange || [event.received, ...event.sent].some(shows));
  const { text, span } = first.news;
  const speed = `Slowed replay${span?.took ? `: the ${span.what} really took ${duration(span.took)}` : ''}.`;
  const some = steps.length > MAX_STEPS || own.some(({ hasGaps }) => hasGaps) ? ` ${SOME}` : '';
  return { sentence: text, note: skipped + speed + some, frames: framesOf(steps.slice(0, MAX_STEPS), shows) };
}
