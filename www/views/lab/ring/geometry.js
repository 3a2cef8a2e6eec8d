// Where nodes, clients and routes are: nodes on a ring, clients outside of it.
//
// All lengths are in units of the SVG's view box. Its size depends on the viewport: wide, with clients at both sides;
// narrow, for a phone, with clients below; or large-text, which is wide with less free space.

/** @typedef {{ x: number, y: number }} Point */
/** @typedef {Point & { r: number, textWidth?: number }} Disc `textWidth` is free below the disc */
/** @typedef {Point & { width: number, height: number }} Box `x` and `y` are the center */
/** @typedef {Disc | Box} Place */
/** @typedef {{ from: Point, to: Point }} Route */

/**
 * @typedef {object} Viewport
 * @property {'wide' | 'large-text' | 'narrow'} name
 * @property {number} width
 * @property {number} height
 * @property {number} maxRadius of a node's disc
 * @property {number} gap between two discs, if there is room
 * @property {number} top the highest edge of a disc
 * @property {number} bottom the lowest edge of a disc
 * @property {number} maxOnCircle more nodes than this stand on an ellipse
 * @property {number} textHeight below a disc
 */

/**
 * @typedef {object} Layout
 * @property {Viewport} viewport
 * @property {number} radius of the discs
 * @property {boolean} isDense whether only one line of text fits below a disc
 * @property {Map<string, Disc>} nodes
 * @property {Map<string, Box>} clients
 * @property {boolean} hasShortClients whether only one line of text fits into a client's box
 */

/** From the edge of a disc to the outer edge of its timer arc. */
export const RIM_WIDTH = 12;

/** From the edge of a place to the end of a route. */
const ROUTE_GAP = 8;

/** @type {Record<'wide' | 'largeText' | 'narrow', Viewport>} */
export const VIEWPORTS = {
  wide: {
    name: 'wide',
    width: 1000,
    height: 800,
    maxRadius: 66,
    gap: 100,
    top: 52,
    bottom: 736,
    maxOnCircle: 9,
    textHeight: 52,
  },
  largeText: {
    name: 'large-text',
    width: 860,
    height: 700,
    maxRadius: 64,
    gap: 92,
    top: 52,
    bottom: 634,
    maxOnCircle: 9,
    textHeight: 52,
  },
  narrow: {
    name: 'narrow',
    width: 600,
    height: 640,
    maxRadius: 46,
    gap: 70,
    top: 44,
    bottom: 455,
    maxOnCircle: 6,
    textHeight: 30,
  },
};

/** The viewport for large text has no room for more nodes. */
export const MAX_LARGE_TEXT_NODES = 9;

/** A smaller element uses the narrow viewport, whose texts are larger; in CSS pixels. */
export const MIN_WIDE = { width: 500, height: 320 };

/** Between the clients and the edge of the view box, for the selection. */
const MARGIN = 12;

/** The width of the text below a disc. */
const TEXT_WIDTH = { min: 150, max: 280 };

/** Neighbors of different kinds are this much farther apart, as a share of the ordinary distance. */
const KIND_GAP = 0.6;

/**
 * @param {{ id: string, kind: string }[]} nodes
 * @param {string[]} clients
 * @param {Viewport} viewport
 * @returns {Layout}
 */
export function layoutRing(nodes, clients, viewport) {
  const isNarrow = viewport.name === 'narrow';
  const boxes = isNarrow ? clientRows(clients, viewport) : clientColumns(clients, viewport);
  const shares = ringShares(nodes);
  const smallestDistance = (/** @type {Point[]} */ points) =>
    Math.min(Infinity, ...points.slice(1).map((point, i) => distance(points[i], point)));
  // The radius depends on the ring, and the ring on the radius: so the first ring is an estimate.
  const estimate = smallestDistance(placeNodes(shares, viewport.maxRadius, viewport, boxes));
  const radius =
    nodes.length === 1
      ? viewport.maxRadius * 1.3
      : Math.min(viewport.maxRadius, Math.max((estimate - viewport.gap) / 2, 0.32 * estimate));
  const points = placeNodes(shares, radius, viewport, boxes);
  return {
    viewport,
    radius: round(radius),
    isDense: smallestDistance(points) - 2 * (radius + RIM_WIDTH) < 50,
    nodes: new Map(
      nodes.map(({ id }, i) => {
        const disc = { x: round(points[i].x), y: round(points[i].y), r: round(radius) };
        return [id, { ...disc, textWidth: textWidthBelow(disc, [...boxes.values()], viewport) }];
      }),
    ),
    clients: boxes,
    hasShortClients: isNarrow && clients.length > 3,
  };
}

