// Availability by the size of the cluster: some random moments, and below them the exact share for each size.

import { experimentTexts } from '../texts/experiments.js';
import { box, dot, formatShare, label, rowLabel } from './marks.js';
import { SIZES, outageScenario } from './setups.js';

/** How much of the time each server is down. */
export const DOWN_SHARES = [0.01, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6];
const MOMENTS = 30;
const SERVERS_TOP = 22;
const SERVERS_HEIGHT = 117;
const BARS_TOP = 206;
const BAR_HEIGHT = 20;

const isDown = (/** @type {number} */ down, /** @type {number} */ server) => (down >> (server - 1)) & 1;
const countDown = (/** @type {number} */ down) => SIZES.filter((server) => isDown(down, server)).length;

/**
 * Adds up how likely those runs are in which the write succeeded.
 *
 * @param {string} outcomes a digit for each set of crashed servers, in the order of their bits: 1 for success
 * @param {number} share of the time that each server is down
 */
export function availability(outcomes, share) {
  const size = Math.log2(outcomes.length);
  const chanceOf = (/** @type {number} */ count) => share ** count * (1 - share) ** (size - count);
  return [...outcomes].reduce((sum, outcome, down) => sum + Number(outcome) * chanceOf(countDown(down)), 0);
}

/**
 * Who is down at each moment. A server keeps its luck when the sliders move.
 *
 * @param {number} size
 * @param {number} share
 */
function drawMoments(size, share) {
  let state = 2014;
  const random = () => (state = (state * 48271) % 2147483647) / 2147483647;
  const draw = () => SIZES.reduce((down, server) => down | (Number(random() < share) << (server - 1)), 0);
  return Array.from({ length: MOMENTS }, () => draw() % 2 ** size);
}

/**
 * @param {string[]} results the outcomes for each size
 * @param {number[]} positions
 * @param {string} tag
 * @returns {import('./marks.js').Shown}
 */
export function showClusterSize(results, [sizeAt, shareAt], tag) {
  const texts = experimentTexts(tag).clusterSize;
  const size = SIZES[sizeAt];
  const share = DOWN_SHARES[shareAt];
  const servers = SIZES.slice(0, size);
  const moments = drawMoments(size, share);
  const shares = results.map((outcomes) => availability(outcomes, share));
  // Enough digits to show what is missing from 100%.
  const words = shares.map((up) => formatShare(up, tag, Math.max(1, Math.ceil(-Math.log10(1 - up) - 1.001))));
  const width = 100 / MOMENTS;
  const height = Math.floor(SERVERS_HEIGHT / size);
  const yOf = (/** @type {number} */ server) => SERVERS_TOP + (server - 1) * height;
  const writes = SERVERS_TOP + SERVERS_HEIGHT + 12;
  const marks = [
    label('strong', 0, 8, texts.moments({ count: MOMENTS })),
    ...servers.map((server) => rowLabel(yOf(server + 0.5) - 1, `n${server}`)),
    rowLabel(writes, 'x=1'),
    ...moments.flatMap((down, at) => [
      ...servers.map((server) =>
        box(isDown(down, server) ? 'down' : 'up', at * width, yOf(server), width - 0.5, height - 2),
      ),
      results[sizeAt][down] === '1'
        ? dot('done', (at + 0.42) * width, writes, 3.5)
        : label('middle cross', (at + 0.42) * width, writes - 1, '×'),
    ]),
    label('strong', 0, BARS_TOP - 14, texts.bars),
    ...SIZES.flatMap((other, at) => {
      const y = BARS_TOP + at * BAR_HEIGHT;
      const kind = other === size ? 'strong' : '';
      return [
        box('track', 0, y, 100, BAR_HEIGHT - 3),
        box(`bar ${kind}`, 0, y, 100 * shares[at], BAR_HEIGHT - 3),
        rowLabel(y + 8.5, other, kind),
        label(`value ${kind}`, 0, y + 8.5, words[at], 6),
      ];
    }),
  ];
  const parity = size % 2 === 0 ? 'even' : 'odd';
  const smaller = size - (size % 2 === 0 ? 1 : 2);
  const numbers = { size, needed: (size >> 1) + 1, share: words[sizeAt], smaller, other: words[smaller - 1] };
  return {
    marks,
    values: [String(size), formatShare(share, tag)],
    result: texts.result({ ...numbers, parity: size === 1 ? 'single' : parity }),
    scenario: outageScenario(
      size,
      moments.reduce((worst, down) => (countDown(down) > countDown(worst) ? down : worst)),
    ),
  };
}
