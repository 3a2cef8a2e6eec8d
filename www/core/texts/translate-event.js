// OLD inside. Translates an event, a refusal or a caption by its kind.

import * as de from './de/live.js';
import { plainText } from './plain-text.js';
import { translateKind } from './by-kind.js';

const kinds = { ...de.kinds, ...de.narration };

/**
 * @param {import('./phrases.js').Source} source
 * @param {string} tag of a translation
 * @returns {string | undefined} undefined if its kind has no translation
 */
export function translateEvent(source, tag) {
  const text = tag === 'de' ? translateKind(source, kinds, ' und ') : undefined;
  if (!text) return undefined;
  return plainText(text, '„“').replace(
    /\b(?:client|acceptor|leader|replica)(?= \d)/gi,
    (word) => de.phrases[word.toLowerCase()],
  );
}
