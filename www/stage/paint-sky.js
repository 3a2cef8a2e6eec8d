// The upper part of the picture: the messages in flight, in front of the clients and the links that are cut.

import { epochClass } from '../model/epoch-colors.js';
import { boxAround, overlap } from './boxes.js';
import { between, clamp, ease, mix, pointAt } from './curves.js';
import { drawMessage } from './message-shapes.js';
import { paintClients } from './paint-clients.js';
import { paintCuts, paintPath } from './paint-paths.js';
import { DEFAULT_REST, restingPlaces } from './resting-places.js';
import { routeOf } from './routes.js';
import { STATUS_SHARE, countY, discX } from './shapes.js';
import { round } from './text.js';
import { LANDING_MS } from './timing.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./curves.js').Curve} Curve */
/** @typedef {import('./curves.js').Point} Point */
/** @typedef {{ place: Point, scale: number }} Pose */

/** The path of a lost message stays in sight longer than the message. */
const LOST_PATH_FADE_MS = 700;
/** With more messages at a time than this, they are small, and have neither words nor paths. */
const MAX_LARGE_MESSAGES = 16;

/** The scale of a message without words. */
const WORDLESS_SCALE = 0.6;
/** A new message starts at this scale, and grows by `GROWTH` per flight until it has its full size. */
const START_SCALE = 0.25;
const GROWTH = 4;
/** At this scale, a yes is as large as a disc of a count. */
const DISC_SCALE = 0.52;
/** A message that is not counted shrinks to nothing after this share of the way to the center of its receiver. */
const SINK_SHARE = 0.6;

/** A lost message that does not fall into a canyon ends after this share of its route. */
const LOST_SHARE = 0.6;
/** A lost message turns by this many degrees over a whole route, and loses this share of its size while it fades. */
const LOST_TURN = 40;
const LOST_SHRINK = 0.4;

/** @param {Canvas} canvas */
export function paintSky(canvas) {
  const { animation, time, options } = canvas;
  paintCuts(canvas);
  canvas.clientBoxes = paintClients(canvas);
  const isInAir = (/** @type {Flight} */ { isWaiting, end }) => isWaiting || time < end + LANDING_MS;
  const appeared = animation.flights.filter(({ from }) => from <= time);
  const isBusy = animation.isCrowded || appeared.filter(isInAir).length > MAX_LARGE_MESSAGES;
  // A still shows the paths of the whole scene. Otherwise only a lost message leaves its path behind, for a while.
  const flights = options.isStill ? animation.flights : appeared.filter((flight) => isInAir(flight) || flight.isLost);
  for (const flight of flights) {
    const route = routeOf(canvas, flight.message, { isLost: flight.isLost });
    if (!route) continue;
    if (options.isStill && !flight.isWaiting) paintPath(canvas, flight.message.id, route);
    else paintFlight(canvas, flight, route, { isBusy });
  }
}

/**
 * The part of its route that a message travels in this scene, as shares of the route.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Curve} route
 * @param {number} flown how much of its flight time has passed, from 0 to 1
 * @returns {{ from: number, to: number, lacksRoom: boolean }} `lacksRoom` if it rests now, or is on its way to a rest,
 *   and no place for that is free
 */
function stretchOf(canvas, flight, route, flown) {
  let from = 0;
  let to = 1;
  let lacksRoom = false;
  if (flight.isResumed) {
    const rest = restingPlaces(canvas).atStart.get(flight);
    from = rest ?? DEFAULT_REST;
    lacksRoom = flown === 0 && rest === undefined;
  }
  if (flight.isWaiting) {
    const rest = restingPlaces(canvas).atEnd.get(flight);
    to = rest ?? DEFAULT_REST;
    lacksRoom ||= flown > 0 && rest === undefined;
  } else if (flight.isLost) {
    // Only a route into a canyon ends below the heads. A lost message follows that one to its end.
    const [, , , end] = route;
    if (end.y < canvas.layout.headY) to = LOST_SHARE;
  }
  return { from, to, lacksRoom };
}

/**
 * The route that a message is on now. One that rested on its usual route, and is lost in this scene, must not jump to
 * the route into a canyon: the one bends into the other while it flies.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Curve} finalRoute
 * @param {number} flown how much of its flight time has passed, from 0 to 1
 */
function currentRoute(canvas, { message, isResumed, isLost }, finalRoute, flown) {
  const usualRoute = isResumed && isLost ? routeOf(canvas, message) : undefined;
  if (!usualRoute) return finalRoute;
  return /** @type {Curve} */ (usualRoute.map((point, i) => between(point, finalRoute[i], ease(flown))));
}

/**
 * How a message ends: a lost one shrinks where it is, a counted one becomes a disc of the count, and any other sinks
 * into its receiver.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Pose} pose on its route
 * @param {number} landed how much of its landing has passed, from 0 to 1
 * @returns {Pose}
 */
