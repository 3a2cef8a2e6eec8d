// The time to commit a write: the messages of one run from left to right, and below them a dot for each run.

import { fill } from '../fill.js';
import { dot, formatTime, label, line, rowLabel } from './marks.js';
import { FOLLOWERS, SLOW_COUNTS, SLOW_LATENCIES, isSlow, writeScenario } from './setups.js';

/**
 * The runs with one setting.
 *
 * @typedef {object} Writes
 * @property {number[]} times until the commit, from seed 1 on
 * @property {number[][]} trips of the first run: when each follower got the entry, and when the leader got its answer
 */

const TICKS = [0, 50, 100, 150];
const LEADER = 34;
const RUNS = 196;
const BOTTOM = 240;
const xOf = (/** @type {number} */ ms) => ms / 1.8;
const yOf = (/** @type {number} */ server) => LEADER + (server - 1) * 34;

/**
 * @param {Writes[][]} results by the number of slow followers, and by their latency
 * @param {number[]} positions
 * @param {Record<string, string>} texts
 * @param {string} tag
 * @returns {import('./marks.js').Shown}
 */
export function showLatency(results, [countAt, latencyAt], texts, tag) {
  const count = SLOW_COUNTS[countAt];
  const latency = SLOW_LATENCIES[latencyAt];
  const { times, trips } = results[countAt][latencyAt];
  const commit = xOf(times[0]);
  // Labels stand on the side of the commit that has room.
  const [side, sign] = commit < 50 ? ['', 1] : ['before', -1];
  const marks = [
    ...TICKS.map(
      (ms) =>
        line('grid', xOf(ms), LEADER, xOf(ms), BOTTOM + 5) + label('middle', xOf(ms), BOTTOM + 16, formatTime(ms, tag)),
    ),
    line('grid', 0, BOTTOM, 100, BOTTOM),
    label('middle', 50, BOTTOM + 38, texts.axis),
    ...[1, ...FOLLOWERS].map(
      (server) => line('lane', 0, yOf(server), 100, yOf(server)) + rowLabel(yOf(server), `n${server}`, 'strong'),
    ),
    ...FOLLOWERS.filter((server) => isSlow(server, count)).map((server) =>
      rowLabel(yOf(server) + 13, texts.slow, 'small'),
    ),
    line('commit', commit, LEADER - 14, commit, BOTTOM),
    ...trips.flatMap(([stored, answered], at) => {
      const y = yOf(FOLLOWERS[at]);
      const kind = answered <= times[0] ? 'done' : 'late';
      return [
        line('message first', 0, LEADER, xOf(stored), y),
        line(`message ${kind}`, xOf(stored), y, xOf(answered), LEADER),
        dot('first', xOf(stored), y, 4),
        dot(kind, xOf(answered), LEADER, 4),
      ];
    }),
    label(`strong ${side}`, commit, 8, fill(texts.committed, { time: formatTime(times[0], tag) }), -12 * sign),
    label(side, commit * (1 + sign / 10), RUNS + 17, fill(texts.runs, { runs: times.length }), 10 * sign),
    ...times.map((ms, at) => dot('done run', xOf(ms), RUNS + at * 1.75, 2.6)),
  ];
  const range = { least: Math.round(Math.min(...times)), most: Math.round(Math.max(...times)) };
  return {
    marks,
    values: [fill(texts.count, { count }), formatTime(latency, tag)],
    result: fill(`${texts.result} ${count === 0 ? texts.noneSlow : count > 2 ? texts.needed : texts.notNeeded}`, range),
    scenario: writeScenario(count, latency, 1),
  };
}
