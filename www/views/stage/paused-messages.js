// Arranges the messages while the user has paused. Each gets a spot, a position where it covers no other message, and a
// label with its sender and its receiver. Spots are preferably in the sky, the area above the nodes' heads.
//
// The routes lie too close together for that, so a spot can be off its route, and the path bends to reach it. Unlike
// the rest of the picture, this keeps state: a message keeps its spot while the user drops or delivers the others.

import { localName } from '../../core/model/names.js';
import { toAnimationTime } from './animation.js';
import { courseOf, isLostAtBarrier, sideOf } from './barriers.js';
import { boxAround, overlap } from './boxes.js';
import { Canvas } from './canvas.js';
import { bendThrough, easedProgress, endOf, lerpPoint, overpass, pointAt, startOf } from './curves.js';
import { isInFlight, progressOf } from './flight-progress.js';
import { rowY } from './layout.js';
import { paintClients } from './paint-clients.js';
import { legendBoxes } from './paint-footer.js';
import { tagSize } from './pointer-shapes.js';
import { headBoxes, restingPlaces } from './resting-places.js';
import { shapesOf } from './sky-shapes.js';
import { BASELINE, round, smallFontSize, textAt, textWidth } from './text.js';
import { cutBoxes } from './wires.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./barriers.js').Side} Side */
/** @typedef {import('./boxes.js').Box} Box */
/** @typedef {import('./curves.js').Curve} Curve */
/** @typedef {import('./curves.js').Point} Point */
/** @typedef {import('./text.js').Shape} Shape */

// Lengths in units.
/** Between two spots that are tried: usually, and in a crowd, where the search would stall the page. */
const GRID = 1.5;
const CROWD_GRID = 3;
/** Around each message. */
const MARGIN = 0.4;
/** The room for a role below its head, without the text itself. */
const ROLE_PADDING = 3.2;

/** A message keeps this share of its route from both ends, where its path would run flat through the heads. */
const END_SHARE = 0.3;
/** More messages than this would bury the cluster, so the others stay small. */
const MAX_SPOTS = 32;
/**
 * Up to this many messages that can arrive may cover logs in a small figure, so that the user can choose among them.
 */
const MAX_OVER_LOGS = 8;
/** The text of a count can be wider than its column: this many times its size. */
const COUNT_WIDTH = 10;
/** The height of an address, as a multiple of the size of its text. */
const ADDRESS_HEIGHT = 1.2;

/**
 * The shapes of a message with its address, such as `n1→n2`, below it.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {{ shapes: Shape[], box: Box }} the box is around both, measured from the middle of the message
 */
function drawWithAddress(canvas, { message }) {
  const { pen, nodes, layout } = canvas;
  const { unit, minFontSize: size } = layout;
  const nameOf = (/** @type {string} */ id) => localName(nodes.get(id)?.name ?? id, pen.tag);
  const address = `${nameOf(message.from)}→${nameOf(message.to)}`;
  const shapes = shapesOf(canvas, message, { isChip: false });
  const body = boxAround(shapes, { x: 0, y: 0 }, 1);
  const width = round(textWidth(address, size));
  const height = round(ADDRESS_HEIGHT * size);
  const y = round(body.halfHeight + MARGIN / 2);
  return {
    shapes: [
      ...shapes,
      ['rect', { class: 'sky address', x: -width / 2, y, width, height }],
      textAt('address', address, 0, y + height / 2 + BASELINE * size, size),
    ],
    box: {
      x: 0,
      y: (height / 2) * unit,
      halfWidth: (Math.max(body.halfWidth, width / 2) + MARGIN) * unit,
      halfHeight: (body.halfHeight + height / 2 + MARGIN) * unit,
    },
  };
}

/** @type {(box: Box, by: Point) => Box} */
const translateBox = ({ x, y, halfWidth, halfHeight }, by) => ({ x: x + by.x, y: y + by.y, halfWidth, halfHeight });

/**
 * Searches a grid for the free spot that is nearest to `wanted`. A spot below the heads has a penalty, so that it wins
 * only if the sky is full.
 *
 * @param {Canvas} canvas
 * @param {SpotRequest} item
 * @param {Point} wanted
 * @param {Box[]} taken
 * @returns {Point | undefined}
 */
