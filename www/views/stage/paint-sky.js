// The upper part of the picture: the messages in flight, in front of the clients, the walls and the cut links.

import { epochClass } from '../../core/model/epoch-colors.js';
import { courseOf, isCut, isCutAtEnd, isLostAtBarrier, placeOn } from './barriers.js';
import { boxAround, covers, overlap } from './boxes.js';
import { between, clamp, mix, split } from './curves.js';
import { hasAppeared, isInFlight, progressOf } from './flight-progress.js';
import { drawMessage } from './message-shapes.js';
import { paintCuts, paintWalls } from './paint-barriers.js';
import { paintClients } from './paint-clients.js';
import { paintPath } from './paint-paths.js';
import { WORDLESS_SCALE } from './resting-places.js';
import { STATUS_SHARE, countY, discX } from './shapes.js';
import { round } from './text.js';
import { LANDING_MS, LOSS_MS } from './timing.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./barriers.js').Course} Course */
/** @typedef {import('./curves.js').Point} Point */
/** @typedef {{ place: Point, scale: number }} Pose */

/** With more messages at a time than this, they are small, and have neither words nor paths. */
const MAX_LARGE_MESSAGES = 16;

/** At this scale, a yes is as large as a disc of a count. */
const DISC_SCALE = 0.52;
/**
 * A message that is not counted sinks this share of the way to the center of its receiver, and shrinks to this scale.
 */
const SINK_SHARE = 0.6;
const SUNK_SCALE = 0.35;

/** While a lost message falls, it turns by this many degrees and loses this share of its size. */
const LOST_TURN = 40;
const LOST_SHRINK = 0.4;
/** How far it falls, in units. */
const FALL_DEPTH = 7;

/** @param {Canvas} canvas */
export function paintSky(canvas) {
  const { animation, time, options } = canvas;
  paintCuts(canvas);
  paintWalls(canvas);
  canvas.clientBoxes = paintClients(canvas);
  options.pausedMessages?.arrange(canvas);
  const inSight = animation.flights.filter((flight) => {
    const goneAt = flight.end + (flight.isLost ? LOSS_MS : LANDING_MS);
    const isOnSpot = options.pausedMessages && options.stays && isInFlight(canvas, flight);
    return (isOnSpot || hasAppeared(canvas, flight)) && (flight.isWaiting || time < goneAt);
  });
  const isBusy = animation.isCrowded || inSight.length > MAX_LARGE_MESSAGES;
  // A still shows the paths of the whole scene.
  for (const flight of options.isStill ? animation.flights : inSight) {
    const course = courseOf(canvas, flight);
    if (!course) continue;
    if (options.isStill && !flight.isWaiting) paintPastPath(canvas, flight, course);
    else paintFlight(canvas, flight, course, { isBusy });
  }
}

/**
 * The way that a message has taken, in a still. That of a lost one ends where it fell.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Course} course
 */
function paintPastPath(canvas, flight, course) {
  // A message from before a split would seem to have crossed the wall, and one that a former wall stopped, to arrive.
  const isOutdated = isCutAtEnd(canvas, flight) !== isCut(canvas.network.now, flight);
  if (isOutdated) return;
  const [flown] = split(course.route, progressOf(canvas, flight).share);
  paintPath(canvas, flight.message.id, flown, { blocked: isLostAtBarrier(canvas, flight) ? 1 : 0 });
}

/**
 * How a message ends: a lost one falls, a counted one becomes a disc of the count, and any other sinks into its
 * receiver.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Pose} pose on its route
 * @param {number} ended how much of its landing or its fall has passed, from 0 to 1
 * @returns {Pose}
 */
