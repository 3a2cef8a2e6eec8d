// The texts of the exercises, which the Rust source declares with the macro of src/exercise/wording.rs.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { textOf } from '../rust-sentences.mjs';

/** @import { Message } from '../po-files.mjs' */

const ROOT = join(import.meta.dirname, '../../..');

/** A note for translators, another comment, or the key and the English of a message. */
const PART = /\/\/ Translators: (?<note>.*)|\/\/.*|\bsay!\(\s*"(?<key>[^"]+)",\s*(?<literal>"(?:\\[^]|[^"\\])*")/g;

/**
 * @param {string} source of a Rust file
 * @returns {Generator<Message>}
 */
function* findMessages(source) {
  let pendingNote;
  for (const { groups = {} } of source.replaceAll('\r\n', '\n').matchAll(PART)) {
    pendingNote = groups.note ?? pendingNote;
    if (groups.key === undefined) continue;

    const english = textOf(groups.literal);
    // An ICU message names its own placeholders. Without any, only `values` makes it a function like the others.
    const values = english.includes('{') ? undefined : [];
    yield { key: groups.key, english, values, note: pendingNote };
    pendingNote = undefined;
  }
}

/** @returns {Message[]} */
export function extract() {
  const files = globSync('src/exercise/*.rs', { cwd: ROOT }).map((file) => file.replaceAll('\\', '/'));
  const messages = new Map();
  for (const file of files.sort()) {
    for (const message of findMessages(readFileSync(join(ROOT, file), 'utf8'))) {
      if (messages.has(message.key)) throw new Error(`${file} repeats the key ${message.key}: choose another one`);
      messages.set(message.key, { ...message, sources: [file] });
    }
  }
  return [...messages.values()];
}
