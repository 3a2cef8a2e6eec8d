// Finds the templates that src/protocol/view/phrase.rs declares.
import { findInRust } from './rust-words.mjs';

/** @import { Message } from './po-files.mjs' */

const FILE = 'src/protocol/view/phrase.rs';
const TEMPLATE = /(?:\/\/\/ (?<note>.*)\s+)?\w+ = "(?<kind>[\w-]+)" =>\s+"(?<english>[^"]+)";/g;

/**
 * @param {'LABELS' | 'DETAILS'} list
 * @param {string} group the start of each key
 * @returns {Message[]}
 */
export function phraseMessages(list, group) {
  const [declarations] = findInRust([FILE], new RegExp(String.raw`^ +${list}:$([^]*?)^\}`, 'gm'));
  return [...declarations.matchAll(TEMPLATE)].map(({ groups = {} }) => ({
    key: `${group}.${groups.kind}`,
    english: groups.english,
    values: groups.english.match(/(?<=\{)\w+/g) ?? [],
    note: groups.note,
    sources: [FILE],
  }));
}
