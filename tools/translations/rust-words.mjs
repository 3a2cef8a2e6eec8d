// For the extractors of single words, which only a run that happens to use them would show.
import { readRustFiles, withoutComments } from './rust-source.mjs';

/** @import { Message } from './po-files.mjs' */

/**
 * @param {string[]} globs of Rust files, whose tests and comments are left out
 * @param {RegExp} pattern global, with one group
 * @returns {string[]} what the group has matched
 * @throws {Error} if nothing matches, because readers would silently get English
 */
export function findInRust(globs, pattern) {
  const matches = readRustFiles(...globs).flatMap(({ code }) => [...withoutComments(code).matchAll(pattern)]);
  const words = matches.map(([, word]) => word);
  if (words.length === 0) throw new Error(`${pattern} finds nothing to translate in ${globs.join(', ')}`);
  return words;
}

/**
 * The messages for words that are also identifiers, such as the name of a role.
 *
 * @param {string} group
 * @param {string[]} words may repeat
 * @param {string} note for translators
 * @returns {Message[]}
 */
export function plainMessages(group, words, note) {
  const distinct = [...new Set(words)].filter((word) => word !== '');
  return distinct.map((word) => ({ key: `${group}.${word}`, english: word, values: [], note }));
}
