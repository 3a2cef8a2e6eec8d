// The ring and the timeline estimate the width of a text by its length, in which a Chinese character counts twice.

import { truncate } from './format.js';

/** Chinese, Japanese and Korean characters, with their punctuation. */
const FULL_WIDTH = /[\u2e80-\ud7af\uff00-\uff60]/g;

/** @param {string} text */
export const lengthOf = (text) => text.length + (text.match(FULL_WIDTH)?.length ?? 0);

/**
 * Ends a text that is too long with an ellipsis.
 *
 * @param {string} text
 * @param {number} maxLength
 */
export function cutToLength(text, maxLength) {
  let letters = maxLength;
  while (letters > 1 && lengthOf(truncate(text, letters)) > maxLength) letters -= 1;
  return truncate(text, letters);
}
