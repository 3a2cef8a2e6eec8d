// The chart of a history, of the run or from a file: requests as bars, and the order in which they took effect.
//
// Calls, answers and effects stand in their order, not to scale. Linearizability depends on the order alone, and so
// each bar is wide enough for its text.

import { formatMoment } from './format.js';
import { labelText } from './protocol-words.js';
import { joinItems, joinSentences } from './punctuation.js';
import { labelTexts } from './texts/labels.js';

/** @typedef {import('./types.js').LinearizabilityReport} LinearizabilityReport */
/** @typedef {import('./types.js').KeyReport} KeyReport */
/** @typedef {import('./types.js').ClientRequest} ClientRequest */
/** @typedef {{ client: string, call: number, returned?: number }} Interval a request between its call and its answer */

/**
 * A request in the chart. Lengths are in sixteenths of the font size.
 *
 * @typedef {object} Bar
 * @property {number} index in the list of all requests
 * @property {number} x
 * @property {number} width
 * @property {number} y
 * @property {boolean} isOpen whether the outcome is unknown: the bar has no end
 * @property {'ordered' | 'contradiction' | 'plain'} kind
 * @property {string} label
 * @property {string} description
 * @property {string} [place] in a file: `line 12`
 * @property {{ x: number, number: number }} [effect] when it took effect, and its place in the order
 */

/**
 * @typedef {object} RequestChart
 * @property {number} width
 * @property {number} height
 * @property {{ label: string, y: number, height: number }[]} lanes one for each client
 * @property {Bar[]} bars in the order of the calls
 * @property {{ x: number, text: string }[]} times
 */

/** @typedef {{ x: number, steps: number }[]} Moments how many steps the run had at each call and answer */

/** The requests on one page. */
export const PAGE_SIZE = 40;
/** The height of a row: the number of a request stands above its bar. */
const ROW_HEIGHT = 52;
export const BAR = { top: 22, height: 26 };
/** The smallest distance between two events. */
const EVENT_GAP = 24;
const PADDING = 14;
const LETTER_WIDTH = 8;
const BOLD_WIDTH = 9;
const LABEL_PADDING = 18;
/** A bar without an end continues this far behind its text. */
const OPEN_END = 26;
const TIME_WIDTH = 84;

/**
 * An answer in one or two words.
 *
 * @param {ClientRequest} request
 * @param {string} [tag] of a language
 */
export function shortAnswer({ answer, phrase, returned }, tag = 'en') {
  if (returned === undefined) return '?';
  if (phrase?.kind === 'key-exists') return labelTexts(tag).request.keyExists;
  if (phrase?.kind === 'key-not-found') return labelTexts(tag).request.keyNotFound;
  return labelText(answer ?? '', tag, phrase);
}

/**
 * A request in words.
 *
 * @param {ClientRequest} request
 * @param {number | undefined} number its place in the order, if it took effect
 * @param {KeyReport} report
 * @param {string} [tag] of a language
 */
export function describeRequest(request, number, { verdict }, tag = 'en') {
  const { client, text, answer, phrase, returned, asked, ended } = request;
  const texts = labelTexts(tag).request;
  const parts = [texts.sent({ client, request: text, time: formatMoment(asked.at) })];
  if (!ended) parts.push(texts.open);
  else if (returned === undefined) parts.push(texts.abandoned({ time: formatMoment(ended.at) }));
  else parts.push(texts.answered({ answer: labelText(`${answer}`, tag, phrase), time: formatMoment(ended.at) }));
  if (number !== undefined) parts.push(texts.ordered({ number }));
  else if (verdict === 'linearizable') parts.push(texts.withoutEffect);
  return joinItems(parts, tag);
}

/**
 * Positions at which the requests of an order can take effect: between call and answer, and after the request before.
 * A position is the number of a call or an answer, or lies between two of them.
 *
 * @param {Interval[]} requests
 * @param {number[]} order indexes of requests
 * @param {number} end a number above all others
 * @returns {number[]}
 */
export function effectPositions(requests, order, end) {
  let first = -1;
  const earliest = order.map((index) => (first = Math.max(first, requests[index].call)));
  let last = end;
  const latest = [...order].reverse().map((index) => (last = Math.min(last, requests[index].returned ?? end)));
  latest.reverse();
  return order.map((_, at) => (earliest[at] + latest[at]) / 2);
}

/**
 * The chart of one key.
 *
 * @param {LinearizabilityReport} history
 * @param {KeyReport} report
 * @param {number} [from] the first request on the page, of those for this key
 * @param {string} [tag] of a language
 * @returns {RequestChart & { moments: Moments }}
 */
