// A message that is still in flight when a scene ends rests in midair until the next scene. This file finds it a place
// on its route where it covers nothing. A place is a `share` of the route, from 0 to 1. A message that has no room for
// its text is drawn small, as a chip (`isSmall`).

import { toAnimationTime } from './animation.js';
import { courseOf } from './barriers.js';
import { boxAround, touches } from './boxes.js';
import { Canvas } from './canvas.js';
import { endOf, startOf } from './curves.js';
import { paintClients } from './paint-clients.js';
import { ROLE_MARK } from './role-marks.js';
import { CANDIDATE_CROWN, LEADER_CROWN, hasSeveralEpochs } from './routes.js';
import { messageCenterAt, staticTextBoxes } from './sky-obstacles.js';
import { shapesOf } from './sky-shapes.js';
import { cutBoxes } from './wires.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./boxes.js').Box} Box */

/**
 * `share` is that of the route. A message that `isSmall` has found no room for its text.
 *
 * @typedef {{ share: number, isSmall: boolean }} Place
 */

/**
 * Where messages rest at the start and at the end of a scene.
 *
 * @typedef {{ atStart: Map<Flight, Place>, atEnd: Map<Flight, Place> }} RestingPlaces
 */

/** A message rests near the middle of its route if it can, and also if no place is free. */
const DEFAULT_REST = 0.55;
/** Where a message may rest, as shares of its route, the best first. */
const REST_SHARES = [DEFAULT_REST, 0.45, 0.65, 0.35, 0.75, 0.27, 0.83, 0.2, 0.9];
/** With more messages than this, one that finds no room does not make the others move. */
const MAX_REARRANGED = 8;
/** Only this many messages look for a free place, because a search for hundreds would stall a busy run. */
const MAX_PLACED = 32;
/** The scale of a message without text. */
export const CHIP_SCALE = 0.6;

/** In units. */
const HALF_CROWN_WIDTH = 5;

/**
 * The last result for each layout, since every picture of a scene needs the same one.
 *
 * @type {WeakMap<object, { animation: object, epochWord: string, tag?: string, places: RestingPlaces }>}
 */
const cache = new WeakMap();

/**
 * Where the messages rest that are in flight at the start of a scene, and those that are at its end. The result is
 * cached.
 *
 * @param {Canvas} canvas at any time of the scene
 * @returns {RestingPlaces}
 */
export function restingPlaces({ animation, sceneLayout, options }) {
  const { epochWord, tag } = options;
  const cached = cache.get(sceneLayout);
  if (cached?.animation === animation && cached.epochWord === epochWord && cached.tag === tag) return cached.places;

  // These canvases serve only to measure, and are never shown.
  const start = new Canvas(animation, animation.startTime, sceneLayout, options);
  const end = new Canvas(animation, toAnimationTime(animation, animation.duration), sceneLayout, options);
  const resumed = animation.flights.filter(({ isInFlightAtStart }) => isInFlightAtStart);
  const waiting = animation.flights.filter(({ isInFlightAtEnd }) => isInFlightAtEnd);
  const shareOf = (/** @type {Flight} */ { share }) => share;
  const places = { atStart: placeMessages(start, resumed, shareOf), atEnd: placeMessages(end, waiting, shareOf) };
  // A message starts where the last picture has left it, even if it covers something there.
  for (const [flight, place] of places.atStart) {
    const { share } = flight;
    if (share && share !== place.share) places.atStart.set(flight, { share, isSmall: false });
  }
  cache.set(sceneLayout, { animation, epochWord, tag, places });
  return places;
}

/**
 * The boxes of the nodes' heads, and of the crowns on leaders and candidates.
 *
 * @param {Canvas} canvas
 * @param {{ isWhole?: boolean }} [options] whether a head's box is its whole bounding square
 */
export function headBoxes({ heads, nodes, layout: { unit, radius } }, { isWhole = false } = {}) {
  /** @type {Box[]} */
  const boxes = [];
  for (const [id, { x, y }] of heads) {
    // A head is round, so a message may come closer than the square around it.
    boxes.push({ x, y, halfWidth: (isWhole ? 1 : 0.8) * radius, halfHeight: (isWhole ? 1 : 0.85) * radius });
    const { isUp, mark } = nodes.get(id) ?? {};
    if (isUp && (mark === ROLE_MARK.leader || mark === ROLE_MARK.candidate)) {
      const height = mark === ROLE_MARK.leader ? LEADER_CROWN : CANDIDATE_CROWN;
      boxes.push({ x, y: y - radius, halfWidth: HALF_CROWN_WIDTH * unit, halfHeight: height * unit });
    }
  }
  return boxes;
}

/** Places messages one by one, and keeps track of the room that they take. */
class MessagePlacer {
  #canvas;
  #obstacles;
  /** The room of the messages that have a place. @type {Box[]} */
  #taken = [];
  /** @type {Map<Flight, Place>} */
  places = new Map();

  /**
   * @param {Canvas} canvas
   * @param {Box[]} obstacles
   */
  constructor(canvas, obstacles) {
    this.#canvas = canvas;
    this.#obstacles = obstacles;
  }

