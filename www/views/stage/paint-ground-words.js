// The words that name the ground and the stores. They stand right of the logs if there is room, and otherwise share a
// line between the logs and the stores.

import { clamp } from './curves.js';
import { rowY } from './layout.js';
import { BASELINE, round, say, sayWord, textAt, textWidth } from './text.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {{ key: string, className: string, opacity?: number }} Word */

/** The word "committed" fades in while the ground rises through this last share of the first row. */
const FADE_SHARE = 1 / 4;
/** As a multiple of the size of the text. */
const LINE_HEIGHT = 1.15;

/**
 * The ground says what it means, as soon as it holds an entry.
 *
 * @param {Canvas} canvas
 * @param {number} level its highest
 */
export function paintGroundWord(canvas, level) {
  const { layout, pen } = canvas;
  const { isBelow, isOmitted, size } = layout.word;
  const opacity = round(clamp((level - layout.firstRow) / FADE_SHARE + 1));
  if (opacity === 0 || isOmitted) return;

  const word = { key: 'ground word', className: 'ground-word', opacity };
  const text = say(pen, 'committed');
  // Beside the logs, the word stays just below the surface and rises with it.
  const depth = Math.min(layout.rowHeight / 2, 1.3 * size);
  if (isBelow) paintBelowLogs(canvas, word, `↑ ${text}`, 'left');
  else paintBesideLogs(canvas, word, [text], rowY(layout, level) + depth);
}

/**
 * Takes the place of the word on the ground, since a flat ground would otherwise say that nothing is committed.
 *
 * @param {Canvas} canvas
 */
export function paintHiddenNote(canvas) {
  const { animation, time, layout, pen } = canvas;
  const hasLog = animation.entries.some(({ from }) => from <= time);
  if (!hasLog) return;

  const key = 'hidden note';
  const text = say(pen, 'commits hidden');
  if (layout.word.isBelow) {
    paintBelowLogs(canvas, { key, className: 'row-number covered' }, text, 'left');
    return;
  }
  // Beside the logs the ground has no room for it, so it stands on the ground, with one word on each line.
  const lines = text.split(' ');
  const y = layout.floor - LINE_HEIGHT * lines.length * layout.word.size;
  paintBesideLogs(canvas, { key, className: 'row-number' }, lines, y);
}

/** @param {Canvas} canvas */
export function paintStoreWord(canvas) {
  const { layout, pen } = canvas;
  if (layout.word.isOmitted) return;

  const word = { key: 'word for stores', className: 'store-note' };
  const text = sayWord(pen, 'key-value store');
  const firstLineY = layout.base - 1.5 * LINE_HEIGHT * layout.word.size;
  if (layout.word.isBelow) paintBelowLogs(canvas, word, `${text} ↓`, 'right');
  else paintBesideLogs(canvas, word, [sayWord(pen, 'key-value'), sayWord(pen, 'store')], firstLineY);
}

/**
 * @param {Canvas} canvas
 * @param {Word} word
 * @param {string[]} lines
 * @param {number} y the middle of the first line
 */
function paintBesideLogs(canvas, { key, className, opacity }, lines, y) {
  const size = canvas.units(canvas.layout.word.size);
  canvas.add({
    key,
    layer: 'statuses',
    opacity,
    transform: canvas.at(canvas.layout.word.x, y),
    content: `${lines} ${size}`,
    draw: () => lines.map((line, i) => textAt(className, line, 0, (BASELINE + LINE_HEIGHT * i) * size, size)),
  });
}

/**
 * The word brings its own piece of ground, because a wall may be in its way.
 *
 * @param {Canvas} canvas
 * @param {Word} word
 * @param {string} text
 * @param {'left' | 'right'} side
 */
function paintBelowLogs(canvas, { key, className, opacity }, text, side) {
  const { layout } = canvas;
  const fromEdge = layout.word.x + textWidth(text, layout.word.size) / 2;
  const size = canvas.units(layout.word.size);
  const width = round(textWidth(text, size));
  const height = round(LINE_HEIGHT * size);
  canvas.add({
    key,
    layer: 'statuses',
    opacity,
    transform: canvas.at(side === 'left' ? fromEdge : layout.width - fromEdge, layout.floor + 0.85 * layout.word.size),
    content: `${text} ${size}`,
    draw: () => [
      ['rect', { class: 'word-back', x: -width / 2, y: -height / 2, width, height }],
      textAt(className, text, 0, BASELINE * size, size),
    ],
  });
}
