// Geometry of the sky, the area above the nodes' heads: where the clients stand, and the Bézier curve (route) along
// which a message flies.

import { lerp, lerpPoint, overpass } from './curves.js';
import { twoLineHeight } from './log-shapes.js';
import { smallFontSize } from './text.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./curves.js').Curve} Curve */
/** @typedef {import('./curves.js').Point} Point */
/** @typedef {{ from: string, to: string, kind?: string, runs?: unknown[] }} Message */

// Lengths in units.
/** Between the row of clients and each side of the picture. */
const CLIENT_MARGIN = 1;
/** A client stands this far below the top of the sky, or lower if it would be too far above the heads. */
const CLIENT_DEPTH = 4.2;
const MAX_CLIENT_ALTITUDE = 42;
/** Half the height of a client without its name. */
export const HALF_PERSON = 4.4;
/** From the rim of a head to the end of a route: for most messages, for wide ones that arrive, and for a client's. */
const HEAD_GAP = 2;
const WIDE_HEAD_GAP = 4;
const CLIENT_HEAD_GAP = 2.4;
/**
 * The height of an arc between two heads begins with one of these. A vote request is wide, and must clear the crown.
 */
const BASE_ARC = 6;
const VOTE_REQUEST_BASE_ARC = 11;
/** With the distance between the heads, the arc grows by up to this much. */
const ARC_GROWTH = 12;
/** Between the top of the sky and the highest arc. */
const CEILING_GAP = 5;
/** Above and below the text of a batch. */
const BATCH_MARGIN = 0.7;
/** How far a crown reaches above the rim of a head. That of a candidate floats above its timer. */
export const LEADER_CROWN = 6;
export const CANDIDATE_CROWN = 8;
/** The routes of a client start this far below its middle. */
const CLIENT_LANE = 5;

// Widths as multiples of the size of secondary text.
const MAX_NAME_WIDTH = 4.4;
const MAX_NOTE_WIDTH = 15;

/** The height of the lower lane, as a share of the upper one. */
const LOWER_LANE = 0.72;
/** A wall leaves this share of the height between the clients' routes and the heads open, for their messages. */
const ABOVE_WALL = 0.3;
/** Arcs are this much higher on a portrait stage. */
const PORTRAIT_ARC_FACTOR = 1.4;
/** A cubic Bézier curve rises only this share of the way to its two control points. */
const BEZIER_RISE = 0.75;

/** @param {Canvas['layout']} layout */
export const clientY = ({ unit, top, headY }) =>
  Math.max(top + CLIENT_DEPTH * unit, headY - MAX_CLIENT_ALTITUDE * unit);

/**
 * Where a client stands. The clients are side by side at the top, each in an equal slot.
 *
 * @param {Canvas} canvas
 * @param {string} id
 * @returns {Point & { nameWidth: number, noteWidth: number } | undefined} the room for its name below it and for its
 *   request on its right, both in units; undefined if the client is not in sight
 */
