// The pose of a message at one time: its shapes, position, scale and rotation. A message shows its text, or is a chip:
// a small box without text. A flight ends with an exit animation, in which the message lands or, if it is lost, falls.
// While the user has paused, a message moves off its route to a spot of its own (paused-messages.js).

import { courseOf } from './barriers.js';
import { boxAround } from './boxes.js';
import { clamp01, lerp, lerpPoint } from './curves.js';
import { progressOf } from './flight-progress.js';
import { STATUS_SHARE, countY, discX } from './shapes.js';
import { messageCenterAt, steerAround } from './sky-obstacles.js';
import { shapesOf } from './sky-shapes.js';
import { LANDING_MS, LOSS_MS } from './timing.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./boxes.js').Box} Box */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./curves.js').Point} Point */

/**
 * How far a message has come. `isSmall` says that it has no place to rest or to pause with its text.
 *
 * @typedef {ReturnType<typeof progressOf> & { flight: Flight, course: import('./barriers.js').Course }} Motion
 */

/**
 * @typedef {object} Pose
 * @property {import('./text.js').Shape[]} shapes
 * @property {Point} place
 * @property {number} scale
 * @property {number} rotation in degrees
 * @property {Box} box around all its shapes
 * @property {number} exitProgress how much of its landing or its fall has passed, from 0 to 1
 * @property {import('./curves.js').Curve[]} [detour] its path, if a pause has taken it off its route
 */

/** At this scale, a yes is as large as a disc of a count. */
const DISC_SCALE = 0.52;
/**
 * A message that is not counted sinks this share of the way to the center of its receiver, and shrinks to this scale.
 */
const SINK_SHARE = 0.6;
const SUNK_SCALE = 0.35;

/** While a lost message falls, it turns by this many degrees and loses this share of its size. */
const LOST_ROTATION = 40;
const LOST_SHRINK = 0.4;
/** How far it falls, in units. */
const FALL_DEPTH = 7;

const ORIGIN = { x: 0, y: 0 };

/** @type {(canvas: Canvas, flight: Flight) => boolean} */
export const isFalling = ({ time }, { isLost, end }) => isLost && time >= end;

/**
 * When a message has landed or fallen out of sight.
 *
 * @param {Flight} flight
 */
export function goneAt({ isInFlightAtEnd, isLost, end }) {
  if (isInFlightAtEnd) return Infinity;
  return end + (isLost ? LOSS_MS : LANDING_MS);
}

/**
 * The course of a message, how far it has come, and whether it must be a chip. While the user has paused, that depends
 * on whether it has got a spot.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {Motion | undefined} undefined if one of its ends is not in sight
 */
export function motionOf(canvas, flight) {
  const course = courseOf(canvas, flight);
  if (!course) return undefined;
  const { share, growth, isSmall } = progressOf(canvas, flight);
  const lacksSpot = Boolean(canvas.options.pausedMessages?.lacksSpot(flight.message.id));
  const hasSpot = Boolean(canvas.options.pausedMessages?.usesSpot(canvas, flight));
  return { flight, course, share, growth, isSmall: lacksSpot || (isSmall && !hasSpot) };
}

/**
 * The pose of a message now: on its route or at its spot, and then moved by its exit animation.
 *
 * @param {Canvas} canvas with its `clientBoxes`
 * @param {Motion} motion
 * @param {{ hasText: boolean, size?: number }} options `size` is a share of its full size
 * @returns {Pose}
 */
