// The upper part of the picture: the clients, the walls, the cut links and the messages in flight.
//
// One rule keeps it readable: a message shows its words only where it touches no client, no name and no other words.
// Elsewhere it is a chip, and passes behind whatever has words. message-text.js looks ahead, so that none flicker.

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
import { endingLast, canShowText, isBusy, textScales } from './message-text.js';
import { staticTextBoxes } from './sky-obstacles.js';
import { round } from './text.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./boxes.js').Box} Box */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./message-poses.js').Motion} Motion */
/** @typedef {import('./message-poses.js').Pose} Pose */

/** @param {Canvas} canvas */
export function paintSky(canvas) {
  const { animation, time, options } = canvas;
  paintCuts(canvas);
  paintWalls(canvas);
  canvas.clientBoxes = paintClients(canvas);
  options.pausedMessages?.arrange(canvas);
  const inSight = animation.flights.filter((flight) => {
    const isOnSpot = options.pausedMessages && options.isFreezeFrame && isInFlight(canvas, flight);
    return (isOnSpot || hasAppeared(canvas, flight)) && time < goneAt(flight);
  });
  const sky = { isBusy: isBusy(animation, inSight) };
  if (!options.isStill) return paintMessages(canvas, inSight, sky);

  // A still shows the paths of the whole scene.
  const waiting = [];
  for (const flight of animation.flights) {
    if (flight.isInFlightAtEnd) waiting.push(flight);
    else paintPastPath(canvas, flight);
  }
  return paintMessages(canvas, waiting, sky);
}

/**
 * The way that a message has taken, in a still. That of a lost one ends where it fell.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 */
function paintPastPath(canvas, flight) {
  const course = courseOf(canvas, flight);
  // A message from before a split would seem to have crossed the wall, and one that a former wall stopped, to arrive.
  const isOutdated = isCutAtEnd(canvas, flight) !== isCut(canvas.network.now, flight);
  if (!course || isOutdated) return;
  const [flown] = split(course.route, progressOf(canvas, flight).share);
  paintPath(canvas, flight.message.id, flown, { blocked: isLostAtBarrier(canvas, flight) ? 1 : 0 });
}

/**
 * @param {Canvas} canvas
 * @param {Flight[]} flights
 * @param {{ isBusy: boolean }} sky whether it has too many messages for words and paths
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
 * Whether a message is small while it has no words. A symbol has none to lose, and usually keeps its size.
 *
 * @type {(motion: Motion, sky: { isBusy: boolean }) => boolean}
 */
const becomesChip = ({ flight, isSmall }, sky) => isSmall || sky.isBusy || !isSymbol(flight.message);

/** @type {(canvas: Canvas, motion: Motion, sky: { isBusy: boolean }) => Pose} */
const poseWithoutText = (canvas, motion, sky) =>
  poseOf(canvas, motion, { hasText: false, size: becomesChip(motion, sky) ? CHIP_SCALE : 1 });

/**
 * Chooses the messages that show their words now.
 *
 * @param {Canvas} canvas
 * @param {Motion[]} candidates
 * @param {Box[]} obstacles
 * @param {Map<Motion, Pose>} withoutText the other messages
 */
function placeTexts(canvas, candidates, obstacles, withoutText) {
  /** @type {Map<Motion, Pose>} */
  const withText = new Map();
  const taken = [...obstacles];
  /** @type {(isWanted: (motion: Motion) => boolean) => Box[]} */
  const boxesOf = (isWanted) => [...withoutText].filter(([motion]) => isWanted(motion)).map(([, { box }]) => box);
  const signs = boxesOf(({ flight, isSmall }) => isYesOrNo(flight.message) && !isSmall);
  for (const motion of candidates.sort(endingLast(canvas))) {
    const sizes = textScales(canvas, motion.flight);
    if (sizes.length === 0) continue;
    const full = poseOf(canvas, motion, { hasText: true });
    // A message that is lost must not hide one that the reader can still choose.
    const givesWay = canvas.options.isFreezeFrame && isFalling(canvas, motion.flight);
    const inTheWay = givesWay ? [...taken, ...boxesOf(({ flight }) => !isFalling(canvas, flight))] : taken;
    const isFree = (/** @type {number} */ size, /** @type {Box[]} */ boxes) => !touches(shrink(full, size).box, boxes);
    // It shrinks for a yes or a no too, but does not give up its words for one, which would flicker.
    const size =
      sizes.find((each) => isFree(each, inTheWay) && isFree(each, signs)) ??
      sizes.find((each) => isFree(each, inTheWay));
    if (size === undefined) continue;
    const pose = shrink(full, size);
    taken.push(pose.box);
    withText.set(motion, pose);
  }
  return withText;
}

/**
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Pose} pose
 * @param {{ hasText: boolean, isBehind: boolean }} how
 */
function paintMessage(canvas, flight, { shapes, place, scale, rotation, exitProgress, detour }, { hasText, isBehind }) {
  const { id, kind, text, epoch } = flight.message;
  const falls = isFalling(canvas, flight);
  const transform = canvas.transformAt(place.x, place.y, scale);
  canvas.add({
    // The renderer never moves an element to another layer, so each layer needs its own key.
    key: `${falls ? 'lost' : 'message'} ${id}${isBehind ? ' behind' : ''}`,
    layer: isBehind ? 'paths' : 'messages',
    classes: `message ${kind} ${epochClass(epoch)}${canvas.undecidedClass}`,
    transform: falls ? `${transform} rotate(${round(rotation)})` : transform,
    opacity: falls ? round(1 - exitProgress ** 3) : 1,
    thing: falls ? undefined : { kind: 'message', id },
    hitBox: falls ? undefined : boxAround(shapes, place, scale * canvas.layout.unit),
    content: `${kind} ${text} ${epoch?.text} ${hasText} ${Boolean(detour)} ${shapes[0][1].height}`,
    draw: () => shapes,
  });
}
