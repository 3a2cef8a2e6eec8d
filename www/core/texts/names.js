// The names of the page, which core/model/names.js has, in the reader's language.

import { localName, reword } from '../model/names.js';
import { joinSentences } from '../model/punctuation.js';
import { plainText } from './plain-text.js';

/** Where Chinese has no space. Each pattern captures the text to keep, because Safari 16 has no lookbehind. */
const SPACE_PATTERNS = [
  // Between characters, but a command such as `键=值` keeps the spaces that set it apart from the sentence.
  /(=\p{L}+ )(?=\p{sc=Han})/u,
  /([\p{sc=Han}”]) (?=\p{sc=Han})(?!\p{L}*=)/u,
  // Before a quotation.
  /(\p{sc=Han}) (?=“)/u,
  // Next to full-width punctuation.
  /([，。：；、（）]) | (?=[，。：；、（）])/u,
];
const NEEDLESS_SPACE = new RegExp(SPACE_PATTERNS.map(({ source }) => source).join('|'), 'gu');

/**
 * A Chinese message has spaces around a placeholder, for an ID such as `n1`. This removes them where the value has
 * turned out to be Chinese, too.
 *
 * @param {string} text
 * @param {string} tag of its language
 */
export function tidySpaces(text, tag) {
  const usesSpaces = joinSentences(['', ''], tag) !== '';
  if (usesSpaces) return text;
  // In a command, a space separates the user's key from the value.
  const tidy = (/** @type {string} */ part) => (part.startsWith('`') ? part : part.replace(NEEDLESS_SPACE, '$1$2$3$4'));
  return text
    .split(/(`[^`]*`)/)
    .map(tidy)
    .join('');
}

/**
 * A sentence of the simulation with the names of the page. What stands in backticks can be the user's words, and keeps
 * them.
 *
 * @param {string} text
 * @param {Pick<import('./languages.js').Language, 'tag' | 'texts'>} language of the text
 */
export const pageNames = (text, language) =>
  tidySpaces(plainText(pageNamesWithCode(text, language), language.texts.quotes), language.tag);

/**
 * The same with backticks, for `withCode`.
 *
 * @param {string} text
 * @param {Pick<import('./languages.js').Language, 'tag'>} language
 */
export const pageNamesWithCode = (text, { tag }) =>
  tidySpaces(
    reword(text).replace(/\bclient \d+/g, (name) => localName(name, tag)),
    tag,
  );
