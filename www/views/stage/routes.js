// Places in the sky: where clients stand, and which way a message takes.

import { changeAt } from './animation.js';
import { clamp } from './curves.js';
import { columnCenters } from './layout.js';
import { smallSize } from './text.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./curves.js').Curve} Curve */
/** @typedef {import('./curves.js').Point} Point */

// Lengths in units.
/** Between the row of clients and each side of the picture. */
const CLIENT_MARGIN = 1;
/** A client stands this far below the top of the sky, or lower if it would be too far above the heads. */
const CLIENT_DEPTH = 4.2;
const MAX_CLIENT_ALTITUDE = 42;
/** From the rim of a head to the end of a route: for most messages, for wide ones that arrive, and for a client's. */
const HEAD_GAP = 2;
const WIDE_HEAD_GAP = 4;
const CLIENT_HEAD_GAP = 2.4;
/** The height of an arc between two heads begins with one of these. A wide question must clear the crown. */
const BASE_ARC = 6;
const BASE_ARC_OF_QUESTION = 11;
/** With the distance between the heads, the arc grows by up to this much. */
const ARC_GROWTH = 12;
/** Between the top of the sky and the highest arc. */
const CEILING_GAP = 5;
/** How far above the floor a message ends that falls into a canyon, and how far any other lost message falls. */
const CANYON_END = 4;
const FALL_DEPTH = 7;

// Widths as multiples of the size of secondary text.
const MAX_NAME_WIDTH = 4.4;
const MAX_NOTE_WIDTH = 15;

/** The height of the lower lane, as a share of the upper one. */
const LOWER_LANE = 0.72;
/** Arcs are this much higher on a tall stage. */
const TALL_ARC = 1.4;
/** A cubic Bézier curve rises only this share of the way to its two control points. */
const BEZIER_RISE = 0.75;

/**
 * Where a client stands. The clients are side by side at the top, each in an equal slot.
 *
 * @param {Canvas} canvas
 * @param {string} id
 * @returns {Point & { nameWidth: number, noteWidth: number } | undefined} the room for its name below it and for its
 *   request on its right, both in units; undefined if the client is not in sight
 */
export function clientPlace({ animation: { clients }, layout: { u, top, width, headY }, pen }, id) {
  const index = [...clients.keys()].indexOf(id);
  if (index < 0) return undefined;
  const small = smallSize(pen);
  const slotWidth = (width / u - 2 * CLIENT_MARGIN) / clients.size;
  const slotLeft = CLIENT_MARGIN + index * slotWidth;
  const slotRight = CLIENT_MARGIN + (index + 1) * slotWidth;
  const nameWidth = Math.min(slotWidth - 0.5, MAX_NAME_WIDTH * small);
  // A slot with room to spare, after the longest name and note, indents its client a little.
  const indent = Math.min(4, Math.max(0, slotWidth - 20 * small));
  const x = slotLeft + nameWidth / 2 + indent;
  return {
    x: x * u,
    y: Math.max(top + CLIENT_DEPTH * u, headY - MAX_CLIENT_ALTITUDE * u),
    nameWidth,
    // The note starts 4 units right of the client, and leaves half a unit to the next slot.
    noteWidth: Math.min(MAX_NOTE_WIDTH * small, slotRight - x - 4.5),
  };
}

/**
 * How much of the top of the sky is closed to messages, in pixels. A crowd of messages stays below the clients, whose
 * names it would hide for the whole scene.
 *
 * @param {Canvas} canvas
 */
const clientClearance = ({ animation, layout, pen }) => (animation.isCrowded ? (7 + smallSize(pen)) * layout.u : 0);

/**
 * The way of a message: from head to head through the sky, or to or from a client.
 *
 * @param {Canvas} canvas
 * @param {{ from: string, to: string, kind?: string }} message
 * @returns {Curve | undefined} undefined if one of its ends is not in sight
 */
export function routeOf(canvas, { from, to, kind }) {
  const sender = canvas.heads.get(from);
  const receiver = canvas.heads.get(to);
  if (!sender) return receiver && routeFromClient(canvas, from, receiver);
  if (!receiver) return /** @type {Curve | undefined} */ (routeFromClient(canvas, to, sender)?.reverse());
  return arcBetween(canvas, sender, receiver, kind);
}

/**
 * 1 for a way to the right, and -1 for one to the left.
 *
 * @param {Point} from
 * @param {Point} to
 */
const directionOf = (from, to) => (to.x < from.x ? -1 : 1);

/**
 * Leaves a client horizontally, and comes down on the near shoulder of a head.
 *
 * @param {Canvas} canvas
 * @param {string} client
 * @param {Point} head
 * @returns {Curve | undefined}
 */
