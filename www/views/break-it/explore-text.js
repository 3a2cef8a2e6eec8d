// The options and results of an exploration, in words.

import { formatCount } from '../../core/model/format.js';

/** @typedef {import('../../core/model/types.js').ExploreStatus} ExploreStatus */
/** @typedef {import('../../core/model/types.js').Limit} Limit */

/**
 * What the user has chosen, as texts; see `ExploreConfig` in src/wasm/input.d.ts.
 *
 * @typedef {Record<string, string>} Bounds
 */

/**
 * @typedef {ExploreStatus & { memory: number, gaps: import('../../core/model/types.js').Gap[] }} JobStatus `memory` is
 *   in bytes
 */

/** @type {{ name: string, label: string, sentence: string }[]} */
export const SEARCH_ORDERS = [
  { name: 'breadth', label: 'shortest first', sentence: 'Finds the shortest violation.' },
  { name: 'depth', label: 'deepest first', sentence: 'Finds long violations early.' },
  { name: 'random', label: 'random walks', sentence: 'Goes far, but never finishes.' },
];

/** The limits of states to choose from. Their memory depends on the cluster, so the worker measures it. */
export const STATE_LIMITS = [100_000, 1_000_000, 4_000_000];

/**
 * @param {Limit[]} limits
 * @returns {Bounds}
 */
export function defaultBounds(limits) {
  return {
    ...Object.fromEntries(limits.map(({ name, value }) => [name, String(value)])),
    ...{ in_order: 'false', late: 'true', may: '', invariant: '', depth: '', search: 'breadth', seed: '1' },
    states: String(STATE_LIMITS[1]),
  };
}

/**
 * The bounds in one line: `more entries: 1, requests: 2, links in order`.
 *
 * @param {Limit[]} limits
 * @param {Bounds} bounds
 */
export function describeBounds(limits, bounds) {
  const parts = limits
    .filter(({ name }) => Number(bounds[name]) > 0)
    .map(({ name, label }) => `${label}: ${bounds[name]}`);
  if (bounds.in_order === 'true') parts.push('links in order');
  if (bounds.late === 'false') parts.push('no late messages');
  if (bounds.depth !== '') parts.push(`at most ${formatCount(Number(bounds.depth), 'step')}`);
  if (bounds.may !== '') parts.push(`once each: ${bounds.may}`);
  return parts.length > 0 ? parts.join(', ') : 'only messages in flight';
}

/** @param {number} bytes */
export const formatMemory = (bytes) => `${Math.max(1, Math.round(bytes / 1e6)).toLocaleString('en')} MB`;

/**
 * The result in one line, whose first words stand out.
 *
 * @param {ExploreStatus} status
 * @param {boolean} isRunning
 * @param {Bounds} bounds
 */
export function describeResult({ status, states, found }, isRunning, bounds) {
  const count = formatCount(states, 'state');
  switch (status) {
    case 'found':
      return { word: 'Found', rest: `a schedule of ${formatCount(found?.moves ?? 0, 'step')} among ${count}` };
    case 'exhausted':
      // With a limited depth, this order can reach a state late, and then does not continue from there.
      return bounds.search === 'depth' && bounds.depth !== ''
        ? { word: 'No failure', rest: `in ${count}, but this order may miss some` }
        : { word: 'No failure', rest: `in all ${count} within these bounds` };
    case 'full':
      return { word: 'At the limit:', rest: `no failure in ${count}` };
    default:
      return { word: isRunning ? 'Exploring:' : 'Stopped:', rest: `no failure in ${count}` };
  }
}

/**
 * @param {JobStatus} status
 * @param {number | undefined} rate in states per second
 * @returns {[name: string, value: string][]}
 */
export function describeProgress({ states, max_states: maxStates, moves, depth, waiting, memory }, rate) {
  const number = (/** @type {number} */ count) => count.toLocaleString('en');
  return [
    ['states', `${number(states)} of at most ${number(maxStates)}`],
    ['per second', rate ? number(Number(rate.toPrecision(2))) : '–'],
    ['waiting', number(waiting)],
    ['steps tried', number(moves)],
    ['depth', formatCount(depth, 'step')],
    ['memory', formatMemory(memory)],
  ];
}
