// OLD inside. Translates the claims of an answer by their kinds.

import * as de from './de/live.js';
import { translateClaims as old } from './phrases.js';

/**
 * @param {import('../model/types.js').BareClaim[]} claims
 * @param {string} tag of a translation
 * @param {import('./phrases.js').Kinds} [own]
 * @returns {string | undefined} undefined if one of them has no translation
 */
export function translateClaims(claims, tag, own) {
  const text = tag === 'de' ? old(claims, { ...de, claims: { ...de.claims, ...own } }) : undefined;
  return text?.replace(/\b(?:client|acceptor|leader|replica)(?= \d)/gi, (word) => de.phrases[word.toLowerCase()]);
}
