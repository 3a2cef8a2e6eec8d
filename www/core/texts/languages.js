// Finds words by the tag of a language. No code names a translation, so a new one needs only new files.
//
// The folders beside this file are the languages. They hold what the stage and the simulation say, and `loadLanguage`
// makes a `Language` of one. Each product keeps its own words in its folder `texts/`, and registers them with
// `translated`. English is a part of the product's script, whereas a translation loads only for a reader of that
// language. Since drawing cannot wait, whoever loads a product later also waits for its words, with `withTexts`.

import { chooseLanguage } from './choose-language.js';
import { reportMissingTranslation, useTranslation } from './catalogs.js';
import { glossaryTexts } from './glossary.js';
import { stageTexts } from './stage.js';

export { translated } from './catalogs.js';

/**
 * @typedef {object} Language
 * @property {string} tag `en`
 * @property {ReturnType<typeof stageTexts>} texts
 * @property {import('./find-terms.js').Glossary} glossary
 * @property {(text: string, source?: import('./phrases.js').Source | import('../model/types.js').BareClaim[],
 *   ownClaims?: Kinds) => string} translate what a shipped story or the simulation says; other texts stay as they are.
 *   `source` is the event or the refusal that the text tells, or the claims that it consists of. `ownClaims` has the
 *   sentences for claims that only the caller shows.
 */

/** @import { FormerSentences } from './former-sentences.js' */
/** @import { Kinds, Phrases } from './phrases.js' */
/**
 * What the `live.js` of a translation exports.
 *
 * @typedef {Record<'sentences' | 'phrases', Phrases>
 *   & Record<'kinds' | 'narration' | 'claims' | 'messages' | 'actions', Kinds>
 *   & { formerSentences?: FormerSentences }} Translation
 */

/** @type {Language} */
export const ENGLISH = {
  tag: 'en',
  texts: stageTexts('en'),
  glossary: glossaryTexts('en'),
  translate: (sentence) => sentence,
};

/** One for each translation that has loaded. @type {Set<FormerSentences>} */
const formerSentencesInUse = new Set();

/**
 * Loads the translations that a story or a lecture needs if it has the wording of an earlier release.
 *
 * @param {string} document a scenario file or JSON
 * @returns {Promise<unknown> | undefined} undefined if there is nothing to wait for
 */
export function loadFormerSentences(document) {
  const missing = [...formerSentencesInUse].filter((former) => former.isMissingFor(document));
  if (missing.length === 0) return undefined;

  const load = async (/** @type {FormerSentences} */ former) => {
    try {
      await former.load();
    } catch {
      // The story still plays, partly in English. A room asks at every update, and must not retry without end.
      formerSentencesInUse.delete(former);
      reportMissingTranslation();
    }
  };
  return Promise.all(missing.map(load));
}

/**
 * @param {string} wanted a tag, with or without a region
 * @returns {Promise<Language>} English if there is no translation
 */
export async function loadLanguage(wanted) {
  const tag = chooseLanguage([wanted]);
  if (tag === 'en') return ENGLISH;
  const [{ loadLiveLanguage }] = await Promise.all([import('./live-language.js'), useTranslation(tag)]);
  const { language, formerSentences } = await loadLiveLanguage(tag);
  if (formerSentences) formerSentencesInUse.add(formerSentences);
  return language;
}
