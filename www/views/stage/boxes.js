// The room that things take in the sky, so that they can stay clear of each other.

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

/**
 * Whether `b` lies completely inside `a`.
 *
 * @param {Box} a
 * @param {Box} b
 */
export const covers = (a, b) =>
  Math.abs(a.x - b.x) + b.halfWidth < a.halfWidth && Math.abs(a.y - b.y) + b.halfHeight < a.halfHeight;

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
