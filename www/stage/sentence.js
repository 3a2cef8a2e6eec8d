// The sentence of a scene as SVG text, which does not break lines by itself.

import { oneLine } from '../model/control-characters.js';
import { fitSize, round, textWidth } from './text.js';

/** @typedef {import('./text.js').Shape} Shape */

/** The size of the letters, as in styles/stage.css, in shares of the height. */
const SIZE = 0.056;
/** Shares of the width that text may take. */
const FULL = 0.96;
/** Smaller letters are harder to read than two lines. */
const SMALLEST = 0.8;

/**
 * Breaks a text near its middle.
 *
 * @param {string} text
 */
function halve(text) {
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index);
  const middle = text.length / 2;
  const at = spaces.reduce((best, each) => (Math.abs(each - middle) < Math.abs(best - middle) ? each : best), 0);
  return at === 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}

/**
 * One or two lines in the middle of the room above the stage.
 *
 * @param {string} text
 * @param {Pick<import('./layout.js').Room, 'width' | 'height' | 'top'>} room
 * @returns {Shape[]}
 */
export function sentenceShapes(text, { width, height, top }) {
  const sentence = oneLine(text);
  const isShort = textWidth(sentence, SMALLEST * SIZE * height) <= FULL * width;
  const lines = isShort ? [sentence] : halve(sentence);
  const largest = Math.min(SIZE * height, top / (1.2 * lines.length));
  const size = Math.min(...lines.map((line) => fitSize(line, largest, FULL * width)));
  return lines.map((line, i) => {
    const y = round(top / 2 + (i - (lines.length - 1) / 2) * 1.16 * size + 0.35 * size);
    return ['text', { x: width / 2, y, 'font-size': round(size) }, line];
  });
}
