// German for the recording of one story. It is a small part of what a live cluster needs, because the build has translated the story.
//
// It is bundled by itself, so that one file has all this and no more. So it must import nothing that the view has.

import { textsOf } from '../story/recorded-texts.js';
import { glossary, texts } from '../texts/de/stage.js';
import { labels } from '../texts/de/labels.js';
import { translatePhrases } from '../texts/phrases.js';

/** @typedef {import('../texts/languages.js').Language} Language */

/** @param {any} recording its module @param {Language} english @returns {Promise<Language>} */
export async function loadGerman(recording, english) {
  const german = await recording.de();
  const sentences = new Map(textsOf(recording.default).map(([text], at) => [text, german.default[at]]));
  return {
    tag: 'de',
    texts: { ...english.texts, ...texts },
    glossary: Object.values(glossary),
    translate: (text) => sentences.get(text) ?? translatePhrases(text, labels),
  };
}