  /**
   * Places a message at the first of these shares of its route where it is inside the picture and covers nothing. Does
   * nothing if there is none, or if the message has a place already.
   *
   * @param {Flight} flight
   * @param {number[]} shares
   * @param {{ isSmall: boolean }} options
   */
  place(flight, shares, { isSmall }) {
    const { width, top } = this.#canvas.layout;
    this.#takeFirst(flight, shares, { isSmall }, (box) => {
      const isOutsideSky = box.x < box.halfWidth || box.x + box.halfWidth > width || box.y - box.halfHeight < top;
      return !isOutsideSky && !touches(box, this.#obstacles) && !touches(box, this.#taken);
    });
  }

  /**
   * Places a chip that has found no free place. It may overlap, as long as no other message covers its center, so that
   * it can still be clicked.
   *
   * @param {Flight} flight
   * @param {number[]} shares
   */
  squeezeIn(flight, shares) {
    const showsMiddle = (/** @type {Box} */ box) => !touches({ ...box, halfWidth: 0, halfHeight: 0 }, this.#taken);
    this.#takeFirst(flight, shares, { isSmall: true }, showsMiddle);
  }

  /**
   * Places a message that has no place yet at the first of these shares where its box is suitable, and reserves the
   * room.
   *
   * @param {Flight} flight
   * @param {number[]} shares
   * @param {{ isSmall: boolean }} options
   * @param {(box: Box) => boolean} isSuitable
   */
  #takeFirst(flight, shares, { isSmall }, isSuitable) {
    const { unit } = this.#canvas.layout;
    const course = courseOf(this.#canvas, flight);
    if (!course || this.places.has(flight)) return;
    const shapes = shapesOf(this.#canvas, flight.message, { isChip: isSmall });
    const { halfWidth, halfHeight } = boxAround(shapes, startOf(course.route), isSmall ? unit * CHIP_SCALE : unit);
    for (const share of shares) {
      const { x, y } = messageCenterAt(this.#canvas, course, share, { halfWidth, halfHeight });
      if (!isSuitable({ x, y, halfWidth, halfHeight })) continue;
      // The next message keeps half a unit away.
      this.#taken.push({ x, y, halfWidth: halfWidth + unit / 2, halfHeight: halfHeight + unit / 2 });
      this.places.set(flight, { share, isSmall });
      return;
    }
  }
}

/**
 * The places to rest, from the nearest to the farthest.
 *
 * @param {number | undefined} share
 */
const sharesNear = (share) =>
  share ? [...REST_SHARES].sort((a, b) => Math.abs(a - share) - Math.abs(b - share)) : REST_SHARES;

/**
 * Gives each message a place on its route. Those that are in a free place stay there, and of the others, older ones
 * choose first. If that leaves a message without its text or without a place, it tries to rearrange them all.
 *
 * @param {Canvas} canvas
 * @param {Flight[]} flights
 * @param {(flight: Flight) => number | undefined} shareOf where a message is now; 0 or undefined if it has no place yet
 */
export function placeMessages(canvas, flights, shareOf) {
  canvas.clientBoxes = paintClients(canvas);
  const obstacles = [...staticTextBoxes(canvas), ...headBoxes(canvas), ...cutBoxes(canvas)];
  const placer = new MessagePlacer(canvas, obstacles);
  const oldest = flights.slice(0, MAX_PLACED);
  // First with text, and then as chips. In a crowded scene, no message has text anyway.
  for (const isSmall of canvas.animation.isCrowded ? [true] : [false, true]) {
    for (const flight of oldest) {
      const share = shareOf(flight);
      if (share) placer.place(flight, [share], { isSmall });
    }
    for (const flight of oldest) placer.place(flight, sharesNear(shareOf(flight)), { isSmall });
  }

  const { places } = placer;
  const smallCount = [...places.values()].filter(({ isSmall }) => isSmall).length;
  // Blocked messages may pile up at their barrier. There is little room, and making more would cost others their text.
  const needsPlace = flights.some((flight) => !places.has(flight) && !courseOf(canvas, flight)?.blocked);
  // A batch with entries of several epochs needs its text most; see `rearrange`.
  const hasSmallBatch = flights.some((flight) => hasSeveralEpochs(flight.message) && places.get(flight)?.isSmall);
  // Unless it solves one of these two problems, another arrangement is better only if it has fewer chips.
  const maxSmall = needsPlace || hasSmallBatch ? flights.length : smallCount - 1;
  const areFew = flights.length <= MAX_REARRANGED;
  const better = areFew && rearrange(canvas, obstacles, flights, maxSmall);
  if (better) return better;

  // The remaining messages become chips, even where they overlap.
  for (const flight of flights.filter((each) => !places.has(each))) {
    const share = shareOf(flight) || DEFAULT_REST;
    if (areFew) placer.squeezeIn(flight, [share, ...sharesNear(share)]);
    if (!places.has(flight)) places.set(flight, { share, isSmall: true });
  }
  return places;
}

/**
 * Tries to place all messages from scratch, with as few chips as possible. Undefined if that fails. A short route has
 * the fewest places to offer, so its message chooses first, and is the first to become a chip. A batch with entries of
 * several epochs comes before them all, because without its text only colors would tell those apart.
 *
 * @param {Canvas} canvas
 * @param {Box[]} obstacles
 * @param {Flight[]} flights
 * @param {number} maxSmall how many may become chips, besides the batches that have no room
 */
function rearrange(canvas, obstacles, flights, maxSmall) {
  const spanOf = (/** @type {Flight} */ flight) => {
    const route = courseOf(canvas, flight)?.route;
    return route ? Math.abs(endOf(route).x - startOf(route).x) : 0;
  };
  const shortFirst = [...flights].sort((a, b) => spanOf(a) - spanOf(b));
  const batches = shortFirst.filter(({ message }) => hasSeveralEpochs(message));

  for (let smallCount = 0; smallCount <= maxSmall; smallCount++) {
    const placer = new MessagePlacer(canvas, obstacles);
    for (const isSmall of [false, true]) {
      for (const flight of batches) placer.place(flight, REST_SHARES, { isSmall });
    }
    for (const [i, flight] of shortFirst.entries()) placer.place(flight, REST_SHARES, { isSmall: i < smallCount });
    if (placer.places.size === flights.length) return placer.places;
  }
  return undefined;
}
