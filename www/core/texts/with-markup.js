// Puts links, buttons and other markup into a message, wherever its translator wants them.

/** @import { Value } from './messages.js' */

/** A character for private use, which no message has. */
const MARK = '\uE000';

/**
 * @template {Record<string, Value>} Values
 * @template {keyof Values & string} Name
 * @param {(values: Values) => string} message
 * @param {Record<Name, unknown>} markup templates or nodes, by the name of their placeholder
 * @param {Omit<Values, Name>} [values] for the other placeholders
 * @returns {unknown[]} for lit-html to render
 */
export function withMarkup(message, markup, values) {
  const marks = Object.fromEntries(Object.keys(markup).map((name) => [name, `${MARK}${name}${MARK}`]));
  const parts = message(/** @type {Values} */ ({ ...values, ...marks })).split(MARK);
  return parts.map((part, at) => (at % 2 === 0 ? part : markup[/** @type {Name} */ (part)]));
}
