// The texts of the exercises, which the Rust source declares with the macro of src/exercise/wording.rs.
import { isString, readRustFiles, textOf, tokensOf } from '../rust-source.mjs';

/** @import { Message } from '../po-files.mjs' */

const NOTE = '// Translators: ';

/** @param {string} token */
const isNote = (token) => token.startsWith(NOTE);

/**
 * @param {string} code of a Rust file
 * @returns {Generator<Message>}
 */
export function* findMessages(code) {
  const tokens = tokensOf(code, isNote);
  let pendingNote;
  for (const [at, token] of tokens.entries()) {
    if (isNote(token)) pendingNote = token.slice(NOTE.length);
    // The macro also calls itself, without a key.
    const isCall = token === 'say' && tokens[at + 1] === '!' && tokens[at + 3] !== '@';
    if (!isCall) continue;

    const [key, english] = tokens.values().drop(at).filter(isString).map(textOf);
    // An ICU message names its own placeholders. Without any, only `values` makes it a function like the others.
    const values = english.includes('{') ? undefined : [];
    yield { key, english, values, note: pendingNote };
    pendingNote = undefined;
  }
}

/** @returns {Message[]} */
export function extract() {
  const messages = new Map();
  for (const { file, code } of readRustFiles('src/exercise/**/*.rs')) {
    for (const message of findMessages(code)) {
      if (messages.has(message.key)) throw new Error(`${file} repeats the key ${message.key}: choose another one`);
      messages.set(message.key, { ...message, sources: [file] });
    }
  }
  return [...messages.values()];
}
