// The mark of a key-value store: a strip with as many pairs as fit. Its origin is the middle of its upper edge.

import { ENTRY_CORNER } from './log-shapes.js';
import { BASELINE, fit, label, round, say, sayWord, smallSize, textAt, textWidth } from './text.js';

/** @typedef {import('./frame.js').Pair} Pair */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */
/** @typedef {{ pairs: Pair[], size: number }} Store the pairs that are known, and the number of all */
/** @typedef {{ width: number, height: number, lines: number }} Strip its size in units, and its lines of text */
/** @typedef {{ text: string, key?: string }} Word a pair, or the number of those that are left out */

// Lengths as multiples of the size of the text.
const LINE_HEIGHT = 1.25;
const PADDING = 0.4;
const WORD_GAP = 0.3;

/** Between two highlighted pairs, in units. */
const HIGHLIGHT_GAP = 0.4;

/**
 * @param {number} lines
 * @param {Pick<Pen, 'min'>} pen
 */
export const stripHeight = (lines, pen) => (lines * LINE_HEIGHT + PADDING) * smallSize(pen);

/** @param {Pair} pair */
export const pairText = ({ key, value }) => `${key}=${value}`;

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
 * Breaks words into the lines of a strip.
 *
 * @param {Word[]} words
 * @param {Strip} strip
 * @param {number} size
 * @returns {Word[][] | undefined} undefined if they don't fit
 */
function wrap(words, strip, size) {
  /** @type {Word[][]} */
  const lines = [];
  for (const word of words) {
    const line = lines.at(-1);
    if (line && lineWidth([...line, word], size) <= strip.width) line.push(word);
    else if (lines.length < strip.lines && lineWidth([word], size) <= strip.width) lines.push([word]);
    else return undefined;
  }
  return lines;
}

/**
 * The words for some pairs of a store. They keep the store's order, so that equal stores look alike.
 *
 * @param {Store} store
 * @param {Pair[]} shown
 * @returns {Word[]}
 */
function wordsOf({ pairs, size }, shown) {
  const words = pairs.filter((pair) => shown.includes(pair)).map((pair) => ({ key: pair.key, text: pairText(pair) }));
  const omitted = size - shown.length;
  return omitted > 0 ? [...words, { text: `+${omitted}` }] : words;
}

/**
 * The key gives way first, because it is the values that tell two stores apart.
 *
 * @param {Pair} pair
 * @param {number} width
 * @param {Pen} pen
 * @returns {string | undefined} undefined if it would end before the equals sign
 */
function shortenPair({ key, value }, width, pen) {
  const size = pen.min ?? 0;
  const keyWidth = Math.max(width - textWidth(`=${value}`, size), width / 3);
  const start = `${fit([key], size, keyWidth, pen).text || '…'}=`;
  const { text } = fit([start + value], size, width, pen);
  return text.startsWith(start) ? text : undefined;
}

/**
 * Fills a strip with the most important pairs.
 *
 * @param {Store} store
 * @param {string[]} importantKeys the most important one first
 * @param {Strip} strip
 * @param {Pen} pen
 * @returns {Word[][] | undefined} lines of the smallest text; undefined if not even one key fits
 */
function chooseLines(store, importantKeys, strip, pen) {
  const size = pen.min ?? 0;
  const important = importantKeys.flatMap((key) => store.pairs.find((pair) => pair.key === key) ?? []);
  const ranked = [...new Set([...important, ...store.pairs])];
  if (ranked.length === 0) return undefined;

  let best;
  for (let count = 1; count <= ranked.length; count++) {
    const lines = wrap(wordsOf(store, ranked.slice(0, count)), strip, size);
    if (!lines) break;
    best = lines;
  }
  if (best) return best;

  // Even a single pair is too long.
  const [first, ...rest] = wordsOf(store, [ranked[0]]);
  const taken = WORD_GAP * size + (strip.lines > 1 ? 0 : lineWidth(rest, size));
  const text = shortenPair(ranked[0], strip.width - taken, pen);
  return text ? wrap([{ ...first, text }, ...rest], strip, size) : undefined;
}

/**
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
    const className = isChanged ? 'store-text changed' : 'store-text';
    shapes.push(textAt(className, word.text, left + width / 2, y + BASELINE * size, size));
    left += width;
  }
  return shapes;
}

/**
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
  if (store.size === 0) return withNote([sayWord(pen, 'empty')]);

  const lines = chooseLines(store, keys.important, strip, pen);
  if (!lines) return withNote([say(pen, store.size === 1 ? '1 key' : `${store.size} keys`), `+${store.size}`]);

  const size = Math.min(smallSize(pen), ...lines.map((words) => width / lineWidth(words, 1)));
  const texts = lines.flatMap((words, at) => {
    const y = height / 2 + (at - (lines.length - 1) / 2) * LINE_HEIGHT * size;
    return drawLine(words, { y, size }, keys.changed);
  });
  return [back, ...texts];
}
