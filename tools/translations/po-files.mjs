// Reads and writes the gettext files www/locales/TAG/CATALOG.po.
import { po } from 'gettext-parser';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { LOCALES } from '../shared/languages.mjs';

/**
 * A text in today's English.
 *
 * @typedef {object} Message
 * @property {string} english
 * @property {string} [key] Only a sentence that users can store has none. It is found by its English.
 * @property {boolean} [isPlain] whether braces are just text, in English and in its translations
 * @property {string[]} [path] the parts of the key, if the catalog nests them
 * @property {string[]} [values] the placeholders that a translation may use, if the English is no ICU message
 * @property {string} [note] for translators
 * @property {string[]} [sources] the files that it comes from
 */

/**
 * What a PO file says about one text.
 *
 * @typedef {Pick<Message, 'english' | 'key' | 'note' | 'sources'> & EntryState} Entry
 * @typedef {object} EntryState
 * @property {string} translation empty if there is none
 * @property {string[]} flags `fuzzy` means that the translation needs a review
 * @property {string} [formerEnglish] for which the translation was written
 * @property {string} [comment] of a translator
 */

export const ICU_FLAG = 'icu-message-format';

/**
 * @param {string} tag
 * @param {string} catalog
 */
const poPath = (tag, catalog) => join(LOCALES, tag, `${catalog}.po`);

/**
 * The path for error messages and reports.
 *
 * @param {string} tag
 * @param {string} catalog
 */
export const poName = (tag, catalog) => relative('.', poPath(tag, catalog));

/**
 * @param {string} tag
 * @param {string} catalog
 */
function parseFile(tag, catalog) {
  const path = poPath(tag, catalog);
  if (!existsSync(path)) return undefined;
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(path));
    // With lone carriage returns, the parser would take the whole file for a comment, and an update would empty it.
    return po.parse(text.replace(/\r\n?/g, '\n'), { validation: true });
  } catch (error) {
    const isBadEncoding = /** @type {NodeJS.ErrnoException} */ (error).code === 'ERR_ENCODING_INVALID_ENCODED_DATA';
    const { message } = /** @type {Error} */ (error);
    const withHint = message.replace(/(End-of-line within string at line \d+)\..*/, '$1. Is its closing " missing?');
    const problem = isBadEncoding ? 'it is not UTF-8. Save it as UTF-8.' : withHint;
    throw new Error(`cannot read ${poName(tag, catalog)}: ${problem}`, { cause: error });
  }
}

/** @param {string | undefined} previous the lines that start with `#|` */
function formerEnglishIn(previous) {
  if (!previous) return undefined;
  const [context] = Object.values(po.parse(`${previous}\nmsgstr ""`).translations);
  return Object.keys(context)[0];
}

/**
 * @param {string} tag
 * @param {string} catalog
 * @returns {Entry[]} none if the file doesn't exist
 */
export function readEntries(tag, catalog) {
  const contexts = Object.values(parseFile(tag, catalog)?.translations ?? {});
  const records = contexts.flatMap((context) => Object.values(context)).filter(({ msgid }) => msgid !== '');
  return records.map(({ msgctxt, msgid, msgstr, comments = {} }) => ({
    key: msgctxt,
    english: msgid,
    translation: msgstr[0] ?? '',
    flags: comments.flag?.split(/[,\n]\s*/) ?? [],
    formerEnglish: formerEnglishIn(comments.previous),
    comment: comments.translator,
    note: comments.extracted,
    sources: comments.reference?.split(/\s+/),
  }));
}

/** @param {Entry} entry */
function recordOf({ key, english, translation, flags, formerEnglish, comment, note, sources }) {
  const comments = {
    translator: comment,
    extracted: note,
    reference: sources?.join(' '),
    flag: flags.join(', '),
    previous: formerEnglish && `msgid ${JSON.stringify(formerEnglish)}`,
  };
  return { msgctxt: key, msgid: english, msgstr: [translation], comments };
}

/**
 * Replaces the entries, and keeps the headers that a translator's editor has added.
 *
 * @param {string} tag
 * @param {string} catalog
 * @param {Entry[]} entries
 */
export function writeEntries(tag, catalog, entries) {
  const headers = {
    'Project-Id-Version': 'Raft Playground',
    'MIME-Version': '1.0',
    'Content-Transfer-Encoding': '8bit',
    ...parseFile(tag, catalog)?.headers,
    Language: tag.replaceAll('-', '_'),
    'Content-Type': 'text/plain; charset=utf-8',
  };
  // The library writes whatever it finds in this order, and takes the context from each record.
  const records = Object.fromEntries(entries.map((entry, at) => [`entry ${at}`, recordOf(entry)]));
  const bytes = po.compile({ charset: 'utf-8', headers, translations: { all: records } }, { foldLength: 0 });

  const path = poPath(tag, catalog);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, bytes);
}
