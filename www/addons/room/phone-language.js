// The language of a phone. The translations of all stories and lectures would be a third of what it may load, so its
// bundle leaves them out (see tools/bundle/phone-texts.mjs), and it fetches them one by one.

import { LECTURES } from '../../core/model/lectures.js';
import { loadLanguage } from '../../core/texts/languages.js';

/**
 * @typedef {import('../../core/texts/languages.js').Language & { loadStories?: (room: import('./protocol.js').Room) => void }}
 *   PhoneLanguage
 */

/**
 * The built-in lectures from which a room's title page and slides may come. A lecturer's own one can be a copy of any.
 *
 * @param {string} title of the room's lecture
 */
function possibleLectures(title) {
  const names = /** @type {(keyof typeof LECTURES)[]} */ (Object.keys(LECTURES));
  const builtIn = names.find((name) => LECTURES[name] === title);
  return builtIn ? [builtIn] : names;
}

/**
 * @param {string} tag
 * @param {() => void} onChange when more sentences have arrived
 * @returns {Promise<PhoneLanguage>}
 */
export async function loadPhoneLanguage(tag, onChange) {
  const language = await loadLanguage(tag);
  if (language.tag === 'en') return language;
  /** @type {Map<string, string>} */
  const sentences = new Map();
  const asked = new Set();
  const load = async (/** @type {string} */ story) => {
    asked.add(story);
    try {
      const response = await fetch(`./stories-${language.tag}/${encodeURIComponent(story)}.json`);
      if (!response.ok) return;
      for (const [english, own] of Object.entries(await response.json())) sentences.set(english, own);
      onChange();
    } catch {
      asked.delete(story);
    }
  };
  return {
    ...language,
    translate: (text, source) => sentences.get(text) ?? language.translate(text, source),
    // The next story loads before it begins, and at the end the saved runs need the titles of all.
    loadStories({ title, parts, part, state }) {
      const needed = state === 'stopped' ? parts : parts.slice(Math.max(0, part), part + 2);
      const names = [...possibleLectures(title), ...needed.flatMap(({ story }) => story ?? [])];
      for (const name of names) if (!asked.has(name)) load(name);
    },
  };
}
