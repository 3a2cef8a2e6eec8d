// Which language a reader gets. It needs no words, so the first paint can ask.

import { LANGUAGES } from '#languages';

/**
 * The first of the wanted languages that exists, or else English.
 *
 * @param {readonly string[]} wanted tags, such as `en-GB`
 */
export const chooseLanguage = (wanted) =>
  wanted.map((tag) => tag.split('-')[0].toLowerCase()).find((tag) => LANGUAGES.includes(tag)) ?? 'en';
