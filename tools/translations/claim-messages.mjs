// What the two extractors of claims share: how a message is made from a kind and from what its translator must know.
import { wordingIn } from './rust-wording.mjs';

/** @import { Message } from './po-files.mjs' */
/** @import { Kind } from './rust-sentences.mjs' */

/**
 * @typedef {object} Guide
 * @property {string} [note] for translators
 * @property {Record<string, string>} [facts] the values that the page derives or that only some claims have, explained
 * @property {string[]} [wording] a Rust file and anchors in it, if the template leaves most of the English to that code
 * @property {Record<string, string | Guide>} [variants] one message for each instead of one for the kind, with its note
 */

const LEGEND =
  'The English is assembled in Rust: each line is one form or one part of it, and brackets show what Rust fills in. ' +
  'Write one ICU message from the placeholders below. NAME_count is the length of a list of servers, has_NAME is ' +
  'true if a value is present, and text in backticks must stay as it is.';

/**
 * @param {Map<string, Kind>} kinds that the source declares
 * @param {Record<string, Guide>} guides by kind
 * @throws {Error} if a guide has no kind, because its messages would silently lose their facts and variants
 */
export function requireKinds(kinds, guides) {
  const unknown = Object.keys(guides).find((name) => !kinds.has(name));
  if (unknown) throw new Error(`no \`claim!\` declares the kind "${unknown}"`);
}

/**
 * @param {string} key
 * @param {Partial<Kind>} kind
 * @param {Guide} guide
 * @returns {Message[]}
 */
export function claimMessages(key, kind, { variants, ...guide } = {}) {
  if (variants) {
    return Object.entries(variants).flatMap(([name, variant]) => {
      const own = typeof variant === 'string' ? { note: variant } : variant;
      const note = [guide.note, own.note].filter(Boolean).join(' ');
      return claimMessages(`${key}.${name}`, kind, { ...guide, ...own, note, facts: { ...guide.facts, ...own.facts } });
    });
  }

  const [file, ...anchors] = guide.wording ?? [];
  const english = file ? wordingIn(file, ...anchors) : `${kind.english}`;
  const facts = Object.entries(guide.facts ?? {});
  const names = [...new Set([...(kind.values ?? []), ...facts.map(([name]) => name)])];
  const isAssembled = Boolean(file) || /[[\n]/.test(english);
  const notes = [guide.note, ...facts.map(([name, meaning]) => `${name}: ${meaning}`), isAssembled && LEGEND];
  return [
    { key, english, values: names, note: notes.filter(Boolean).join('\n'), sources: file ? [file] : kind.sources },
  ];
}
