// Paints the sky, the area above the nodes: the clients, the walls, the cut links and the messages in flight.
//
// One rule keeps it readable: a message shows its text only where it touches no client, no name and no other text.
// Elsewhere it is a chip, a small box without text, and passes behind whatever has text. message-text.js looks ahead,
// so that no text flickers.

import { epochClass } from '../../core/model/epoch-colors.js';
import { courseOf, isCut, isCutAtEnd, isLostAtBarrier } from './barriers.js';
import { boxAround, touches } from './boxes.js';
import { split } from './curves.js';
import { hasAppeared, isInFlight, progressOf } from './flight-progress.js';
import { goneAt, isFalling, motionOf, poseOf, shrink } from './message-poses.js';
import { isSymbol, isYesOrNo } from './message-shapes.js';
import { paintCuts, paintWalls } from './paint-barriers.js';
import { paintClients } from './paint-clients.js';
import { paintPath } from './paint-paths.js';
import { CHIP_SCALE } from './resting-places.js';
import { canShowText, endingLast, isBusy, textScales } from './message-text.js';
import { staticTextBoxes } from './sky-obstacles.js';
import { round } from './text.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./boxes.js').Box} Box */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./message-poses.js').Motion} Motion */
/** @typedef {import('./message-poses.js').Pose} Pose */

/**
 * Paints the barriers and the clients, and then the messages that are visible now.
 *
 * @param {Canvas} canvas
 */
export function paintSky(canvas) {
  const { animation, time, options } = canvas;
  paintCuts(canvas);
  paintWalls(canvas);
  canvas.clientBoxes = paintClients(canvas);
  options.pausedMessages?.arrange(canvas);
  const inSight = animation.flights.filter((flight) => {
    // A paused picture also shows the messages that have been sent but have yet to take off.
    const isOnSpot = options.pausedMessages && options.isFreezeFrame && isInFlight(canvas, flight);
    return (isOnSpot || hasAppeared(canvas, flight)) && time < goneAt(flight);
  });
  const sky = { isBusy: isBusy(animation, inSight) };
  if (!options.isStill) return paintMessages(canvas, inSight, sky);

  // A still image stands for the whole scene, so it shows the path of each message that has arrived or was lost.
  const waiting = [];
  for (const flight of animation.flights) {
    if (flight.isInFlightAtEnd) waiting.push(flight);
    else paintPastPath(canvas, flight);
  }
  return paintMessages(canvas, waiting, sky);
}

/**
 * Paints the path that a message has taken, for a still image. That of a lost message ends where it fell.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 */
function paintPastPath(canvas, flight) {
  const course = courseOf(canvas, flight);
  // If the link was cut or healed since, the path would mislead: it would cross the new wall, or seem to arrive.
  const isOutdated = isCutAtEnd(canvas, flight) !== isCut(canvas.network.now, flight);
  if (!course || isOutdated) return;
  const [flown] = split(course.route, progressOf(canvas, flight).share);
  paintPath(canvas, flight.message.id, flown, { blocked: isLostAtBarrier(canvas, flight) ? 1 : 0 });
}

/**
 * Paints messages with their paths. Those that have room show their text. Any other message goes to a lower layer if it
 * overlaps a text, and so does a chip that overlaps another chip or has found no free place.
 *
 * @param {Canvas} canvas
 * @param {Flight[]} flights
 * @param {{ isBusy: boolean }} sky whether it has too many messages for texts and paths
 */
function paintMessages(canvas, flights, sky) {
  const motions = flights.flatMap((flight) => motionOf(canvas, flight) ?? []);
  const staticTexts = staticTextBoxes(canvas);
  const candidates = motions.filter((motion) => canShowText(canvas, motion, sky));
  const others = motions.filter((motion) => !candidates.includes(motion));
  const withoutText = new Map(others.map((motion) => [motion, poseWithoutText(canvas, motion, sky)]));
  const withText = placeTexts(canvas, candidates, staticTexts, withoutText);
  const allTexts = [...staticTexts, ...[...withText.values()].map(({ box }) => box)];

  /** @type {Box[]} */
  const chips = [];
  for (const motion of motions) {
    const { flight, course, share, isSmall } = motion;
    const hasText = withText.has(motion);
    const isChip = !hasText && becomesChip(motion, sky);
    const pose = withText.get(motion) ?? withoutText.get(motion) ?? poseWithoutText(canvas, motion, sky);
    const { box, exitProgress, detour } = pose;
    const path = { share, opacity: 1 - exitProgress, detour, blocked: course.blocked };
    if (!sky.isBusy) paintPath(canvas, flight.message.id, course.route, path);

    let isBehind = !hasText && touches(box, allTexts);
    if (isChip && !isFalling(canvas, flight)) {
      const isOnChip = touches(box, chips);
      // In a crowd, even the chips would pile up.
      if (isOnChip && canvas.animation.isCrowded) continue;
      if (!isOnChip) chips.push(box);
      isBehind ||= isSmall || isOnChip;
    }
    paintMessage(canvas, flight, pose, { hasText, isBehind });
  }
}

