// Decides when a moving message shows its text, and when it is a chip: a small box without text. It shows its text only
// where that overlaps no other text.
//
// Deciding that for each picture alone would make texts flicker. So the scene is cut into short slices of time, and a
// message shows its text only during several slices in a row that have room for it. A picture looks only at the slices
// around its own time, and those depend on nothing that was drawn before.
//
// While the user has paused, a message can have a spot of its own off its route; see paused-messages.js.

import { toAnimationTime } from './animation.js';
import { collide, touches } from './boxes.js';
import { Canvas } from './canvas.js';
import { clamp01, endOf, lerp, startOf } from './curves.js';
import { hasAppeared } from './flight-progress.js';
import { goneAt, isFalling, motionOf, poseOf } from './message-poses.js';
import { isSymbol, isYesOrNo } from './message-shapes.js';
import { paintClients } from './paint-clients.js';
import { staticTextBoxes } from './sky-obstacles.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./boxes.js').Box} Box */
/** @typedef {import('./boxes.js').SweptBox} SweptBox */
/** @typedef {import('./message-poses.js').Motion} Motion */

/** With more messages at a time than this, they are chips, and have no paths. */
const MAX_LARGE_MESSAGES = 16;

/** A text stays visible, or hidden, for at least this many real milliseconds. */
const MIN_HOLD_MS = 130;
/** The length of a slice on the clock of the animation, and the least in real time, however fast the scene plays. */
const SLICE_MS = 50;
const MIN_REAL_SLICE_MS = 22;
/** A text grows out of its chip in this time and from this scale, and shrinks back in the same way. */
const OPENING_MS = 80;
const CLOSED_SIZE = 0.4;
/** How far a message may be from a straight line during a slice, in units. */
const MARGIN = 0.2;
/** A message that still grazes something takes one of these scales, since hiding its text briefly would flicker. */
const FALLBACK_SCALES = [1, 0.9, 0.8, 0.6, 0.4];

const RANK = { selectable: 0, flying: 1, resting: 2, ended: 3 };

/** The options that move or resize a message or a client. */
const SKY_OPTIONS = /** @type {const} */ ([
  'epochWord',
  'tag',
  'pins',
  'frozenAt',
  'pausedMessages',
  'keptAnswers',
  'showsClient',
  'clientName',
]);

/** @type {(animation: Canvas['animation'], inSight: Flight[]) => boolean} */
export const isBusy = ({ isCrowded }, inSight) => isCrowded || inSight.length > MAX_LARGE_MESSAGES;

/**
 * Whether a message would show a text if it had the room. One with a spot always would, since it names its sender and
 * its receiver.
 *
 * @param {Canvas} canvas
 * @param {Motion} motion
 * @param {{ isBusy: boolean }} sky
 */
export function canShowText(canvas, { flight, isSmall }, sky) {
  const { pausedMessages, isFreezeFrame } = canvas.options;
  if (pausedMessages?.usesSpot(canvas, flight)) return true;
  // A new message that will rest as a chip may still have room on its way there.
  const isOnItsWay = !flight.isInFlightAtStart && canvas.time < flight.end && !isFreezeFrame && !pausedMessages;
  return !sky.isBusy && (!isSmall || isOnItsWay) && !isSymbol(flight.message);
}

/**
 * When the picture last stood still: before the scene, or while it was frozen.
 *
 * @param {Canvas} canvas
 */
const motionStart = ({ animation, options }) => options.frozenAt ?? animation.startTime;

/** The boxes of all texts at the boundary between two slices. */
class SkySample {
  /** @type {Map<Flight, { motion: Motion, box: Box } | undefined>} */
  #messages = new Map();

  /** @param {Canvas} canvas a scratch canvas, since measuring paints on it */
  constructor(canvas) {
    this.canvas = canvas;
    canvas.clientBoxes = paintClients(canvas);
    this.staticTexts = staticTextBoxes(canvas);
  }

  /**
   * The motion of a message at this time, and the box that it would take with its text. The result is cached.
   *
   * @param {Flight} flight
   */
  measure(flight) {
    if (!this.#messages.has(flight)) {
      const motion = motionOf(this.canvas, flight);
      this.#messages.set(flight, motion && { motion, box: poseOf(this.canvas, motion, { hasText: true }).box });
    }
    return this.#messages.get(flight);
  }
}

/**
 * A comparator for the order in which a single picture gives out room: messages that are landing come after the others,
 * and those that are falling come last. A frozen picture has a place for each message except for these.
 *
 * @param {Canvas} canvas
 * @returns {(a: Motion, b: Motion) => number}
 */
export function endingLast(canvas) {
  const rank = (/** @type {Motion} */ { flight }) => {
    const hasStopped = !flight.isInFlightAtEnd && canvas.time >= flight.end;
    return Number(hasStopped) + Number(isFalling(canvas, flight));
  };
  return (a, b) => rank(a) - rank(b);
}