function findSpot({ animation, layout: { unit, width, top, logBottom, headY } }, { box, side }, wanted, taken) {
  const step = (animation.isCrowded ? CROWD_GRID : GRID) * unit;
  const left = Math.max(0, side.left);
  const right = Math.min(width, side.right);
  let best;
  let lowestCost = Infinity;
  for (let y = top + box.halfHeight - box.y; y + box.y + box.halfHeight < logBottom; y += step) {
    const penalty = y > headY ? width : 0;
    if (Math.abs(y - wanted.y) + penalty >= lowestCost) continue;
    // A full sky has thousands of spots to try for each message, so each row skips the stretches that are taken.
    const row = { ...box, y: box.y + y, halfWidth: Infinity };
    const inRow = taken.filter((other) => overlap(other, row));
    let takenUpTo = 0;
    for (let x = left + box.halfWidth; x + box.halfWidth < right; x += step) {
      const isTooFar = Math.abs(x - wanted.x) + penalty >= lowestCost;
      if (isTooFar || x < takenUpTo) continue;
      const obstacle = findObstacle(translateBox(box, { x, y }), inRow);
      if (obstacle) {
        takenUpTo = obstacle.x + obstacle.halfWidth + box.halfWidth - box.x;
        continue;
      }
      const cost = Math.hypot(x - wanted.x, y - wanted.y) + penalty;
      if (cost >= lowestCost) continue;
      best = { x, y };
      lowestCost = cost;
    }
  }
  return best;
}

/** @type {(box: Box, taken: Box[]) => Box | undefined} */
const findObstacle = (box, taken) => taken.find((other) => overlap(other, box));

/**
 * The boxes that no message may cover: clients, cuts, heads, and the vote or copy counts that a delivery would change.
 *
 * @param {Canvas} canvas
 */
function obstaclesOf(canvas) {
  const { radius, statusHeight } = canvas.layout;
  const boxes = [...canvas.clientBoxes, ...headBoxes(canvas, { isWhole: true }), ...cutBoxes(canvas)];
  for (const [id, { x, y }] of canvas.heads) {
    if (canvas.nodes.get(id)?.counts.length)
      boxes.push({ x, y: y + radius, halfWidth: radius, halfHeight: statusHeight });
  }
  return boxes;
}

/**
 * Two boxes for each node: one around its role or its count, and one around its log.
 *
 * @param {Canvas} canvas
 * @returns {Box[]}
 */
function columnBoxes({ layout, pen, heads, nodes }) {
  const { unit, radius, statusHeight, configurationHeight, columnWidth, logBottom } = layout;
  const halfRoleHeight = ((ROLE_PADDING + smallFontSize(pen) + configurationHeight) * unit) / 2;
  const role = { halfWidth: columnWidth / 2, halfHeight: halfRoleHeight };
  const count = { halfWidth: (COUNT_WIDTH * smallFontSize(pen) * unit) / 2, halfHeight: statusHeight / 2 };
  return [...heads].flatMap(([id, { x, y }]) => {
    const { counts = [], last = 0 } = nodes.get(id) ?? {};
    const status = counts.length > 0 ? count : role;
    return [
      { x, y: y + radius + status.halfHeight, ...status },
      // This box is centered on the lower edge of the log, so its upper half covers the entries.
      { x, y: logBottom, halfWidth: columnWidth / 2, halfHeight: logBottom - rowY(layout, last) },
    ];
  });
}

/**
 * The boxes of the texts around the logs: the legend, the numbers of the rows, and the tag that counts an entry's
 * copies. No spot lies below the logs or right of the stage, so a box may be centered on one of those edges.
 *
 * @param {Canvas} canvas
 * @returns {Box[]}
 */
function boxesAroundLogs(canvas) {
  const { layout, pen, frame, margin } = canvas;
  const { unit, width, logBottom, numbersWidth, topRow } = layout;
  const numbers = {
    x: margin - numbersWidth / 2,
    y: logBottom,
    halfWidth: numbersWidth / 2,
    halfHeight: logBottom - rowY(layout, Math.ceil(topRow)),
  };
  // A tag stands on the row of its entry, above whichever columns leave it room.
  const halfHeight = tagSize('', smallFontSize(pen) * unit).height / 2;
  const tags = (frame.pointers ?? [])
    .filter(({ kind }) => kind === 'copies')
    .map(({ first = 0 }) => ({ x: width, y: rowY(layout, first) - halfHeight, halfWidth: width - margin, halfHeight }));
  return [...legendBoxes(canvas), numbers, ...tags];
}

