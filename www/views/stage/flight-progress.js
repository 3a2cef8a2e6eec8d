// How far each message has come on its route, as a `share` from 0 (at the sender) to 1 (at the receiver). A frozen
// picture can move a message along its route to make it readable, which is recorded as a pin.

import { isLostAtBarrier } from './barriers.js';
import { clamp01, ease, lerp } from './curves.js';
import { placeMessages, restingPlaces } from './resting-places.js';
import { LANDING_MS } from './timing.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./resting-places.js').Place} Place */

/**
 * The messages that a frozen picture has moved to where they can be read and clicked, by their IDs. Each flies on from
 * its `share` after the time `at`.
 *
 * @typedef {Record<string, Place & { at: number }>} Pins
 */

/** A lost message that no barrier stops comes this far. */
const LOST_SHARE = 0.55;
/** A new message starts at this scale, and has its full size after `GROWTH_MS`. */
const START_SCALE = 0.25;
const GROWTH_MS = 130;

/** @type {Place} */
const TAKE_OFF = { share: 0, isSmall: false };
/** @type {Place} */
const END_OF_ROUTE = { share: 1, isSmall: false };

/**
 * Whether the step on screen has a message in flight. It may be yet to take off, or be landing.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 */
export function isInFlight({ time }, { sentAt, end, isInFlightAtEnd, isLost }) {
  const goneAt = isLost ? end : end + LANDING_MS;
  return sentAt <= time && (isInFlightAtEnd || time < goneAt);
}

/**
 * Where a message stops moving along its route: at its resting place if it outlasts the scene, at the end if it arrives
 * or meets a barrier, and on the way if it is simply lost.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Place} from where it starts to move
 * @returns {Place}
 */
function destinationOf(canvas, flight, from) {
  if (flight.isInFlightAtEnd) return restingPlaces(canvas).atEnd.get(flight) ?? from;
  if (!flight.isLost || isLostAtBarrier(canvas, flight)) return END_OF_ROUTE;
  // A message that has rested in the air falls from there.
  if (from !== TAKE_OFF) return from;
  return { share: LOST_SHARE, isSmall: false };
}

/**
 * Where a message is on its route now, interpolated between the place where it starts and the one where it stops.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {Place & { growth: number }} with its scale, which is below 1 just after it has taken off
 */
export function progressOf(canvas, flight) {
  const { time, options } = canvas;
  const { message, start, end, isInFlightAtStart } = flight;

  const pin = options.pins?.[message.id];
  const rest = isInFlightAtStart ? restingPlaces(canvas).atStart.get(flight) : undefined;
  const from = pin ?? rest ?? TAKE_OFF;
  const to = destinationOf(canvas, flight, from);

  // A pinned message continues from its pin, so the rest of its flight is rescaled to run from 0 to 1.
  const flownAt = (/** @type {number} */ at) => ease(clamp01((at - start) / Math.max(end - start, 1)));
  const flownBefore = pin ? flownAt(pin.at) : 0;
  const flown = flownBefore < 1 ? clamp01((flownAt(time) - flownBefore) / (1 - flownBefore)) : 1;

  return {
    share: lerp(from.share, to.share, flown),
    isSmall: flown === 0 ? from.isSmall : to.isSmall,
    growth: from === TAKE_OFF ? lerp(START_SCALE, 1, clamp01((time - start) / GROWTH_MS)) : 1,
  };
}

/**
 * Whether a message has been drawn by now.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 */
export const hasAppeared = ({ time, options }, { message, appearsAt }) =>
  appearsAt <= time || options.pins?.[message.id] !== undefined;

/**
 * How far each message in flight has come, by its ID, so that the next scene can continue from there.
 *
 * @param {Canvas} canvas
 * @returns {import('./animation.js').Shares}
 */
export function routeSharesOf(canvas) {
  const flights = canvas.animation.flights.filter((flight) => isInFlight(canvas, flight));
  // Four decimals are finer than a screen shows, and keep a position short.
  const shareOf = (/** @type {Flight} */ flight) => Number(progressOf(canvas, flight).share.toFixed(4));
  return Object.fromEntries(flights.map((flight) => [flight.message.id, shareOf(flight)]));
}

/**
 * Pins the messages of a frozen picture to places where they can be read and clicked. Without that, the copies of a
 * broadcast that has just left its sender would be tiny and on top of each other. Messages that are about to take off
 * get a pin too.
 *
 * @param {Canvas} canvas a scratch canvas, since measuring paints on it
 * @returns {Pins} the existing pins and the new ones
 */
export function pinMessages(canvas) {
  const { animation, time, options } = canvas;
  const pins = { ...options.pins };
  if (animation.isCrowded) return pins;

  const shares = routeSharesOf(canvas);
  const isLanding = (/** @type {Flight} */ { isInFlightAtEnd, end }) => !isInFlightAtEnd && time >= end;
  const flights = animation.flights.filter((flight) => isInFlight(canvas, flight) && !isLanding(flight));
  // Those that show their text choose first, so that drawing a frozen picture again leaves them where they are.
  flights.sort((a, b) => Number(progressOf(canvas, a).isSmall) - Number(progressOf(canvas, b).isSmall));

  for (const [flight, place] of placeMessages(canvas, flights, ({ message }) => shares[message.id])) {
    const { id } = flight.message;
    const { isSmall, growth } = progressOf(canvas, flight);
    const isAsDrawn = place.share === shares[id] && place.isSmall === isSmall && growth === 1;
    if (!isAsDrawn) pins[id] = { ...place, at: time };
  }
  return pins;
}
