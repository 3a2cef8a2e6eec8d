// What a translation knows about an event, a refusal, a caption or a claim: its kind and its values.

import { localName } from '../model/names.js';

/** @typedef {Record<string, string | number | boolean | string[]>} Values */
/**
 * An event, a refusal or a caption.
 *
 * @typedef {{ kind: string, values?: Values, who?: string, nameOf?: (id: string) => string }} Source
 */

/** The ID of a node or a client, or a name such as `acceptor 1`. */
export const NAME = /[nc]\d+|[a-z]+ \d+/g;
/** A value that consists of names: `n1`, `n1 n2 | n3`, `n1->n3`. */
const NAMES = new RegExp(`^(?:${NAME.source})(?:[ |>→–-]+(?:${NAME.source}))*$`);
/** These are the user's own words, even if they look like a node. */
const STORED = ['key', 'value', 'found'];

/**
 * Values in which the nodes and clients have other names.
 *
 * @param {Values} values
 * @param {(id: string) => string} nameOf returns what it doesn't know unchanged
 * @returns {Values}
 */
export function nameValues(values, nameOf) {
  const rename = (/** @type {string} */ text) => (NAMES.test(text) ? text.replace(NAME, nameOf) : text);
  const named = { ...values };
  for (const [name, value] of Object.entries(values)) {
    if (Array.isArray(value)) named[name] = value.map(rename);
    else if (typeof value === 'string' && !STORED.includes(name)) named[name] = rename(value);
  }
  return named;
}

/**
 * The values of a source and its subject `who`, with the names that the reader sees.
 *
 * @param {Omit<Source, 'kind'>} source its values may have IDs or the English names
 * @param {string} tag of a language
 */
export const localValues = ({ values, who = '', nameOf = (id) => id }, tag) =>
  nameValues({ ...values, who }, (id) => localName(nameOf(id), tag));

/** The events that can also say what their node does about them, in the value `why`. */
const INPUTS = ['message-received', 'timer-fired', 'timer-triggered', 'restarted'];

/** @param {Source} event */
export const hasReaction = ({ kind, values }) => INPUTS.includes(kind) && values?.why !== undefined;
