// Sizes of the stage, and the room that its shapes take, for the tests of the stage.

import { REGULAR_WIDTH, textWidth } from '../views/stage/text.js';

/** With the room that core/styles/stage.css and element.css give to the sentence and the buttons. */
export const ROOMS = {
  projector: { width: 1920, height: 1080, top: 119, bottom: 97 },
  laptop: { width: 1280, height: 664, top: 79, bottom: 77, minSize: 18 },
  'laptop with a question': { width: 845, height: 664, top: 40, bottom: 77, minSize: 18 },
  phone: { width: 390, height: 844, top: 135, bottom: 143 },
  'phone with a panel': { width: 390, height: 457, top: 71, bottom: 82 },
  'figure on a laptop': { width: 688, height: 387, top: 43, bottom: 35 },
  'figure on a phone': { width: 360, height: 450, top: 72, bottom: 88 },
};

/** The figure of a lesson in a window of 1280 by 800 pixels, and in one of 390 by 844. */
export const LESSON_ROOMS = {
  'beside its text': { width: 610, height: 439, top: 66, bottom: 56 },
  'on a phone': { width: 390, height: 486, top: 78, bottom: 61 },
  'docked on a phone': { width: 390, height: 414, top: 66, bottom: 61 },
};

/**
 * The box of a shape in pixels.
 *
 * @returns {{ left: number, right: number, top: number, bottom: number }}
 */
export function boxOf([tag, attributes, text], [x0, y0, scale]) {
  const { x = 0, y = 0, cx = 0, cy = 0, r = 0, width = 0, height = 0, 'font-size': size, class: name } = attributes;
  let edges = tag === 'rect' ? [x, x + width, y, y + height] : [cx - r, cx + r, cy - r, cy + r];
  if (tag === 'text') {
    const length = textWidth(text, size) * (name.startsWith('label-word') ? REGULAR_WIDTH : 1);
    const left = x - length * (name.endsWith('start') ? 0 : name.endsWith('end') ? 1 : 0.5);
    edges = [left, left + length, y - 0.76 * size, y + (/[gjpqy_,]/.test(text) ? 0.21 : 0.02) * size];
  }
  const [left, right, top, bottom] = edges.map((edge, i) => (i < 2 ? x0 : y0) + edge * scale);
  return { left, right, top, bottom };
}

/** Rounding may cost this much, in pixels. */
const SLACK = 0.5;
export const overlaps = (a, b) =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK;
export const contains = (a, b) =>
  Math.min(b.left - a.left, a.right - b.right, b.top - a.top, a.bottom - b.bottom) > -SLACK;

/** The box of the first shape of a mark. */
export const outlineOf = ({ transform, draw }) => boxOf(draw()[0], transform.match(/-?[\d.]+/g).map(Number));