export function layoutRequests({ requests }, report, from = 0, tag = 'en') {
  const numbers = new Map(report.order.map((index, at) => [index, at + 1]));
  const shown = report.requests.slice(from, from + PAGE_SIZE);
  const usualKind = report.verdict === 'linearizable' ? 'ordered' : 'plain';
  const { events, xs, ...chart } = layoutBars(requests, shown, report.order, (index) => ({
    kind: report.conflict.includes(index) ? 'contradiction' : usualKind,
    label: `${requests[index].text} → ${shortAnswer(requests[index], tag)}`,
    description: describeRequest(requests[index], numbers.get(index), report, tag),
    number: numbers.get(index),
  }));
  const { moments, times } = layoutTimes(requests, events, xs);
  return { ...chart, width: Math.max(chart.width, ...times.map(({ x }) => x + TIME_WIDTH)), times, moments };
}

/**
 * The texts and the style of a bar. `number` is its place in the order, if it took effect.
 *
 * @typedef {Pick<Bar, 'kind' | 'label' | 'description' | 'place'> & { number?: number }} BarText
 */
/**
 * The x of each kind of event, by the index of its request.
 *
 * @typedef {Record<ChartEvent['kind'], Map<number, number>>} EventPositions
 */

/**
 * Lays out some requests as bars, in one lane for each client. The chart has no times yet.
 *
 * @param {Interval[]} requests
 * @param {number[]} shown indexes, in the order of the calls
 * @param {number[]} order indexes of the requests that took effect
 * @param {(index: number) => BarText} describe
 */
export function layoutBars(requests, shown, order, describe) {
  const minWidthOf = (/** @type {number} */ index) => labelWidth(describe(index));
  const events = listEvents(requests, order, shown);
  const xs = placeEvents(events, minWidthOf);

  /** For each client, the right end of each row in its lane. @type {Map<string, number[]>} */
  const rowEnds = new Map(shown.map((index) => [requests[index].client, []]));
  const placed = shown.map((index) => {
    const left = xs.call.get(index) ?? 0;
    // A request without an answer has no end, so its bar runs on past both its label and its effect.
    const openEnd = Math.max(left + minWidthOf(index), (xs.effect.get(index) ?? 0) + PADDING) + OPEN_END;
    const right = xs.end.get(index) ?? openEnd;
    const row = takeRow(rowEnds.get(requests[index].client) ?? [], left, right);
    return { index, left, right, row };
  });

  const { lanes, height } = stackLanes(rowEnds);
  const laneTop = new Map(lanes.map((lane) => [lane.label, lane.y]));
  const bars = placed.map(({ index, left, right, row }) => {
    const { client, returned } = requests[index];
    const { number, ...text } = describe(index);
    const effectX = xs.effect.get(index);
    return {
      ...text,
      index,
      x: left,
      width: right - left,
      y: (laneTop.get(client) ?? 0) + row * ROW_HEIGHT + BAR.top,
      isOpen: returned === undefined,
      effect: number !== undefined && effectX !== undefined ? { x: effectX, number } : undefined,
    };
  });

  const width = Math.max(0, ...placed.map((bar) => bar.right)) + PADDING;
  return { width, height, lanes, bars, times: [], events, xs };
}

/**
 * An estimate of the width that a bar needs for its texts.
 *
 * @param {BarText} text
 */
function labelWidth({ label, kind, place = '' }) {
  // Wide letters, such as Chinese ones, count twice.
  const length = label.replace(/[MWmw\u2e80-\ud7ff]/g, '..').length;
  const letterWidth = kind === 'contradiction' ? BOLD_WIDTH : LETTER_WIDTH;
  return Math.max(length, place.length + 1) * letterWidth + LABEL_PADDING;
}

/**
 * Spaces the events evenly, except that the end of a bar moves right until the label fits.
 *
 * @param {ChartEvent[]} events in order
 * @param {(index: number) => number} minWidthOf the bar of a request
 * @returns {EventPositions}
 */
function placeEvents(events, minWidthOf) {
  /** @type {EventPositions} */
  const xs = { call: new Map(), effect: new Map(), end: new Map() };
  let x = PADDING;
  for (const { index, kind } of events) {
    if (kind === 'end') x = Math.max(x, (xs.call.get(index) ?? 0) + minWidthOf(index));
    xs[kind].set(index, x);
    x += EVENT_GAP;
  }
  return xs;
}

