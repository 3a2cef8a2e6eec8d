// A `Language` is what a page or a figure passes around: its tag, by which the catalogs give their messages, and a
// function for texts that arrive as data. No code names a translation. docs/teaching/translating.md has an overview.

import { chooseLanguage } from './choose-language.js';
import { reportMissingTranslation, useTranslation } from './catalogs.js';
import { glossaryTexts } from './glossary.js';
import { stageTexts } from './stage.js';

/**
 * @typedef {object} Language
 * @property {string} tag `en`
 * @property {ReturnType<typeof stageTexts>} texts
 * @property {import('./find-terms.js').Glossary} glossary
 * @property {(text: string, source?: import('./by-kind.js').Source | BareClaim[] | 'branch' | 'citation') => string}
 *   translate what a shipped story or the simulation says; other texts stay as they are. `source` is the event or the
 *   refusal that the text tells, the claims that it consists of, or what it is if it is no sentence.
 */

/** @import { BareClaim } from '../model/types.js' */
/** @import { FormerSentences } from './former-sentences.js' */

/**
 * @param {string} tag whose catalogs have loaded
 * @param {Language['translate']} translate
 * @returns {Language}
 */
export const languageOf = (tag, translate) => ({
  tag,
  texts: stageTexts(tag),
  glossary: glossaryTexts(tag),
  translate,
});

export const ENGLISH = languageOf('en', (text) => text);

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
  const [{ loadTranslator }] = await Promise.all([import('./translator.js'), useTranslation(tag)]);
  const { translate, formerSentences } = await loadTranslator(tag);
  if (formerSentences) formerSentencesInUse.add(formerSentences);
  return languageOf(tag, translate);
}