function routeFromClient(canvas, client, head) {
  const { u, radius } = canvas.layout;
  const place = clientPlace(canvas, client);
  if (!place) return undefined;
  const besideName = { x: place.x + (place.nameWidth / 2 + 0.5) * u, y: place.y + 5 * u };
  const belowName = { x: place.x, y: place.y + clientClearance(canvas) };
  const start = canvas.animation.isCrowded ? belowName : besideName;
  const towardClient = head.x > start.x ? -1 : 1;
  const reach = radius + CLIENT_HEAD_GAP * u;
  // The sine and the cosine of 48°, measured from the top of the head.
  const end = { x: head.x + towardClient * 0.74 * reach, y: head.y - 0.67 * reach };
  const halfway = { x: (start.x + end.x) / 2, y: start.y };
  const aboveEnd = { x: end.x + towardClient * 2 * u, y: start.y + 0.2 * (end.y - start.y) };
  return [start, halfway, aboveEnd, end];
}

/**
 * The height of an arc above its ends, in pixels. Longer arcs are higher, so that they pass over shorter ones.
 *
 * @param {Canvas} canvas
 * @param {number} columns the distance between its ends, in column widths
 * @param {number} direction see `directionOf`
 * @param {string | undefined} kind of the message
 */
function arcHeight(canvas, columns, direction, kind) {
  const { u, radius, headY, top, isTall } = canvas.layout;
  const base = kind === 'ask' ? BASE_ARC_OF_QUESTION : BASE_ARC;
  const preferred = (base + ARC_GROWTH * (1 - Math.exp(-columns / 2))) * u * (isTall ? TALL_ARC : 1);
  const available = Math.max(u, headY - radius - top - CEILING_GAP * u - clientClearance(canvas));
  // The two directions of a link have different lanes. Heartbeats always take the lower one.
  const takesUpperLane = direction > 0 && kind !== 'ping';
  return (takesUpperLane ? 1 : LOWER_LANE) * Math.min(preferred, available);
}

/**
 * An arc through the sky from one head to another.
 *
 * @param {Canvas} canvas
 * @param {Point} sender
 * @param {Point} receiver
 * @param {string | undefined} kind of the message
 * @returns {Curve}
 */
function arcBetween(canvas, sender, receiver, kind) {
  const { u, radius, columnWidth, isTall } = canvas.layout;
  const direction = directionOf(sender, receiver);
  const columns = Math.abs(receiver.x - sender.x) / columnWidth;
  // Where the arc meets the heads, in radians from the top. Longer arcs start nearer to the top, outside shorter ones.
  const angle = isTall ? 0.6 : 0.62 + 0.23 / Math.max(1, Math.round(columns));
  const dx = direction * Math.sin(angle);
  const dy = Math.cos(angle);
  const isWide = kind === 'entry' || kind === 'ask' || kind === 'snapshot';
  const startReach = radius + HEAD_GAP * u;
  const endReach = radius + (isWide ? WIDE_HEAD_GAP : HEAD_GAP) * u;
  const start = { x: sender.x + dx * startReach, y: sender.y - dy * startReach };
  const end = { x: receiver.x - dx * endReach, y: receiver.y - dy * endReach };

  // The control points are almost straight above the ends.
  const rise = arcHeight(canvas, columns, direction, kind) / BEZIER_RISE;
  const lean = direction * 2 * u;
  return [start, { x: start.x + lean, y: start.y - rise }, { x: end.x - lean, y: end.y - rise }, end];
}

/**
 * The canyon that a lost message falls into: the one beside the partition of its sender.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {{ x: number, share: number } | undefined} its middle, and the share of the route that is above that;
 *   undefined unless the message is lost between two partitions
 */
export function canyonOf({ animation, layout }, { message: { from, to }, end }) {
  const { columnWidth, canyonWidth, radius } = layout;
  const { groups } = changeAt(animation.network, end).value;
  const partition = groups.find((ids) => ids.includes(from));
  const isCutOff = groups.some((ids) => ids !== partition && ids.includes(to));
  if (!partition || !isCutOff) return undefined;

  const centers = columnCenters(layout, groups);
  const xOf = (/** @type {string} */ id) => centers.get(id) ?? 0;
  const direction = Math.sign(xOf(to) - xOf(from));
  const outermostX = xOf(partition[direction > 0 ? partition.length - 1 : 0]);
  const x = outermostX + (direction * (columnWidth + canyonWidth)) / 2;
  // An arc spans about the distance between the rims of two heads.
  const across = clamp((Math.abs(x - xOf(from)) - radius) / (Math.abs(xOf(to) - xOf(from)) - 2 * radius));
  // Its control points are above its ends, so it advances sideways as `ease` does. This is the inverse of that.
  return { x, share: 0.5 - Math.sin(Math.asin(1 - 2 * across) / 3) };
}

/**
 * Where the fall of a lost message ends: in a canyon, or a little below the place where it was lost.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Point} place
 * @returns {Point}
 */
export function endOfFall(canvas, flight, place) {
  const { u, floor } = canvas.layout;
  const canyon = canyonOf(canvas, flight);
  return canyon ? { x: canyon.x, y: floor - CANYON_END * u } : { x: place.x, y: place.y + FALL_DEPTH * u };
}