/**
 * Puts a bar into the first row that is free from `left` on, or into a new row. Bars must come from left to right.
 *
 * @param {number[]} rowEnds the right end of each row, which this updates
 * @param {number} left
 * @param {number} right
 * @returns {number} the row
 */
function takeRow(rowEnds, left, right) {
  const freeRow = rowEnds.findIndex((end) => end < left);
  const row = freeRow < 0 ? rowEnds.length : freeRow;
  rowEnds[row] = right;
  return row;
}

/**
 * Stacks the lanes of the clients from top to bottom, with `c2` before `c10`.
 *
 * @param {Map<string, number[]>} rows of each client
 */
function stackLanes(rows) {
  const clients = [...rows.keys()].sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  /** @type {RequestChart['lanes']} */
  const lanes = [];
  let y = 0;
  for (const client of clients) {
    const height = (rows.get(client) ?? []).length * ROW_HEIGHT;
    lanes.push({ label: client, y, height });
    y += height;
  }
  return { lanes, height: y };
}

/** @typedef {{ at: number, rank: number, index: number, kind: 'call' | 'effect' | 'end' }} ChartEvent */

/**
 * The calls, effects and answers of some requests, in order. At the same time, calls are first and answers last: such
 * requests overlap.
 *
 * @param {Interval[]} requests
 * @param {number[]} order
 * @param {number[]} shown
 * @returns {ChartEvent[]}
 */
function listEvents(requests, order, shown) {
  /** @type {ChartEvent[]} */
  const events = [];
  for (const index of shown) {
    const { call, returned } = requests[index];
    events.push({ at: call, rank: 0, index, kind: 'call' });
    if (returned !== undefined) events.push({ at: returned, rank: order.length + 1, index, kind: 'end' });
  }
  const end = 1 + Math.max(0, ...requests.map(({ call, returned }) => Math.max(call, returned ?? 0)));
  const positions = effectPositions(requests, order, end);
  order.forEach((index, at) => {
    if (shown.includes(index)) events.push({ at: positions[at], rank: at + 1, index, kind: 'effect' });
  });
  return events.sort((one, other) => one.at - other.at || one.rank - other.rank);
}

/**
 * The times below the chart, as far as they fit, and the run's steps at each call and answer.
 *
 * @param {ClientRequest[]} requests
 * @param {ChartEvent[]} events
 * @param {EventPositions} xs
 */
function layoutTimes(requests, events, xs) {
  /** @type {Moments} */
  const moments = [];
  /** @type {RequestChart['times']} */
  const times = [];
  for (const { index, kind } of events) {
    // An effect has a place in the order, but no known time.
    if (kind === 'effect') continue;
    const moment = kind === 'call' ? requests[index].asked : requests[index].ended;
    if (!moment) continue;
    const x = xs[kind].get(index) ?? 0;
    moments.push({ x, steps: moment.steps });
    const last = times.at(-1);
    const text = formatMoment(moment.at);
    if (text !== last?.text && x - (last?.x ?? -TIME_WIDTH) >= TIME_WIDTH) times.push({ x, text });
  }
  return { moments, times };
}

/**
 * The position of a moment; undefined if it is after everything in the chart.
 *
 * @param {{ moments: Moments }} chart
 * @param {number} steps
 */
export function nowPosition({ moments }, steps) {
  const next = moments.findIndex((moment) => moment.steps > steps);
  if (next < 0) return undefined;
  return next === 0 ? 0 : (moments[next - 1].x + moments[next].x) / 2;
}

/**
 * The first request on the page that opens: the newest requests, or those that contradict.
 *
 * @param {KeyReport} report
 */
export function firstOnPage({ requests, conflict }) {
  const lastPage = Math.max(0, requests.length - PAGE_SIZE);
  if (conflict.length === 0) return lastPage;
  const from = requests.indexOf(conflict[0]);
  const to = requests.indexOf(conflict[conflict.length - 1]);
  const centered = Math.floor((from + to + 1 - PAGE_SIZE) / 2);
  return Math.max(0, Math.min(lastPage, centered, from));
}

/**
 * The verdict about a key as a sentence.
 *
 * @param {KeyReport} report
 * @param {string} [tag] of a language
 */
export function describeVerdict({ key, verdict, requests, order, why }, tag = 'en') {
  const texts = labelTexts(tag).verdict;
  if (verdict === 'not_linearizable') return texts.violated({ why });
  if (verdict === 'undecided') return texts.undecided({ key });
  const sentences = [texts.linearizable({ count: order.length })];
  if (requests.length > order.length) sentences.push(texts.withoutEffect({ count: requests.length - order.length }));
  return joinSentences(sentences, tag);
}
