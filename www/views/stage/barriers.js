// Keeps messages from crossing a barrier: the wall between two partitions, or the cut in a single link. A message's
// route is a Bézier curve. Its course is that route, shortened if a barrier blocks it, and the range of x that it must
// stay in.
//
// The simulator loses a message if its link is cut when it is due, even if it was sent before. So every message on a
// cut link is drawn in front of the barrier, with two exceptions: one that a paused node holds has crossed already, and
// a script can deliver one by force.

import { changeAt } from './animation.js';
import { easedProgress, endOf, lerp, lerpPoint, pointAt, split, startOf } from './curves.js';
import { routeOf, wallTop } from './routes.js';
import { FLIGHT_MS, SLIDE_MS } from './timing.js';
import { cutBox } from './wires.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./animation.js').Network} Network */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./curves.js').Curve} Curve */
/** @typedef {import('./curves.js').Point} Point */

/** @typedef {{ left: number, right: number }} Side the range of x that a message cannot leave, in pixels */

/**
 * Where a message can go. `blocked` is 1 if its route ends at a barrier, and a fraction while that comes or goes.
 *
 * @typedef {Side & { route: Curve, blocked: number }} Course
 */

// Lengths in units.
/** From the middle of a barrier to the messages and paths that end at it. */
const CLEARANCE = 2.4;
/** From the top of a wall to the highest route that ends at it. */
const BELOW_WALL_TOP = 2.5;
/** With less room than this between a head and a wall, a message there would hide the name. */
const MESSAGE_WIDTH = 11;

/**
 * The x of each wall, from left to right. Walls move with the columns while those slide.
 *
 * @param {Canvas} canvas
 * @param {string[][]} groups
 */
export function wallPositions({ heads }, groups) {
  const centers = [...heads.values()].map(({ x }) => x).sort((a, b) => a - b);
  let columnsBefore = 0;
  return groups.slice(0, -1).map((ids) => {
    columnsBefore += ids.length;
    return (centers[columnsBefore - 1] + centers[columnsBefore]) / 2;
  });
}

/** A range so wide that it limits nothing. @type {(canvas: Canvas) => Side} */
const unboundedSide = ({ layout: { width } }) => ({ left: -width, right: 2 * width });

/**
 * The range of x between the walls on both sides of a node's partition. It is unbounded where there is no wall.
 *
 * @param {Canvas} canvas
 * @param {string[][]} groups
 * @param {string} id
 * @returns {Side}
 */
export function sideOf(canvas, groups, id) {
  const side = unboundedSide(canvas);
  const index = groups.findIndex((ids) => ids.includes(id));
  if (groups.length === 1 || index < 0) return side;
  const walls = wallPositions(canvas, groups);
  const clearance = CLEARANCE * canvas.layout.unit;
  if (index > 0) side.left = walls[index - 1] + clearance;
  if (index < walls.length) side.right = walls[index] - clearance;
  return side;
}

/** @type {(network: Network, flight: Flight) => boolean} */
export const isCut = ({ cuts }, { message: { from, to } }) => cuts.includes(`${from}->${to}`);

/** @type {(canvas: Canvas, flight: Flight) => boolean} */
export const isCutAtEnd = ({ animation }, flight) => isCut(changeAt(animation.network, flight.end).value, flight);

/** @type {(canvas: Canvas, flight: Flight) => boolean} */
export const isLostAtBarrier = (canvas, flight) =>
  flight.isLost && flight.heldAt === undefined && isCutAtEnd(canvas, flight);

/**
 * The course from a node up to the barrier that separates it from the receiver: the cut in their link if both are in
 * one partition, and otherwise the wall.
 *
 * @param {Canvas} canvas
 * @param {Network} network
 * @param {{ from: string, to: string }} link
 * @param {Point} start beside the head of `from`
 * @returns {Course}
 */