/**
 * A message that needs a spot. `wanted` is where it stops on its route, and `span` is the width of that route.
 *
 * @typedef {{ id: string, box: Box, wanted: Point, span: number, side: Side, isBlocked: boolean }} SpotRequest
 */

/**
 * What the search needs to know to find a spot for a message: its size, its preferred position, and its side of the
 * walls.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @returns {SpotRequest | undefined} undefined if its route is not in sight
 */
function spotRequestOf(canvas, flight) {
  const course = courseOf(canvas, flight);
  if (!course) return undefined;
  const { route } = course;
  const { from, to } = flight.message;
  const isBlocked = course.blocked > 0;
  // A client's message waits on the side of its node, where it cannot seem to be stopped by a wall.
  const nodes = [from, to].filter((id) => canvas.heads.has(id));
  const side = nodes.length === 1 && !isBlocked ? sideOf(canvas, canvas.network.now.groups, nodes[0]) : course;
  // The spot should be near the place where the message is frozen, or where it will come to rest.
  const rest = canvas.options.isFreezeFrame ? undefined : restingPlaces(canvas).atEnd.get(flight);
  const { share } = rest ?? progressOf(canvas, flight);
  const wanted = pointAt(route, Math.max(END_SHARE, Math.min(share, 1 - END_SHARE)));
  const { box } = drawWithAddress(canvas, flight);
  return { id: flight.message.id, box, wanted, span: Math.abs(endOf(route).x - startOf(route).x), side, isBlocked };
}

/**
 * The path behind and ahead of a message that is off its route. That of a client still passes above the walls.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Curve} route
 * @param {Point} place
 */
function detourOf({ heads, network }, { message }, route, place) {
  const isBetweenNodes = heads.has(message.from) && heads.has(message.to);
  if (isBetweenNodes || network.now.groups.length === 1) return bendThrough(route, place);
  return [overpass(startOf(route), place), overpass(place, endOf(route))];
}

/** @type {(item: SpotRequest, spot: Point) => boolean} */
const isOnItsSide = ({ box, side }, { x }) => side.left + box.halfWidth <= x && x + box.halfWidth <= side.right;

/**
 * The canvas for the end of the current motion, or the same canvas if it is frozen. Spots that are chosen for it need
 * not change on the way there.
 *
 * @param {Canvas} canvas
 */
function canvasAtRest(canvas) {
  const { animation, sceneLayout, options } = canvas;
  if (options.isFreezeFrame) return canvas;
  const atRest = new Canvas(animation, toAnimationTime(animation, animation.duration), sceneLayout, options);
  atRest.clientBoxes = paintClients(atRest);
  return atRest;
}

export class PausedMessages {
  /** By the ID of the message. @type {Map<string, Point | undefined>} */
  #spots = new Map();
  /** The size of the picture and the order of its columns, for which the spots were chosen. */
  #arrangement = '';

