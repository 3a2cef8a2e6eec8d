// The drafts of the recorder.

import { Drafts } from '../../core/drafts/drafts.js';
import { isNewer } from '../../core/model/formats.js';
import { MAX_SCENES, SERVER_COUNTS } from './story-file.js';

/** @typedef {import('./story-file.js').Story} Story */

/**
 * Where releases up to 0.2.0 kept the story of the tab, the last story of any tab, and a list of further ones.
 *
 * @type {[storage: () => Storage, key: string][]}
 */
const EARLIER_PLACES = [
  [() => sessionStorage, 'raft-playground.story'],
  [() => localStorage, 'raft-playground.story'],
  [() => localStorage, 'raft-playground.story.earlier'],
];

/** @param {any} story */
const isStory = (story) =>
  !isNewer('story', story?.format) &&
  SERVER_COUNTS.includes(story?.servers) &&
  Array.isArray(story.scenes) &&
  story.scenes.length > 0 &&
  story.scenes.length <= MAX_SCENES &&
  story.scenes.every((/** @type {any} */ scene) => typeof scene?.step === 'string');

/**
 * @param {() => Storage} storage
 * @param {string} key
 * @returns {Story[] | undefined} undefined unless all of them can be read
 */
function readEarlier(storage, key) {
  try {
    const stories = [JSON.parse(storage().getItem(key) ?? '')].flat();
    return stories.every(isStory) ? stories : undefined;
  } catch {
    // The storage is forbidden, or has no story.
    return undefined;
  }
}

/** Also moves the stories of earlier releases to the drafts. */
export function storyDrafts() {
  /** @type {Drafts<Story>} */
  const drafts = new Drafts('story', isStory);
  const places = EARLIER_PLACES.filter((place) => readEarlier(...place));
  const stories = places.flatMap((place) => readEarlier(...place) ?? []);
  const [ofThisTab] = readEarlier(...EARLIER_PLACES[0]) ?? [];
  if (drafts.adopt(stories)) {
    if (ofThisTab) drafts.open(ofThisTab);
    for (const [storage, key] of places) storage().removeItem(key);
  }
  return drafts;
}
