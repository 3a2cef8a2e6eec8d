// The charts of the panel "Plots" as plain numbers and sentences.
//
// The simulation counts totals. A chart shows rates: the difference between two samples, drawn in the middle of the
// time between them.

import { capitalize, formatDuration } from '../../../core/model/format.js';
import { localName } from '../../../core/model/names.js';
import { joinItems } from '../../../core/model/punctuation.js';
import { plotTexts } from '../texts/plots.js';

/** @typedef {import('../../../core/model/types.js').Metrics} Metrics */
/** @typedef {import('../../../core/model/types.js').NodeMetrics} NodeMetrics */
/** @typedef {import('../../../core/model/types.js').Distribution} Distribution */
/** @typedef {import('../../../core/model/types.js').LeaderPeriod} LeaderPeriod */
/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/types.js').Vocabulary} Vocabulary */

/**
 * A line chart over time, or a histogram.
 *
 * @typedef {object} Chart
 * @property {string} id
 * @property {string} title
 * @property {string} unit
 * @property {string} summary
 * @property {number[]} xs seconds of virtual time; in a histogram 0, 1, 2 and so on
 * @property {{ label: string, ys: number[], node?: number }[]} lines
 * @property {string[]} [bars] the labels of a histogram's bars
 * @property {boolean} [isStepped] whether a line stays level between two points
 */

/** @typedef {{ from: number, to: number, period: LeaderPeriod }} LeadershipSpan in shares of the time axis */
/** @typedef {{ id: string, name: string, share: string, spans: LeadershipSpan[] }} LeadershipRow */

/**
 * Rates per second between samples. A last interval that has only begun is merged with the one before, because a
 * single message in a millisecond would look like a thousand per second.
 *
 * @param {number[]} times of the samples, in microseconds
 * @param {number[]} totals
 * @param {number} interval between samples
 * @returns {{ xs: number[], ys: number[] }} seconds and rates
 */
export function computeRates(times, totals, interval) {
  /** @type {number[]} */
  const xs = [];
  /** @type {number[]} */
  const ys = [];
  const last = times.length - 1;
  const isLastShort = last > 0 && times[last] - times[last - 1] < interval / 2;
  for (let at = 0; at <= last; at += 1) {
    if (isLastShort && at === last - 1) continue;
    const before = isLastShort && at === last ? at - 2 : at - 1;
    const [startTime, startTotal] = before < 0 ? [0, 0] : [times[before], totals[before]];
    if (times[at] <= startTime) continue;
    xs.push((startTime + times[at]) / 2e6);
    ys.push((totals[at] - startTotal) / ((times[at] - startTime) / 1e6));
  }
  return { xs, ys };
}

/**
 * A number with few digits: `0.4`, `12`, `1,250`.
 *
 * @param {number} number
 * @param {string} tag
 */
export const roundNumber = (number, tag) => number.toLocaleString(tag, { maximumFractionDigits: number < 10 ? 1 : 0 });

/**
 * One line for each node.
 *
 * @param {Metrics} metrics
 * @param {'sent' | 'sent_bytes'} column
 * @param {string} tag
 */
function nodeLines({ times, nodes, interval }, column, tag) {
  const all = nodes.map(({ name, totals_over_time: totals }, node) => ({
    ...{ name, node },
    ...computeRates(times, totals[column], interval),
  }));
  return { xs: all[0]?.xs ?? [], lines: all.map(({ name, node, ys }) => ({ label: localName(name, tag), node, ys })) };
}

/**
 * The node with the highest last value, as a sentence.
 *
 * @param {{ label: string, ys: number[] }[]} lines
 * @param {'messages' | 'bytes'} chart
 * @param {string} tag
 */
function describeTopSender(lines, chart, tag) {
  const rates = lines.map(({ label, ys }) => ({ label, rate: ys.at(-1) ?? 0 }));
  const top = rates.reduce((one, other) => (other.rate > one.rate ? other : one), { label: '', rate: 0 });
  const texts = plotTexts(tag);
  return top.rate > 0 ? texts[chart].summary({ name: top.label, rate: roundNumber(top.rate, tag) }) : texts.noSender;
}

/**
 * The maximum over all nodes at each time.
 *
 * @param {Metrics} metrics
 */
const highestCommits = ({ times, nodes }) =>
  times.map((_, at) => Math.max(0, ...nodes.map((node) => node.totals_over_time.committed[at])));

/**
 * The sum over all nodes at each time, from 0 at the start.
 *
 * @param {Metrics} metrics
 * @param {'lead_attempts' | 'lead_successes'} column
 */
const sumNodes = ({ times, nodes }, column) => [
  0,
  ...times.map((_, at) => nodes.reduce((sum, node) => sum + node.totals_over_time[column][at], 0)),
];

/**
 * The median, the 99th percentile and the maximum as a sentence.
 *
 * @param {Distribution} distribution
 * @param {string} ifEmpty
 * @param {string} tag
 */
