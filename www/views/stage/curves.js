// Points, easing and the paths of messages.

/** @typedef {{ x: number, y: number }} Point */
/** @typedef {[Point, Point, Point, Point]} Curve a cubic Bézier curve */

/**
 * Limits a value to the range from 0 to 1.
 *
 * @param {number} value
 */
export const clamp01 = (value) => Math.max(0, Math.min(1, value));

/**
 * Starts and ends slowly (the smoothstep function).
 *
 * @param {number} share from 0 to 1
 */
export const ease = (share) => share * share * (3 - 2 * share);

/**
 * Interpolates linearly from `a` to `b`.
 *
 * @param {number} a
 * @param {number} b
 * @param {number} share
 */
export const lerp = (a, b, share) => a + (b - a) * share;

/**
 * How far a change has come, from 0 to 1, with easing. One that starts at -Infinity is from before the scene.
 *
 * @param {number} time
 * @param {number} start
 * @param {number} duration
 */
export const easedProgress = (time, start, duration) =>
  start === -Infinity ? 1 : ease(clamp01((time - start) / duration));

/**
 * @param {Point} a
 * @param {Point} b
 * @param {number} share
 * @returns {Point}
 */
export const lerpPoint = (a, b, share) => ({ x: lerp(a.x, b.x, share), y: lerp(a.y, b.y, share) });

/** @param {Curve} curve */
export const startOf = ([start]) => start;

/** @param {Curve} curve */
export const endOf = ([, , , end]) => end;

/**
 * Cuts a curve in two: the part behind a message, and the part ahead, by De Casteljau's algorithm.
 *
 * @param {Curve} curve
 * @param {number} share
 * @returns {[Curve, Curve]}
 */
export function split([a, b, c, d], share) {
  const ab = lerpPoint(a, b, share);
  const bc = lerpPoint(b, c, share);
  const cd = lerpPoint(c, d, share);
  const left = lerpPoint(ab, bc, share);
  const right = lerpPoint(bc, cd, share);
  const middle = lerpPoint(left, right, share);
  return [
    [a, ab, left, middle],
    [middle, right, cd, d],
  ];
}

/**
 * @param {Curve} curve
 * @param {number} share of the way
 * @returns {Point}
 */
export function pointAt(curve, share) {
  const [, ahead] = split(curve, share);
  return ahead[0];
}

/**
 * Replaces a curve with an arch that has the same ends and passes through a point. Returns its two halves, which leave
 * the ends steeply and are horizontal where they meet.
 *
 * @param {Curve} curve
 * @param {Point} point
 * @returns {[Curve, Curve]}
 */
export function bendThrough([start, , , end], point) {
  const steep = (/** @type {Point} */ { x, y }) => ({ x: lerp(x, point.x, 0.1), y: lerp(y, point.y, 0.7) });
  const level = (/** @type {Point} */ { x }) => ({ x: lerp(x, point.x, 0.5), y: point.y });
  return [
    [start, steep(start), level(start), point],
    [point, level(end), steep(end), end],
  ];
}

/**
 * A curve that stays at the height of its higher end until it is nearly above the other one.
 *
 * @param {Point} start
 * @param {Point} end
 * @returns {Curve}
 */
export function overpass(start, end) {
  const corner = start.y < end.y ? { x: end.x, y: start.y } : { x: start.x, y: end.y };
  return [start, corner, corner, end];
}

/** @param {Point} point */
const coordinates = ({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** @param {Curve} curve */
export const curvePath = ([a, b, c, d]) => `M${coordinates(a)}C${coordinates(b)} ${coordinates(c)} ${coordinates(d)}`;
