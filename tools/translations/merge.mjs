// Brings the entries of a PO file up to date with today's English, as gettext's msgmerge does.
import { ICU_FLAG } from './po-files.mjs';
import { identityOf } from './translations.mjs';

/** @import { Entry, Message } from './po-files.mjs' */

/** The share of their words that two sentences must have in common to count as the same one, reworded. */
const MIN_SIMILARITY = 0.5;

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
function formatFlags({ key, english, values, isPlain }) {
  if (isPlain) return [];
  if (values) return [ICU_FLAG, 'icu-flags:-extra:-missing'];
  // The archive needs the flag to tell generated sentences from those of stories.
  return english.includes('{') || key === undefined ? [ICU_FLAG] : [];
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
    flags: formatFlags(message),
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
 * @param {Entry[]} entries
 * @returns {Entry[]} one for each message
 */
export function mergeEntries(messages, entries) {
  const current = new Set(messages.map(identityOf));
  const outdated = entries.filter((entry) => entry.translation !== '' && !current.has(identityOf(entry)));
  const byIdentity = new Map(entries.map((entry) => [identityOf(entry), entry]));

  return messages.map((message) =>
    updateEntry(message, byIdentity.get(identityOf(message)) ?? findPredecessor(message, outdated)),
  );
}

/**
 * The keys whose translation a merge has lost. A sentence without a key is not lost, because the archive keeps it.
 *
 * @param {Entry[]} before
 * @param {Entry[]} after
 * @returns {string[]}
 */
export function findDropped(before, after) {
  const kept = new Set(after.map(({ translation }) => translation));
  const dropped = before.filter(({ translation }) => translation !== '' && !kept.has(translation));
  return dropped.flatMap(({ key }) => key ?? []);
}
