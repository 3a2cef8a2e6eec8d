// Keeps the story that is being recorded: for a reload of this tab, and for the next visit. A story replaces only the
// one that it continues; what another tab has recorded meanwhile moves to a list, which the dialog “New” offers.

import { FORMATS, isNewer } from '../../core/model/formats.js';
import { MAX_SCENES, SERVER_COUNTS } from './story-file.js';

/** @typedef {import('./story-file.js').Story} Story */

const KEY = 'raft-playground.story';
const EARLIER = `${KEY}.earlier`;
const MAX_EARLIER = 9;
/** The tab comes first, because another one may record another story. */
const STORES = [() => sessionStorage, () => localStorage];

/**
 * @param {() => Storage} store
 * @returns {any}
 */
function read(store, key = KEY) {
  try {
    return JSON.parse(store().getItem(key) ?? '');
  } catch {
    // The storage is forbidden, or has no story.
    return undefined;
  }
}

/** @param {any} story */
const isStory = (story) =>
  !isNewer('story', story?.format) &&
  SERVER_COUNTS.includes(story?.servers) &&
  Array.isArray(story.scenes) &&
  story.scenes.length > 0 &&
  story.scenes.length <= MAX_SCENES &&
  story.scenes.every((/** @type {any} */ scene) => typeof scene?.step === 'string');

/** @returns {Story | undefined} */
export const loadStory = (stores = STORES) => stores.map((store) => read(store)).find(isStory);

/** @param {Story} story */
const serialize = (story) => JSON.stringify({ ...story, format: FORMATS.story });

/**
 * Newest first.
 *
 * @param {() => Storage} store
 * @returns {Story[]}
 */
const listStories = (store) => [read(store), read(store, EARLIER)].flat().filter(isStory);

/**
 * The stories that the browser keeps beside this one.
 *
 * @param {Story} story
 */
export const otherStories = (story, stores = STORES) =>
  listStories(stores[1]).filter((other) => other.scenes.length > 1 && serialize(other) !== serialize(story));

/**
 * A story of a newer version stays.
 *
 * @param {Story} story
 * @param {Story} before what this tab has loaded or saved last
 * @returns {boolean} whether a reload will find it
 */
export function saveStory(story, before, stores = STORES) {
  if (story === before) return true;
  const [text, old] = [story, before].map(serialize);
  const keepOthers = (/** @type {() => Storage} */ store) => {
    const others = otherStories(story, stores).map(serialize);
    // If the user returns to a stored story, the one that they leave stays, too.
    const isReturn = listStories(store).map(serialize).includes(text) && text !== old && before.scenes.length > 1;
    const kept = new Set([...(isReturn ? [old] : []), ...others.filter((other) => other !== old)]);
    store().setItem(EARLIER, `[${[...kept].slice(0, MAX_EARLIER)}]`);
  };
  const save = (/** @type {() => Storage} */ store) => {
    try {
      if (isNewer('story', read(store)?.format)) return false;
      if (store === stores[1]) keepOthers(store);
      store().setItem(KEY, text);
      return true;
    } catch {
      // The storage is forbidden or full.
      return false;
    }
  };
  return stores.map(save).includes(true);
}
