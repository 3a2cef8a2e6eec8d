// The timeline as shapes: epochs as colored bands, key events as marks, and a time scale.
//
// Positions are shares of the track's width, from 0 to 1. The track shows more time than the run has, and its length
// changes in rare, large steps: so a growing run moves the playhead, not everything else.

import { epochClass } from '../../../core/model/epoch-colors.js';
import { joinItems } from '../../../core/model/punctuation.js';
import { labTexts } from '../texts/lab.js';
import { lengthOf } from '../../../core/model/text-length.js';

/** @typedef {import('../../../core/model/types.js').Strip} Strip */
/** @typedef {import('../../../core/model/types.js').KeyEventGroup} KeyEventGroup */
/** @typedef {import('../../../core/model/types.js').Landmark} Landmark */
/** @typedef {import('../../../core/model/types.js').EpochSpan} EpochSpan */

/**
 * @typedef {{ from: number, to: number, colorClass: string, label: string }} Band `label` is empty if it does not fit
 */
/** @typedef {{ at: number, event: KeyEventGroup }} Mark */
/** @typedef {{ at: number, text: string }} Tick */
/** @typedef {{ length: number, bands: Band[], marks: Mark[], ticks: Tick[], end: number, playhead: number }} Track
 *   `length` is in microseconds */
/** @typedef {{ width: number, digitWidth: number }} TrackSize in pixels */

/** The shortest track, in microseconds. */
export const MIN_LENGTH = 500_000;

/** The length of a new track, and the shortest acceptable one, as multiples of the run's length. */
const HEADROOM = { min: 1.04, fresh: 1.2 };
/** A track longer than this multiple of the run becomes shorter, for example on another branch. */
const MAX_HEADROOM = 4;
/** The lengths that a track may have in each decade. */
const LENGTHS = [1, 1.5, 2, 3, 4, 5, 6, 8, 10];
/** Free space around a label, in digits. */
const LABEL_PADDING = 1.2;

/** Rare kinds are drawn over frequent ones, and win a click. @type {Landmark[]} */
export const LAYERS = ['commit', 'network', 'crash', 'leader', 'violation'];

/**
 * How much time the track shows, in microseconds.
 *
 * @param {number} end how long the run is
 * @param {number} [current] the length so far, which stays as long as it fits
 */
export function trackLength(end, current = 0) {
  if (current >= Math.max(MIN_LENGTH, end * HEADROOM.min) && current <= Math.max(MIN_LENGTH, end * MAX_HEADROOM)) {
    return current;
  }
  const wanted = Math.max(MIN_LENGTH, end * HEADROOM.fresh);
  const decade = 10 ** Math.floor(Math.log10(wanted));
  // The factor allows for rounding: a decade such as 0.1 is not exact.
  return Math.round((LENGTHS.find((each) => each * decade >= wanted * 0.999999) ?? 10) * decade);
}

/**
 * The part of a run up to a time.
 *
 * @param {Strip} data
 * @param {number} end
 * @returns {Strip}
 */
export const stripUpTo = (data, end) => ({
  end: Math.min(data.end, end),
  epochs: data.epochs.filter(({ at }) => at <= end),
  key_events: data.key_events.filter(({ at }) => at <= end),
});

/**
 * Ticks at distances of 1, 2 or 5, far enough apart for their texts.
 *
 * @param {number} length
 * @param {TrackSize} size
 * @returns {Tick[]}
 */
export function layoutTicks(length, { width, digitWidth }) {
  const longestText = String(Math.floor(length / 1e6)).length + 7;
  const minDistance = (length / Math.max(width, 1)) * digitWidth * longestText;
  const decade = 10 ** Math.floor(Math.log10(minDistance));
  const distance = Math.max(1, ([1, 2, 5].find((each) => each * decade >= minDistance) ?? 10) * decade);
  const digits = Math.min(6, Math.max(0, 6 - Math.floor(Math.log10(distance) + 1e-9)));
  const count = Math.floor(length / distance + 1e-9) + 1;
  return Array.from({ length: count }, (_, i) => {
    const text = i === 0 ? '0' : `${((i * distance) / 1e6).toFixed(digits)} s`;
    return { at: (i * distance) / length, text };
  }).filter(({ at, text }) => at * width + (text.length + 0.5) * digitWidth <= width);
}

/**
 * A time with as many digits as a track of this length can show: `1.20 s`.
 *
 * @param {number} micros
 * @param {number} length
 */
export function formatTrackTime(micros, length) {
  const digits = Math.min(3, Math.max(0, Math.ceil(Math.log10(500e6 / length) - 1e-9)));
  return `${(micros / 1e6).toFixed(digits)} s`;
}

