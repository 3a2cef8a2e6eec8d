// Translates what the store has answered, which events and claims have as a value in the simulation's own words.

import { commandLabel } from '../model/commands.js';
import { labelText } from '../model/protocol-words.js';

/** @import { Values } from './by-kind.js' */

/** As `schedule_text` in src/kv.rs writes it: `PUT "x" = "1" -> OK`, `GET "x" -> NOT FOUND`. */
const RESULT = /^(?<verb>PUT|GET|DELETE) "(?<key>\S+)"(?: = "(?<value>\S+)")? -> (?<answer>.+)$/;
/** As `outcome_text` writes an error. Any other outcome can be a user's value. */
const FAILURE = /^key (already exists|not found): /;

/**
 * @param {string} result
 * @param {string} tag of a translation
 */
function resultText(result, tag) {
  const parts = RESULT.exec(result)?.groups;
  if (!parts) return result;

  // A refused write comes without its value.
  const { verb, key, value = '…', answer } = parts;
  const type = /** @type {'put' | 'get' | 'delete'} */ (verb.toLowerCase());
  const command = commandLabel({ type, key, value });
  if (answer === 'NOT FOUND') return `${command} → ${labelText(`key not found: ${key}`, tag)}`;
  if (answer.startsWith('REJECTED')) return `${command} → ${labelText(`key already exists: ${key}`, tag)}`;
  return `${command} → ${answer}`;
}

/**
 * @param {Values} values
 * @param {string} tag of a translation
 * @returns {Values}
 */
export function translateStoreOutput(values, tag) {
  const { result, outcome } = values;
  const translated = { ...values };
  if (typeof result === 'string') translated.result = resultText(result, tag);
  if (typeof outcome === 'string' && FAILURE.test(outcome)) translated.outcome = labelText(outcome, tag);
  return translated;
}
