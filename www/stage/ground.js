// The ground: what a majority has settled. It rises when an entry is committed, and a canyon separates partitions.

import { DROP, RISE } from './animation.js';
import { clamp, ease, mix, progress, roundedPath } from './curves.js';
import { rowY } from './layout.js';

/** @typedef {import('./animation.js').StoredEntry} StoredEntry */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./curves.js').Point} Point */

/**
 * Up to which entry the ground reaches in the column of a node. A fraction means that it is rising.
 *
 * @param {StoredEntry[]} entries of this node
 * @param {number} firstRow
 * @param {number} time
 */
export function groundLevel(entries, firstRow, time) {
  let level = firstRow - 1;
  let reach = firstRow - 1;
  const present = entries.filter(({ from, until, committedAt }) => Math.max(from, committedAt) <= time && time < until);
  // What has been there longest comes first, so the ground stays where it is when a snapshot replaces entries.
  present.sort((a, b) => a.entry.index - b.entry.index || Number(a.isSnapshot) - Number(b.isSnapshot));
  for (const { entry, from, committedAt, isSnapshot } of present) {
    if (entry.index <= reach || (entry.index > reach + 1 && !isSnapshot)) continue;
    level += (entry.index - reach) * progress(time, Math.max(committedAt, from + DROP), RISE);
    reach = entry.index;
  }
  return level;
}

/**
 * The outline of the ground, from left to right.
 *
 * @param {Layout} layout
 * @param {{ x: number, level: number, group: number }[]} columns from left to right
 * @param {number} openness of the canyons, from 0 to 1
 */
export function groundOutline(layout, columns, openness) {
  const { width, height, floor, u, columnWidth, blockWidth } = layout;
  const y = (/** @type {number} */ level) => Math.min(floor, rowY(layout, level));
  // It goes on beyond the picture, which a page may show.
  const edge = width;
  const bottom = Math.max(height + 20, floor + 12 * u);
  /** @type {Point[]} */
  const points = [
    { x: -edge, y: bottom },
    { x: -edge, y: y(columns[0].level) },
  ];
  for (let i = 0; i + 1 < columns.length; i++) {
    const left = columns[i];
    const right = columns[i + 1];
    if (left.group !== right.group && openness > 0.01) {
      const slope = 1.5 * u * openness;
      const a = left.x + columnWidth / 2 - 0.4 * u;
      const b = right.x - columnWidth / 2 + 0.4 * u;
      const depth = mix(y(Math.max(left.level, right.level)), floor + 0.5 * u, Math.min(1, openness * 1.3));
      points.push(
        { x: a, y: y(left.level) },
        { x: a + slope, y: Math.max(depth, y(left.level)) },
        { x: b - slope, y: Math.max(depth, y(right.level)) },
        { x: b, y: y(right.level) },
      );
    } else if (Math.abs(left.level - right.level) > 0.005) {
      const isLeftLower = left.level < right.level;
      const half = blockWidth / 2 + u;
      const x = isLeftLower
        ? Math.min(left.x + half, (left.x + right.x) / 2)
        : Math.max(right.x - half, (left.x + right.x) / 2);
      points.push({ x, y: y(left.level) }, { x, y: y(right.level) });
    }
  }
  points.push({ x: width + edge, y: y(columns[columns.length - 1].level) }, { x: width + edge, y: bottom });
  return roundedPath(points, 1.2 * u);
}

/**
 * How deep canyons are while partitions form or heal.
 *
 * @param {boolean} isSplit
 * @param {boolean} wasSplit
 * @param {number} since milliseconds since the change
 */
export function canyonOpenness(isSplit, wasSplit, since) {
  if (since === Infinity) return isSplit ? 1 : 0;
  if (isSplit) return wasSplit ? 1 : ease(clamp((since - 900) / 800));
  return wasSplit ? 1 - ease(clamp(since / 700)) : 0;
}
