// Where things are on the stage, for a size in pixels.
//
// Each node is a column. Its head is in the sky, its log grows from the ground. `u` is the unit of length: about a
// hundredth of the height, or less if columns are narrow. The layout is the same for a whole scene, so that nothing
// jumps; only the rows of long logs scroll.

import { progress } from './curves.js';
import { NO_OP, twoLines } from './log-shapes.js';
import { smallSize, textWidth } from './text.js';

/**
 * @typedef {object} Layout
 * @property {number} width
 * @property {number} height
 * @property {boolean} isTall whether it is higher than wide, as on a phone
 * @property {number} u
 * @property {number} columnWidth
 * @property {number} blockWidth of an entry
 * @property {number} shaftWidth of the pale area behind a log
 * @property {number} radius of a head
 * @property {number} headY
 * @property {number} rowHeight
 * @property {number} floor the lower edge of the first row
 * @property {number} top where the sky begins, below the sentence
 * @property {number} rows how many are shown
 * @property {number} firstRow the index of the lowest entry that is shown; a fraction while that entry sinks out of
 *   sight
 * @property {number} canyonWidth
 * @property {number} statusHeight between a head and the highest row: the room for its role and its counts
 * @property {number} numbersX the middle of the numbers of the rows
 * @property {boolean} isBare whether the logs are long and mostly without commands, so that such an entry shows only
 *   its epoch
 * @property {{ size: number, x: number, isBelow: boolean }} word where the ground says what it means: beside the logs
 *   or below them
 * @property {number} minText the size of the smallest text, in units
 * @property {number} minRow the lowest row with a text that can be read
 */

/** From so many entries on, rows have one line of text. */
const MAX_HIGH_ROWS = 4;
/** So many rows are shown at most: the newest. */
const MAX_ROWS = 12;
const MAX_TALL_ROWS = 6;
/** No text is smaller, in pixels. The tenth is lost in rounding. */
const MIN_TEXT = 11.1;
/** The height of the sky in units: as it should be, and as it may be if the log needs the room. */
const SKY = 25;
const LOW_SKY = 19;
/** The height in units of all that stands above the logs, and of a row in a long log of epochs. */
const ABOVE_LOGS = 48;
const BARE_ROW = 5.5;
/** A log that cannot be seen whole anyway has rows of at least so many units, which the back of a hall can read. */
const LONG_LOG_ROW = 4.4;
/** With narrower columns, in units, the word on the ground leaves its room beside the logs to them. */
const MIN_COLUMN = 24;
/** Milliseconds in which the logs sink by one row. The new entry takes longer to fall into it. */
const SCROLL = 250;

/**
 * The size of the stage, with the room for the sentence above and for the buttons below.
 *
 * @typedef {{ width: number, height: number, top: number, bottom: number }} Room
 */

/**
 * @typedef {object} Content
 * @property {number} nodes
 * @property {number} lastEntry the highest index in the scene
 * @property {number} [overwritten] how many entries a log loses in the scene: they are shown above it
 * @property {number} [partitions] the highest number of partitions in the scene
 * @property {boolean} [isBare] whether most entries have no command, so that their epoch says all
 * @property {boolean} [isJoint] whether a node counts two majorities in the scene
 */

/**
 * The unit that the height allows, and the place of the word on the ground.
 *
 * @param {Room & Content} size
 * @param {boolean} isBare
 * @param {boolean} isTall
 */
function scaleOf({ width, height, top, bottom, nodes, lastEntry }, isBare, isTall) {
  const space = height - bottom - top;
  // Logs of epochs are there to be compared, so the heads shrink until all rows fit.
  const units = isBare ? ABOVE_LOGS + BARE_ROW * Math.min(lastEntry, MAX_ROWS) : 80;
  // A small figure gives up sky before it gives up the size of its words.
  const unit = isTall
    ? Math.min(width * 0.012, space / 84)
    : Math.max(space / units, Math.min(MIN_TEXT / 3, space / 66));
  const size = Math.max(MIN_TEXT, (isTall ? 3 : 2.5) * unit);
  const room = textWidth('committed', size) + 3 * unit;
  const isBelow = isTall || (width - 2 * room) / nodes < MIN_COLUMN * unit;
  return { unit, word: { size, isBelow, x: isBelow ? width / 2 : width - room / 2 }, wordMargin: isBelow ? 0 : room };
}

/**
 * @param {Room & Content} size
 * @returns {Layout}
 */