/**
 * The largest ring that fits and does not touch the clients.
 *
 * @param {number[]} shares
 * @param {number} radius of the discs
 * @param {Viewport} viewport
 * @param {Map<string, Box>} boxes
 * @returns {Point[]}
 */
function placeNodes(shares, radius, viewport, boxes) {
  const center = ringCenter(viewport);
  if (shares.length === 1) return [center];
  const half = {
    x: viewport.width / 2 - RIM_WIDTH - 4 - radius,
    y: (viewport.bottom - viewport.top) / 2 - radius,
  };
  for (let scale = 1; ; scale -= 0.02) {
    const size = { x: half.x * scale, y: half.y };
    const isCircle = shares.length <= viewport.maxOnCircle;
    const points = isCircle ? pointsOnCircle(shares, size) : pointsOnEllipse(shares, size);
    const discs = points.map(({ x, y }) => ({ x: center.x + x, y: center.y + y, r: radius }));
    const isFree = discs.every((disc) => [...boxes.values()].every((box) => isClear(disc, box, viewport)));
    if (isFree || scale < 0.4) return discs;
  }
}

/**
 * @param {Viewport} viewport
 * @returns {Point}
 */
export function ringCenter(viewport) {
  return { x: viewport.width / 2, y: (viewport.top + viewport.bottom) / 2 };
}

/**
 * Points on the largest circle that fits. Five nodes leave free space at the bottom, which a larger circle can use.
 *
 * @param {number[]} shares
 * @param {Point} half half of the available width and height
 * @returns {Point[]}
 */
function pointsOnCircle(shares, half) {
  const points = pointsOnEllipse(shares, { x: 1, y: 1 });
  const widest = Math.max(...points.map(({ x }) => Math.abs(x)), 0.01);
  const lowest = Math.max(...points.map(({ y }) => y));
  const size = Math.min(half.x / widest, (2 * half.y) / (1 + lowest), half.y * 1.2);
  return points.map(({ x, y }) => ({ x: x * size, y: (y + (1 - lowest) / 2) * size }));
}

/**
 * Whether a disc and the text below it do not touch a box.
 *
 * @param {Disc} disc
 * @param {Box} box
 * @param {Viewport} viewport
 */
function isClear(disc, box, viewport) {
  const x = Math.max(Math.abs(disc.x - box.x) - box.width / 2, 0);
  const y = Math.max(Math.abs(disc.y - box.y) - box.height / 2, 0);
  const isDiscClear = Math.hypot(x, y) >= disc.r + RIM_WIDTH + 6;
  return isDiscClear && textWidthBelow(disc, [box], viewport) >= TEXT_WIDTH.min;
}

/**
 * @param {Disc} disc
 * @param {Box[]} boxes
 * @param {Viewport} viewport
 */
function textWidthBelow(disc, boxes, { textHeight }) {
  const top = disc.y + disc.r + RIM_WIDTH;
  const beside = boxes.filter((box) => Math.abs(top + textHeight / 2 - box.y) < (box.height + textHeight) / 2);
  const widths = beside.map((box) => round(2 * (Math.abs(disc.x - box.x) - box.width / 2 - 4)));
  return Math.min(TEXT_WIDTH.max, ...widths);
}

/**
 * The position of each node as a share of the way around the ring, clockwise from the top.
 *
 * @param {{ kind: string }[]} nodes
 */
function ringShares(nodes) {
  let next = 0;
  const positions = nodes.map(({ kind }, i) => {
    if (i > 0 && nodes[i - 1].kind !== kind) next += KIND_GAP;
    return next++;
  });
  const hasLastGap = nodes.length > 1 && nodes[0].kind !== nodes[nodes.length - 1].kind;
  const total = next + (hasLastGap ? KIND_GAP : 0);
  return positions.map((position) => position / total);
}

/**
 * The points at shares of the way around an ellipse. Equal shares have equal lengths, so neighbors are equally far
 * apart everywhere.
 *
 * @param {number[]} shares
 * @param {Point} radii
 * @returns {Point[]}
 */
