// The SVG shapes with which a scene highlights something: an outline, and a tag with a few words.

import { BASELINE, round, textAt, textWidth } from './text.js';

/** @typedef {import('./text.js').Shape} Shape */

const FRAME_CORNER = 1.3;

// The size of a tag, as multiples of the size of its text.
const TAG_HEIGHT = 1.25;
const TAG_PADDING = 0.3;

/**
 * @param {{ x: number, y: number, width: number, height: number }} box with its upper left corner, in units
 * @returns {Shape[]}
 */
export const drawPointerFrame = (box) => [['rect', { class: 'pointer-frame', ...box, rx: FRAME_CORNER }]];

/**
 * @param {string} text
 * @param {number} size
 */
export const tagSize = (text, size) => ({
  width: round(textWidth(text, size) + 2 * TAG_PADDING * size),
  height: round(TAG_HEIGHT * size),
});

/**
 * A tag around its origin.
 *
 * @param {string} text
 * @param {number} size
 * @returns {Shape[]}
 */
export function drawTag(text, size) {
  const { width, height } = tagSize(text, size);
  return [
    ['rect', { class: 'bubble', x: -width / 2, y: -height / 2, width, height, rx: 0.8 }],
    textAt('bubble-text', text, 0, BASELINE * size, size),
  ];
}
