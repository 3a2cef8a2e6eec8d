// The language of a phone. The translations of all stories would be a third of what it may load, so its bundle leaves
// them out (see tools/bundle/bundle.mjs), and it fetches them story by story.

import { loadLanguage } from '../../core/texts/languages.js';

/**
 * @typedef {import('../../core/texts/languages.js').Language & { loadStories?: (room: import('./protocol.js').Room) => void }}
 *   PhoneLanguage
 */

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
    loadStories({ parts, part, state }) {
      const needed = state === 'stopped' ? parts : parts.slice(Math.max(0, part), part + 2);
      for (const { story } of needed) if (story && !asked.has(story)) load(story);
    },
  };
}
