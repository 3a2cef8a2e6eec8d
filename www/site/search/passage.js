// The few words of a result that show why it was found.

import { piecesOf, wordsOf } from './words.js';

/** @typedef {{ text: string, isMatch: boolean }[]} Passage */

/** Characters of a passage, and of those, how many come before the first match. */
const LENGTH = 150;
const LEAD = 40;
/** Characters at which an answer is cut off, even within a sentence. */
const LONGEST_QUOTE = 320;

/**
 * @param {string} text
 * @param {(word: string) => string[]} matchesOf the words of the query that a word of the text stands for
 * @returns {Passage}
 */
export const markMatches = (text, matchesOf) =>
  piecesOf(text).map((piece) => ({ text: piece.text, isMatch: matchesOf(piece.text).length > 0 }));

/**
 * The positions at which a line can be cut: its ends, and after each space or Chinese punctuation mark.
 *
 * @param {string} line
 */
const cutsOf = (line) => [0, ...Array.from(line.matchAll(/[ ，。；：？！]/g), ({ index }) => index + 1), line.length];

/**
 * A part of the line with the most different matches. Without any, it is the beginning of the text.
 *
 * @param {string} text
 * @param {(word: string) => string[]} matchesOf
 */
export function excerptOf(text, matchesOf) {
  const lines = text.split('\n');
  const counts = lines.map((line) => new Set(wordsOf(line).flatMap(matchesOf)).size);
  const line = lines[counts.indexOf(Math.max(...counts))];
  const pieces = markMatches(line, matchesOf);
  const firstMatch = pieces.findIndex(({ isMatch }) => isMatch);
  const before = pieces.slice(0, Math.max(firstMatch, 0)).map((piece) => piece.text);
  const latestStart = Math.min(before.join('').length - LEAD, line.length - LENGTH);
  const cuts = cutsOf(line);
  const start = Math.max(0, ...cuts.filter((cut) => cut <= latestStart + 1));
  const end = cuts.find((cut) => cut > start + LENGTH) ?? line.length;
  return `${start > 0 ? '… ' : ''}${line.slice(start, end).trimEnd()}${end < line.length ? ' …' : ''}`;
}

/** @param {string} line */
export const sentencesOf = (line) => line.replace(/([.?!][”“)]?) |([。？！][”）]?)(?=[^”）])/g, '$1$2\n').split('\n');

/**
 * As many whole sentences as it takes to fill a passage.
 *
 * @param {string[]} sentences
 */
export function quoteFrom([first, ...others]) {
  let quote = first;
  for (const sentence of others) {
    if (quote.length < LENGTH) quote += /[。？！]$/.test(quote) ? sentence : ` ${sentence}`;
  }
  if (quote.length <= LONGEST_QUOTE) return quote;
  const end = Math.max(...cutsOf(quote).filter((cut) => cut <= LONGEST_QUOTE + 1));
  return `${quote.slice(0, end).trimEnd()} …`;
}
