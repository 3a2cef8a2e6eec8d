// A message that is still on its way when a scene ends rests in the air until the next scene. This file finds it a
// place on its route where it covers nothing.

import { boxAround, overlap } from './boxes.js';
import { Canvas } from './canvas.js';
import { pointAt } from './curves.js';
import { drawMessage } from './message-shapes.js';
import { paintClients } from './paint-clients.js';
import { routeOf } from './routes.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./boxes.js').Box} Box */

/**
 * Where messages rest at the start and at the end of a scene, as shares of their routes. A message for which there is
 * no free place is missing.
 *
 * @typedef {{ atStart: Map<Flight, number>, atEnd: Map<Flight, number> }} RestingPlaces
 */

/** A message rests near the middle of its route if it can, and also if no place is free. */
export const DEFAULT_REST = 0.55;
/** Where a message may rest, as shares of its route, the best first. */
const REST_SHARES = [DEFAULT_REST, 0.45, 0.65, 0.35, 0.75, 0.27, 0.83, 0.2];

/** How far a crown reaches above the rim of a head, in units. That of a candidate floats above its timer. */
const LEADER_CROWN = 6;
const CANDIDATE_CROWN = 8;
const HALF_CROWN_WIDTH = 5;

/**
 * The last result for each layout, since every picture of a scene needs the same one.
 *
 * @type {WeakMap<object, { animation: object, epochWord: string, places: RestingPlaces }>}
 */
const cache = new WeakMap();

/**
 * @param {Canvas} canvas at any time of the scene
 * @returns {RestingPlaces}
 */
export function restingPlaces({ animation, sceneLayout, options }) {
  const { epochWord } = options;
  const cached = cache.get(sceneLayout);
  if (cached?.animation === animation && cached.epochWord === epochWord) return cached.places;

  // These canvases serve only to measure, and are never shown.
  const start = new Canvas(animation, 0, sceneLayout, options);
  const end = new Canvas(animation, animation.duration * animation.pace, sceneLayout, options);
  const resumed = animation.flights.filter(({ isResumed }) => isResumed);
  const waiting = animation.flights.filter(({ isWaiting }) => isWaiting);
  const places = { atStart: placeMessages(start, resumed), atEnd: placeMessages(end, waiting) };
  cache.set(sceneLayout, { animation, epochWord, places });
  return places;
}

/**
 * The room that heads and crowns take.
 *
 * @param {Canvas} canvas
 */
function headBoxes({ heads, nodes, layout: { u, radius } }) {
  /** @type {Box[]} */
  const boxes = [];
  for (const [id, { x, y }] of heads) {
    // A head is round, so a message may come closer than the square around it.
    boxes.push({ x, y, halfWidth: 0.8 * radius, halfHeight: 0.85 * radius });
    const { isUp, mark } = nodes.get(id) ?? {};
    if (isUp && (mark === 'crown' || mark === 'seeking')) {
      const height = mark === 'crown' ? LEADER_CROWN : CANDIDATE_CROWN;
      boxes.push({ x, y: y - radius, halfWidth: HALF_CROWN_WIDTH * u, halfHeight: height * u });
    }
  }
  return boxes;
}

/**
 * Gives each message the best place that is inside the sky and still free. Older messages choose first.
 *
 * @param {Canvas} canvas
 * @param {Flight[]} flights
 */
function placeMessages(canvas, flights) {
  const { u, width, top } = canvas.layout;
  const taken = [...paintClients(canvas), ...headBoxes(canvas)];
  /** @type {Map<Flight, number>} */
  const shares = new Map();
  for (const flight of flights) {
    const route = routeOf(canvas, flight.message);
    if (!route) continue;
    const shapes = drawMessage(flight.message, canvas.pen);
    for (const share of REST_SHARES) {
      const box = boxAround(shapes, pointAt(route, share), u);
      const { x, y, halfWidth, halfHeight } = box;
      const isOutsideSky = x < halfWidth || x + halfWidth > width || y - halfHeight < top;
      if (isOutsideSky || taken.some((other) => overlap(other, box))) continue;
      // The next message keeps half a unit away.
      taken.push({ x, y, halfWidth: halfWidth + u / 2, halfHeight: halfHeight + u / 2 });
      shares.set(flight, share);
      break;
    }
  }
  return shares;
}