export function layoutStage(size) {
  const { width, height, top, bottom, nodes, lastEntry, overwritten = 0, partitions = 1, isJoint = false } = size;
  const isTall = height > width;
  const isBare = Boolean(size.isBare) && lastEntry > MAX_TALL_ROWS;
  const { unit, word, wordMargin } = scaleOf(size, isBare, isTall);
  const floor = height - bottom - (word.isBelow ? 1.7 * word.size : 0);
  const space = floor - top;
  const canyons = Math.max(0, partitions - 1);
  const canyonWidth = canyons === 0 ? 0 : Math.min((canyons > 1 ? 10.7 : 16) * unit, (width * 0.11) / canyons);
  const numbersWidth = Math.max(isTall ? width * 0.055 : 9 * unit, (0.66 * String(lastEntry).length + 0.3) * MIN_TEXT);
  const margin = Math.max(numbersWidth, wordMargin);
  const columnWidth = Math.min((width - 2 * margin - canyons * canyonWidth) / nodes, 40 * unit);
  const u = Math.min(unit, columnWidth / 16.4);
  const radius = Math.min(7.4 * u, columnWidth / 2 - 1.85 * u);
  const pen = { min: Math.max(2.2, MIN_TEXT / u) };
  const minRow = Math.max(1.15 * pen.min + 0.9, lastEntry > MAX_ROWS ? LONG_LOG_ROW : 0) * u;
  const statusHeight = (isJoint ? 9.6 + 3 * smallSize(pen) : 8 + 2 * smallSize(pen)) * u;
  const room = space - 2 * radius - statusHeight;
  const easy = room - SKY * u;
  const most = room - LOW_SKY * u;
  // Narrow columns need two lines for an entry, but a long log of epochs is better seen whole.
  const hasTwoLines = isTall && !isBare;
  const narrowRow = hasTwoLines ? (twoLines(pen) + 0.1) * u : 0;
  const maxRows = hasTwoLines ? Math.max(MAX_TALL_ROWS, Math.floor(easy / narrowRow)) : MAX_ROWS;
  const rows = Math.min(Math.max(lastEntry, 3), maxRows, MAX_ROWS, Math.max(2, Math.floor(most / minRow)));
  const best = Math.max(narrowRow, (rows <= MAX_HIGH_ROWS ? 10.6 : 7.6) * u);
  const rowHeight = Math.max(minRow, Math.min(best, Math.max(easy / rows, Math.min(5.5 * u, most / rows))));
  const lowest = floor - rows * rowHeight - statusHeight - radius;
  const ghosts = Math.max(0, Math.min(overwritten, 3) - 1) * rowHeight;
  const headY = Math.max(Math.min(lowest, top + SKY * u + radius), lowest - ghosts, top + 12 * u + radius);
  const blockWidth = Math.min(columnWidth - 1.8 * u, Math.max(columnWidth * 0.84, 18 * u), 27.5 * u);
  return {
    ...{ width, height, isTall, u, columnWidth, radius, rowHeight, floor, top, canyonWidth, blockWidth },
    ...{ rows, statusHeight, minRow, isBare, word, minText: pen.min },
    shaftWidth: Math.min(blockWidth + 2 * u, columnWidth - 0.7 * u),
    numbersX: margin - numbersWidth / 2,
    headY: Math.min(headY, top + (headY - top) * 0.9 + 4 * u),
    firstRow: Math.max(1, lastEntry - rows + 1),
  };
}

/**
 * The layout of a whole scene.
 *
 * @param {import('./frame.js').Frame[]} frames
 * @param {import('./animation.js').Animation} animation of these frames
 * @param {Room} room
 */
export function layoutScene(frames, { entries, network }, room) {
  /** How many entries each log loses. @type {Record<string, number>} */
  const overwritten = {};
  for (const { node, until } of entries) if (until < Infinity) overwritten[node] = (overwritten[node] ?? 0) + 1;
  return layoutStage({
    ...room,
    nodes: frames[frames.length - 1].nodes.length,
    lastEntry: Math.max(...frames.flatMap(({ nodes }) => nodes.map(({ last }) => last))),
    overwritten: Math.max(0, ...Object.values(overwritten)),
    isBare: 2 * entries.filter(({ entry }) => entry.text === NO_OP).length > entries.length,
    isJoint: frames.some(({ nodes }) => nodes.some(({ counts }) => counts.length > 1)),
    partitions: Math.max(...network.map(({ value }) => value.groups.length)),
  });
}

/**
 * The layout at a time. The rows follow the longest log, since a scene can add more entries than there are rows.
 *
 * @param {Layout} layout of the scene
 * @param {import('./animation.js').Animation} animation
 * @param {number} time
 * @returns {Layout & { topRow: number }} with the highest index so far, which is a fraction while that entry arrives
 */
export function scrollRows(layout, { entries }, time) {
  const tops = entries.map(({ entry, from }) => (from <= time ? entry.index - 1 + progress(time, from, SCROLL) : 0));
  const topRow = Math.max(0, ...tops);
  return { ...layout, topRow, firstRow: Math.max(1, topRow - layout.rows + 1) };
}

/**
 * The upper edge of the row of an entry.
 *
 * @param {Layout} layout
 * @param {number} index
 */
export const rowY = ({ floor, rowHeight, firstRow }, index) => floor - rowHeight * (index - firstRow + 1);

/**
 * The center of each column. The nodes of a partition stand together, and a canyon separates the partitions.
 *
 * @param {Layout} layout
 * @param {string[][]} groups
 * @returns {Map<string, number>}
 */
export function columnCenters({ width, columnWidth, canyonWidth }, groups) {
  const count = groups.flat().length;
  const total = count * columnWidth + (groups.length - 1) * canyonWidth;
  let x = (width - total) / 2 + columnWidth / 2;
  /** @type {Map<string, number>} */
  const centers = new Map();
  for (const group of groups) {
    for (const id of group) {
      centers.set(id, x);
      x += columnWidth;
    }
    x += canyonWidth;
  }
  return centers;
}
