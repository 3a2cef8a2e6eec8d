// The time without a leader, as in Figure 16 of the paper: a row for each run, the fastest at the bottom.

import { fill } from '../fill.js';
import { dot, formatShare, formatTime, label, line, rowLabel } from './marks.js';
import { crashScenario } from './setups.js';

/**
 * The runs with one range of timeouts, the fastest first.
 *
 * @typedef {object} Elections
 * @property {number[]} times from the crash to the next leader; the end of the axis if there was none
 * @property {string} outcomes a digit for each run: the first election had a winner (0), a later one (1), none (2)
 * @property {number} seed of the median run
 */

const KINDS = ['first', 'later', 'never'];
const TOP = 8;
const BOTTOM = 228;

/**
 * @param {import('./setups.js').TimeoutSetup} setup
 * @param {Elections[]} results
 * @param {number[]} positions
 * @param {Record<string, string>} texts
 * @param {string} tag
 * @returns {import('./marks.js').Shown}
 */
export function showTimeouts({ ranges, axis }, results, [at], texts, tag) {
  const { times, outcomes, seed } = results[at];
  const runs = times.length;
  const limit = axis[axis.length - 1];
  /** In thousandths of the width. */
  const lengthOf = (/** @type {number} */ ms) =>
    Math.round((1000 * Math.log(ms / axis[0])) / Math.log(limit / axis[0]));
  const xOf = (/** @type {number} */ ms) => lengthOf(ms) / 10;
  const yOf = (/** @type {number} */ row) => Math.round(BOTTOM - ((BOTTOM - TOP) * row) / runs);
  const rowsOf = (/** @type {number} */ outcome) =>
    [...times.keys()].filter((row) => Number(outcomes[row]) === outcome);
  // Paths know no percentages, so they lie in a box that is stretched. Relative steps compress well.
  const curves = results.map((other) => {
    const lengths = other.times.filter((_, row) => row % 3 === 0).map(lengthOf);
    return `m${lengths.map((length, step) => (step ? `${length - lengths[step - 1]}-3` : `${length}-1`)).join(' ')}`;
  });
  const stems = KINDS.map((_, outcome) => rowsOf(outcome).map((row) => `M0-${row + 1}h${lengthOf(times[row])}`));
  const marks = [
    ...axis.slice(1).map((ms) => line('grid', xOf(ms), TOP, xOf(ms), BOTTOM + 5)),
    ...axis.slice(1).map((ms) => label('middle', xOf(ms), BOTTOM + 16, formatTime(ms, tag))),
    ...[0, 0.5, 1].map(
      (y) => line('grid', 0, yOf(y * runs), 100, yOf(y * runs)) + rowLabel(yOf(y * runs), formatShare(y, tag)),
    ),
    label('middle', 50, BOTTOM + 38, texts.axis),
    `<svg y="${TOP}" height="${BOTTOM - TOP}" viewBox="0 -${runs} 1000 ${runs}" preserveAspectRatio="none" overflow="visible">`,
    `<path class="others" d="${curves.map((curve) => `M0 0${curve}`).join('')}"/>`,
    ...KINDS.map((kind, outcome) => `<path class="stems ${kind}" d="${stems[outcome].join('')}"/>`),
    '</svg>',
    ...times.map((ms, row) => dot(KINDS[Number(outcomes[row])], xOf(ms), yOf(row + 1), 2.6)),
  ];
  const [first, , never] = KINDS.map((_, outcome) => rowsOf(outcome).length);
  const median = times[runs / 2 - 1];
  const result = never === runs ? texts.none : `${texts.failed} ${never > 0 ? texts.some : texts.all}`;
  const durations = {
    limit: formatTime(limit, tag),
    median: formatTime(median, tag),
    longest: formatTime(times[runs - 1], tag),
  };
  return {
    marks,
    values: [`${ranges[at].join('–')}\u00a0ms`],
    result: fill(result, { runs, failed: runs - first, never, ...durations }),
    scenario: crashScenario(ranges[at], seed, median + 1),
  };
}
