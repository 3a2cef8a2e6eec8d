// Brings the entries of a PO file up to date with today's English, as gettext's msgmerge does. Whatever a
// translator wrote stays in the file.
import { identityOf } from './translations.mjs';

/** @import { Entry, Message } from './po-files.mjs' */

/** The share of their words that two sentences must have in common to count as the same one, reworded. */
const MIN_SIMILARITY = 0.5;

const ICU_FLAG = 'icu-message-format';
const ANY_PLACEHOLDERS_FLAG = 'icu-flags:-extra:-missing';
/** An update sets these. All others are the translator's, such as Weblate's `ignore-same`. */
const OWN_FLAGS = ['fuzzy', ICU_FLAG, ANY_PLACEHOLDERS_FLAG];

/** @param {Entry} entry */
const translatorFlagsOf = ({ flags }) => flags.filter((flag) => !OWN_FLAGS.includes(flag));

/** @param {Entry} entry */
const hasWork = (entry) => Boolean(entry.translation || entry.comment) || translatorFlagsOf(entry).length > 0;

/** @param {string} text */
const wordsOf = (text) => new Set(text.toLowerCase().match(/\w+/g));

/**
 * @param {string} one
 * @param {string} other
 */
function similarity(one, other) {
  const words = wordsOf(one);
  const otherWords = wordsOf(other);
  return words.intersection(otherWords).size / words.union(otherWords).size;
}

/**
 * The entry that translated this message before its English or its key changed.
 *
 * @param {Message} message
 * @param {Entry[]} outdated
 */
function findPredecessor({ key, english }, outdated) {
  if (key !== undefined) {
    return outdated.find((entry) => entry.key === key) ?? outdated.find((entry) => entry.english === english);
  }
  const candidates = outdated.map((entry) => ({ entry, score: similarity(entry.english, english) }));
  const [best] = candidates.sort((one, other) => other.score - one.score);
  return best?.score >= MIN_SIMILARITY ? best.entry : undefined;
}

/**
 * The flags that make Weblate check a translation as the build does.
 *
 * @param {Message} message
 */
function formatFlags({ english, values, isPlain }) {
  if (isPlain) return [];
  if (values) return [ICU_FLAG, ANY_PLACEHOLDERS_FLAG];
  return english.includes('{') ? [ICU_FLAG] : [];
}

/**
 * @param {Message} message
 * @param {Entry | undefined} earlier
 * @returns {Entry}
 */
function updateEntry(message, earlier) {
  const { key, english, sources, values = [] } = message;
  const placeholders = values.length > 0 && `Placeholders: ${values.join(', ')}`;
  const note = [message.note, placeholders].filter(Boolean).join('\n');
  const entry = {
    key,
    english,
    note,
    sources,
    comment: earlier?.comment,
    translation: '',
    flags: [...formatFlags(message), ...(earlier ? translatorFlagsOf(earlier) : [])],
  };
  if (!earlier?.translation) return entry;

  entry.translation = earlier.translation;
  const wasStale = earlier.flags.includes('fuzzy');
  if (!wasStale && identityOf(earlier) === identityOf(message)) return entry;

  const formerEnglish = (wasStale && earlier.formerEnglish) || earlier.english;
  return {
    ...entry,
    flags: ['fuzzy', ...entry.flags],
    formerEnglish: formerEnglish === english ? undefined : formerEnglish,
  };
}

/**
 * @param {Message[]} messages
 * @param {Entry[]} earlier
 * @returns {{ entries: Entry[], unused: Entry[] }} an entry for each message, and the work that fits no message
 */
export function mergeEntries(messages, earlier) {
  const current = new Set(messages.map(identityOf));
  const written = earlier.filter(hasWork);
  const outdated = written.filter((entry) => !entry.isObsolete && !current.has(identityOf(entry)));
  // An obsolete entry comes back with its message, unless the translator has written a new one.
  const byIdentity = new Map(written.toReversed().map((entry) => [identityOf(entry), entry]));
  const listed = new Set(earlier.map(identityOf));

  const sources = messages.map((message) =>
    listed.has(identityOf(message)) ? byIdentity.get(identityOf(message)) : findPredecessor(message, outdated),
  );
  const used = new Set(sources);
  return {
    entries: messages.map((message, at) => updateEntry(message, sources[at])),
    unused: written.filter((entry) => !used.has(entry)),
  };
}