/**
 * A comparator for the order in which moving messages get room for their text. It sorts by `RANK`. Within a rank, newer
 * messages come first, since the others have been read. Of copies that left together, the one with the longest route
 * comes first, since it gets clear of the others soonest.
 *
 * @param {Canvas} canvas
 * @param {Flight[]} inSight
 * @returns {(a: Motion, b: Motion) => number}
 */
function byPrecedence({ time, options }, inSight) {
  // The copies of a broadcast appear at the same time. They all rank as flying until the last one has ended, or the
  // text would hop from one copy to the next.
  const activeDepartures = new Set(
    inSight.filter(({ isInFlightAtEnd, end }) => isInFlightAtEnd || time < end).map(({ appearsAt }) => appearsAt),
  );
  const rank = (/** @type {Motion} */ { flight }) => {
    // A message that rests throughout is not what the scene is about, but a user who has paused chooses among those.
    const restsThroughout = flight.isInFlightAtStart && flight.isInFlightAtEnd;
    if (restsThroughout) return options.pausedMessages ? RANK.selectable : RANK.resting;
    return activeDepartures.has(flight.appearsAt) ? RANK.flying : RANK.ended;
  };
  const length = (/** @type {Motion} */ { course: { route } }) =>
    Math.round(Math.hypot(endOf(route).x - startOf(route).x, endOf(route).y - startOf(route).y));
  return (a, b) => rank(a) - rank(b) || b.flight.appearsAt - a.flight.appearsAt || length(b) - length(a);
}

/**
 * The messages that have room for their text during a whole slice. They get room greedily, in order of precedence: a
 * message has it if its moving box hits no static text and no box that was accepted before.
 *
 * @param {SkySample} first at the start of the slice
 * @param {SkySample} last at its end
 */
function findFlightsWithRoom(first, last) {
  const { canvas } = first;
  const { animation, time, layout } = canvas;
  const inSight = animation.flights.filter((flight) => hasAppeared(last.canvas, flight) && time < goneAt(flight));
  const sky = { isBusy: isBusy(animation, inSight) };
  // Before and after the motion, the room goes to the same messages as in the picture that stands still there.
  const isAtRest = time === last.canvas.time;

  /** @type {SweptBox[]} */
  const taken = [];
  const candidates = [];
  for (const flight of inSight) {
    if (sky.isBusy && !canvas.options.pausedMessages?.usesSpot(canvas, flight)) continue;
    const before = first.measure(flight);
    const after = last.measure(flight);
    if (!before || !after) continue;
    const move = { from: before.box, to: after.box };
    const { motion } = after;
    const canKeepText = canShowText(canvas, before.motion, sky) && canShowText(last.canvas, motion, sky);
    const isLarge = !(before.motion.isSmall && motion.isSmall);
    if (canKeepText) candidates.push({ motion, move });
    // A yes or a no is an obstacle, because it cannot shrink to make room and the user is counting them.
    else if (isYesOrNo(flight.message) && isLarge && !isAtRest) taken.push(move);
  }

  const compare = isAtRest ? endingLast(canvas) : byPrecedence(canvas, inSight);
  /** @type {Set<Flight>} */
  const withRoom = new Set();
  for (const { motion, move } of candidates.sort((a, b) => compare(a.motion, b.motion))) {
    const meets = (/** @type {SweptBox} */ other) => collide(other, move, MARGIN * layout.unit);
    if (touches(move.from, first.staticTexts) || touches(move.to, last.staticTexts) || taken.some(meets)) continue;
    // On its route, a message steers around clients and names. To and from its spot, it goes straight.
    const goesStraight = canvas.options.pausedMessages?.usesSpot(canvas, motion.flight);
    if (goesStraight && last.staticTexts.some((box) => meets({ from: box, to: box }))) continue;
    taken.push(move);
    withRoom.add(motion.flight);
  }
  return withRoom;
}

/** The slices of one scene, each computed when a picture first needs it. */
class Slices {
  #canvas;
  /** Of a slice, on the clock of the animation. */
  #sliceLength;
  /** `MIN_HOLD_MS` in slices. */
  #minHoldSlices;
  /** @type {Map<number, SkySample>} */
  #samples = new Map();
  /** @type {Map<number, Set<Flight>>} */
  #withRoom = new Map();

  /** @param {Canvas} canvas at any time of the scene */
  constructor(canvas) {
    this.#canvas = canvas;
    const { speed } = canvas.animation;
    this.#sliceLength = Math.max(SLICE_MS, MIN_REAL_SLICE_MS * speed);
    this.#minHoldSlices = Math.ceil((MIN_HOLD_MS * speed) / this.#sliceLength);
  }

