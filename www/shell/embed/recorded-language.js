// A language for the recording of one story. It is a small part of what a live cluster needs, because the build has
// translated the story.
//
// It is bundled by itself with the words of each translation, so that one file has all this and no more. So it must
// import nothing that the view has.

import { textsOf } from '../../views/story/recorded-texts.js';
import { translatePhrases } from '../../core/texts/phrases.js';

/** @typedef {import('../../core/texts/languages.js').Language} Language */
/**
 * `recording` is its module.
 *
 * @typedef {(recording: any, english: Language) => Promise<Language>} LoadLanguage
 */

/**
 * @param {object} translation
 * @param {string} translation.tag
 * @param {Record<string, string>} translation.labels
 * @returns {LoadLanguage}
 */
export const recordedLanguage =
  ({ tag, labels }) =>
  async (recording, english) => {
    const { default: own } = await recording.translations[tag]();
    const sentences = new Map(textsOf(recording.default).map(([text], at) => [text, own[at]]));
    return {
      tag,
      texts: english.texts,
      glossary: english.glossary,
      translate: (text) => sentences.get(text) ?? translatePhrases(text, labels),
    };
  };
