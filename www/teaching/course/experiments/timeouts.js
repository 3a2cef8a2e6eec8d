// The time without a leader, as in Figure 16 of the paper: a row for each run, the fastest at the bottom.

import { experimentTexts } from '../texts/experiments.js';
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

/** The class of a run, by the digit of its outcome. */
const KINDS = ['first', 'later', 'never'];
/** The edges of the plot, in pixels. */
const TOP = 8;
const BOTTOM = 228;
/** Paths measure lengths in this many parts of the width, so that whole numbers are precise enough. */
const PATH_WIDTH = 1000;
/** The pale curves of all ranges have a point only for every third run. */
const CURVE_STEP = 3;

/**
 * How far right a time is on the logarithmic axis, from 0 to `PATH_WIDTH`.
 *
 * @param {number[]} axis its ticks
 * @param {number} ms
 */
const lengthOf = (axis, ms) =>
  Math.round((PATH_WIDTH * Math.log(ms / axis[0])) / Math.log(axis[axis.length - 1] / axis[0]));

/**
 * The same in percent.
 *
 * @param {number[]} axis
 * @param {number} ms
 */
const xOf = (axis, ms) => lengthOf(axis, ms) / (PATH_WIDTH / 100);

/**
 * The y above so many of all runs.
 *
 * @param {number} rows
 * @param {number} runs
 */
const yOf = (rows, runs) => Math.round(BOTTOM - ((BOTTOM - TOP) * rows) / runs);

/**
 * The grid with its labels: times from left to right, and the share of the runs from bottom to top.
 *
 * @param {number[]} axis
 * @param {number} runs
 * @param {string} title of the axis
 * @param {string} tag of a language
 */
function drawGrid(axis, runs, title, tag) {
  const ticks = axis.slice(1);
  const marks = [];
  for (const ms of ticks) marks.push(line('grid', xOf(axis, ms), TOP, xOf(axis, ms), BOTTOM + 5));
  for (const ms of ticks) marks.push(label('middle', xOf(axis, ms), BOTTOM + 16, formatTime(ms, tag)));
  for (const share of [0, 0.5, 1]) {
    const y = yOf(share * runs, runs);
    marks.push(line('grid', 0, y, 100, y) + rowLabel(y, formatShare(share, tag)));
  }
  marks.push(label('middle', 50, BOTTOM + 38, title));
  return marks;
}

/**
 * The path through the times of one range, from the bottom up. It has relative steps, which compress well.
 *
 * @param {number[]} axis
 * @param {number[]} times
 */
function curvePath(axis, times) {
  const lengths = times.filter((_, row) => row % CURVE_STEP === 0).map((ms) => lengthOf(axis, ms));
  // In a path, the minus sign of a y also separates it from the x.
  const steps = lengths.map((length, i) => (i === 0 ? `${length}-1` : `${length - lengths[i - 1]}-${CURVE_STEP}`));
  return `M0 0m${steps.join(' ')}`;
}

/**
 * The curves of all ranges, and for each run of the chosen range a stem that is as long as its time. Paths know no
 * percentages, so they lie in a box that is stretched. In it, each run is one unit high, and y is negative upward.
 *
 * @param {number[]} axis
 * @param {Elections[]} results of all ranges
 * @param {Elections} chosen
 */
function drawPaths(axis, results, { times, outcomes }) {
  const runs = times.length;
  const stemsByOutcome = KINDS.map(() => '');
  for (const [row, ms] of times.entries())
    stemsByOutcome[Number(outcomes[row])] += `M0-${row + 1}h${lengthOf(axis, ms)}`;
  return [
    `<svg y="${TOP}" height="${BOTTOM - TOP}" viewBox="0 -${runs} ${PATH_WIDTH} ${runs}" preserveAspectRatio="none" overflow="visible">`,
    `<path class="others" d="${results.map((each) => curvePath(axis, each.times)).join('')}"/>`,
    ...KINDS.map((kind, outcome) => `<path class="stems ${kind}" d="${stemsByOutcome[outcome]}"/>`),
    '</svg>',
  ];
}

/**
 * @param {import('./setups.js').TimeoutSetup} setup
 * @param {'timeouts' | 'shortTimeouts'} key of its texts
 * @param {Elections[]} results one for each range
 * @param {number[]} positions of the sliders: the only one chooses a range
 * @param {string} tag of a language
 * @returns {import('./marks.js').Shown}
 */
export function showTimeouts({ ranges, axis }, key, results, [rangeAt], tag) {
  const texts = experimentTexts(tag);
  const { times, outcomes, seed } = results[rangeAt];
  const runs = times.length;
  const kinds = [...outcomes].map((digit) => KINDS[Number(digit)]);
  const marks = [
    ...drawGrid(axis, runs, texts.elections.axis, tag),
    ...drawPaths(axis, results, results[rangeAt]),
    ...times.map((ms, row) => dot(kinds[row], xOf(axis, ms), yOf(row + 1, runs), 2.6)),
  ];

  // The runs whose first election failed, and among them those that found no leader at all.
  const failed = kinds.filter((kind) => kind !== 'first').length;
  const never = kinds.filter((kind) => kind === 'never').length;
  const sentence = never === runs ? texts.elections.none : texts[key].result;
  const median = times[runs / 2 - 1];
  const durations = {
    limit: formatTime(axis[axis.length - 1], tag),
    median: formatTime(median, tag),
    longest: formatTime(times[runs - 1], tag),
  };
  return {
    marks,
    values: [`${ranges[rangeAt].join('–')}\u00a0ms`],
    result: sentence({ runs, failed, never, ...durations }),
    scenario: crashScenario(ranges[rangeAt], seed, median + 1),
  };
}
