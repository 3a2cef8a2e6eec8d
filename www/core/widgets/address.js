// The address of the page, and its entry in the browser's history.
//
// Each entry has an ID, under which the tab keeps its run. So Back and a reload both return to a place as it was left.

import { randomId } from './random-id.js';

/**
 * @typedef {object} Entry the state of an entry
 * @property {string} id begins with the time at which it was made
 * @property {boolean} isFresh whether its address alone opens what it shows
 * @property {boolean} [hasReplacedRun] whether Undo leads to the entry before it, until the user acts
 * @property {{ stage: number, clock: number }} [speeds] that the user has chosen for the stage and for the Lab's ring
 * @property {{ scene: number, holdsTime: boolean }} [recorder] the index of its scene on screen, and "Hold time"
 */

/**
 * A value of undefined removes an option.
 *
 * @typedef {Record<string, string | undefined>} Options
 */

/** Programs that find links in a text often take the mark after a link for a part of it: `?scene=3)` or `?seed=5.` */
const MARKS = /(?:%[\dA-F]{2}|[^\w%/=#?-])+$/i;

/**
 * No address of this project ends with a mark.
 *
 * @param {string} address
 */
export const withoutMarks = (address) => address.replace(MARKS, '');

/** @returns {Entry} */
export const newEntry = () => ({ id: `${Date.now()}-${randomId()}`, isFresh: true });

/**
 * Entries of earlier releases, and those of a new fragment, have none.
 *
 * @returns {Entry | undefined}
 */
export const currentEntry = () => (history.state?.id ? history.state : undefined);

/** Corrects the address of the page, before anything reads it. */
export function correctAddress() {
  const address = withoutMarks(location.href);
  // Browsers refuse another address for files.
  history.replaceState(isReload() ? history.state : newEntry(), '', location.protocol === 'file:' ? null : address);
}

/** Whether the tab has shown this address before: the user has reloaded it, or has come back. */
export function isReload() {
  const [navigation] = performance.getEntriesByType('navigation');
  return navigation instanceof PerformanceNavigationTiming && navigation.type !== 'navigate';
}

/** Whether the run that the tab has kept for this entry opens, in place of what the address names. */
export const resumesRun = () => isReload() && !currentEntry()?.isFresh;

/**
 * @param {string | URL} address
 * @param {Options} options
 */
export function withOptions(address, options) {
  const url = new URL(address);
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined) url.searchParams.delete(name);
    else url.searchParams.set(name, value);
  }
  return url;
}

/**
 * Changes the current entry. Safari allows only a few changes a second, so an equal one is left out.
 *
 * @param {URL} url
 * @param {Entry} [entry]
 */
export function replaceAddress(url, entry = history.state) {
  if (url.href !== location.href || JSON.stringify(entry) !== JSON.stringify(history.state))
    history.replaceState(entry, '', url);
}

/** @param {Partial<Entry>} changes */
export function updateEntry(changes) {
  const entry = currentEntry();
  if (entry) replaceAddress(new URL(location.href), { ...entry, ...changes });
}

/** @param {Options} options */
export const replaceOptions = (options) => replaceAddress(withOptions(location.href, options));

/** The address of the page without its options, but in the language that they name. */
export const pageUrl = () =>
  withOptions(new URL(location.pathname, location.href), {
    lang: new URLSearchParams(location.search).get('lang') ?? undefined,
  });
