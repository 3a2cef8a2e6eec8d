// Saved files, links and rooms have their own copy of a story, which keeps its wording in later releases. gettext
// forgets a sentence once it is reworded, so its translation moves to archive.po, which only grows.
//
// gettext's tools drop the flags that they don't know, and mark all that a template lacks as obsolete. So neither has
// a meaning here.
import { poName, readCommittedEntries, readEntries, writeEntries } from './po-files.mjs';
import { readTemplate } from './templates.mjs';
import { checkWordings, identityOf, isTranslated } from './translations.mjs';

/** @import { Wording } from './compile.mjs' */
/** @import { Entry } from './po-files.mjs' */

const ARCHIVE = 'archive';
/** The catalog of the sentences that the playground generates, and their `msgctxt` in the archive. */
const GENERATED = 'generated';
/** The catalogs whose English users can store. */
const STORABLE = ['stories', GENERATED];

/** A placeholder settles it too, because as a story's sentence it would never match. @param {Entry} entry */
const isGenerated = ({ key, english }) => key === GENERATED || /\{\w+\}/.test(english);

/** @param {string[]} catalogs */
const englishOf = (catalogs) => new Set(catalogs.flatMap(readTemplate).map(({ english }) => english));

/**
 * The archive, and the translations that it will get because their English is gone.
 *
 * @param {string} tag
 * @param {typeof readEntries} [read]
 * @returns {Entry[]}
 */
function readFormerEntries(tag, read = readEntries) {
  const entries = read(tag, ARCHIVE);
  const archived = new Set(entries.map(identityOf));
  for (const catalog of STORABLE) {
    const current = englishOf([catalog]);
    for (const entry of read(tag, catalog)) {
      if (!isTranslated(entry) || current.has(entry.english)) continue;
      const former = { ...entry, key: catalog === GENERATED ? GENERATED : undefined };
      // What the archive has stays, because a translator may have corrected it there.
      if (!archived.has(identityOf(former))) entries.push(former);
      archived.add(identityOf(former));
    }
  }
  return entries.map((entry) => ({ ...entry, isObsolete: false }));
}

/**
 * @param {string} tag
 * @returns {Wording[]} a plain message is a sentence of a story, and any other one is a generated sentence
 * @throws {Error} that lists the invalid and the unfinished translations in archive.po
 */
export function readArchive(tag) {
  const entries = readFormerEntries(tag);
  const current = englishOf(STORABLE);
  // `msgmerge` adds today's sentences. An empty one does no harm, but a fuzzy one has replaced a former sentence.
  const isAdded = (/** @type {Entry} */ { english, translation }) => translation === '' && current.has(english);
  const unfinished = entries.filter((entry) => !isTranslated(entry) && !isAdded(entry));
  if (unfinished.length > 0) {
    const problem = 'stored stories would lose this translation. Finish it, or undo the merge that made it "fuzzy".';
    throw new Error(
      unfinished.map(({ english }) => `${poName(tag, ARCHIVE)}, msgid "${english}": ${problem}`).join('\n'),
    );
  }

  const wordings = entries.filter(isTranslated).map((entry) => ({
    message: { english: entry.english, isPlain: !isGenerated(entry) },
    text: entry.translation,
  }));
  checkWordings(tag, ARCHIVE, wordings);
  return wordings;
}

/**
 * Call this before an update rewords any entry.
 *
 * @param {string} tag
 * @throws {Error} if a former sentence has vanished since the last commit, as after a fuzzy match of `msgmerge`
 */
export function updateArchive(tag) {
  const entries = readFormerEntries(tag);
  const kept = new Set(entries.map(({ english }) => english));
  const current = englishOf(STORABLE);
  const lost = readFormerEntries(tag, readCommittedEntries).filter(
    (entry) => isTranslated(entry) && !kept.has(entry.english) && !current.has(entry.english),
  );
  if (lost.length > 0) {
    const asPo = (/** @type {Entry} */ { key, english, translation }) =>
      `${key ? `msgctxt "${key}"\n` : ''}msgid ${JSON.stringify(english)}\nmsgstr ${JSON.stringify(translation)}`;
    const problem = 'stored stories would lose translations that the last commit has';
    throw new Error(`${problem}. Add these entries to ${poName(tag, ARCHIVE)}:\n${lost.map(asPo).join('\n\n')}`);
  }
  if (entries.length > 0) writeEntries(tag, ARCHIVE, entries);
}