export function clientPlace({ animation: { clients }, layout, pen }, id) {
  const { unit, width } = layout;
  const index = [...clients.keys()].indexOf(id);
  if (index < 0) return undefined;
  const small = smallFontSize(pen);
  const slotWidth = (width / unit - 2 * CLIENT_MARGIN) / clients.size;
  const slotLeft = CLIENT_MARGIN + index * slotWidth;
  const slotRight = CLIENT_MARGIN + (index + 1) * slotWidth;
  const nameWidth = Math.min(slotWidth - 0.5, MAX_NAME_WIDTH * small);
  // A slot with room to spare, after the longest name and note, indents its client a little.
  const indent = Math.min(4, Math.max(0, slotWidth - 20 * small));
  const x = slotLeft + nameWidth / 2 + indent;
  return {
    x: x * unit,
    y: clientY(layout),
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
const clientClearance = ({ animation, layout, pen }) =>
  animation.isCrowded ? (7 + smallFontSize(pen)) * layout.unit : 0;

/**
 * The y at which the routes of clients start.
 *
 * @param {Canvas} canvas
 */
const clientLane = (canvas) =>
  clientY(canvas.layout) + Math.max(CLIENT_LANE * canvas.layout.unit, clientClearance(canvas));

/**
 * The y at which walls end. A partition separates only nodes, so the messages of clients pass above it.
 *
 * @param {Canvas} canvas
 */
export const wallTop = (canvas) => lerp(clientLane(canvas), canvas.layout.headY - canvas.layout.radius, ABOVE_WALL);

/**
 * The route of a message if no barrier stops it: an arc between two nodes, or a curve to or from a client.
 *
 * @param {Canvas} canvas
 * @param {Message} message
 * @returns {Curve | undefined} undefined if one of its ends is not in sight
 */
export function routeOf(canvas, message) {
  const { from, to } = message;
  const sender = canvas.heads.get(from);
  const receiver = canvas.heads.get(to);
  if (!sender) return receiver && routeFromClient(canvas, from, receiver);
  if (!receiver) return /** @type {Curve | undefined} */ (routeFromClient(canvas, to, sender)?.reverse());
  return arcBetween(canvas, sender, receiver, message);
}

/**
 * 1 for a way to the right, and -1 for one to the left.
 *
 * @param {Point} from
 * @param {Point} to
 */
const directionOf = (from, to) => (to.x < from.x ? -1 : 1);

/**
 * The route from a client to a node. It leaves the client horizontally, and comes down on the side of the node's head
 * that faces the client.
 *
 * @param {Canvas} canvas
 * @param {string} client
 * @param {Point} head
 * @returns {Curve | undefined}
 */
function routeFromClient(canvas, client, head) {
  const { unit, radius } = canvas.layout;
  const place = clientPlace(canvas, client);
  if (!place) return undefined;
  const besideName = place.x + (place.nameWidth / 2 + 0.5) * unit;
  const start = { x: canvas.animation.isCrowded ? place.x : besideName, y: clientLane(canvas) };
  const towardClient = head.x > start.x ? -1 : 1;
  const reach = radius + CLIENT_HEAD_GAP * unit;
  // The sine and the cosine of 48°, measured from the top of the head.
  const end = { x: head.x + towardClient * 0.74 * reach, y: head.y - 0.67 * reach };
  // The two control points.
  const halfway = { x: (start.x + end.x) / 2, y: start.y };
  const aboveEnd = { x: end.x + towardClient * 2 * unit, y: start.y + 0.2 * (end.y - start.y) };
  // While there are walls between partitions, both control points move to the upper corner, to pass above them.
  const [, corner] = overpass(start, end);
  const lift = canvas.wallOpacity;
  return [start, lerpPoint(halfway, corner, lift), lerpPoint(aboveEnd, corner, lift), end];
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
  const { unit, radius, headY, top, isPortrait } = canvas.layout;
  const base = kind === 'ask' ? VOTE_REQUEST_BASE_ARC : BASE_ARC;
  // The growth levels off with the distance.
  const preferred = (base + ARC_GROWTH * (1 - Math.exp(-columns / 2))) * unit * (isPortrait ? PORTRAIT_ARC_FACTOR : 1);
  const available = Math.max(unit, headY - radius - top - CEILING_GAP * unit - clientClearance(canvas));
  // The two directions of a link have different lanes. Heartbeats always take the lower one.
  const takesUpperLane = direction > 0 && kind !== 'ping';
  return (takesUpperLane ? 1 : LOWER_LANE) * Math.min(preferred, available);
}

/** @param {Message} message */
export const hasSeveralEpochs = ({ runs = [] }) => runs.length > 1;

/**
 * The y at which a flying entry clears a leader's crown, or else the highest at which it stays in the sky.
 *
 * @param {Canvas} canvas
 */
function batchLane({ layout: { unit, top, headY, radius }, pen }) {
  const halfHeight = twoLineHeight(pen) / 2 + BATCH_MARGIN;
  return Math.max(top + halfHeight * unit, headY - radius - (LEADER_CROWN + halfHeight) * unit);
}

/**
 * An arc through the sky from one head to another.
 *
 * @param {Canvas} canvas
 * @param {Point} sender
 * @param {Point} receiver
 * @param {Message} message
 * @returns {Curve}
 */
function arcBetween(canvas, sender, receiver, message) {
  const { kind } = message;
  const { unit, radius, columnWidth, isPortrait } = canvas.layout;
  const direction = directionOf(sender, receiver);
  const columns = Math.abs(receiver.x - sender.x) / columnWidth;
  // Where the arc meets the heads, in radians from the top. Longer arcs start nearer to the top, outside shorter ones.
  const angle = isPortrait ? 0.6 : 0.62 + 0.23 / Math.max(1, Math.round(columns));
  const dx = direction * Math.sin(angle);
  const dy = Math.cos(angle);
  const isWide = kind === 'entry' || kind === 'ask' || kind === 'snapshot';
  // The ends lie on circles around the two heads. A wide message stops farther out.
  const startReach = radius + HEAD_GAP * unit;
  const endReach = radius + (isWide ? WIDE_HEAD_GAP : HEAD_GAP) * unit;
  const start = { x: sender.x + dx * startReach, y: sender.y - dy * startReach };
  const end = { x: receiver.x - dx * endReach, y: receiver.y - dy * endReach };

  // A batch with a box for each of several epochs doesn't fit between two heads, so it passes above the crowns.
  const minHeight = hasSeveralEpochs(message) ? (start.y + end.y) / 2 - batchLane(canvas) : 0;

  // The control points are almost straight above the ends.
  const rise = Math.max(minHeight, arcHeight(canvas, columns, direction, kind)) / BEZIER_RISE;
  const lean = direction * 2 * unit;
  return [start, { x: start.x + lean, y: start.y - rise }, { x: end.x - lean, y: end.y - rise }, end];
}
