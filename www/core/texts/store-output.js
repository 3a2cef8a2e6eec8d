// Words what the store has answered, which events and claims have as a value in the simulation's own English.

import { commandText } from '../model/commands.js';
import { protocolWordTexts } from '../model/texts/protocol-words.js';

/**
 * Translates the values `outcome` and `result`.
 *
 * @template {import('./messages.js').Values} Values
 * @param {Values} values without `error` if they quote no answer, or if an earlier release has stored them
 * @param {string} tag of a translation
 * @returns {Values}
 */
export function translateStoreOutput(values, tag) {
  const { command, error, result } = values;
  if (error === undefined) return values;

  const outcome = protocolWordTexts(tag)[`error.${error}`]?.() ?? values.outcome;
  return { ...values, outcome, ...(result && { result: `${commandText(`${command}`)} → ${outcome}` }) };
}
