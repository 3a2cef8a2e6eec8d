// A link that is cut inside a partition is drawn as a broken wire above the heads. Wires that pass the same columns
// run in different lanes, so that the eye can follow each from end to end.

import { listCuts } from '../../core/model/partitions.js';
import { smallFontSize } from './text.js';

/** @typedef {import('./animation.js').Network} Network */
/** @typedef {import('./canvas.js').Canvas} Canvas */

/**
 * `left` and `right` are the numbers of its columns. Lane 0 is the lowest.
 *
 * @typedef {import('../../core/model/partitions.js').Cut & { left: number, right: number, lane: number }} Wire
 */

// Lengths in units.
/** Beside a cut, on the side of the sender. */
const ARROW_ROOM = 3.6;
const HALF_CUT_HEIGHT = 2.4;
/** From the heads to the lowest lane, and from each lane to the next. */
const LOWEST_LANE = 3;
const LANE_HEIGHT = 5;
/** What a client takes at the top of the sky, without its name. */
const CLIENT_HEIGHT = 8.5;
/** The logs give up room for the lanes up to this one. With more, all lanes move closer together. */
const MAX_SPACED_LANE = 3;

/** Every message on a cut link looks up its wire for every picture. @type {WeakMap<Network, Wire[]>} */
const cache = new WeakMap();

/**
 * The wires of a network, each with its lane: a longer wire passes over the shorter ones that it overlaps. The result
 * is cached.
 *
 * @param {Network} network
 */
export function wiresOf(network) {
  const cached = cache.get(network);
  if (cached) return cached;

  const order = network.groups.flat();
  const cuts = network.groups.flatMap((ids) => listCuts(ids, new Set(network.cuts)));
  const wires = cuts.map((cut) => {
    const columns = [order.indexOf(cut.from), order.indexOf(cut.to)];
    return { ...cut, left: Math.min(...columns), right: Math.max(...columns), lane: 0 };
  });
  wires.sort((a, b) => spanOf(a) - spanOf(b));

  for (const [at, wire] of wires.entries()) {
    const below = wires.slice(0, at).filter(({ left, right }) => left < wire.right && wire.left < right);
    // The lowest lane is for neighbors only, because it would run through a crown.
    if (spanOf(wire) > 1) wire.lane = topLane(below) + 1;
  }
  cache.set(network, wires);
  return wires;
}

/** @param {Wire} wire */
const spanOf = ({ left, right }) => right - left;

/** @param {Wire[]} wires */
export const topLane = (wires) => Math.max(0, ...wires.map(({ lane }) => lane));

/**
 * The height of a sky in which all lanes up to this one pass below the clients, in units.
 *
 * @param {number} lane
 * @param {{ minFontSize?: number }} pen
 */
export const skyForLane = (lane, pen) =>
  LOWEST_LANE + Math.min(lane, MAX_SPACED_LANE) * LANE_HEIGHT + HALF_CUT_HEIGHT + CLIENT_HEIGHT + smallFontSize(pen);

/**
 * The box around the break in the wire between two nodes: halfway between them, at the height of the wire's lane.
 *
 * @param {Canvas} canvas
 * @param {Network} network
 * @param {{ from: string, to: string }} link in either direction
 * @returns {import('./boxes.js').Box}
 */
export function cutBox({ layout, heads, pen }, network, { from, to }) {
  const { unit, top, headY, radius } = layout;
  const wires = wiresOf(network);
  const ends = [from, to];
  const lane = wires.find((wire) => ends.includes(wire.from) && ends.includes(wire.to))?.lane ?? 0;

  // The lanes move closer together if the room above the heads is too low for all of them.
  const skyHeight = (headY - radius - top) / unit;
  const roomForLanes = Math.max(LANE_HEIGHT, skyHeight - skyForLane(0, pen));
  const laneHeight = Math.min(LANE_HEIGHT, roomForLanes / Math.max(1, topLane(wires)));

  const [fromX, toX] = ends.map((id) => heads.get(id)?.x ?? 0);
  const y = headY - radius - (LOWEST_LANE + lane * laneHeight) * unit;
  return { x: (fromX + toX) / 2, y, halfWidth: unit, halfHeight: HALF_CUT_HEIGHT * unit };
}

/**
 * The room that the cuts take now. That includes their arrows, without which a cut would seem to stop both directions.
 *
 * @param {Canvas} canvas
 */
export function cutBoxes(canvas) {
  const { now } = canvas.network;
  const halfArrow = (ARROW_ROOM / 2) * canvas.layout.unit;
  return wiresOf(now).map((wire) => {
    const box = cutBox(canvas, now, wire);
    if (wire.isBothWays) return box;
    const towardSender = Math.sign((canvas.heads.get(wire.from)?.x ?? 0) - box.x);
    return { ...box, x: box.x + towardSender * halfArrow, halfWidth: box.halfWidth + halfArrow };
  });
}
