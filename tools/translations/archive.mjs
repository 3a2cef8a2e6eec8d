// Saved files, links and rooms have their own copy of a story, which keeps its wording in later releases. gettext
// forgets a sentence once it is reworded, so its translation moves to archive.po, which only grows.
import { ICU_FLAG, readEntries, writeEntries } from './po-files.mjs';
import { readTemplate } from './templates.mjs';
import { isTranslated, readTranslations } from './translations.mjs';

/** @import { Wording } from './compile.mjs' */
/** @import { Entry } from './po-files.mjs' */

const ARCHIVE = 'archive';
/** The catalogs whose English users can store. */
const STORABLE = ['stories', 'generated'];

/**
 * The archive, and the translations that it will get because their English is gone.
 *
 * @param {string} tag
 * @returns {Entry[]}
 */
function readFormerEntries(tag) {
  const entries = new Map(readEntries(tag, ARCHIVE).map((entry) => [entry.english, entry]));
  for (const catalog of STORABLE) {
    const current = new Set(readTemplate(catalog).map(({ english }) => english));
    for (const entry of readEntries(tag, catalog)) {
      if (isTranslated(entry) && !current.has(entry.english)) entries.set(entry.english, entry);
    }
  }
  return [...entries.values()];
}

/**
 * @param {string} tag
 * @returns {Wording[]} a plain message is a sentence of a story, and any other one is a generated sentence
 * @throws {Error} that lists the invalid translations in archive.po
 */
export function readArchive(tag) {
  const wordings = readFormerEntries(tag)
    .filter(isTranslated)
    .map(({ english, translation, flags }) => ({
      message: { english, isPlain: !flags.includes(ICU_FLAG) },
      text: translation,
    }));

  // Only for its checks, because a translator who corrects a word may edit this file, too.
  const messages = wordings.map(({ message }) => message);
  readTranslations(tag, ARCHIVE, messages);
  return wordings;
}

/**
 * Call this before an update removes any entry.
 *
 * @param {string} tag
 */
export function updateArchive(tag) {
  const entries = readFormerEntries(tag);
  if (entries.length > 0) writeEntries(tag, ARCHIVE, entries);
}
