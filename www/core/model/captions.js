// Chooses the event that the caption under the ring shows.
//
// A cluster produces more events than anybody can read. The caption skips details and shows each event long enough to
// be read, key events longer than others.

/** @typedef {import('./types.js').EventLine} EventLine */
/** @typedef {{ event: EventLine, since: number }} ShownEvent `since` is in milliseconds of wall time */

/**
 * How long a caption stays before another replaces it, in milliseconds of wall time: `STAYS[current][next]`.
 * After a key event the next key event follows sooner than an ordinary event, so that it does not come too late.
 */
export const STAYS = {
  key: { key: 700, story: 2500, detail: Infinity },
  story: { key: 300, story: 1000, detail: Infinity },
  detail: { key: 0, story: 0, detail: Infinity },
};
/** While time runs, screen readers get a new text at most this often, in milliseconds. */
export const ANNOUNCE_EVERY = 2000;

/**
 * An event as one sentence. Most texts continue after the name: `n5 becomes leader`. A text that starts with a capital
 * letter follows a colon: `leader 1: Phase 2 for slot 8`.
 *
 * @param {{ who?: string, text: string }} event
 * @param {(id: string) => string} nameOf
 */
export function eventSentence({ who, text }, nameOf) {
  if (!who) return text;
  return `${nameOf(who)}${/^\p{Lu}/u.test(text) ? ':' : ''} ${text}`;
}

/**
 * What screen readers get with a caption: first each new leader since the last announcement. Some lead only for a
 * moment, and have no caption.
 *
 * @param {EventLine[]} events oldest first
 * @param {EventLine} caption
 * @param {number} last the number of the event that was announced last
 */
export const eventsToAnnounce = (events, caption, last) => [
  ...events.filter(({ landmark, number }) => landmark === 'leader' && number > last && number < caption.number),
  caption,
];

/**
 * @param {ShownEvent | undefined} current
 * @param {EventLine[]} events oldest first
 * @param {number} wall
 * @param {boolean} isPlaying while paused, each event replaces the last one at once
 * @returns {ShownEvent | undefined} the same object if nothing changes
 */
export function nextCaption(current, events, wall, isPlaying) {
  const last = current?.event.number ?? 0;
  const fresh = events.filter((event) => event.number > last && event.weight !== 'detail');
  const latest = fresh.at(-1);
  if (!latest) return current;
  if (!isPlaying) return { event: latest, since: wall };
  const next = fresh.filter((event) => event.weight === 'key').at(-1) ?? latest;
  if (current && wall - current.since < STAYS[current.event.weight][next.weight]) return current;
  return { event: next, since: wall };
}
