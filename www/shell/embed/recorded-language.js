// A language for the recording of one story. It is a small part of what a live cluster needs, because the build has
// translated the story.

import { useTranslation } from '../../core/texts/catalogs.js';
import { languageOf } from '../../core/texts/languages.js';
import { importRecording } from '../../views/story/recorded-scenes.js';

/**
 * @param {string} tag of a translation
 * @param {string} story that is recorded
 */
export async function loadRecordedLanguage(tag, story) {
  const { translations } = await importRecording(story);
  const [{ default: sentences }] = await Promise.all([translations[tag](), useTranslation(tag)]);
  return languageOf(tag, (text) => (Object.hasOwn(sentences, text) ? sentences[text] : text));
}