  /**
   * Gives a spot to each message that stands still, or will at the end of this motion.
   *
   * @param {Canvas} shown with its clients painted
   */
  arrange(shown) {
    const canvas = canvasAtRest(shown);
    const { animation, layout, heads, options } = canvas;
    // The spots are no longer valid once the picture is resized or a column has moved.
    const arrangement = `${layout.width} ${layout.height} ${layout.top} ${[...heads.values()].map(({ x }) => x)}`;
    if (arrangement !== this.#arrangement) this.#spots.clear();
    this.#arrangement = arrangement;

    const staying = animation.flights.filter((flight) =>
      options.isFreezeFrame ? isInFlight(canvas, flight) : flight.isInFlightAtEnd,
    );
    const items = staying.slice(0, MAX_SPOTS).flatMap((flight) => spotRequestOf(canvas, flight) ?? []);
    // A short route has the fewest spots near it, so its message chooses first.
    items.sort((a, b) => a.span - b.span);
    // So many new messages hardly ever fit near their routes, and finding that out takes as long as packing them.
    const isNewCrowd = this.#spots.size === 0 && staying.length > MAX_SPOTS;
    const fitsInSky = !isNewCrowd && this.#place(canvas, items, { stopsAtOverflow: true });
    if (fitsInSky) return;

    // The sky overflows, so start over and pack the messages from its upper left corner. Blocked ones come last.
    for (const { id } of items) this.#spots.delete(id);
    const packed = [...items].sort((a, b) => Number(a.isBlocked) - Number(b.isBlocked) || a.wanted.x - b.wanted.x);
    this.#place(canvas, packed, { corner: { x: 0, y: layout.top } });
    // A narrow message may still fit into a gap, and must not wait for the next picture to find it. In a crowd, one
    // more message is not worth a third search.
    if (!animation.isCrowded) this.#place(canvas, items);
  }

  /**
   * Finds spots for the messages that have none, or one that is no longer free.
   *
   * @param {Canvas} canvas
   * @param {SpotRequest[]} items
   * @param {object} [how]
   * @param {Point} [how.corner] the point to pack them around, instead of keeping each near its route
   * @param {boolean} [how.stopsAtOverflow] for a caller that will start over then
   * @returns {boolean} whether all new spots are in the sky
   */
  #place(canvas, items, { corner, stopsAtOverflow = false } = {}) {
    const taken = obstaclesOf(canvas);
    const unplaced = [];
    for (const item of items) {
      const spot = this.#spots.get(item.id);
      const canStay = spot && isOnItsSide(item, spot) && !findObstacle(translateBox(item.box, spot), taken);
      if (canStay) taken.push(translateBox(item.box, spot));
      else unplaced.push(item);
    }

    let fitsInSky = true;
    const columns = [...columnBoxes(canvas), ...boxesAroundLogs(canvas)];
    // If only a few messages can still arrive, they may cover the columns rather than go without a spot.
    const areFew = items.filter(({ isBlocked }) => !isBlocked).length <= MAX_OVER_LOGS;
    // A search that fails is the slowest, so it is not repeated on a side that is full.
    const fullSides = new Set();
    for (const item of unplaced) {
      const side = `${item.side.left} ${item.side.right}`;
      const wanted = corner ?? item.wanted;
      let spot = fullSides.has(side) ? undefined : findSpot(canvas, item, wanted, [...taken, ...columns]);
      if (!spot && areFew && !item.isBlocked) spot = findSpot(canvas, item, wanted, taken);
      const isInSky = spot !== undefined && spot.y <= canvas.layout.headY;
      // A message that already lacked a spot is no reason to rearrange the others.
      if (!isInSky && !this.lacksSpot(item.id)) fitsInSky = false;
      if (!fitsInSky && stopsAtOverflow) break;
      this.#spots.set(item.id, spot);
      if (spot) taken.push(translateBox(item.box, spot));
      else fullSides.add(side);
    }
    return fitsInSky;
  }

  /**
   * Whether no spot was free for a message, which then stays on its route.
   *
   * @param {string} id
   */
  lacksSpot(id) {
    return this.#spots.has(id) && this.#spots.get(id) === undefined;
  }

  /**
   * Whether a message is on its spot, or on the way to or from that.
   *
   * @param {Canvas} canvas
   * @param {Flight} flight
   */
  usesSpot({ options }, { message, isInFlightAtStart, isInFlightAtEnd }) {
    return (
      this.#spots.get(message.id) !== undefined &&
      Boolean(options.isFreezeFrame || isInFlightAtStart || isInFlightAtEnd)
    );
  }

  /**
   * The shapes, the position and the bent path of a message that has a spot. While a step plays, a message that stays
   * in flight moves from its route to its spot, and one that ends moves from its spot back to its route.
   *
   * @param {Canvas} canvas
   * @param {Flight} flight
   * @param {Curve} route
   * @param {Point} onRoute where it would be without the pause
   * @returns {{ shapes: Shape[], box: Box, place: Point, detour: Curve[] } | undefined} `box` as in `drawWithAddress`
   */
  appearanceOf(canvas, flight, route, onRoute) {
    const { message, start, end, isInFlightAtEnd, isLost, isInFlightAtStart } = flight;
    const spot = this.#spots.get(message.id);
    if (!spot || !this.usesSpot(canvas, flight)) return undefined;
    const endsOnSpot = isInFlightAtEnd || (isLost && !isLostAtBarrier(canvas, flight));
    const staysOnSpot = canvas.options.isFreezeFrame || (isInFlightAtStart && endsOnSpot);
    const flown = easedProgress(canvas.time, start, Math.max(1, end - start));
    const place = staysOnSpot ? spot : lerpPoint(onRoute, spot, isInFlightAtEnd ? flown : 1 - flown);
    const { shapes, box } = drawWithAddress(canvas, flight);
    return { shapes, box, place, detour: detourOf(canvas, flight, route, place) };
  }
}