function pointsOnEllipse(shares, radii) {
  const pieces = 720;
  const point = (/** @type {number} */ piece) => {
    const angle = (2 * Math.PI * piece) / pieces;
    return { x: radii.x * Math.sin(angle), y: -radii.y * Math.cos(angle) };
  };
  if (radii.x === radii.y) return shares.map((share) => point(share * pieces));
  const lengths = Array.from({ length: pieces }, (_, i) => distance(point(i), point(i + 1)));
  const total = lengths.reduce((a, b) => a + b, 0);
  return shares.map((share) => {
    const goal = share * total;
    let length = 0;
    for (let i = 0; i < pieces; i++) {
      if (length + lengths[i] >= goal) return point(i + (goal - length) / lengths[i]);
      length += lengths[i];
    }
    return point(0);
  });
}

/**
 * The clients left and right of the ring.
 *
 * @param {string[]} clients
 * @param {Viewport} viewport
 * @returns {Map<string, Box>}
 */
function clientColumns(clients, viewport) {
  const rows = Math.max(2, Math.ceil(clients.length / 2));
  // The corners have more room than the middle of a side, where the ring is wide.
  const width = rows === 2 ? 200 : 146;
  const first = 100;
  const step = (viewport.height - 2 * first) / (rows - 1);
  return new Map(
    clients.map((id, i) => {
      const x = i % 2 === 0 ? width / 2 + MARGIN : viewport.width - width / 2 - MARGIN;
      return [id, { x, y: round(first + step * Math.floor(i / 2)), width, height: 90 }];
    }),
  );
}

/**
 * The clients below the ring.
 *
 * @param {string[]} clients
 * @param {Viewport} viewport
 * @returns {Map<string, Box>}
 */
function clientRows(clients, viewport) {
  const columns = Math.max(1, Math.min(clients.length, 3));
  const rows = Math.ceil(clients.length / 3);
  const cell = { width: viewport.width / columns, height: 126 / Math.max(rows, 1) };
  const width = Math.min(cell.width - 8, 190);
  const height = Math.min(cell.height - 4, 92);
  const top = viewport.height - 128;
  return new Map(
    clients.map((id, i) => {
      const x = cell.width * ((i % 3) + 0.5);
      const y = top + cell.height * (Math.floor(i / 3) + 0.5);
      return [id, { x: round(x), y: round(y), width, height }];
    }),
  );
}

/**
 * The straight route from the edge of one place to the edge of another. It is shifted to the right, so that messages in
 * opposite directions do not meet.
 *
 * @param {Place} a
 * @param {Place} b
 * @param {number} shift
 * @returns {Route}
 */
