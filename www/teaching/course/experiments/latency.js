// The time to commit a write: the messages of one run from left to right, and below them a dot for each run.

import { experimentTexts } from '../texts/experiments.js';
import { dot, formatTime, label, line, rowLabel } from './marks.js';
import { FOLLOWERS, SLOW_COUNTS, SLOW_LATENCIES, isSlow, writeScenario } from './setups.js';

/**
 * The runs with one setting.
 *
 * @typedef {object} Writes
 * @property {number[]} times until the commit, from seed 1 on
 * @property {number[][]} trips of the first run: when each follower got the entry, and when the leader got its answer
 */

/** The times on the axis, in milliseconds. */
const TICKS = [0, 50, 100, 150];
/** The whole width stands for 180 ms. */
const MS_PER_PERCENT = 1.8;

// Heights in pixels.
const LEADER_Y = 34;
const LANE_HEIGHT = 34;
/** The dots of the runs start here, each a little below the last. */
const RUNS_Y = 196;
const RUN_SPACING = 1.75;
const BOTTOM = 240;

const xOf = (/** @type {number} */ ms) => ms / MS_PER_PERCENT;
const yOf = (/** @type {number} */ server) => LEADER_Y + (server - 1) * LANE_HEIGHT;

/**
 * The axis of time, and a lane for each server.
 *
 * @param {number} slowCount
 * @param {string} tag of a language
 */
function drawBackground(slowCount, tag) {
  const texts = experimentTexts(tag).latency;
  const marks = [];
  for (const ms of TICKS) {
    const x = xOf(ms);
    marks.push(line('grid', x, LEADER_Y, x, BOTTOM + 5) + label('middle', x, BOTTOM + 16, formatTime(ms, tag)));
  }
  marks.push(line('grid', 0, BOTTOM, 100, BOTTOM), label('middle', 50, BOTTOM + 38, texts.axis));
  for (const server of [1, ...FOLLOWERS]) {
    const y = yOf(server);
    marks.push(line('lane', 0, y, 100, y) + rowLabel(y, `n${server}`, 'strong'));
  }
  for (const server of FOLLOWERS) {
    if (isSlow(server, slowCount)) marks.push(rowLabel(yOf(server) + 13, texts.slow, 'small'));
  }
  return marks;
}

/**
 * The entry on its way to a follower, and the answer on its way back. An answer after the commit was not needed.
 *
 * @param {number} follower its number
 * @param {number[]} trip see `Writes`
 * @param {number} committedAt
 */
function drawRoundTrip(follower, [storedAt, answeredAt], committedAt) {
  const y = yOf(follower);
  const kind = answeredAt <= committedAt ? 'done' : 'late';
  return [
    line('message first', 0, LEADER_Y, xOf(storedAt), y),
    line(`message ${kind}`, xOf(storedAt), y, xOf(answeredAt), LEADER_Y),
    dot('first', xOf(storedAt), y, 4),
    dot(kind, xOf(answeredAt), LEADER_Y, 4),
  ];
}

/**
 * The texts at the line of the commit and at the dots of the runs, on the side that has room.
 *
 * @param {number[]} times
 * @param {string} tag of a language
 */
function drawCommitLabels(times, tag) {
  const texts = experimentTexts(tag).latency;
  const x = xOf(times[0]);
  const isOnRight = x < 50;
  const side = isOnRight ? '' : 'before';
  const direction = isOnRight ? 1 : -1;
  // Latencies vary by a tenth (see `writeScenario`), and so do the dots, which this text must clear.
  const edgeOfDots = x * (1 + direction / 10);
  return [
    label(`strong ${side}`, x, 8, texts.committed({ time: formatTime(times[0], tag) }), -12 * direction),
    label(side, edgeOfDots, RUNS_Y + 17, texts.runs({ runs: times.length }), 10 * direction),
  ];
}

/**
 * Whether the commit had to wait for a slow follower. The leader needs two of its four followers.
 *
 * @param {number} slowCount
 */
function roleOfSlow(slowCount) {
  if (slowCount === 0) return 'none';
  return slowCount > 2 ? 'needed' : 'spare';
}

/**
 * @param {Writes[][]} results by the number of slow followers, and by their latency
 * @param {number[]} positions of the two sliders
 * @param {string} tag of a language
 * @returns {import('./marks.js').Shown}
 */
export function showLatency(results, [countAt, latencyAt], tag) {
  const texts = experimentTexts(tag).latency;
  const slowCount = SLOW_COUNTS[countAt];
  const latency = SLOW_LATENCIES[latencyAt];
  const { times, trips } = results[countAt][latencyAt];
  // The lanes show the first run, which has the seed 1.
  const [committedAt] = times;
  const marks = [
    ...drawBackground(slowCount, tag),
    line('commit', xOf(committedAt), LEADER_Y - 14, xOf(committedAt), BOTTOM),
    ...trips.flatMap((trip, i) => drawRoundTrip(FOLLOWERS[i], trip, committedAt)),
    ...drawCommitLabels(times, tag),
    ...times.map((ms, run) => dot('done run', xOf(ms), RUNS_Y + run * RUN_SPACING, 2.6)),
  ];
  const range = { least: Math.round(Math.min(...times)), most: Math.round(Math.max(...times)) };
  return {
    marks,
    values: [texts.count({ count: slowCount }), formatTime(latency, tag)],
    result: texts.result({ ...range, slow: roleOfSlow(slowCount) }),
    scenario: writeScenario(slowCount, latency, 1),
  };
}
