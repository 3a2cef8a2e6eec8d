// The part of a history file that is in view, as a chart and in words. src/wasm/history.rs chooses the requests.

import { oneLine } from '../../core/model/control-characters.js';
import { formatCount } from '../../core/model/format.js';
import { layoutBars } from '../../core/model/request-chart.js';

/**
 * `call` and `returned` are ranks within the window, and `number` is the position in the order that was found. `place`
 * is such as `line 12`, and `text` has all of it, as the command prints it.
 *
 * @typedef {import('../../core/model/request-chart.js').Interval & { command: string, answer?: string, place: string,
 *   text: string, number?: number, contradicts: boolean }} FileRequest
 */

/**
 * @typedef {object} FileReport
 * @property {'linearizable' | 'not_linearizable' | 'undecided'} verdict
 * @property {string} sentence
 * @property {string[]} notes
 * @property {string} [heading] of the list of the contradicting requests, once they are found
 * @property {string} [why]
 * @property {string} model
 * @property {string} [fits] another model, by which the history is linearizable
 * @property {string[]} keys none if there are too many for a menu
 * @property {string} key of the window; empty for the unnamed register
 * @property {boolean} isJudged whether the verdict is about this key
 * @property {number} keyTotal the requests for this key
 * @property {boolean} isConflict whether the window shows only requests that contradict each other
 * @property {number} total the requests through which the window moves
 * @property {number} from
 * @property {FileRequest[]} requests
 */

/** The requests in a window: as many as a slide can show. */
export const WINDOW_SIZE = 8;

/**
 * Keeps more of the end, where appended values differ.
 *
 * @param {string} text
 * @param {number} max
 */
export function cutMiddle(text, max) {
  const letters = [...oneLine(text)];
  const head = Math.floor(max / 3);
  return (letters.length > max ? [...letters.slice(0, head), '…', ...letters.slice(head + 1 - max)] : letters).join('');
}

/**
 * @param {FileReport} report
 * @returns {import('../../core/model/request-chart.js').RequestChart}
 */
export function layoutWindow({ requests }, isNarrow = false) {
  const all = requests.map((_, index) => index);
  const numberOf = (/** @type {number} */ index) => requests[index].number ?? 0;
  const order = all.filter(numberOf).sort((one, other) => numberOf(one) - numberOf(other));
  // The letters of a command or an answer on a bar. Few bars leave room for more.
  const maxIfWide = requests.length > 3 ? 24 : 40;
  const max = isNarrow ? 15 : maxIfWide;
  const chart = layoutBars(requests, all, order, (index) => {
    const { command, answer = '?', text, place, number, contradicts } = requests[index];
    const usualKind = number ? 'ordered' : 'plain';
    return {
      kind: contradicts ? 'contradiction' : usualKind,
      label: `${cutMiddle(command, max)} → ${cutMiddle(answer, max)}`,
      description: number ? `${text}; number ${number} in the order` : text,
      place: contradicts ? place : undefined,
      number,
    };
  });
  return { ...chart, lanes: chart.lanes.map((lane) => ({ ...lane, label: cutMiddle(lane.label, 16) })) };
}

/**
 * What the chart shows, and how to read it.
 *
 * @param {FileReport} report
 */
export function describeWindow({ key, isJudged, keyTotal, isConflict, total, from, requests }) {
  const [first, last, count] = [from + 1, from + requests.length, total].map((number) => number.toLocaleString('en'));
  const all = formatCount(keyTotal, 'request') + (key && ` for key ${cutMiddle(key, 40)}`);
  const part = requests.length < total ? `${first} to ${last} of ` : '';
  const parts = [
    isConflict ? `The contradiction: ${part}${count} among ${all}.` : `${part}${all}.`,
    'Time runs to the right, not to scale.',
    !isConflict && requests.some(({ contradicts }) => contradicts) && '✗ marks a part of the contradiction.',
    requests.some(({ number }) => number) && 'The numbers are an order in which one server gives the same answers.',
    requests.some(({ returned }) => returned === undefined) && 'An open bar has an unknown outcome.',
    !isJudged && 'The verdict says nothing about this key.',
  ];
  return parts.filter(Boolean).join(' ');
}
