// Builds the site with a language that is complete by construction: English, spelled with Greek letters. Greek has the
// plural forms of English. The product gets it as it gets any other language, as PO files.
//
// Run as a script in a copy of the project, this file fills those files.

import { parse } from '@messageformat/parser';
import { execFile } from 'node:child_process';
import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

export const TAG = 'el';

const LATIN = 'abcdefghijklmnopqrstuvwxyz';
const GREEK = 'αβψδεφγηιξκλμνοπϙρστυϝωχθζ';
const LETTERS = new Map(
  [...LATIN, ...LATIN.toUpperCase()].map((letter, at) => [letter, (GREEK + GREEK.toUpperCase())[at]]),
);

/** What a translator leaves alone: HTML tags, entities and the addresses of Markdown links. */
const MARKUP = /<\/?[a-z][^>]*>|&\w+;|\]\([^)]*\)/g;

/** What the build keeps between runs. Making it again would take longer than the whole test. */
const CACHES = ['target/exercises.json', 'target/experiments'];

/** Plain text in the pseudo-language. A test can find a control by its English name with this. */
export const pseudo = (english) => english.replace(/[a-z]/gi, (letter) => LETTERS.get(letter));

/** The ranges of an ICU message that are words for the reader. */
const wordRanges = (tokens) =>
  tokens.flatMap(({ type, ctx, cases = [] }) =>
    type === 'content'
      ? [[ctx.offset, ctx.offset + ctx.text.length]]
      : cases.flatMap((each) => wordRanges(each.tokens)),
  );

function translate({ english, isPlain, values }) {
  // This English comes from Rust, and is no ICU message. Translators get other placeholders than it shows.
  if (values) return pseudo(english.replace(/[{}']/g, ''));

  const words = isPlain ? [[0, english.length]] : wordRanges(parse(english));
  const markup = [...english.matchAll(MARKUP)].map((match) => [match.index, match.index + match[0].length]);
  const isIn = (ranges, at) => ranges.some(([start, end]) => start <= at && at < end);
  return english.replace(/[a-z]/gi, (letter, at) => (isIn(words, at) && !isIn(markup, at) ? pseudo(letter) : letter));
}

/** The tools find their files from their own place, so these must be the copy's. */
async function fillCatalogs(root) {
  const importTool = (name) => import(pathToFileURL(join(root, 'tools/translations', name)).href);
  const { readEntries, writeEntries } = await importTool('po-files.mjs');
  const { EXTRACTED_CATALOGS, readTemplate } = await importTool('templates.mjs');
  const { identityOf } = await importTool('translations.mjs');

  for (const file of readdirSync(join(root, 'www/locales', TAG))) {
    const catalog = file.replace('.po', '');
    const extracted = EXTRACTED_CATALOGS.includes(catalog) ? readTemplate(catalog) : [];
    const messages = new Map(extracted.map((message) => [identityOf(message), message]));
    const filled = (entry) => ({ ...entry, translation: translate(messages.get(identityOf(entry)) ?? entry) });
    writeEntries(TAG, catalog, readEntries(TAG, catalog).map(filled));
  }
}

/** @param {string} root of a copy of the project, which gets the site as its dist/ */
export async function buildPseudoSite(root) {
  const runNode = (...args) => promisify(execFile)(process.execPath, args, { cwd: root });
  for (const path of CACHES.filter(existsSync)) cpSync(path, join(root, path), { recursive: true });
  await runNode('tools/translate.mjs', TAG);
  await runNode(import.meta.filename, root);
  await runNode('tools/bundle/bundle.mjs', 'www', 'dist');
}

if (import.meta.main) await fillCatalogs(process.argv[2]);
