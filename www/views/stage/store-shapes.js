// The SVG shapes of a key-value store: a box (the strip) whose pairs wrap onto more lines before any is left out. Its
// origin is the middle of its upper edge.

import { ENTRY_CORNER } from './log-shapes.js';
import { BASELINE, fit, label, round, smallFontSize, textAt, textWidth } from './text.js';
import { textsOf } from './words.js';

/** @typedef {import('./frame.js').Pair} Pair */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */
/** @typedef {{ pairs: Pair[], size: number }} Store the pairs that are known, and the number of all */
/** @typedef {{ width: number, height: number, lines: number }} Strip its size in units, and its lines of text */
/** @typedef {{ text: string, key?: string }} Word a pair with its key, a timestamp, or a note */

// Lengths as multiples of the size of the text.
const LINE_HEIGHT = 1.25;
const PADDING = 0.4;
const WORD_GAP = 0.3;

/** Between two highlighted pairs, in units. */
const HIGHLIGHT_GAP = 0.4;

/**
 * @param {number} lines
 * @param {Pick<Pen, 'minFontSize'>} pen
 */
export const stripHeight = (lines, pen) => (lines * LINE_HEIGHT + PADDING) * smallFontSize(pen);

/** @param {Pair} pair */
export const pairText = ({ key, value, stamp }) => (stamp ? `${key}=${value} @${stamp}` : `${key}=${value}`);

/**
 * @param {import('./frame.js').FrameNode} node
 * @returns {Store | undefined}
 */
export const storeOf = ({ store, omittedKeys = 0 }) => store && { pairs: store, size: store.length + omittedKeys };

/**
 * @param {string} className
 * @param {Strip} strip
 * @returns {Shape}
 */
export const drawStrip = (className, { width, height }) => [
  'rect',
  { class: className, x: -width / 2, y: 0, width, height, rx: ENTRY_CORNER },
];

/**
 * @param {Word[]} words
 * @param {number} size
 */
const lineWidth = (words, size) => words.reduce((sum, { text }) => sum + textWidth(text, size) + WORD_GAP * size, 0);

/**
 * Shortens `key=value` to fit a width. The key is cut first, down to a third of the width, because it is the values
 * that tell two stores apart.
 *
 * @param {Pair} pair
 * @param {number} width
 * @param {number} size
 * @returns {string | undefined} undefined if it would end before the equals sign
 */
function fitPair({ key, value }, width, size) {
  const whole = `${key}=${value}`;
  if (textWidth(whole, size) <= width) return whole;

  const keyWidth = Math.max(width - textWidth(`=${value}`, size), width / 3);
  const start = `${fit([key], size, keyWidth, { minFontSize: size }).text || '…'}=`;
  const { text } = fit([start + value], size, width, { minFontSize: size });
  return text.startsWith(start) ? text : undefined;
}

/**
 * Breaks pairs into lines. A pair with a timestamp starts a line, so that it is clear whose timestamp that is.
 *
 * @param {Pair[]} pairs
 * @param {Omit<Strip, 'height'>} strip
 * @param {number} size
 * @returns {Word[][] | undefined} undefined if they don't fit
 */
function wrap(pairs, { width, lines: maxLines }, size) {
  /** @type {Word[][]} */
  const lines = [];
  const append = (/** @type {Word} */ word) => {
    const line = lines.at(-1);
    if (line && lineWidth([...line, word], size) <= width) line.push(word);
    else lines.push([word]);
  };
  const wordWidth = width - WORD_GAP * size;
  for (const pair of pairs) {
    const text = fitPair(pair, wordWidth, size);
    if (!text) return undefined;
    if (pair.stamp) {
      lines.push([{ text, key: pair.key }]);
      append({ text: fit([`@${pair.stamp}`], size, wordWidth, { minFontSize: size }).text });
    } else {
      append({ text, key: pair.key });
    }
    if (lines.length > maxLines) return undefined;
  }
  return lines;
}

/**
 * How many lines a store needs to show all its pairs, up to a limit.
 *
 * @param {Store} store
 * @param {number} width
 * @param {number} maxLines
 * @param {{ minFontSize: number }} pen
 */
