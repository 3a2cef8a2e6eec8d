// Translates what a live cluster says. Only the readers of a translation load this.

import { withTexts } from './catalogs.js';
import { loadArchive, storedEnglishTranslator } from './stored-english.js';
import { translateClaims } from './translate-claims.js';
import { translateEvent } from './translate-event.js';

/** @param {string} tag of a translation that is in use */
export async function loadTranslator(tag) {
  const [archive] = await Promise.all([loadArchive(tag), withTexts(undefined)]);
  const translateStored = storedEnglishTranslator(tag, archive);

  /** @type {import('./languages.js').Language['translate']} */
  const translate = (text, source) => {
    if (!source) return translateStored(text);
    const byKind = Array.isArray(source) ? translateClaims(source, tag) : translateEvent(source, tag);
    return byKind ?? translateStored(text);
  };
  return { translate, formerSentences: archive?.formerSentences };
}
