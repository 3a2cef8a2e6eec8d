// Reads and writes the gettext files www/locales/TAG/CATALOG.po.
import { po } from 'gettext-parser';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { decodeOrThrow } from '../../www/core/model/decode-text.js';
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
 * @property {boolean} [isObsolete] whether it is commented out with `#~`
 */

/** One flag. Those of Weblate can have a quoted value with commas. */
const FLAG = /(?:"[^"\n]*"|[^,\n])+/g;
const COMMENTS_BEFORE_HEADER = /^(?:#(?!~).*\n|[ \t]*\n)*(?=msgid ""\s*msgstr)/;
/** The parser drops a comment after the first line of an entry, and gettext rejects it. */
const COMMENT_INSIDE_ENTRY = /^#(?!~).*\n\s*(?:#~ *)?(?:msgstr|")|(?<=^(?:#~ *)?msgctxt.*\n)#(?!~)/m;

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

/** @param {string} text */
function parseText(text) {
  const { headers, translations, obsolete = {} } = po.parse(text, { validation: true });
  const entries = [...entriesIn(translations, false), ...entriesIn(obsolete, true)];
  return { text, headers, entries };
}

/**
 * @param {string} tag
 * @param {string} catalog
 */
function parseFile(tag, catalog) {
  const path = poPath(tag, catalog);
  if (!existsSync(path)) return undefined;
  const text = decodeOrThrow(readFileSync(path), poName(tag, catalog));
  try {
    return parseText(text);
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    const withHint = message.replace(/(End-of-line within string at line \d+)\..*/, '$1. Is its closing " missing?');
    throw new Error(`cannot read ${poName(tag, catalog)}: ${withHint}`, { cause: error });
  }
}

/** @param {string | undefined} previous the lines that start with `#|` */
function formerEnglishIn(previous) {
  if (!previous) return undefined;
  const [context] = Object.values(po.parse(`${previous}\nmsgstr ""`).translations);
  return Object.keys(context)[0];
}

/**
 * @param {import('gettext-parser').GetTextTranslations['translations']} contexts
 * @param {boolean} isObsolete
 * @returns {Entry[]}
 */
function entriesIn(contexts, isObsolete) {
  const records = Object.values(contexts).flatMap((context) => Object.values(context));
  return records
    .filter(({ msgid }) => msgid !== '')
    .map(({ msgctxt, msgid, msgstr, comments = {} }) => ({
      key: msgctxt,
      english: msgid,
      translation: msgstr?.[0] ?? '',
      flags: comments.flag?.match(FLAG)?.map((flag) => flag.trim()) ?? [],
      formerEnglish: formerEnglishIn(comments.previous),
      comment: comments.translator,
      note: comments.extracted,
      sources: comments.reference?.split(/\s+/),
      isObsolete,
    }));
}

/**
 * @param {string} tag
 * @param {string} catalog
 * @returns {Entry[]} with the obsolete ones last; none if the file doesn't exist
 */
export const readEntries = (tag, catalog) => parseFile(tag, catalog)?.entries ?? [];

/**
 * @param {string} tag
 * @param {string} catalog
 * @returns {Entry[]} those in Git's last commit; none outside a repository
 */
export function readCommittedEntries(tag, catalog) {
  const options = { cwd: LOCALES, maxBuffer: Infinity };
  const { status, stdout } = spawnSync('git', ['show', `HEAD:./${tag}/${catalog}.po`], options);
  try {
    return status === 0 ? parseText(decodeOrThrow(stdout, poName(tag, catalog))).entries : [];
  } catch {
    // The translator may be repairing that very version.
    return [];
  }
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
 * The library writes whatever it finds in this order, and takes the context from each record.
 *
 * @param {Entry[]} entries
 */
const sectionOf = (entries) => ({
  all: Object.fromEntries(entries.map((entry, at) => [`entry ${at}`, recordOf(entry)])),
});

/**
 * Why writing the file again would lose some of it.
 *
 * @param {ReturnType<typeof parseText>} file
 */
function findUnreadPart({ text, headers, entries }) {
  const comment = COMMENT_INSIDE_ENTRY.exec(text);
  if (comment) {
    const line = text.slice(0, comment.index).split('\n').length;
    return `the comment in line ${line} is inside an entry. Move it above that entry.`;
  }
  const written = text.match(/^(?:#~ *)?msgid\b/gm)?.length ?? 0;
  const read = entries.length + (headers ? 1 : 0);
  return written > read ? 'two entries after #~ have the same msgctxt and msgid. Remove one.' : undefined;
}

/**
 * The comments after the last entry, which the parser drops.
 *
 * @param {string} text
 */
function closingCommentsIn(text) {
  const lines = text.trimEnd().split('\n');
  const lastOfEntry = lines.findLastIndex((line) => /^\s*(#~|[^#\s])/.test(line));
  const comments = lines.slice(lastOfEntry + 1).join('\n');
  return comments && `\n${comments.trimStart()}\n`;
}

/**
 * Replaces the entries, and keeps the header and the comments around them.
 *
 * @param {string} tag
 * @param {string} catalog
 * @param {Entry[]} entries
 */
export function writeEntries(tag, catalog, entries) {
  const earlier = parseFile(tag, catalog);
  const problem = earlier && findUnreadPart(earlier);
  if (problem) throw new Error(`cannot update ${poName(tag, catalog)}: ${problem}`);

  const headers = {
    'Project-Id-Version': 'Raft Playground',
    'MIME-Version': '1.0',
    'Content-Transfer-Encoding': '8bit',
    Language: tag.replaceAll('-', '_'),
    ...earlier?.headers,
    'Content-Type': 'text/plain; charset=utf-8',
  };
  const translations = sectionOf(entries.filter(({ isObsolete }) => !isObsolete));
  const obsolete = sectionOf(entries.filter(({ isObsolete }) => isObsolete));
  const compiled = po.compile({ charset: 'utf-8', headers, translations, obsolete }, { foldLength: 0 });

  const earlierText = earlier?.text ?? '';
  const [headerComments = ''] = COMMENTS_BEFORE_HEADER.exec(earlierText) ?? [];
  const path = poPath(tag, catalog);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, headerComments + compiled.toString().replace(/^# $/gm, '#') + closingCommentsIn(earlierText));
}