export function linesForStore({ pairs, size }, width, maxLines, { minFontSize }) {
  const lines = pairs.length === size ? wrap(pairs, { width, lines: maxLines }, minFontSize) : undefined;
  return lines ? Math.max(1, lines.length) : maxLines;
}

/**
 * Fills a strip with all pairs, or else with the most important ones, and a line that counts the others. The pairs keep
 * the store's order, so that equal stores look alike.
 *
 * @param {Store} store
 * @param {string[]} importantKeys the most important one first
 * @param {Strip} strip
 * @param {Pen} pen
 * @returns {Word[][] | undefined} lines of the smallest text; undefined if not even one pair fits
 */
function chooseLines(store, importantKeys, strip, pen) {
  const { pairs } = store;
  const size = pen.minFontSize ?? 0;
  const whole = pairs.length === store.size ? wrap(pairs, strip, size) : undefined;
  if (whole) return whole;

  const important = importantKeys.flatMap((key) => pairs.find((pair) => pair.key === key) ?? []);
  const ranked = [...new Set([...important, ...pairs])];
  const aboveNote = { ...strip, lines: strip.lines - 1 };
  /** @type {Pair[]} */
  const chosen = [];
  let best;
  for (const next of ranked) {
    // One long key must not keep the others out.
    if (!fitPair(next, strip.width - WORD_GAP * size, size)) continue;
    chosen.push(next);
    const lines = wrap(
      pairs.filter((pair) => chosen.includes(pair)),
      aboveNote,
      size,
    );
    if (!lines) break;
    best = { lines, omitted: store.size - chosen.length };
  }
  if (!best) return undefined;

  const { lines, omitted } = best;
  const { moreKeys, moreKeysShort } = textsOf(pen).store;
  const notes = [moreKeys({ count: omitted }), moreKeysShort({ count: omitted }), '…'];
  // The note may take the whole width: with dots alone, readers think that keys are lost.
  return [...lines, [{ text: fit(notes, size, strip.width, pen).text }]];
}

/**
 * One centered line of a store, with a highlight behind each pair that has changed.
 *
 * @param {Word[]} words
 * @param {{ y: number, size: number }} line its middle, and the size of its text
 * @param {string[]} changedKeys
 */
function drawLine(words, { y, size }, changedKeys) {
  /** @type {Shape[]} */
  const shapes = [];
  const height = round(LINE_HEIGHT * size);
  let left = -lineWidth(words, size) / 2;
  for (const word of words) {
    const width = lineWidth([word], size);
    const isChanged = word.key !== undefined && changedKeys.includes(word.key);
    if (isChanged) {
      const box = {
        x: round(left + HIGHLIGHT_GAP / 2),
        y: round(y - height / 2),
        width: round(width - HIGHLIGHT_GAP),
        height,
        rx: 0.5,
      };
      shapes.push(['rect', { class: 'store-change', ...box }]);
    }
    const pairClass = isChanged ? 'store-text changed' : 'store-text';
    const className = word.key === undefined ? 'store-note' : pairClass;
    shapes.push(textAt(className, word.text, left + width / 2, y + BASELINE * size, size));
    left += width;
  }
  return shapes;
}

/**
 * A store's box with as many pairs as fit. If it is empty or no pair fits, a note says how many keys it has.
 *
 * @param {Store} store
 * @param {{ important: string[], changed: string[] }} keys those to show first, and those to highlight
 * @param {Strip} strip
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawStore(store, keys, strip, pen) {
  const { width, height } = strip;
  const back = drawStrip('store-box', strip);
  const withNote = (/** @type {string[]} */ texts) => [
    back,
    ...label('store-note', [...texts, ''], { y: height / 2, width }, pen),
  ];
  if (store.size === 0) return withNote([textsOf(pen).store.empty]);

  const lines = chooseLines(store, keys.important, strip, pen);
  if (!lines) return withNote([textsOf(pen).store.keys({ count: store.size }), '…']);

  const size = Math.min(smallFontSize(pen), ...lines.map((words) => width / lineWidth(words, 1)));
  const texts = lines.flatMap((words, at) => {
    const y = height / 2 + (at - (lines.length - 1) / 2) * LINE_HEIGHT * size;
    return drawLine(words, { y, size }, keys.changed);
  });
  return [back, ...texts];
}