  /**
   * Whether these slices are also valid for another canvas, so that it can reuse them.
   *
   * @param {Canvas} canvas
   */
  isValidFor({ animation, options }) {
    const own = this.#canvas;
    return animation === own.animation && SKY_OPTIONS.every((name) => options[name] === own.options[name]);
  }

  /**
   * When a slice begins. The first one in which anything moves is number 0.
   *
   * @param {number} slice
   */
  #startOf(slice) {
    return motionStart(this.#canvas) + slice * this.#sliceLength;
  }

  /**
   * The sample at the start of a slice, computed on first use. Slices before or after the motion get the sample at its
   * start or its end.
   *
   * @param {number} slice
   */
  #sampleAt(slice) {
    let sample = this.#samples.get(slice);
    if (!sample) {
      const { animation, sceneLayout, options } = this.#canvas;
      const time = Math.min(this.#startOf(Math.max(0, slice)), toAnimationTime(animation, animation.duration));
      sample = new SkySample(new Canvas(animation, time, sceneLayout, options));
      this.#samples.set(slice, sample);
    }
    return sample;
  }

  /**
   * Whether a message has room for its text in a slice. The answer for all messages is computed on first use.
   *
   * @param {Flight} flight
   * @param {number} slice
   */
  #hasRoom(flight, slice) {
    let flights = this.#withRoom.get(slice);
    if (!flights) {
      flights = findFlightsWithRoom(this.#sampleAt(slice), this.#sampleAt(slice + 1));
      this.#withRoom.set(slice, flights);
    }
    return flights.has(flight);
  }

  /**
   * Whether a message has room in a slice, and has not lost its room within the last `MIN_HOLD_MS`. A text that has
   * just been hidden must not come back at once.
   *
   * @param {Flight} flight
   * @param {number} slice
   */
  #allowsText(flight, slice) {
    if (!this.#hasRoom(flight, slice)) return false;
    for (let earlier = slice - 1; earlier > slice - this.#minHoldSlices; earlier--) {
      if (this.#hasRoom(flight, earlier)) continue;
      // It had no room in that slice, which is a loss only if it had room just before. Before slice 0, it may have
      // stood still with its text.
      const stoodStill = flight.isInFlightAtStart || this.#canvas.options.frozenAt !== undefined;
      const hadRoom = (stoodStill && earlier === 0) || this.#hasRoom(flight, earlier - 1);
      if (hadRoom) return false;
    }
    return true;
  }

  /**
   * The interval around a time in which a message shows its text. The search stops `MIN_HOLD_MS` away on each side, and
   * an interval that is shorter than that does not count.
   *
   * @param {Flight} flight
   * @param {number} time
   * @returns {{ from: number, until: number } | undefined} undefined if it is a chip then
   */
  textInterval(flight, time) {
    const now = Math.floor((time - this.#startOf(0)) / this.#sliceLength);
    if (!this.#allowsText(flight, now)) return undefined;
    let first = now;
    while (now - first + 1 < this.#minHoldSlices && this.#allowsText(flight, first - 1)) first -= 1;
    let last = now;
    while (last - now + 1 < this.#minHoldSlices && this.#allowsText(flight, last + 1)) last += 1;
    if (last - first + 1 < this.#minHoldSlices) return undefined;
    return { from: this.#startOf(first), until: this.#startOf(last + 1) };
  }
}

/** The last ones for each layout. @type {WeakMap<object, Slices>} */
const cache = new WeakMap();

/**
 * The slices of a canvas's scene, from the cache if they are still valid.
 *
 * @param {Canvas} canvas
 */
function slicesOf(canvas) {
  const cached = cache.get(canvas.sceneLayout);
  if (cached?.isValidFor(canvas)) return cached;
  const slices = new Slices(canvas);
  cache.set(canvas.sceneLayout, slices);
  return slices;
}

/**
 * The scales at which a message may be drawn with its text now, the best first. The text grows at the start of its
 * interval, and shrinks at the end.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {number[]} none while it is a chip
 */
export function textScales(canvas, flight) {
  const { animation, time, options } = canvas;
  // Nothing flickers in a picture that stands still.
  const isAtRest = time <= motionStart(canvas) || time >= toAnimationTime(animation, animation.duration);
  if (isAtRest || options.isFreezeFrame || options.isStill) return [1];

  const span = slicesOf(canvas).textInterval(flight, time);
  if (!span) return [];
  // The text needs no animation of its own at takeoff and at the exit, where the whole message grows or shrinks anyway.
  const sinceOpening = span.from <= flight.appearsAt ? Infinity : time - span.from;
  const untilClosing = span.until >= goneAt(flight) ? Infinity : span.until - time;
  const size = lerp(CLOSED_SIZE, 1, clamp01(Math.min(sinceOpening, untilClosing) / OPENING_MS));
  return FALLBACK_SCALES.map((share) => share * size);
}
