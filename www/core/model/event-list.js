// Which events the session keeps, and which the list shows.

/** @typedef {import('./types.js').EventLine} EventLine */

/** The simulation keeps as many events, too. */
const MAX_EVENTS = 500;
const MAX_ROWS = 300;

/**
 * Keeps the latest details and the latest other events. An idle cluster produces only details, which must not push out
 * the rest.
 *
 * @param {EventLine[]} events oldest first
 */
export function trimEvents(events) {
  const room = { detail: MAX_EVENTS, story: MAX_EVENTS };
  const latest = [...events].reverse().filter(({ weight }) => room[weight === 'detail' ? 'detail' : 'story']-- > 0);
  return latest.length === events.length ? events : latest.reverse();
}

/**
 * The last events that match.
 *
 * @param {EventLine[]} events
 * @param {boolean} withDetails
 * @param {string} text in the sentence, the section or the id
 * @param {(event: EventLine) => string} sentenceOf
 */
export function filterEvents(events, withDetails, text, sentenceOf) {
  const query = text.trim().toLowerCase();
  const listed = events.filter(({ weight }) => withDetails || weight !== 'detail');
  const matches = (/** @type {EventLine} */ event) =>
    `${event.who ?? ''} ${sentenceOf(event)} ${event.section}`.toLowerCase().includes(query);
  // A sentence takes time to find, so without a query only the rows get one.
  return (query === '' ? listed : listed.filter(matches)).slice(-MAX_ROWS);
}
