// Finds the translations that fit today's English. All others are stale, and readers get the English instead.
import { checkTranslation } from './compile.mjs';
import { poName, readEntries } from './po-files.mjs';

/** @import { Wording } from './compile.mjs' */
/** @import { Entry, Message } from './po-files.mjs' */

/** What a message and its entry in a PO file have in common. @param {Message | Entry} text */
export const identityOf = ({ key, english }) => JSON.stringify([key, english]);

/** @param {Entry} entry */
export const isTranslated = ({ translation, flags }) => translation !== '' && !flags.includes('fuzzy');

/** How a report refers to the entry of a message. @param {Message} message */
const labelOf = ({ key, english }) => (key === undefined ? `msgid "${english}"` : `msgctxt "${key}"`);

/**
 * @param {string} tag
 * @param {string} catalog
 * @param {Wording[]} wordings
 * @throws {Error} that lists all invalid translations
 */
export function checkWordings(tag, catalog, wordings) {
  const problems = [];
  for (const wording of wordings) {
    try {
      checkTranslation(wording, tag);
    } catch (error) {
      problems.push(`${poName(tag, catalog)}, ${labelOf(wording.message)}: ${/** @type {Error} */ (error).message}`);
    }
  }
  if (problems.length > 0) throw new Error(problems.join('\n'));
}

/**
 * @param {string} tag
 * @param {string} catalog
 * @param {Message[]} messages
 * @returns {Wording[]}
 * @throws {Error} that lists all invalid translations
 */
export function readTranslations(tag, catalog, messages) {
  const entries = readEntries(tag, catalog).filter((entry) => isTranslated(entry) && !entry.isObsolete);
  const texts = new Map(entries.map((entry) => [identityOf(entry), entry.translation]));
  const wordings = messages.flatMap((message) => {
    const text = texts.get(identityOf(message));
    return text === undefined ? [] : [{ message, text }];
  });
  checkWordings(tag, catalog, wordings);
  return wordings;
}