function endingPose(canvas, flight, { place, scale }, ended) {
  if (ended === 0) return { place, scale };
  if (flight.isLost) {
    // The square makes it accelerate, as under gravity.
    const falling = { x: place.x, y: place.y + FALL_DEPTH * canvas.layout.u * ended ** 2 };
    return { place: falling, scale: scale * (1 - LOST_SHRINK * ended) };
  }
  if (flight.isCounted) {
    const disc = discOf(canvas, flight) ?? place;
    return { place: between(place, disc, ended), scale: mix(scale, DISC_SCALE, ended) };
  }
  // A client has no head, so an answer shrinks where it is.
  const head = canvas.heads.get(flight.message.to) ?? place;
  return { place: between(place, head, ended * SINK_SHARE), scale: mix(scale, SUNK_SCALE, ended) };
}

/**
 * Paints a message and its path as they are now.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Course} course
 * @param {{ isBusy: boolean }} sky whether it has too many messages for words and paths
 */
function paintFlight(canvas, flight, course, { isBusy }) {
  const { time, pen, layout, options } = canvas;
  const { message, end, isLost, isWaiting } = flight;
  const isFalling = isLost && time >= end;
  const { share, growth, isSmall: restsSmall } = progressOf(canvas, flight);
  const isSmall = restsSmall || Boolean(options.pausedMessages?.lacksSpot(message.id));
  const isBlank = isBusy || isSmall;
  const unpausedShapes = drawMessage(message, pen, { isWordless: isBlank });
  const unpausedScale = isBlank ? growth * WORDLESS_SCALE : growth;
  const { route, blocked } = course;
  const { halfWidth } = boxAround(unpausedShapes, route[0], unpausedScale * layout.u);
  const point = placeOn(course, share, halfWidth);
  const paused = options.pausedMessages?.lookOf(canvas, flight, route, point);
  // A pause takes back a landing that has only begun, since the reader can still drop that message.
  const isOnSpot = paused && options.stays && !isFalling;
  const ended = isWaiting || isOnSpot ? 0 : clamp((time - end) / (isLost ? LOSS_MS : LANDING_MS));
  if (!isBusy) paintPath(canvas, message.id, route, { share, opacity: 1 - ended, detour: paused?.detour, blocked });

  // A message without room loses its words and goes behind the others.
  let isBehind = !paused && isSmall;
  let isWordless = !paused && isBlank;
  const scale = isOnSpot ? 1 : growth;
  const onRoute = { place: paused?.place ?? point, scale: isWordless ? scale * WORDLESS_SCALE : scale };
  const pose = endingPose(canvas, flight, onRoute, ended);
  // A falling message passes behind the others, so it takes no room from them.
  const hasRoom = isFalling || paused || claimRoom(canvas, unpausedShapes, pose);
  if (!hasRoom) {
    // In a crowd, even the small ones would pile up.
    if (canvas.animation.isCrowded) return;
    isBehind = true;
    isWordless = true;
    pose.scale *= WORDLESS_SCALE;
  }

  const shapes = paused?.shapes ?? drawMessage(message, pen, { isWordless });
  const mark = {
    classes: `message ${message.kind} ${epochClass(message.epoch)}${canvas.undecidedClass}`,
    transform: canvas.at(pose.place.x, pose.place.y, pose.scale),
    content: `${message.kind} ${message.text} ${message.epoch?.text} ${isWordless} ${Boolean(paused)}`,
    draw: () => shapes,
  };
  // The renderer never moves an element to another layer, so each layer needs its own key.
  if (isFalling) {
    const transform = `${mark.transform} rotate(${round(LOST_TURN * ended)})`;
    canvas.add({ ...mark, key: `lost ${message.id}`, layer: 'paths', transform, opacity: round(1 - ended ** 3) });
    return;
  }
  const target = boxAround(shapes, pose.place, pose.scale * layout.u);
  const isCovered = isBehind && canvas.messages.some(({ box }) => covers(box, target));
  if (isCovered) return;
  canvas.add({
    ...mark,
    key: `message ${message.id}${isBehind ? ' behind' : ''}`,
    layer: isBehind ? 'paths' : 'messages',
    thing: { kind: 'message', id: message.id },
    target,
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