export function describeDistribution({ count, median, p99, longest }, ifEmpty, tag) {
  if (median === undefined || p99 === undefined || longest === undefined) return ifEmpty;
  return plotTexts(tag).histogram.summary({
    count,
    median: formatDuration(median),
    p99: formatDuration(p99),
    longest: formatDuration(longest),
  });
}

/**
 * @param {'commit' | 'answer'} id
 * @param {Distribution} distribution
 * @param {string} ifEmpty
 * @param {string} tag
 * @returns {Chart}
 */
function histogram(id, distribution, ifEmpty, tag) {
  const texts = plotTexts(tag).histogram;
  const { buckets } = distribution;
  return {
    id,
    title: texts[id],
    unit: texts.unit,
    summary: describeDistribution(distribution, ifEmpty, tag),
    xs: buckets.map((_, at) => at),
    lines: [{ label: texts.unit, ys: buckets.map(({ count }) => count) }],
    bars: buckets.map(({ from }) => formatDuration(from)),
  };
}

/**
 * @param {Metrics} metrics
 * @param {Pick<Vocabulary, 'lead_attempts' | 'slot'>} vocabulary in the reader's language
 * @param {string} tag
 * @returns {Chart[]}
 */
export function buildCharts(metrics, { lead_attempts: attempts, slot }, tag) {
  const texts = plotTexts(tag);
  const messages = nodeLines(metrics, 'sent', tag);
  const bytes = nodeLines(metrics, 'sent_bytes', tag);
  const committed = highestCommits(metrics);
  const commits = computeRates(metrics.times, committed, metrics.interval);
  const lastCommitted = committed.at(-1) ?? 0;
  /** @type {Chart[]} */
  const charts = [
    {
      id: 'messages',
      title: texts.messages.title,
      unit: texts.messages.unit,
      summary: describeTopSender(messages.lines, 'messages', tag),
      ...messages,
    },
    {
      id: 'bytes',
      title: texts.bytes.title,
      unit: texts.bytes.unit,
      summary: describeTopSender(bytes.lines, 'bytes', tag),
      ...bytes,
    },
    {
      id: 'commits',
      title: texts.commits.title,
      unit: texts.commits.unit,
      summary: lastCommitted > 0 ? texts.commits.summary({ slot, index: lastCommitted }) : texts.commits.none,
      xs: commits.xs,
      lines: [{ label: texts.commits.line, ys: commits.ys }],
    },
    histogram('commit', metrics.commit, texts.commits.none, tag),
    histogram('answer', metrics.answer, texts.histogram.noAnswer, tag),
  ];
  if (attempts === '') return charts;
  const started = sumNodes(metrics, 'lead_attempts');
  const won = sumNodes(metrics, 'lead_successes');
  const total = (/** @type {number[]} */ counts) => (counts.at(-1) ?? 0).toLocaleString(tag);
  charts.push({
    id: 'attempts',
    title: texts.attempts.title({ attempts: capitalize(attempts) }),
    unit: texts.attempts.unit,
    summary: texts.attempts.summary({ started: total(started), won: total(won) }),
    xs: [0, ...metrics.times.map((time) => time / 1e6)],
    lines: [
      { label: texts.attempts.started, ys: started },
      { label: texts.attempts.won, ys: won },
    ],
    isStepped: true,
  });
  return charts;
}

/**
 * Which node led when: one row for each node that can lead.
 *
 * @param {Metrics} metrics
 * @param {View} view
 * @param {number} end of the time axis, above 0
 * @param {string} tag
 * @returns {{ rows: LeadershipRow[], summary: string }}
 */
export function layoutLeaderships({ nodes, now, leader_periods: periods }, view, end, tag) {
  const canLead = (/** @type {NodeMetrics} */ { id, totals }) =>
    totals.led > 0 || view.nodes.some((card) => card.id === id && card.accepts_clients);
  const rows = nodes.filter(canLead).map(({ id, name, totals }) => ({
    id,
    name: localName(name, tag),
    share: `${Math.round((totals.led / Math.max(1, now)) * 100)}%`,
    spans: periods
      .filter(({ node }) => node === id)
      .map((period) => ({ from: period.from / end, to: (period.until ?? now) / end, period })),
  }));
  const current = periods.filter(({ until }) => until === undefined).at(-1);
  const name = localName(nodes.find(({ id }) => id === current?.node)?.name ?? '', tag);
  const texts = plotTexts(tag).leaders;
  const summary = current ? texts.summary({ name, duration: formatDuration(now - current.from) }) : texts.none;
  return { rows, summary };
}

/**
 * The values at one point of a chart, in words.
 *
 * @param {Chart} chart
 * @param {number} at the index of the point
 * @param {string} tag
 */
export function describePoint({ xs, lines, bars, unit }, at, tag) {
  const texts = plotTexts(tag);
  if (bars) return texts.histogram.bar({ duration: bars[at], count: roundNumber(lines[0].ys[at], tag) });
  const values = lines.map(({ label, ys }) => `${label} ${roundNumber(ys[at] ?? 0, tag)}`);
  return texts.point({ time: formatDuration(xs[at] * 1e6), values: joinItems(values, tag), unit });
}
