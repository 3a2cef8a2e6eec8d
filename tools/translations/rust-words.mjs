// For the extractors of single words, which only a run that happens to use them would show.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** @import { Message } from './po-files.mjs' */

const ROOT = join(import.meta.dirname, '../..');

/**
 * @param {string[]} globs of Rust files, whose tests are left out
 * @param {RegExp} pattern global, with one group
 * @returns {string[]} what the group has matched
 * @throws {Error} if nothing matches, because readers would silently get English
 */
export function findInRust(globs, pattern) {
  const files = globSync(globs, { cwd: ROOT }).sort();
  const words = files.flatMap((file) => {
    const [code] = readFileSync(join(ROOT, file), 'utf8').split(/^#\[cfg\(test\)\]\s+mod tests \{/m);
    return [...code.matchAll(pattern)].map(([, word]) => word);
  });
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
