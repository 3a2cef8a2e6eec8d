// The sentences that the playground itself writes into scripts and polls: those that Rust marks with `storable!`, and
// a few of the page. Users can store them, so they have no key.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { STORABLE } from '../../../www/core/model/storable.js';
import { listSourceFiles } from '../../shared/source-files.mjs';

const SOURCE = join(import.meta.dirname, '../../../src');
const MARKED = /\bstorable!\(\s*"((?:[^"\\]|\\\n)*)"/g;
const WORD_NOTE = "A placeholder that ends in _word is one of the protocol's English words. Translate it with select.";

export async function extract() {
  const sources = new Map(Object.values(STORABLE).map((english) => [english, 'www/core/model/storable.js']));
  for (const path of await listSourceFiles(SOURCE, '.rs')) {
    const code = await readFile(join(SOURCE, path), 'utf8');
    for (const [, literal] of code.matchAll(MARKED)) sources.set(literal.replace(/\\\n\s*/g, ''), `src/${path}`);
  }
  return [...sources].map(([english, source]) => ({
    english,
    sources: [source],
    note: english.includes('_word}') ? WORD_NOTE : undefined,
  }));
}
