// Translates what a live cluster says. Only the readers of a translation load this.

import { sentences, formerSentences, phrases } from './de/live.js';
import { glossaryTexts } from './glossary.js';
import { translatePhrases } from './phrases.js';
import { stageTexts } from './stage.js';
import { translateClaims } from './translate-claims.js';
import { translateEvent } from './translate-event.js';

/**
 * @param {string} tag of a translation
 * @returns {import('./languages.js').Language}
 */
export function liveLanguage(tag) {
  const translateStored = (/** @type {string} */ text) =>
    sentences[text] ?? formerSentences?.get(text) ?? translatePhrases(text, phrases);
  return {
    tag,
    texts: stageTexts(tag),
    glossary: glossaryTexts(tag),
    translate(text, source, ownClaims) {
      if (!source) return translateStored(text);
      const byKind = Array.isArray(source) ? translateClaims(source, tag, ownClaims) : translateEvent(source, tag);
      return byKind ?? translateStored(text);
    },
  };
}
