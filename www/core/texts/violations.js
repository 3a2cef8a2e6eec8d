// Words the guarantees, their violations, and the gaps in their checks.

import { readableName } from '../model/format.js';
import { localName, rewordValue } from '../model/names.js';
import { violationTexts } from '../model/texts/violations.js';

/** @import { Values } from './messages.js' */

/**
 * `election safety`, as it stands inside a sentence.
 *
 * @param {string} invariant
 * @param {string} tag of a language
 */
export const guaranteeName = (invariant, tag) =>
  violationTexts(tag)[`name.${invariant}`]?.() ?? readableName(invariant);

/**
 * What a guarantee says, as a whole sentence.
 *
 * @param {string} invariant
 * @param {string} tag of a language
 * @returns {string | undefined} undefined if there is no translation, so that the simulation's English stays
 */
export const guaranteeStatement = (invariant, tag) => violationTexts(tag)[`statement.${invariant}`]?.();

/**
 * What a check has left out, as a whole sentence. It names the cause, but has fewer details than the English.
 *
 * @param {{ invariant: string, cause: string }} gap
 * @param {string} tag of a language
 * @returns {string | undefined} undefined if there is no translation, so that the simulation's English stays
 */
export const gapText = ({ invariant, cause }, tag) =>
  violationTexts(tag)[`gap.${cause}`]?.({ guarantee: guaranteeName(invariant, tag) });

/**
 * A violation as values for a sentence that quotes it. The caption `broken` has these already.
 *
 * @param {{ text: string, kind?: string, values?: Record<string, string | number | boolean> }} violation has only a
 *   text if a user's own check has found it
 * @returns {Record<string, string | number | boolean> & { text: string }}
 */
export const violationValues = ({ text, kind, values }) => (kind ? { ...values, violation: kind, text } : { text });

/**
 * What has contradicted a guarantee: one sentence without its final punctuation.
 *
 * @param {Values} values with those of `violationValues`, in which servers may have their names already
 * @param {string} tag of a language
 * @returns {string} the English `text` if there is no translation, and empty if the values quote no violation
 */
export function wordViolation(values, tag) {
  const translation = violationTexts(tag)[`kind.${values.violation}`];
  return translation ? translation(withPageNames(values, tag)) : `${values.text ?? ''}`;
}

/**
 * The values of a violation or of its evidence, with commands and names as the page writes them.
 *
 * @param {Values} values
 * @param {string} tag of a language
 */
export function withPageNames(values, tag) {
  const named = { ...values };
  for (const [name, value] of Object.entries(values)) {
    const isUsersWord = name === 'key' || name === 'value';
    if (typeof value === 'string' && !isUsersWord) named[name] = localName(rewordValue(value), tag);
  }
  return named;
}
