// Words the guarantees and their violations.

import { readableName } from '../model/format.js';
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
 * A violation as values for the caption or the claim that quotes it. Its own values get a prefix, because the caption
 * can have a `term` or a `node`, too.
 *
 * @param {{ text: string, kind?: string, values?: Values }} violation one of a user's protocol has only a text
 * @returns {Values & { text: string }}
 */
export function violationValues({ text, kind, values = {} }) {
  if (!kind) return { text };
  const prefixed = Object.entries(values).map(([name, value]) => [`violation_${name}`, value]);
  return { text, violation: kind, ...Object.fromEntries(prefixed) };
}

/**
 * What has contradicted a guarantee: one sentence without its final punctuation.
 *
 * @param {Values} values with those of `violationValues`, in which servers may have their names already
 * @param {string} tag of a language
 * @returns {string} the English `text` if there is no translation, and empty if the values quote no violation
 */
export function wordViolation(values, tag) {
  return violationTexts(tag)[`kind.${values.violation}`]?.(values) ?? `${values.text ?? ''}`;
}
