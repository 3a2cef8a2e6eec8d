// The options and results of an exploration, in words.

import { joinItems } from '../../core/model/punctuation.js';
import { bugTexts } from '../../core/model/texts/bugs.js';
import { breakTexts } from './texts.js';
import { inPageWords } from './words.js';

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
 * A copy of a limit for display.
 *
 * @param {Limit} limit
 * @param {string} epoch the protocol's word for one
 * @param {string} tag of a language
 * @returns {Limit}
 */
export function localLimit(limit, epoch, tag) {
  const key = limit.name === 'epochs' ? `limit.${epoch}` : `limit.${limit.name}`;
  const label = bugTexts(tag)[`${key}.label`]?.() ?? limit.label;
  const sentence = bugTexts(tag)[`${key}.sentence`]?.() ?? inPageWords(limit.sentence);
  return { ...limit, label, sentence };
}

/**
 * The bounds in one line: `more entries: 1, requests: 2, links in order`.
 *
 * @param {Limit[]} limits with labels in that language
 * @param {Bounds} bounds
 * @param {string} tag of a language
 */
export function describeBounds(limits, bounds, tag) {
  const texts = breakTexts(tag).summary;
  const parts = limits
    .filter(({ name }) => Number(bounds[name]) > 0)
    .map(({ name, label }) => texts.limit({ label, value: bounds[name] }));
  if (bounds.in_order === 'true') parts.push(texts.inOrder);
  if (bounds.late === 'false') parts.push(texts.noLate);
  if (bounds.depth !== '') parts.push(texts.depth({ steps: Number(bounds.depth) }));
  if (bounds.may !== '') parts.push(texts.extra({ steps: bounds.may }));
  return parts.length > 0 ? joinItems(parts, tag) : texts.none;
}

/**
 * @param {number} bytes
 * @param {string} tag of a language
 */
export const formatMemory = (bytes, tag) => `${Math.max(1, Math.round(bytes / 1e6)).toLocaleString(tag)} MB`;

/**
 * The result in one line, whose first words stand out.
 *
 * @param {ExploreStatus} status
 * @param {boolean} isRunning
 * @param {Bounds} bounds
 * @param {string} tag of a language
 */
export function describeResult({ status, states, found }, isRunning, bounds, tag) {
  const { phase, progress, count } = breakTexts(tag);
  const noFailure = progress.noFailure({ counts: count.states({ count: states }) });
  switch (status) {
    case 'found':
      return { word: phase.found, rest: progress.schedule({ steps: found?.moves ?? 0, states }) };
    case 'exhausted': {
      // With a limited depth, this order can reach a state late, and then does not continue from there.
      const mayMiss = bounds.search === 'depth' && bounds.depth !== '';
      return { word: phase.noFailure, rest: mayMiss ? progress.mayMiss({ states }) : progress.exhausted({ states }) };
    }
    case 'full':
      return { word: phase.atLimit, rest: noFailure };
    default:
      return { word: isRunning ? phase.exploring : phase.stopped, rest: noFailure };
  }
}

/**
 * @param {JobStatus} status
 * @param {number | undefined} rate in states per second
 * @param {string} tag of a language
 * @returns {[name: string, value: string][]}
 */
export function describeProgress({ states, max_states: max, moves, depth, waiting, memory }, rate, tag) {
  const { figures } = breakTexts(tag);
  return [
    [figures.states, figures.statesValue({ states, max })],
    [figures.rate, rate ? Number(rate.toPrecision(2)).toLocaleString(tag) : '–'],
    [figures.waiting, waiting.toLocaleString(tag)],
    [figures.moves, moves.toLocaleString(tag)],
    [figures.depth, figures.depthValue({ depth })],
    [figures.memory, formatMemory(memory, tag)],
  ];
}