/**
 * The position of a time.
 *
 * @param {number} micros
 * @param {number} length
 */
export const positionOf = (micros, length) => Math.min(1, Math.max(0, micros / length));

/**
 * The time at a position, in microseconds.
 *
 * @param {number} at
 * @param {number} length
 */
export const timeAt = (at, length) => Math.round(Math.min(1, Math.max(0, at)) * length);

/**
 * @param {Strip} data
 * @param {number} now the virtual time on screen
 * @param {number} length see `trackLength`
 * @param {TrackSize} size
 * @param {string} epochWord what the protocol calls an epoch
 * @returns {Track}
 */
export function layoutTrack(data, now, length, size, epochWord) {
  const end = positionOf(Math.max(data.end, now), length);
  const spans = [{ at: 0, epoch: undefined }, ...data.epochs];
  const bands = spans
    .map(({ at, epoch }, i) => {
      const from = positionOf(at, length);
      const to = i + 1 < spans.length ? positionOf(spans[i + 1].at, length) : end;
      const label = epoch ? fitLabel(epoch.text, epochWord, (to - from) * size.width, size) : '';
      return { from, to, colorClass: epochClass(epoch), label };
    })
    .filter(({ from, to }) => to > from);
  const marks = [...data.key_events]
    .sort((a, b) => LAYERS.indexOf(a.kind) - LAYERS.indexOf(b.kind))
    .map((event) => ({ at: positionOf(event.at, length), event }));
  return { length, bands, marks, ticks: layoutTicks(length, size), end, playhead: positionOf(now, length) };
}

/**
 * The longest label that fits on a band: `term 3`, `3` or nothing.
 *
 * @param {string} text
 * @param {string} epochWord
 * @param {number} width in pixels
 * @param {TrackSize} size
 */
function fitLabel(text, epochWord, width, { digitWidth }) {
  const labels = [`${epochWord} ${text}`.trim(), text];
  return labels.find((label) => (lengthOf(label) + LABEL_PADDING) * digitWidth <= width) ?? '';
}

/**
 * A mark in words: `new leader at 1.20 s`, `12 commits near 3.40 s`.
 *
 * @param {KeyEventGroup} event
 * @param {number} length
 * @param {string} tag
 */
export const markTitle = ({ at, kind, count }, length, tag) =>
  labTexts(tag).timeline.marks[kind]({ count, time: formatTrackTime(at, length) });

/**
 * The mark that a click at a position means: the rarest one nearby, else the nearest.
 *
 * @param {Mark[]} marks
 * @param {number} at
 * @param {number} reach how far away a mark may be
 */
export function findMarkNear(marks, at, reach) {
  const distance = (/** @type {Mark} */ mark) => Math.abs(mark.at - at);
  const layer = (/** @type {Mark} */ mark) => LAYERS.indexOf(mark.event.kind);
  const near = marks.filter((mark) => distance(mark) <= reach);
  return near.sort((a, b) => layer(b) - layer(a) || distance(a) - distance(b)).at(0);
}

/**
 * The highest epoch at a time.
 *
 * @param {EpochSpan[]} spans
 * @param {number} now
 */
export const epochAt = (spans, now) => spans.filter(({ at }) => at <= now).at(-1)?.epoch;

/**
 * The position in the run, for screen readers.
 *
 * @param {Strip} data
 * @param {number} now
 * @param {number} length
 * @param {string} epochWord
 * @param {boolean} isLive whether this is the end of the run so far
 * @param {string | undefined} mark the title of a mark at this position
 * @param {string} tag
 */
export function describePosition(data, now, length, epochWord, isLive, mark, tag) {
  const texts = labTexts(tag).timeline;
  const epoch = epochAt(data.epochs, now);
  const end = formatTrackTime(Math.max(data.end, now), length);
  const parts = [texts.position({ time: formatTrackTime(now, length), end })];
  if (epoch) parts.push(`${epochWord} ${epoch.text}`.trim());
  if (mark) parts.push(mark);
  if (!isLive) parts.push(texts.past);
  return joinItems(parts, tag);
}

/**
 * The time that a key of the slider goes to; undefined for other keys.
 *
 * @param {string} key as in `KeyboardEvent.key`
 * @param {number} now
 * @param {number} end how long the run is
 * @param {number} length
 * @returns {number | undefined}
 */
export function timeForKey(key, now, end, length) {
  if (key === 'Home') return 0;
  if (key === 'End') return Math.max(end, now);
  const percents = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1, PageUp: 10, PageDown: -10 };
  if (!Object.hasOwn(percents, key)) return undefined;
  const percent = percents[/** @type {keyof typeof percents} */ (key)];
  return timeAt(now / length + percent / 100, length);
}