function landingPose(canvas, flight, { place, scale }, landed) {
  if (landed === 0) return { place, scale };
  if (flight.isLost) return { place, scale: scale * (1 - LOST_SHRINK * landed) };
  if (flight.isCounted) {
    const disc = discOf(canvas, flight) ?? place;
    return { place: between(place, disc, landed), scale: mix(scale, DISC_SCALE, landed) };
  }
  // A client has no head, so an answer shrinks where it is.
  const head = canvas.heads.get(flight.message.to) ?? place;
  return { place: between(place, head, landed * SINK_SHARE), scale: scale * (1 - landed) };
}

/**
 * Paints a message and its path as they are now.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Curve} finalRoute
 * @param {{ isBusy: boolean }} sky whether it has too many messages for words and paths
 */
function paintFlight(canvas, flight, finalRoute, { isBusy }) {
  const { time, pen } = canvas;
  const { message, start, end, isLost, isWaiting, isResumed } = flight;
  // Both go from 0 to 1: the first between `start` and `end`, and the second in the landing after that.
  const flown = clamp((time - start) / Math.max(end - start, 1));
  const landed = isWaiting ? 0 : clamp((time - end) / LANDING_MS);
  const route = currentRoute(canvas, flight, finalRoute, flown);
  const stretch = stretchOf(canvas, flight, finalRoute, flown);
  const share = mix(stretch.from, stretch.to, ease(flown));

  if (!isBusy) {
    const faded = isLost ? clamp((time - end) / LOST_PATH_FADE_MS) : landed;
    paintPath(canvas, message.id, route, { share, opacity: 1 - faded });
  }
  if (landed === 1) return;

  // A message without room loses its words and goes behind the others.
  let isBehind = stretch.lacksRoom;
  let isWordless = isBusy || isBehind;
  const growth = isResumed ? 1 : Math.min(1, START_SCALE + flown * GROWTH);
  const onRoute = { place: pointAt(route, share), scale: isWordless ? growth * WORDLESS_SCALE : growth };
  const pose = landingPose(canvas, flight, onRoute, landed);
  const hasClaimedRoom = claimRoom(canvas, drawMessage(message, pen, { isWordless }), pose);
  if (!hasClaimedRoom) {
    // In a crowd, even the small ones would pile up.
    if (canvas.animation.isCrowded) return;
    isBehind = true;
    isWordless = true;
    pose.scale *= WORDLESS_SCALE;
  }

  const angle = isLost ? round(LOST_TURN * (share - stretch.from) ** 2) : 0;
  canvas.add({
    // The renderer never moves an element to another layer, so each layer needs its own key.
    key: `message ${message.id}${isBehind ? ' behind' : ''}`,
    layer: isBehind ? 'paths' : 'messages',
    thing: { kind: 'message', id: message.id },
    classes: `message ${message.kind} ${epochClass(message.epoch)}`,
    opacity: isLost ? round(1 - landed) : 1,
    transform: canvas.at(pose.place.x, pose.place.y, pose.scale) + (angle ? ` rotate(${angle})` : ''),
    content: `${message.kind} ${message.text} ${message.epoch?.text} ${isWordless}`,
    draw: () => drawMessage(message, pen, { isWordless }),
  });
}

/**
 * Reserves the room of a message in this picture, unless an older message has it. A label must not cover another one,
 * and in a crowd no message may cover any other.
 *
 * @param {Canvas} canvas
 * @param {import('./text.js').Shape[]} shapes
 * @param {Pose} pose
 * @returns {boolean} whether the room was free
 */
function claimRoom({ animation, layout, messages }, shapes, { place, scale }) {
  const label = shapes.map(([, , text]) => text).join('');
  if (!label && !animation.isCrowded) return true;
  const box = boxAround(shapes, place, scale * layout.u);
  const isTaken = messages.some((other) => {
    // The copies of one message leave a node together, and then part.
    const isCopy = label !== '' && other.label === label;
    return !isCopy && overlap(other.box, box);
  });
  if (!isTaken) messages.push({ box, label });
  return !isTaken;
}

/**
 * Where a counted yes lands: on the next free disc below its receiver, or on a band in the column of its sender.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {Point | undefined}
 */
function discOf(canvas, { message: { from, to }, place }) {
  const { u, radius, columnWidth, headY } = canvas.layout;
  const { counts = [] } = canvas.nodes.get(to) ?? {};
  const row = counts.findIndex(({ voters }) => voters.includes(from));
  const head = canvas.heads.get(canvas.bandOwner ? from : to);
  if (!head || row < 0) return head;
  const dx = counts.length > 1 ? 0 : discX(counts[0], place, (columnWidth * STATUS_SHARE) / u);
  return { x: head.x + dx * u, y: headY + radius + countY(row, counts.length, canvas.pen) * u };
}