export function poseOf(canvas, { flight, course, share, growth }, { hasText, size = 1 }) {
  const { time, layout, options } = canvas;
  const { message, end, isLost, isInFlightAtEnd, isCounted } = flight;
  const ownShapes = shapesOf(canvas, message, { isChip: !hasText });
  const point = messageCenterAt(canvas, course, share, boxAround(ownShapes, ORIGIN, growth * size * layout.unit));
  const paused = options.pausedMessages?.appearanceOf(canvas, flight, course.route, point);
  // A pause undoes a landing that has only begun, since the user can still drop that message.
  const isOnSpot = paused && options.isFreezeFrame && !isFalling(canvas, flight);
  const exitProgress = isInFlightAtEnd || isOnSpot ? 0 : clamp01((time - end) / (isLost ? LOSS_MS : LANDING_MS));
  const onRoute = { place: paused?.place ?? point, scale: isOnSpot ? size : growth * size };
  const { place, scale } = exitPose(canvas, flight, onRoute, exitProgress);
  const rotation = isLost ? LOST_ROTATION * exitProgress : 0;

  // On its spot, a message with text also names its sender and its receiver.
  const addressed = hasText ? paused : undefined;
  const box = transformBox(addressed?.box ?? boxAround(ownShapes, ORIGIN, layout.unit), place, scale, rotation);
  // A message that sinks into its receiver must still keep clear of the node's name.
  const isSinking = exitProgress > 0 && !isLost && !isCounted;
  const lift = isSinking ? steerAround(canvas, box) - box.y : 0;
  box.y += lift;
  const shapes = addressed?.shapes ?? ownShapes;
  return {
    shapes,
    place: { x: place.x, y: place.y + lift },
    scale,
    rotation,
    box,
    exitProgress,
    detour: paused?.detour,
  };
}

/**
 * Scales a pose down around its position, so that it stays inside its original box.
 *
 * @param {Pose} pose
 * @param {number} size the scale factor, up to 1
 * @returns {Pose}
 */
export function shrink(pose, size) {
  if (size === 1) return pose;
  const { place, scale, box } = pose;
  const smaller = {
    ...lerpPoint(place, box, size),
    halfWidth: box.halfWidth * size,
    halfHeight: box.halfHeight * size,
  };
  return { ...pose, scale: scale * size, box: smaller };
}

/**
 * The bounding box of a box after it is scaled, rotated and moved to `place`.
 *
 * @param {Box} box measured from the middle of the message
 * @param {Point} place
 * @param {number} scale
 * @param {number} rotation in degrees, from 0 to 90
 * @returns {Box}
 */
function transformBox({ y, halfWidth, halfHeight }, place, scale, rotation) {
  const sin = scale * Math.sin((rotation * Math.PI) / 180);
  const cos = scale * Math.cos((rotation * Math.PI) / 180);
  return {
    x: place.x - y * sin,
    y: place.y + y * cos,
    halfWidth: halfWidth * cos + halfHeight * sin,
    halfHeight: halfWidth * sin + halfHeight * cos,
  };
}

/**
 * Applies the exit animation to a pose: a lost message falls, a reply that is counted becomes a disc of the receiver's
 * tally, and any other message sinks into its receiver.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Pick<Pose, 'place' | 'scale'>} pose on its route
 * @param {number} exitProgress how much of its landing or its fall has passed, from 0 to 1
 * @returns {Pick<Pose, 'place' | 'scale'>}
 */
function exitPose(canvas, flight, { place, scale }, exitProgress) {
  if (exitProgress === 0) return { place, scale };
  if (flight.isLost) {
    // The square makes it accelerate, as under gravity.
    const falling = { x: place.x, y: place.y + FALL_DEPTH * canvas.layout.unit * exitProgress ** 2 };
    return { place: falling, scale: scale * (1 - LOST_SHRINK * exitProgress) };
  }
  if (flight.isCounted) {
    const disc = landingDiscOf(canvas, flight) ?? place;
    return { place: lerpPoint(place, disc, exitProgress), scale: lerp(scale, DISC_SCALE, exitProgress) };
  }
  // A client has no head, so an answer shrinks where it is.
  const head = canvas.heads.get(flight.message.to) ?? place;
  return { place: lerpPoint(place, head, exitProgress * SINK_SHARE), scale: lerp(scale, SUNK_SCALE, exitProgress) };
}

/**
 * Where a reply that is counted lands: on the next free disc of the tally below its receiver. If the tallies are drawn
 * as bands across the columns, it lands in the column of its sender.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {Point | undefined}
 */
function landingDiscOf(canvas, { message: { from, to }, discIndex }) {
  const { unit, radius, columnWidth, headY } = canvas.layout;
  const { counts = [] } = canvas.nodes.get(to) ?? {};
  const row = counts.findIndex(({ voters }) => voters.includes(from));
  const head = canvas.heads.get(canvas.bandOwner ? from : to);
  if (!head || row < 0) return head;
  const dx = counts.length > 1 ? 0 : discX(counts[0], discIndex, (columnWidth * STATUS_SHARE) / unit);
  return { x: head.x + dx * unit, y: headY + radius + countY(row, counts.length, canvas.pen) * unit };
}