function courseToBarrier(canvas, network, { from, to }, start) {
  const { groups } = network;
  const { unit, headY, radius } = canvas.layout;
  const order = groups.flat();
  const goesRight = order.indexOf(to) > order.indexOf(from);
  const edge = goesRight ? 'right' : 'left';
  const side = sideOf(canvas, groups, from);
  const partition = groups.find((ids) => ids.includes(from)) ?? [];

  let y;
  if (partition.includes(to)) {
    const cut = cutBox(canvas, network, { from, to });
    side[edge] = cut.x + (goesRight ? -CLEARANCE : CLEARANCE) * unit;
    y = cut.y;
  } else {
    // The copies of a broadcast fan out: the farther the receiver, the higher its copy meets the wall.
    const farthestFirst = goesRight ? order.reverse() : order;
    // In this order, the nodes beyond the wall come first, and then the nodes of the sender's partition.
    const countBeyondWall = farthestFirst.findIndex((id) => partition.includes(id));
    const highest = wallTop(canvas) + BELOW_WALL_TOP * unit;
    const isNextToWall = farthestFirst[countBeyondWall] === from;
    const hasRoomBesideHead = isNextToWall && Math.abs(side[edge] - start.x) > MESSAGE_WIDTH * unit;
    const aboveHeads = Math.max(highest, headY - radius - CLEARANCE * unit);
    y = lerp(highest, hasRoomBesideHead ? headY : aboveHeads, farthestFirst.indexOf(to) / countBeyondWall);
  }
  const end = { x: side[edge], y };
  // A long route arches, to clear the heads on its way.
  const apexY = Math.min(y, start.y) - Math.min(Math.abs(end.x - start.x) / 8, 6 * unit);
  /** @type {Curve} */
  const route = [start, { x: start.x, y: apexY }, { x: lerp(start.x, end.x, 0.5), y: apexY }, end];
  return { ...side, route, blocked: 1 };
}

/**
 * The course of a message in one state of the network: open, or up to the barrier if its link is cut.
 *
 * @param {Canvas} canvas
 * @param {Network} network
 * @param {Flight} flight
 * @param {Course} open its course without any barrier
 * @returns {Course}
 */
function courseIn(canvas, network, flight, open) {
  const { from, to } = flight.message;
  const isHeld = (flight.heldAt ?? Infinity) <= canvas.time;
  const isBetweenNodes = canvas.heads.has(from) && canvas.heads.has(to);
  if (!isBetweenNodes) {
    // The link of a client has no wall, so a message that is blocked stops halfway.
    return isCut(network, flight) && !isHeld ? { ...open, route: split(open.route, 0.5)[0], blocked: 1 } : open;
  }
  if (!isCut(network, flight)) return { ...open, ...sideOf(canvas, network.groups, from) };
  if (!isHeld) return courseToBarrier(canvas, network, { from, to }, startOf(open.route));

  // A message that a paused node holds has crossed already, so its course runs from the barrier to the receiver.
  const beyond = courseToBarrier(canvas, network, { from: to, to: from }, endOf(open.route));
  beyond.route.reverse();
  return { ...beyond, blocked: 0 };
}

/**
 * Interpolates linearly between two courses.
 *
 * @type {(a: Course, b: Course, share: number) => Course}
 */
const lerpCourses = (a, b, share) => ({
  route: /** @type {Curve} */ (a.route.map((point, i) => lerpPoint(point, b.route[i], share))),
  left: lerp(a.left, b.left, share),
  right: lerp(a.right, b.right, share),
  blocked: lerp(a.blocked, b.blocked, share),
});

/**
 * The course of a message now. After a network change, it blends from the old course to the new one while the columns
 * slide, so that the message never jumps.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {Course | undefined} undefined if one of its ends is not in sight
 */
export function courseOf(canvas, flight) {
  const { now, before, since } = canvas.network;
  const route = routeOf(canvas, flight.message);
  if (!route) return undefined;
  const { left, right } = unboundedSide(canvas);
  const open = { route, blocked: 0, left, right };
  if (now.cuts.length + before.cuts.length === 0) return open;

  let course = courseIn(canvas, now, flight, open);
  if (since < SLIDE_MS) {
    course = lerpCourses(courseIn(canvas, before, flight, open), course, easedProgress(since, 0, SLIDE_MS));
  }
  const arrives = !flight.isInFlightAtEnd && !flight.isLost;
  if (!arrives || course.blocked === 0) return course;
  // A script delivers this message despite the barrier, so its course opens during the second half of the flight.
  return lerpCourses(course, open, easedProgress(canvas.time, flight.end - FLIGHT_MS / 2, FLIGHT_MS / 2));
}

/**
 * The middle of a message on its course. Its edge stops at a barrier.
 *
 * @param {Course} course
 * @param {number} share of the route
 * @param {number} halfWidth of the message
 * @returns {Point}
 */
export function pointOnCourse({ route, left, right }, share, halfWidth) {
  const { x, y } = pointAt(route, share);
  const margin = Math.min(halfWidth, (right - left) / 2);
  return { x: Math.max(left + margin, Math.min(x, right - margin)), y };
}
