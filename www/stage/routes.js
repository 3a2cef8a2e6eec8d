// Places in the sky: where clients stand, which way a message takes, and where it rests between two scenes.

import { Canvas } from './canvas.js';
import { pointAt } from './curves.js';
import { drawMessage } from './message-shapes.js';
import { smallSize } from './text.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./curves.js').Curve} Curve */
/**
 * The middle of a box, and half of its width and height.
 *
 * @typedef {[x: number, y: number, dx: number, dy: number]} Box
 */

/** Where a message may rest, as shares of its way, the best first. */
export const REST_SHARES = [0.55, 0.45, 0.65, 0.35, 0.75, 0.27, 0.83, 0.2];

/**
 * @param {Box} a
 * @param {Box} b
 */
export const overlap = (a, b) => Math.abs(a[0] - b[0]) < a[2] + b[2] && Math.abs(a[1] - b[1]) < a[3] + b[3];

/**
 * Half of the width and of the height of a message.
 *
 * @param {import('./text.js').Shape[]} shapes
 * @param {number} scale pixels for each unit
 */
export const halfSize = ([[, { r, width, height }]], scale) =>
  [width, height].map((length) => Number(r ?? Number(length) / 2) * scale);

/**
 * Clients stand side by side at the top. `name` is the room for the name below a client, and `note` that for its
 * request on its right, both in units.
 *
 * @param {Canvas} canvas
 * @param {string} id
 */
export function clientPlace({ animation: { clients }, layout: { u, top, width, headY }, pen }, id) {
  const order = [...clients.keys()].indexOf(id);
  if (order < 0) return undefined;
  const small = smallSize(pen);
  const slot = (width / u - 2) / clients.size;
  const name = Math.min(slot - 0.5, 4.4 * small);
  const x = 1 + order * slot + name / 2 + Math.min(4, Math.max(0, slot - 20 * small));
  return {
    x: x * u,
    y: Math.max(top + 4.2 * u, headY - 42 * u),
    name,
    note: Math.min(15 * small, 1 + (order + 1) * slot - x - 4.5),
  };
}

/**
 * The way of a message: from head to head through the sky, to or from a client, or into a canyon.
 *
 * @param {Canvas} canvas
 * @param {{ from: string, to: string, kind?: string }} message
 * @param {boolean} [isLost]
 * @returns {Curve | undefined}
 */
export function routeOf(canvas, { from, to, kind }, isLost = false) {
  const { u, radius, headY, top, columnWidth, canyonWidth, isTall, floor } = canvas.layout;
  // A crowd stays below the clients, whose names it would hide for the whole scene.
  const clients = canvas.animation.isCrowded ? (7 + smallSize(canvas.pen)) * u : 0;
  const a = canvas.heads.get(from);
  const b = canvas.heads.get(to);
  if (!a || !b) {
    const head = a ?? b;
    const place = clientPlace(canvas, a ? to : from);
    if (!head || !place) return undefined;
    const start = clients
      ? { x: place.x, y: place.y + clients }
      : { x: place.x + (place.name / 2 + 0.5) * u, y: place.y + 5 * u };
    const side = head.x > start.x ? -1 : 1;
    const end = { x: head.x + side * 0.74 * (radius + 2.4 * u), y: head.y - 0.67 * (radius + 2.4 * u) };
    const bend = { x: end.x + side * 2 * u, y: start.y + 0.2 * (end.y - start.y) };
    /** @type {Curve} */
    const curve = [start, { x: (start.x + end.x) / 2, y: start.y }, bend, end];
    return a ? /** @type {Curve} */ (curve.reverse()) : curve;
  }
  const side = Math.sign(b.x - a.x) || 1;
  const distance = Math.abs(b.x - a.x) / columnWidth;
  const angle = isTall ? 0.6 : 0.62 + 0.23 / Math.max(1, Math.round(distance));
  const dx = side * Math.sin(angle);
  const dy = Math.cos(angle);
  const start = { x: a.x + dx * (radius + 2 * u), y: a.y - dy * (radius + 2 * u) };
  const own = isLost && canvas.network.now.groups.find((ids) => ids.includes(from));
  if (own && !own.includes(to)) {
    const edge = side * Math.max(...own.map((id) => side * (canvas.heads.get(id)?.x ?? 0)));
    const x = edge + (side * (columnWidth + canyonWidth)) / 2;
    const y = start.y - 14 * u;
    return [start, { x: start.x + side * 5 * u, y }, { x: x - side * 3 * u, y }, { x, y: floor - 4 * u }];
  }
  const highest = Math.max(u, headY - radius - top - 5 * u - clients);
  const lane = side > 0 && kind !== 'ping' ? 1 : 0.72;
  // A wide question to a neighbor must clear the crown.
  const least = kind === 'ask' ? 11 : 6;
  const height =
    (lane * Math.min((least + 12 * (1 - Math.exp(-distance / 2))) * u * (isTall ? 1.4 : 1), highest)) / 0.75;
  const gap = radius + (kind === 'entry' || kind === 'ask' || kind === 'snapshot' ? 4 : 2) * u;
  const end = { x: b.x - dx * gap, y: b.y - dy * gap };
  return [
    start,
    { x: start.x + side * 2 * u, y: start.y - height },
    { x: end.x - side * 2 * u, y: end.y - height },
    end,
  ];
}

/** @type {WeakMap<object, { animation: object, epochWord: string, rests: Map<Flight, number>[] }>} */
const known = new WeakMap();

/**
 * Where messages rest at the start and at the end of the scene, as shares of their ways. One for which there is no free
 * place is missing.
 *
 * @param {Canvas} canvas
 * @param {(canvas: Canvas) => Box[]} findTaken what else is in the sky
 */
export function restsOf({ animation, sceneLayout: layout, options }, findTaken) {
  const { epochWord } = options;
  let found = known.get(layout);
  if (found?.animation !== animation || found.epochWord !== epochWord) {
    const rests = [0, animation.duration * animation.pace].map((time) => {
      const canvas = new Canvas(animation, time, layout, options);
      const resting = animation.flights.filter((flight) => (time > 0 ? flight.isWaiting : flight.isResumed));
      return findRests(canvas, resting, findTaken(canvas));
    });
    known.set(layout, (found = { animation, epochWord, rests }));
  }
  return found.rests;
}

/**
 * @param {Canvas} canvas
 * @param {Flight[]} flights
 * @param {Box[]} taken
 */
function findRests(canvas, flights, taken) {
  const { u, radius, width, top } = canvas.layout;
  for (const [id, { x, y }] of canvas.heads) {
    taken.push([x, y, 0.8 * radius, 0.85 * radius]);
    const { isUp, mark = '' } = canvas.nodes.get(id) ?? {};
    if (isUp && ['crown', 'seeking'].includes(mark)) taken.push([x, y - radius, 5 * u, (mark === 'crown' ? 6 : 8) * u]);
  }
  /** @type {Map<Flight, number>} */
  const rests = new Map();
  for (const flight of flights) {
    const curve = routeOf(canvas, flight.message);
    if (!curve) continue;
    const [dx, dy] = halfSize(drawMessage(flight.message, canvas.pen), u);
    for (const share of REST_SHARES) {
      const { x, y } = pointAt(curve, share);
      const isTaken = taken.some((box) => overlap(box, [x, y, dx, dy]));
      if (isTaken || x < dx || x + dx > width || y - dy < top) continue;
      taken.push([x, y, dx + u / 2, dy + u / 2]);
      rests.set(flight, share);
      break;
    }
  }
  return rests;
}
