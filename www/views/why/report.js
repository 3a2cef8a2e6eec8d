// Reads what the core reports of a step: the rules that a node has applied, and to which values.

import { RECORDS } from './records.js';

/** What the core does beyond Figure 2. */
export const BEYOND = RECORDS.flatMap(([name, ...values]) => (values.length === 0 ? [name] : []));

/**
 * A yes is 1, something missing is 0, and a set of nodes has the bit of each node's number.
 *
 * @typedef {Record<string, number>} Values
 */

/**
 * @typedef {object} Report
 * @property {string} node which has applied the rules
 * @property {string} from the node whose message it has handled; empty for a timer, a client or the disk
 * @property {boolean} hasBug whether it runs with an injected bug
 * @property {Record<string, Values[] | undefined>} records by name, each in the order of the core
 */

/**
 * The nodes in a set.
 *
 * @param {number} bits
 */
export const nodesOf = (bits) => [...bits.toString(2)].reverse().flatMap((bit, id) => (bit === '1' ? [`n${id}`] : []));

/**
 * @param {number[]} [numbers] `rules` of a view or of a frame
 * @returns {Report | undefined} nothing if no rule has fired
 */
export function readReport(numbers = []) {
  /** @type {Report['records']} */
  const records = {};
  for (let at = 0; at < numbers.length; at += 2 + numbers[at + 1]) {
    const [name, ...fields] = RECORDS[numbers[at]];
    (records[name] ??= []).push(Object.fromEntries(fields.map((field, i) => [field, numbers[at + 2 + i]])));
  }
  // Further inputs of a step are the node's own writes, if its disk takes no time.
  const { input: [input] = [], ...fired } = records;
  if (!input || Object.keys(fired).length === 0) return undefined;
  return { node: `n${input.node}`, from: input.from ? `n${input.from}` : '', hasBug: input.hasBug > 0, records: fired };
}
