// Turns what tools/translations/compile.mjs has generated into the strings and functions of a catalog.

import { number, plural, select } from '@messageformat/runtime';

/** @import { Value, Values } from './messages.js' */

/** @typedef {{ [key: string]: string | ((values: Values) => string) | Table }} Table */
/**
 * It gets the functions that it calls as arguments, so that a translation is a single file without imports.
 *
 * @typedef {(...runtime: Function[]) => Table} CompiledMessages
 */

/** Our Chinese has spaces between a word such as 和 and an ID, which `Intl` leaves out. */
const HAN_WORD = /\p{sc=Han}+/u;

/** @type {Map<string, Intl.ListFormat>} */
const listFormats = new Map();

/**
 * `n1, n2 and n3`.
 *
 * @param {readonly (string | number)[]} items
 * @param {string} tag of a language
 */
function formatList(items, tag) {
  // Only the British format has no comma before "and".
  const format = listFormats.get(tag) ?? new Intl.ListFormat(tag === 'en' ? 'en-GB' : tag);
  listFormats.set(tag, format);

  const parts = format.formatToParts(items.map(String));
  return parts.map(({ type, value }) => (type === 'literal' ? value.replace(HAN_WORD, ' $& ') : value)).join('');
}

/**
 * @param {Values} values
 * @param {string} tag
 */
function withLists(values, tag) {
  const prepared = { ...values };
  for (const [name, value] of Object.entries(values)) {
    if (!Array.isArray(value)) continue;
    prepared[name] = formatList(value, tag);
    prepared[`${name}_count`] = value.length;
  }
  return prepared;
}

/**
 * @param {Table} own
 * @param {string} tag
 * @param {Table} [fallback]
 * @returns {Table}
 */
function overlay(own, tag, fallback) {
  // A key can come from a user's protocol, and `constructor` must not find anything.
  const table = Object.assign(Object.create(null), fallback);
  for (const [key, message] of Object.entries(own)) {
    if (typeof message === 'string') table[key] = message;
    else if (typeof message === 'function') table[key] = (values = {}) => message(withLists(values, tag));
    else table[key] = overlay(message, tag, table[key]);
  }
  return table;
}

/**
 * @param {CompiledMessages} compiled
 * @param {string} tag of their language
 * @param {Table} [fallback] for the messages that they lack
 */
export function openMessages(compiled, tag, fallback) {
  /** Creating the rules takes milliseconds, and a first visit may need none. @type {Intl.PluralRules | undefined} */
  let rules;
  const categoryOf = (/** @type {Value} */ count) => (rules ??= new Intl.PluralRules(tag)).select(Number(count));
  return overlay(compiled(plural, select, number, categoryOf), tag, fallback);
}
