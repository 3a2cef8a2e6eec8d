// Words an event or a refusal from its kind and its values. English needs this too, unlike the rest of phrases.js.

/** @import { Kinds, Source, Values } from './phrases.js' */

/** A value that consists of nodes: `n1`, `n1 n2 | n3`, `n1->n3`. */
const NODES = /^[nc]\d+(?:[ |>-]+[nc]\d+)*$/;
/** These are the user's own words, even if they look like a node. */
const STORED = ['key', 'value', 'found'];

/**
 * Values with names in place of the IDs of nodes and clients.
 *
 * @param {Values} values
 * @param {(id: string) => string} nameOf
 * @returns {Values}
 */
export function nameValues(values, nameOf) {
  const rename = (/** @type {string} */ text) => (NODES.test(text) ? text.replace(/[nc]\d+/g, nameOf) : text);
  const named = { ...values };
  for (const [name, value] of Object.entries(values)) {
    if (Array.isArray(value)) named[name] = value.map(rename);
    else if (typeof value === 'string' && !STORED.includes(name)) named[name] = rename(value);
  }
  return named;
}

/**
 * @param {Source} source
 * @param {Kinds} kinds
 * @param {string} [and] stands before the last node of a set
 * @param {Kinds} [reasons] for `{why}`
 * @returns {string | undefined} undefined if the kind has no translation
 */
export function translateKind(
  { kind, values: own, who = '', nameOf = (id) => id },
  kinds,
  and = ', ',
  reasons = kinds,
) {
  const values = nameValues({ ...own, who }, nameOf);
  const write = (/** @type {Values[string]} */ value) =>
    Array.isArray(value) ? value.join(', ').replace(/, (?=[^,]*$)/, and) : `${value}`;
  /** @type {(text: Kinds[string] | undefined) => string | undefined} */
  const fill = (text) =>
    (typeof text === 'function' ? text(values) : text)?.replace(/\{(\w+)\}/g, (_, name) =>
      name === 'why' ? (fill(reasons[`${values.why}`]) ?? '') : write(values[name]),
    );
  // A sentence can begin with a name such as `acceptor 1`. An ID keeps its small letter.
  return fill(kinds[kind])?.replace(/^[a-z](?=[a-z]+[ :])(?=.*\.$)/, (letter) => letter.toUpperCase());
}
