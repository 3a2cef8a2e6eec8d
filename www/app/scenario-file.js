// Reads plain scenario files for the small package, which has no TOML parser: TOML in, names and values out.
//
// What this or the small package refuses goes to the full package, which reads files with the code of the command line.

import { parse } from 'smol-toml';
import { STRINGS } from './scenario-text.js';

export { MAX_BYTES, TOO_LARGE, isLecture, isTooLarge } from './scenario-text.js';

/** @typedef {import('../model/types.js').ScenarioEntry} ScenarioEntry */

/** The newest format that this page reads, as in `src/scenario/format.rs`. */
const FORMAT = 5;
/**
 * Names and numbers may have this many characters in total: many names are slow to read, and no scenario needs them.
 */
const MAX_REST = 10_000;

/**
 * The names and values of a file, in order. A name in a table starts with the table's name: `network.loss`.
 *
 * @param {string} text
 * @returns {ScenarioEntry[]}
 * @throws {Error} with a sentence
 */
export function parseScenario(text) {
  const rest = text.replace(STRINGS, '').replace(/\s+/g, '').length;
  if (rest > MAX_REST) throw new Error('This text has too many settings for a scenario.');
  const table = parse(text, { integersAsBigInt: true });
  checkFormat(table.format);
  /** @type {ScenarioEntry[]} */
  const entries = [];
  addEntries('', table, entries);
  return entries;
}

/** A newer format may have values and protocols that would be refused for the wrong reason. @param {unknown} format */
function checkFormat(format) {
  if (typeof format !== 'bigint' || format <= FORMAT) return;
  throw new Error(
    `This scenario has format ${format}, and this version reads formats up to ${FORMAT}: ` +
      'open it with a newer version of Raft Playground.',
  );
}

/** @param {string} prefix @param {object} table @param {ScenarioEntry[]} entries */
function addEntries(prefix, table, entries) {
  for (const [key, value] of Object.entries(table)) {
    const name = prefix + key;
    if (typeof value === 'string') entries.push([name, value, true]);
    else if (typeof value === 'bigint' || typeof value === 'boolean') entries.push([name, String(value), false]);
    else if (typeof value === 'object' && !Array.isArray(value) && !(value instanceof Date)) {
      addEntries(`${name}.`, value, entries);
    } else throw new Error(`\`${name}\` must be a text, a whole number, true or false.`);
  }
}
