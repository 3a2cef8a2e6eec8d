// Axis-aligned bounding boxes and collision tests, which keep messages clear of each other and of labels.

/**
 * A rectangle around a center, in pixels.
 *
 * @typedef {{ x: number, y: number, halfWidth: number, halfHeight: number }} Box
 */

/**
 * @param {Box} a
 * @param {Box} b
 */
export const overlap = (a, b) =>
  Math.abs(a.x - b.x) < a.halfWidth + b.halfWidth && Math.abs(a.y - b.y) < a.halfHeight + b.halfHeight;

/** @type {(box: Box, others: Box[]) => boolean} */
export const touches = (box, others) => others.some((other) => overlap(other, box));

/** @typedef {{ from: Box, to: Box }} SweptBox a box that moves and grows linearly during a short interval */

/**
 * How far `b` is right of, left of, below and above `a`. They overlap if all four are negative.
 *
 * @param {Box} a
 * @param {Box} b
 */
function gapsBetween(a, b) {
  const width = a.halfWidth + b.halfWidth;
  const height = a.halfHeight + b.halfHeight;
  return [b.x - a.x - width, a.x - b.x - width, b.y - a.y - height, a.y - b.y - height];
}

/**
 * Whether two boxes overlap at any time of the interval in which they move. On each of the four sides, the gap between
 * them changes linearly, and they overlap while all four gaps are closed.
 *
 * @param {SweptBox} a
 * @param {SweptBox} b
 * @param {number} margin for moves that are not quite straight; boxes that stand still need none
 */
export function collide(a, b, margin) {
  const gapsBefore = gapsBetween(a.from, b.from);
  const gapsAfter = gapsBetween(a.to, b.to);
  // The part of the interval, from 0 to 1, in which all gaps so far are closed.
  let earliest = 0;
  let latest = 1;
  for (const [side, before] of gapsBefore.entries()) {
    const after = gapsAfter[side];
    const minGap = before === after ? 0 : margin;
    if (before >= minGap && after >= minGap) return false;
    const crossesAt = (minGap - before) / (after - before);
    if (before >= minGap) earliest = Math.max(earliest, crossesAt);
    if (after >= minGap) latest = Math.min(latest, crossesAt);
  }
  return earliest < latest;
}

/**
 * The box of a message or a pill.
 *
 * @param {import('./text.js').Shape[]} shapes the first is the outline: a circle or a rectangle
 * @param {import('./curves.js').Point} center
 * @param {number} scale pixels for each unit
 * @returns {Box}
 */
export function boxAround([outline], { x, y }, scale) {
  const [, { r, width, height }] = outline;
  const halfWidth = Number(r ?? Number(width) / 2) * scale;
  const halfHeight = Number(r ?? Number(height) / 2) * scale;
  return { x, y, halfWidth, halfHeight };
}
