import assert from 'node:assert/strict';
import test from 'node:test';
import {
  buildCharts,
  computeRates,
  describeDistribution,
  describePoint,
  layoutLeaderships,
  roundNumber,
} from '../views/lab/model/metric-charts.js';
import { view, vocabulary } from './sample-views.js';

const INTERVAL = 250_000;
const EMPTY = { count: 0, buckets: [] };

const totalsOverTime = (/** @type {object} */ special) => ({
  ...{ lead_attempts: [0, 0], lead_successes: [0, 0] },
  ...{ sent: [0, 0], sent_bytes: [0, 0], received: [0, 0], received_bytes: [0, 0] },
  ...{ committed: [0, 0], led: [0, 0], ...special },
});

/**
 * Two nodes after half a second.
 *
 * @returns {any}
 */
const createMetrics = () => ({
  ...{ now: 500_000, interval: INTERVAL, times: [250_000, 500_000], commit: EMPTY, answer: EMPTY, leader_periods: [] },
  nodes: [
    {
      id: 'n1',
      name: 'n1',
      totals: { led: 0 },
      totals_over_time: totalsOverTime({ sent: [10, 60], lead_attempts: [1, 1] }),
    },
    {
      ...{ id: 'n2', name: 'n2', totals: { led: 0 } },
      totals_over_time: totalsOverTime({
        sent: [2, 4],
        lead_attempts: [0, 1],
        lead_successes: [0, 1],
        committed: [0, 3],
      }),
    },
  ],
});

test('a rate belongs to the middle between two samples', () => {
  const rates = computeRates([250_000, 500_000, 750_000], [10, 60, 60], INTERVAL);
  assert.deepEqual(rates, { xs: [0.125, 0.375, 0.625], ys: [40, 200, 0] });
});

test('a short last interval is merged with the one before', () => {
  const short = computeRates([250_000, 500_000, 501_000], [10, 60, 61], INTERVAL);
  assert.deepEqual(short.xs, [0.125, 0.3755]);
  assert.equal(Math.round(short.ys[1]), 203, 'one message in a millisecond is not a thousand per second');
  assert.deepEqual(computeRates([250_000, 500_000, 700_000], [10, 60, 61], INTERVAL).ys, [40, 200, 5]);
});

test('there is no rate at the start, and one after the first sample', () => {
  assert.deepEqual(computeRates([0], [3], INTERVAL), { xs: [], ys: [] });
  assert.deepEqual(computeRates([100_000], [3], INTERVAL), { xs: [0.05], ys: [30] });
});

test('each chart has a summary and a value for each point', () => {
  const charts = buildCharts(createMetrics(), vocabulary, 'en');
  const summaries = Object.fromEntries(charts.map(({ id, summary }) => [id, summary]));
  assert.match(summaries.messages, /n1 .*200/);
  assert.match(summaries.commits, /index 3/);
  assert.equal(summaries.attempts, '2 started, 1 won.');
  for (const { xs, lines } of charts) for (const { ys } of lines) assert.equal(ys.length, xs.length);
});

test('a protocol without elections has no chart of them', () => {
  const ids = buildCharts(createMetrics(), { ...vocabulary, lead_attempts: '' }, 'en').map(({ id }) => id);
  assert.ok(!ids.includes('attempts') && ids.includes('messages'));
});

test('a histogram has a bar for each bucket', () => {
  const buckets = [
    { from: 16_384, to: 20_479, count: 2 },
    { from: 20_480, to: 24_575, count: 0 },
    { from: 24_576, to: 28_671, count: 1 },
  ];
  const commit = { count: 3, median: 20_479, p99: 25_000, longest: 25_000, buckets };
  const chart = buildCharts({ ...createMetrics(), commit }, vocabulary, 'en').find(({ id }) => id === 'commit');
  assert.ok(chart);
  assert.deepEqual(
    [chart.bars, chart.lines[0].ys],
    [
      ['16.4 ms', '20.5 ms', '24.6 ms'],
      [2, 0, 1],
    ],
  );
  assert.equal(chart.summary, '3 measurements: median 20.5 ms, 99% within 25 ms, longest 25 ms.');
  assert.match(describeDistribution({ ...commit, count: 1 }, '', 'en'), /^1 measurement:/);
  assert.equal(describePoint(chart, 0, 'en'), '16.4 ms or more: 2.');
});

test('a point has the value of each node with its unit', () => {
  const [messages] = buildCharts(createMetrics(), vocabulary, 'en');
  assert.equal(describePoint(messages, 1, 'en'), '375 ms: n1 200, n2 8 messages/s.');
});

test('a leadership without an end continues until now', () => {
  const epoch = { number: 2, text: '2' };
  const periods = [
    { node: 'n1', epoch, from: 100_000, until: 300_000 },
    { node: 'n2', epoch, from: 400_000 },
  ];
  const metrics = createMetrics();
  metrics.nodes[0].totals.led = 200_000;
  metrics.nodes[1].totals.led = 100_000;
  const { rows, summary } = layoutLeaderships({ ...metrics, leader_periods: periods }, view(), 1_000_000, 'en');
  assert.deepEqual(
    rows.map(({ id, share, spans }) => [id, share, ...spans.map(({ from, to }) => [from, to])]),
    [
      ['n1', '40%', [0.1, 0.3]],
      ['n2', '20%', [0.4, 0.5]],
    ],
  );
  assert.equal(summary, 'n2 has led for 100 ms.');
  assert.equal(layoutLeaderships(createMetrics(), view(), 1_000_000, 'en').summary, 'No server leads.');
});

test('numbers have few digits', () => {
  assert.deepEqual(
    [0.44, 9.96, 12.3, 1_250].map((number) => roundNumber(number, 'en')),
    ['0.4', '10', '12', '1,250'],
  );
});
