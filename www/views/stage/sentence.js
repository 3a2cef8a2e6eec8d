// The caption of a scene as SVG text, which does not break lines by itself.

import { oneLine } from '../../core/model/control-characters.js';
import { fitSize, round, splitAtBreaks, textWidth } from './text.js';

/** @typedef {import('./text.js').Shape} Shape */

/** The font size as a share of the height of the picture, as in core/styles/stage.css. */
const FONT_SHARE = 0.056;
/** The share of the width that a line may take. */
const WIDTH_SHARE = 0.96;
/** Letters that shrink below this share of their size are harder to read than two lines. */
const MIN_SHRINK = 0.8;

// Multiples of the font size.
const ROOM_PER_LINE = 1.2;
const LINE_SPACING = 1.16;
/** From the middle of a line down to its baseline. */
const BASELINE = 0.35;

/**
 * Breaks a text as near to its middle as possible. A single word stays one line.
 *
 * @param {string} text
 */
function halve(text) {
  const pieces = splitAtBreaks(text);
  const breaks = pieces.map((_, count) => pieces.slice(0, count).join('').length);
  const middle = text.length / 2;
  const at = breaks.reduce((best, each) => (Math.abs(each - middle) < Math.abs(best - middle) ? each : best), 0);
  return at === 0 ? [text] : [text.slice(0, at), text.slice(at).trimStart()];
}

/**
 * The text shapes of a caption: one or two lines, centered in the room above the stage.
 *
 * @param {string} text
 * @param {Pick<import('./layout.js').Viewport, 'width' | 'height' | 'top'>} room
 * @returns {Shape[]}
 */
export function captionShapes(text, { width, height, top }) {
  const sentence = oneLine(text);
  const maxWidth = WIDTH_SHARE * width;
  const fitsOneLine = textWidth(sentence, MIN_SHRINK * FONT_SHARE * height) <= maxWidth;
  const lines = fitsOneLine ? [sentence] : halve(sentence);
  const largest = Math.min(FONT_SHARE * height, top / (ROOM_PER_LINE * lines.length));
  const size = Math.min(...lines.map((line) => fitSize(line, largest, maxWidth)));
  return lines.map((line, i) => {
    const linesBelowMiddle = i - (lines.length - 1) / 2;
    const y = round(top / 2 + linesBelowMiddle * LINE_SPACING * size + BASELINE * size);
    return ['text', { x: width / 2, y, 'font-size': round(size) }, line];
  });
}
