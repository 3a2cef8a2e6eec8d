// Steers messages around the static texts in their way: the clients above them, and the names on the nodes' heads below
// them.
//
// A route is a thin line that begins and ends beside those texts, so a message is shifted a little up or down there.

import { pointOnCourse } from './barriers.js';
import { clamp01 } from './curves.js';
import { HALF_PERSON, clientY } from './routes.js';
import { smallFontSize } from './text.js';

/** @typedef {import('./boxes.js').Box} Box */
/** @typedef {import('./canvas.js').Canvas} Canvas */

// Lengths in units.
/** Between a message and the text that it steers around. */
const GAP = 0.25;
/** It begins to steer this far from them. */
const APPROACH = 6;

/** Farther from its route than this many times the size of text, it would no longer seem to follow its path. */
const MAX_SHIFT = 3.2;

/**
 * From the center of a head to the top of its name, in pixels, even while the head swells.
 *
 * @param {Canvas} canvas
 */
const nameHeight = ({ layout: { unit, radius }, pen }) => Math.min(radius, (2.7 + 0.41 * smallFontSize(pen)) * unit);

/**
 * The height that is left to a message between a client and a name, in units.
 *
 * @param {Canvas} canvas
 */
export function heightBelowClients(canvas) {
  const { layout, pen } = canvas;
  const belowClients = clientY(layout) + (HALF_PERSON + smallFontSize(pen)) * layout.unit;
  return (layout.headY - nameHeight(canvas) - belowClients) / layout.unit - 2 * GAP;
}

/**
 * The boxes of the texts that don't move: the clients, and the name and the epoch on each head.
 *
 * @param {Canvas} canvas with its `clientBoxes`
 * @returns {Box[]}
 */
export function staticTextBoxes(canvas) {
  const { radius } = canvas.layout;
  const above = nameHeight(canvas);
  const halfHeight = (above + radius) / 2;
  const boxes = [...canvas.clientBoxes];
  for (const { x, y } of canvas.heads.values())
    boxes.push({ x, y: y - above + halfHeight, halfWidth: radius, halfHeight });
  return boxes;
}

/**
 * How much a message steers for an obstacle, from 0 to 1.
 *
 * @param {number} distance sideways, between their edges
 * @param {number} unit
 */
const nearness = (distance, unit) => clamp01(1 - (distance - GAP * unit) / (APPROACH * unit));

/**
 * The y at which a message passes below the clients and above the names. It changes gradually along a route.
 *
 * @param {Canvas} canvas with its `clientBoxes`
 * @param {Box} box of the message
 */
export function steerAround(canvas, { x, y, halfWidth, halfHeight }) {
  const { unit, radius } = canvas.layout;
  const maxShift = MAX_SHIFT * smallFontSize(canvas.pen) * unit;
  const reach = halfHeight + GAP * unit;

  // Each nearby client pushes the message down, and then each nearby name pushes it up. The strongest push counts.
  let down = 0;
  for (const client of canvas.clientBoxes) {
    const wanted = Math.min(maxShift, client.y + client.halfHeight + reach - y);
    if (wanted <= down) continue;
    const distance = Math.abs(x - client.x) - halfWidth - client.halfWidth;
    down = Math.max(down, wanted * nearness(distance, unit));
  }

  let up = 0;
  const above = nameHeight(canvas);
  for (const head of canvas.heads.values()) {
    const wanted = Math.min(maxShift, y + down + reach - (head.y - above));
    if (wanted <= up) continue;
    const distance = Math.abs(x - head.x) - halfWidth - radius;
    up = Math.max(up, wanted * nearness(distance, unit));
  }
  return y + down - up;
}

/**
 * The middle of a message on its course.
 *
 * @param {Canvas} canvas with its `clientBoxes`
 * @param {import('./barriers.js').Course} course
 * @param {number} share of the route
 * @param {Pick<Box, 'halfWidth' | 'halfHeight'>} size of the message
 */
export function messageCenterAt(canvas, course, share, { halfWidth, halfHeight }) {
  const { x, y } = pointOnCourse(course, share, halfWidth);
  return { x, y: steerAround(canvas, { x, y, halfWidth, halfHeight }) };
}
