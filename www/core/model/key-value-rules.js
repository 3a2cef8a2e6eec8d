// What a key or a value may contain. Rust decides, in src/kv/ and src/addons/room/writes.rs. A form checks the same
// rules first, so that it can say in the reader's language what is wrong.

export const MAX_WORD_BYTES = 64;
const HIDDEN = /[\p{Cc}\p{Cs}\p{Bidi_Control}]/u;

/** @param {string} word a key or a value */
export function problemOf(word) {
  if (word === '') return 'empty';
  if (/\s/.test(word)) return 'spaces';
  if (HIDDEN.test(word)) return 'hidden';
  return new TextEncoder().encode(word).length > MAX_WORD_BYTES ? 'long' : undefined;
}
