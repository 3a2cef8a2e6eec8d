// Reads scenario files: TOML in, names and values out. Errors show the line and a mark under the mistake.
//
// It loads when the first file is opened. What names and values mean is up to the simulation.

import { TomlError, parse } from 'smol-toml';

/** @typedef {import('../model/types.js').ScenarioEntry} ScenarioEntry */

/** The newest format that this page reads, as in `src/scenario/format.rs`. */
const FORMAT = 2;
/** The largest text of a scenario, in bytes. Reading a larger one would block the page. */
export const MAX_BYTES = 400_000;
/**
 * Names and numbers may have this many characters in total: many names are slow to read, and no scenario needs them.
 */
const MAX_REST = 10_000;
/** The longest texts, in characters. @type {Record<string, number>} */
const MAX_TEXT = { title: 200, story: 10_000 };
const MAX_SCRIPT_LINES = 10_000;
const MAX_LINE = 1_000;
/** Error messages show this many characters of a line. */
const SHOWN_WIDTH = 100;
/** TOML strings and comments. A string without an end reaches to the end of the file. */
const STRINGS =
  /#[^\n]*|'''[^]*?(?:'''|$)|"""(?:[^"\\]|\\[^]|"(?!""))*(?:"""|\\?$)|'[^'\n]*'?|"(?:[^"\\\n]|\\.)*["\\]?/g;

/** @param {string} text */
const byteLength = (text) => new TextEncoder().encode(text).length;

/**
 * The names and values of a file, in order. A name in a table starts with the table's name: `network.loss`.
 *
 * @param {string} text
 * @returns {ScenarioEntry[]}
 * @throws {Error} with a sentence, and below it the line and a mark
 */
export function parseScenario(text) {
  if (text.length > MAX_BYTES || byteLength(text) > MAX_BYTES) {
    throw new Error('This text is larger than 400 kB, the maximum for a scenario.');
  }
  const rest = text.replace(STRINGS, '').replace(/\s+/g, '').length;
  if (rest > MAX_REST) throw new Error('This text has too many settings for a scenario.');
  /** @type {ScenarioEntry[]} */
  const entries = [];
  try {
    const table = parse(text, { integersAsBigInt: true });
    checkFormat(table.format);
    addEntries('', table, entries);
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const reason = error.message.split('\n')[0].replace(/^Invalid TOML document: /, '');
    const sentence = `This isn't a scenario or a link: ${reason}`;
    throw new Error(withSourceLine(text, error.line, error.column, 1, sentence), { cause: error });
  }
  for (const [name, value] of entries) {
    const max = MAX_TEXT[name];
    if (value.length > max) throw new Error(`\`${name}\` has ${value.length} characters, the maximum is ${max}.`);
    if (name === 'script') checkScript(value.split('\n'));
  }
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

/** @param {string[]} lines */
function checkScript(lines) {
  if (lines.length > MAX_SCRIPT_LINES) {
    throw new Error(`The script has ${lines.length} lines, the maximum is ${MAX_SCRIPT_LINES}.`);
  }
  const long = lines.findIndex((line) => line.length > MAX_LINE);
  if (long === -1) return;
  throw new Error(`Line ${long + 1} of the script has ${lines[long].length} characters, the maximum is ${MAX_LINE}.`);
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

/**
 * An error of the simulation with the line that it is about.
 *
 * @param {string} text
 * @param {ScenarioEntry[]} entries
 * @param {Error & { entry?: number, line?: number }} error `line` is one in the script
 */
export function locateError(text, entries, error) {
  // A message may quote a very long value.
  const message = error.message.replace(/`([^`]{80})[^`]{20,}`/g, '`$1…`');
  const [name, value] = entries[error.entry ?? -1] ?? [];
  if (name === undefined) return message;
  const lines = text.split(/\r?\n/);
  const at = findEntryLine(lines, name);
  if (at === undefined) return message;
  if (error.line === undefined) return withSourceLine(text, at + 1, 1, lines[at].length, message);
  const wanted = value.split('\n')[error.line].trim();
  const found = lines.findIndex((line, number) => number >= at + Number(error.line) && line.trim() === wanted);
  // A string with escapes does not contain the line as it is.
  if (found === -1) return `${message}\n${wanted.slice(0, SHOWN_WIDTH)}`;
  return withSourceLine(text, found + 1, lines[found].indexOf(wanted) + 1, wanted.length, message);
}

/** The line that sets a name, from 0. @param {string[]} lines @param {string} name */
function findEntryLine(lines, name) {
  let table = '';
  for (const [at, whole] of lines.entries()) {
    // Names are short, and these searches are slow in very long lines.
    const line = whole.slice(0, SHOWN_WIDTH);
    table = /^\s*\[\s*([^\]]+?)\s*\]/.exec(line)?.[1].replaceAll(/\s|["']/g, '') ?? table;
    const key = /^\s*([\w.\-\s"']+?)\s*=/.exec(line)?.[1].replaceAll(/\s|["']/g, '');
    if (key !== undefined && (table === '' ? key : `${table}.${key}`) === name) return at;
  }
  return undefined;
}

/**
 * A message with its position, the line, and a mark below, as on the command line.
 *
 * @param {string} text
 * @param {number} line from 1
 * @param {number} column from 1
 * @param {number} width of the mark
 * @param {string} message
 */
function withSourceLine(text, line, column, width, message) {
  const whole = text.split(/\r?\n/)[line - 1] ?? '';
  const from = column > SHOWN_WIDTH ? column - 20 : 0;
  const shown = whole.slice(from, from + SHOWN_WIDTH);
  const margin = ' '.repeat(String(line).length);
  const indent = shown.slice(0, column - from - 1).replaceAll(/\S/g, ' ');
  const mark = '^'.repeat(Math.max(1, Math.min(width, shown.length - column + from + 1)));
  return `scenario:${line}:${column}: ${message}\n${margin} |\n${line} | ${shown}\n${margin} | ${indent}${mark}`;
}
