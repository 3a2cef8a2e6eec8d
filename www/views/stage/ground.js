// The ground: what a majority has settled. It rises when an entry is committed, and parts in a canyon for a wall.

import { clamp, ease, mix, progress, roundedPath } from './curves.js';
import { rowY } from './layout.js';
import { APPEND_MS, CANYON_CLOSING_MS, CANYON_OPENING_MS, RISE_MS, SLIDE_MS } from './timing.js';

/** @typedef {import('./log-changes.js').StoredEntry} StoredEntry */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./curves.js').Point} Point */

/**
 * @typedef {object} GroundColumn
 * @property {number} x its center
 * @property {number} level see `groundLevel`
 * @property {number} group the number of its partition
 */

// Lengths in units.
/** How far a canyon cuts into the columns beside it. */
const CANYON_OVERLAP = 0.4;
/** How far a canyon reaches below the foot of its wall. */
const CANYON_BELOW_WALL = 0.5;
const CORNER_RADIUS = 1.2;

/** A canyon that is less open than this, or a step that is lower than this many rows, is too small to see. */
const MIN_OPENNESS = 0.01;
const MIN_STEP = 0.005;

/**
 * Up to which entry the ground reaches in the column of a node. A fraction means that it is rising.
 *
 * @param {StoredEntry[]} entries of this node
 * @param {number} firstRow
 * @param {number} time
 */
export function groundLevel(entries, firstRow, time) {
  let level = firstRow - 1;
  /** The index that `level` will have reached when it has stopped rising. */
  let target = firstRow - 1;
  const committed = entries.filter(
    ({ from, until, committedAt }) => Math.max(from, committedAt) <= time && time < until,
  );
  // What has been there longest comes first, so the ground stays where it is when a snapshot replaces entries.
  committed.sort((a, b) => a.entry.index - b.entry.index || Number(a.isSnapshot) - Number(b.isSnapshot));
  for (const { entry, from, committedAt, isSnapshot } of committed) {
    // The ground stops at a gap in the log. A snapshot leaves none, since it stands for all entries up to its index.
    const isAboveGap = entry.index > target + 1 && !isSnapshot;
    if (entry.index <= target || isAboveGap) continue;
    const risesAt = Math.max(committedAt, from + APPEND_MS);
    level += (entry.index - target) * progress(time, risesAt, RISE_MS);
    target = entry.index;
  }
  return level;
}

/**
 * The y of the ground's surface at a level.
 *
 * @param {Layout} layout
 * @param {number} level
 */
const surfaceY = (layout, level) => Math.min(layout.floor, rowY(layout, level));

/**
 * The four corners of the canyon between two neighbors in different partitions.
 *
 * @param {Layout} layout
 * @param {GroundColumn} left
 * @param {GroundColumn} right
 * @param {number} openness from 0 to 1
 * @returns {Point[]}
 */
function canyonCorners(layout, left, right, openness) {
  const { base, u, columnWidth } = layout;
  const leftRim = { x: left.x + columnWidth / 2 - CANYON_OVERLAP * u, y: surfaceY(layout, left.level) };
  const rightRim = { x: right.x - columnWidth / 2 + CANYON_OVERLAP * u, y: surfaceY(layout, right.level) };
  // The bottom sinks from the higher rim, so at first it can be above the lower one.
  const higherRimY = Math.min(leftRim.y, rightRim.y);
  const bottom = mix(higherRimY, base + CANYON_BELOW_WALL * u, openness);
  return [
    leftRim,
    { x: leftRim.x, y: Math.max(bottom, leftRim.y) },
    { x: rightRim.x, y: Math.max(bottom, rightRim.y) },
    rightRim,
  ];
}

/**
 * The two corners of the step between two neighbors. It lies just beside the log with the lower ground, so that a log
 * that is behind stands in a pit.
 *
 * @param {Layout} layout
 * @param {GroundColumn} left
 * @param {GroundColumn} right
 * @returns {Point[]}
 */
function stepCorners(layout, left, right) {
  const halfPit = layout.blockWidth / 2 + layout.u;
  const middle = (left.x + right.x) / 2;
  const x = left.level < right.level ? Math.min(left.x + halfPit, middle) : Math.max(right.x - halfPit, middle);
  return [
    { x, y: surfaceY(layout, left.level) },
    { x, y: surfaceY(layout, right.level) },
  ];
}

/**
 * The outline of the ground as an SVG path, from left to right.
 *
 * @param {Layout} layout
 * @param {GroundColumn[]} columns from left to right
 * @param {number} openness of the canyons, from 0 to 1
 */
export function groundOutline(layout, columns, openness) {
  const { width, height, floor, u } = layout;
  // The ground goes on beyond the picture on three sides, because a page may show more than the picture.
  const leftEnd = -width;
  const rightEnd = 2 * width;
  const bottom = Math.max(height + 20, floor + 12 * u);
  /** @type {Point[]} */
  const points = [
    { x: leftEnd, y: bottom },
    { x: leftEnd, y: surfaceY(layout, columns[0].level) },
  ];
  for (let i = 0; i + 1 < columns.length; i++) {
    const left = columns[i];
    const right = columns[i + 1];
    if (left.group !== right.group && openness > MIN_OPENNESS) {
      points.push(...canyonCorners(layout, left, right, openness));
    } else if (Math.abs(left.level - right.level) > MIN_STEP) {
      points.push(...stepCorners(layout, left, right));
    }
  }
  points.push({ x: rightEnd, y: surfaceY(layout, columns[columns.length - 1].level) }, { x: rightEnd, y: bottom });
  return roundedPath(points, CORNER_RADIUS * u);
}

/**
 * How far the canyons are open, from 0 to 1, while partitions form or heal.
 *
 * @param {{ now: { groups: string[][] }, before: { groups: string[][] }, since: number }} network its last change, and
 *   the milliseconds since then
 */
export function canyonOpenness({ now, before, since }) {
  const isSplit = now.groups.length > 1;
  const wasSplit = before.groups.length > 1;
  if (isSplit === wasSplit) return isSplit ? 1 : 0;
  if (isSplit) return ease(clamp((since - SLIDE_MS) / CANYON_OPENING_MS));
  return 1 - ease(clamp(since / CANYON_CLOSING_MS));
}
