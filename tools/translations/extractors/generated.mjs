// The sentences that the playground itself writes into scripts and polls: those that Rust marks with `storable!`, and
// the two of a run with given logs. Users can store them, so they have no key.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CAPTION, TITLE } from '../../../www/core/session/typed-logs.js';
import { listSourceFiles } from '../../shared/source-files.mjs';

const SOURCE = join(import.meta.dirname, '../../../src');
const STORABLE = /\bstorable!\(\s*"((?:[^"\\]|\\\n)*)"/g;
const WORD_NOTE = "A placeholder that ends in _word is one of the protocol's English words. Translate it with select.";

export async function extract() {
  const sources = new Map([TITLE, CAPTION].map((english) => [english, 'www/core/session/typed-logs.js']));
  for (const path of await listSourceFiles(SOURCE, '.rs')) {
    const code = await readFile(join(SOURCE, path), 'utf8');
    for (const [, literal] of code.matchAll(STORABLE)) sources.set(literal.replace(/\\\n\s*/g, ''), `src/${path}`);
  }
  return [...sources].map(([english, source]) => ({
    english,
    sources: [source],
    note: english.includes('_word}') ? WORD_NOTE : undefined,
  }));
}
