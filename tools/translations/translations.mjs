// Finds the translations that fit today's English. All others are stale, and readers get the English instead.
import { checkTranslation } from './compile.mjs';
import { poName, readEntries } from './po-files.mjs';

/** @import { Wording } from './compile.mjs' */
/** @import { Entry, Message } from './po-files.mjs' */

/** What a message and its entry in a PO file have in common. @param {Message | Entry} text */
export const identityOf = ({ key, english }) => JSON.stringify([key, english]);

/** @param {Entry} entry */
export const isTranslated = ({ translation, flags }) => translation !== '' && !flags.includes('fuzzy');

/**
 * @param {string} tag
 * @param {string} catalog
 * @param {Message[]} messages
 * @returns {Wording[]}
 * @throws {Error} that lists all invalid translations
 */
export function readTranslations(tag, catalog, messages) {
  const entries = readEntries(tag, catalog).filter(isTranslated);
  const texts = new Map(entries.map((entry) => [identityOf(entry), entry.translation]));

  const wordings = [];
  const problems = [];
  for (const message of messages) {
    const text = texts.get(identityOf(message));
    if (text === undefined) continue;
    try {
      checkTranslation({ message, text }, tag);
      wordings.push({ message, text });
    } catch (error) {
      const entry = message.key === undefined ? `msgid "${message.english}"` : `msgctxt "${message.key}"`;
      problems.push(`${poName(tag, catalog)}, ${entry}: ${/** @type {Error} */ (error).message}`);
    }
  }
  if (problems.length > 0) throw new Error(problems.join('\n'));
  return wordings;
}