export function routeBetween(a, b, shift) {
  const length = distance(a, b);
  if (length === 0) {
    const above = { x: a.x, y: a.y - edgeDistance(a, { x: 0, y: -1 }) };
    return { from: above, to: above };
  }
  const direction = { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
  const start = edgeDistance(a, direction);
  const end = edgeDistance(b, { x: -direction.x, y: -direction.y });
  const scale = Math.min(1, length / (start + end));
  const offset = { x: -direction.y * shift, y: direction.x * shift };
  return {
    from: { x: a.x + direction.x * start * scale + offset.x, y: a.y + direction.y * start * scale + offset.y },
    to: { x: b.x - direction.x * end * scale + offset.x, y: b.y - direction.y * end * scale + offset.y },
  };
}

/**
 * From the center of a place to the end of a route in this direction.
 *
 * @param {Place} place
 * @param {Point} direction of length 1
 */
function edgeDistance(place, direction) {
  if ('r' in place) return place.r + RIM_WIDTH + ROUTE_GAP;
  const x = direction.x === 0 ? Infinity : place.width / 2 / Math.abs(direction.x);
  const y = direction.y === 0 ? Infinity : place.height / 2 / Math.abs(direction.y);
  return Math.min(x, y) + ROUTE_GAP;
}

/**
 * Whether a box around a point touches a place.
 *
 * @param {Place} place
 * @param {Point} point
 * @param {Point} half of its width and height
 */
export function overlaps(place, point, half) {
  const x = Math.abs(point.x - place.x) - half.x;
  const y = Math.abs(point.y - place.y) - half.y;
  return 'r' in place
    ? Math.max(x, 0) ** 2 + Math.max(y, 0) ** 2 < place.r ** 2
    : x < place.width / 2 && y < place.height / 2;
}

/**
 * Shortens a route, so that a message touches none of these places at its ends. Between close neighbors, it gives way
 * towards the center.
 *
 * @param {Route} route
 * @param {Place[]} places
 * @param {Point} half of the width and height of the message
 * @param {Point} center
 * @returns {Route}
 */
export function clearRoute(route, places, half, center) {
  const pieces = 16;
  const middle = pointOnRoute(route, 0.5);
  for (let way = 0; way < 1; way += 0.1) {
    const point = (/** @type {number} */ piece) => {
      const { x, y } = pointOnRoute(route, piece / pieces);
      return { x: x + (center.x - middle.x) * way, y: y + (center.y - middle.y) * way };
    };
    const isTaken = (/** @type {number} */ piece) => places.some((place) => overlaps(place, point(piece), half));
    let first = 0;
    let last = pieces;
    while (first < pieces && isTaken(first)) first += 1;
    while (last > first && isTaken(last)) last -= 1;
    if (last - first >= pieces / 4) return { from: point(first), to: point(last) };
  }
  return route;
}

/**
 * @param {Route} route
 * @param {number} share
 * @returns {Point}
 */
export function pointOnRoute({ from, to }, share) {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/**
 * A curve between two places that bends towards the center of the ring. If the places are close, it bends more: then
 * the mark in its middle has room.
 *
 * @param {Place} a
 * @param {Place} b
 * @param {number} bend the distance between the curve's middle and the straight line
 * @param {Point} center
 * @returns {{ path: string, middle: Point, angle: number }} `angle` is in degrees
 */
export function curveBetween(a, b, bend, center) {
  const { from, to } = routeBetween(a, b, 0);
  const length = Math.max(distance(from, to), 1);
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const normal = { x: -(to.y - from.y) / length, y: (to.x - from.x) / length };
  const side = (center.x - middle.x) * normal.x + (center.y - middle.y) * normal.y < 0 ? -1 : 1;
  const height = side * (bend + Math.max(0, 0.5 * (150 - length)));
  const offset = (/** @type {number} */ by) => ({ x: middle.x + normal.x * by, y: middle.y + normal.y * by });
  return {
    path: `M${pathPoint(from)}Q${pathPoint(offset(2 * height))} ${pathPoint(to)}`,
    middle: { x: round(offset(height).x), y: round(offset(height).y) },
    angle: round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI),
  };
}

/**
 * An outline around points, with round corners.
 *
 * @param {Point[]} points
 * @param {number} padding
 */
export function outlinePath(points, padding) {
  const corners = convexHull(points);
  if (corners.length === 1) {
    const { x, y } = corners[0];
    const arc = `a${padding} ${padding} 0 1 1`;
    return `M${round(x - padding)} ${y}${arc} ${2 * padding} 0${arc} ${-2 * padding} 0Z`;
  }
  const arc = `A${padding} ${padding} 0 0 1 `;
  const sides = corners.map((a, i) => {
    const b = corners[(i + 1) % corners.length];
    const length = distance(a, b);
    // The corners are clockwise, so the outside is on the left.
    const out = { x: ((b.y - a.y) / length) * padding, y: (-(b.x - a.x) / length) * padding };
    return [pathPoint({ x: a.x + out.x, y: a.y + out.y }), pathPoint({ x: b.x + out.x, y: b.y + out.y })];
  });
  return `M${sides.map(([start, end]) => `${start}L${end}`).join(arc)}${arc}${sides[0][0]}Z`;
}

/**
 * The corners of the convex hull, clockwise on the screen.
 *
 * @param {Point[]} points
 * @returns {Point[]}
 */
export function convexHull(points) {
  const sorted = [...points].sort((a, b) => a.x - b.x || a.y - b.y);
  if (sorted.length < 3) return sorted;
  const halfHull = (/** @type {Point[]} */ list) => {
    /** @type {Point[]} */
    const corners = [];
    for (const point of list) {
      while (corners.length > 1 && turn(corners[corners.length - 2], corners[corners.length - 1], point) <= 0) {
        corners.pop();
      }
      corners.push(point);
    }
    return corners.slice(0, -1);
  };
  return [...halfHull(sorted), ...halfHull(sorted.reverse())];
}

/**
 * Positive if the way from a over b to c turns right on the screen.
 *
 * @param {Point} a
 * @param {Point} b
 * @param {Point} c
 */
const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

/**
 * @param {Point} a
 * @param {Point} b
 */
export const distance = (a, b) => Math.hypot(b.x - a.x, b.y - a.y);

/**
 * One digit is enough on the screen, and short attributes are faster.
 *
 * @param {number} number
 */
export const round = (number) => Math.round(number * 10) / 10;

/** @param {Point} point */
const pathPoint = ({ x, y }) => `${round(x)} ${round(y)}`;