/**
 * Whether a message without text is drawn small. A symbol, which never has a text, usually keeps its size.
 *
 * @type {(motion: Motion, sky: { isBusy: boolean }) => boolean}
 */
const becomesChip = ({ flight, isSmall }, sky) => isSmall || sky.isBusy || !isSymbol(flight.message);

/** @type {(canvas: Canvas, motion: Motion, sky: { isBusy: boolean }) => Pose} */
const poseWithoutText = (canvas, motion, sky) =>
  poseOf(canvas, motion, { hasText: false, size: becomesChip(motion, sky) ? CHIP_SCALE : 1 });

/**
 * Chooses the messages that show their text now, and returns their poses. Each in turn takes the largest scale at which
 * it overlaps no obstacle and no message that was chosen before.
 *
 * @param {Canvas} canvas
 * @param {Motion[]} candidates
 * @param {Box[]} obstacles
 * @param {Map<Motion, Pose>} withoutText the poses of the messages that are no candidates
 */
function placeTexts(canvas, candidates, obstacles, withoutText) {
  /** @type {Map<Motion, Pose>} */
  const withText = new Map();
  const taken = [...obstacles];
  /** @type {(isWanted: (motion: Motion) => boolean) => Box[]} */
  const boxesOf = (isWanted) => [...withoutText].filter(([motion]) => isWanted(motion)).map(([, { box }]) => box);
  const replyBoxes = boxesOf(({ flight, isSmall }) => isYesOrNo(flight.message) && !isSmall);
  for (const motion of candidates.sort(endingLast(canvas))) {
    const sizes = textScales(canvas, motion.flight);
    if (sizes.length === 0) continue;
    const full = poseOf(canvas, motion, { hasText: true });
    // In a frozen picture, a lost message must not hide one that the user can still select.
    const givesWay = canvas.options.isFreezeFrame && isFalling(canvas, motion.flight);
    const inTheWay = givesWay ? [...taken, ...boxesOf(({ flight }) => !isFalling(canvas, flight))] : taken;
    const isFree = (/** @type {number} */ size, /** @type {Box[]} */ boxes) => !touches(shrink(full, size).box, boxes);
    // It also shrinks to avoid a yes or a no, but does not hide its text for one, which would flicker.
    const size =
      sizes.find((each) => isFree(each, inTheWay) && isFree(each, replyBoxes)) ??
      sizes.find((each) => isFree(each, inTheWay));
    if (size === undefined) continue;
    const pose = shrink(full, size);
    taken.push(pose.box);
    withText.set(motion, pose);
  }
  return withText;
}

/**
 * Paints one message in its pose. A lost message that is falling rotates and fades, and can no longer be clicked.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Pose} pose
 * @param {{ hasText: boolean, isBehind: boolean }} options
 */
function paintMessage(canvas, flight, { shapes, place, scale, rotation, exitProgress, detour }, { hasText, isBehind }) {
  const { id, kind, text, epoch } = flight.message;
  const falls = isFalling(canvas, flight);
  const transform = canvas.transformAt(place.x, place.y, scale);
  const [, outline] = shapes[0];
  canvas.add({
    // The renderer never moves an element to another layer, so each layer needs its own key.
    key: `${falls ? 'lost' : 'message'} ${id}${isBehind ? ' behind' : ''}`,
    layer: isBehind ? 'paths' : 'messages',
    classes: `message ${kind} ${epochClass(epoch)}${canvas.undecidedClass}`,
    transform: falls ? `${transform} rotate(${round(rotation)})` : transform,
    opacity: falls ? round(1 - exitProgress ** 3) : 1,
    thing: falls ? undefined : { kind: 'message', id },
    hitBox: falls ? undefined : boxAround(shapes, place, scale * canvas.layout.unit),
    content: `${kind} ${text} ${epoch?.text} ${hasText} ${Boolean(detour)} ${outline.height}`,
    draw: () => shapes,
  });
}
