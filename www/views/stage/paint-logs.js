// Paints the lower part of the picture: each node's column, with the entries and snapshots of its log. Logs grow
// upward, with one row for each index.

import { epochClass } from '../../core/model/epoch-colors.js';
import { clamp01, ease, easedProgress, lerp } from './curves.js';
import { NO_OP } from './frame-words.js';
import { rowY } from './layout.js';
import { ENTRY_CORNER, PADDING, drawEntry, drawSnapshot, drawStruckEntry, minEntryWidth } from './log-shapes.js';
import { pointedIndex } from './pointers.js';
import { label, round, textWidth } from './text.js';
import { epochTexts } from './words.js';
import { COMMIT_MS, FALL_MS, MERGE_MS } from './timing.js';

/** @typedef {import('./log-changes.js').StoredEntry} StoredEntry */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */

/**
 * @typedef {object} Column
 * @property {number} x the center of its head
 * @property {number} y
 * @property {FrameNode} node
 * @property {StoredEntry[]} log what the node holds at any time of the scene, from the lowest visible row up
 */

/** The size of the number of a row, in units, at most. */
const NUMBER_SIZE = 3.6;
/** In units. */
const BACKDROP_CORNER = 1.6;
/** The arrow of a nextIndex, in units, if nothing is in its way. */
const ARROW_LENGTH = 4.6;
const HALF_ARROW_HEIGHT = 2.6;
/** A new entry leaves the head at this scale. */
const FALL_START_SCALE = 0.5;

// An entry flashes when it is committed: it swells by this share of its size, and a ring spreads this many units.
const COMMIT_SWELLING = 0.1;
const FLASH_REACH = 3.5;

// An entry that is overwritten is struck out. If it has a replacement, it then makes room for that in its row.
const STRIKE_MS = 250;
const MAKE_ROOM_MS = 300;
/** The share of the row that it keeps, unless its text needs more. */
const STRUCK_SHARE = 0.4;
/** In units: its width if its text has no room, and its distance from the replacement. */
const SLIVER_WIDTH = 2.4;
const STRUCK_GAP = 0.7;
/** Enough for the key of a command and the start of its value, as a multiple of the size of the smallest text. */
const SHORT_COMMAND = 6;

/**
 * Paints the column of each node with the visible part of its log, and the numbers of the rows.
 *
 * @param {Canvas} canvas
 */
export function paintLogs(canvas) {
  const { animation, layout, nodes, heads } = canvas;
  const lowestRow = Math.floor(layout.firstRow);
  for (const node of nodes.values()) {
    const log = animation.entries.filter((stored) => stored.node === node.id && stored.entry.index >= lowestRow);
    const { x = 0, y = 0 } = heads.get(node.id) ?? {};
    paintColumn(canvas, { x, y, node, log });
  }
  paintRowNumbers(canvas);
}

/**
 * The opacity of a row, which fades while it scrolls out at the bottom.
 *
 * @param {Canvas['layout']} layout
 * @param {number} index
 */
const rowOpacity = ({ firstRow }, index) => round(clamp01(index - firstRow + 1));

/**
 * Paints the log index of each visible row, left of the columns.
 *
 * @param {Canvas} canvas
 */
function paintRowNumbers(canvas) {
  const { layout, pen } = canvas;
  const { rowHeight, firstRow, numbersWidth, topRow } = layout;
  const size = Math.min(NUMBER_SIZE, canvas.toUnits(rowHeight * 0.8));
  const width = canvas.toUnits(numbersWidth);
  for (let index = Math.ceil(topRow); index > firstRow - 1; index--) {
    canvas.add({
      key: `row ${index}`,
      layer: 'statuses',
      opacity: rowOpacity(layout, index),
      transform: canvas.transformAt(canvas.margin - numbersWidth / 2, rowY(layout, index) + rowHeight / 2),
      content: `${size} ${width}`,
      draw: () => label('row-number', [String(index), ''], { size, width }, pen),
    });
  }
}

/**
 * Paints a node's log as it is now, on a pale backdrop if the node is a member of the cluster.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintColumn(canvas, column) {
  const { time, layout } = canvas;
  const { x, y, node, log } = column;
  const width = canvas.toUnits(layout.backdropWidth);
  const height = canvas.toUnits(layout.logBottom + layout.footer.commitIndex.height - y);
  if (!node.isOutside) {
    canvas.add({
      key: `column ${node.id}`,
      layer: 'columns',
      transform: canvas.transformAt(x, y),
      content: `${width} ${height}`,
      draw: () => [['rect', { class: 'shaft', x: -width / 2, y: 0, width, height, rx: BACKDROP_CORNER }]],
    });
  }
  const marksBefore = canvas.marks.length;
  for (const stored of log) {
    const isVisible = stored.appearsAt <= time && time < stored.mergedAt + MERGE_MS;
    if (!isVisible) continue;
    if (stored.isSnapshot) paintSnapshot(canvas, column, stored);
    else if (stored.overwrittenAt <= time) paintOverwritten(canvas, column, stored);
    else paintEntry(canvas, column, stored);
  }
  paintIncoming(canvas, column);
  const looksEmpty = canvas.marks.length === marksBefore;
  if (looksEmpty && node.last > 0) paintLogEnd(canvas, column);
  paintNextIndex(canvas, column);
}

/**
 * Paints an arrow in the leader's color at the row that the leader will send to this node next. It shows while the
 * scene highlights nextIndex, or while the leader repairs this log.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintNextIndex(canvas, { x, node: { id, repair } }) {
  const { layout, nodes } = canvas;
  const pointed = pointedIndex(canvas.frame, id);
  const arrow = pointed?.name === 'nextIndex' ? { leader: pointed.leader, next: pointed.index } : repair;
  if (!arrow || arrow.next < layout.firstRow) return;

  // The tip reaches only into the entry's padding, and the tail stops short of the next text on the left.
  const tip = PADDING / 2;
  const length = Math.min(ARROW_LENGTH, tip + roomLeftOfLog(canvas, x, arrow.next));
  const tail = round(tip - length);
  const d = `M${tail} ${-HALF_ARROW_HEIGHT}L${tip} 0L${tail} ${HALF_ARROW_HEIGHT}z`;
  canvas.add({
    key: `next ${arrow.leader} ${id}`,
    layer: 'paths',
    classes: epochClass(nodes.get(arrow.leader)?.epoch),
    transform: canvas.transformAt(x - layout.entryWidth / 2, rowY(layout, arrow.next) + layout.rowHeight / 2),
    content: d,
    draw: () => [['path', { class: 'next-index', d }]],
  });
}

/**
 * The free width left of an entry, in units: up to the text of the neighbor's entry, or to the number of the row.
 *
 * @param {Canvas} canvas
 * @param {number} x the center of the column
 * @param {number} index of the entry
 */
function roomLeftOfLog(canvas, x, index) {
  const { entryWidth, columnWidth, numbersWidth, minFontSize } = canvas.layout;
  const toNeighbor = canvas.toUnits(columnWidth - entryWidth) + PADDING / 2;
  const numberWidth = textWidth(String(index), Math.max(NUMBER_SIZE, minFontSize));
  const toNumber = canvas.toUnits(x - entryWidth / 2 - canvas.margin + numbersWidth / 2) - numberWidth / 2;
  return Math.max(0, Math.min(toNeighbor, toNumber));
}

/**
 * Paints a text such as `↓ 1–5` for a log whose entries have all scrolled out of sight, which would look empty.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintLogEnd(canvas, { x, node: { id, last } }) {
  const { layout, pen } = canvas;
  const width = canvas.toUnits(layout.entryWidth);
  const texts = [last > 1 ? `↓ 1–${last}` : '↓ 1', `↓${last}`];
  canvas.add({
    key: `end ${id}`,
    layer: 'entries',
    transform: canvas.transformAt(x, layout.logBottom - layout.rowHeight / 2),
    content: `${last} ${width}`,
    draw: () => label('row-number', texts, { size: NUMBER_SIZE, width }, pen),
  });
}

/**
 * Paints a snapshot that a node is still receiving, with its progress. It fills the visible rows that the node lacks.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintIncoming(canvas, { x, node }) {
  const { layout } = canvas;
  const { incoming, last } = node;
  if (!incoming) return;
  const rows = incoming.index - Math.max(last, layout.firstRow - 1);
  if (rows < 1) return;
  const details = [[`${incoming.percent}%`, '']];
  const width = canvas.toUnits(layout.entryWidth);
  const height = canvas.toUnits(rows * layout.rowHeight);
  canvas.add({
    key: `incoming ${node.id}`,
    layer: 'entries',
    classes: 'incoming',
    transform: canvas.transformAt(x, rowY(layout, incoming.index)),
    content: `${details} ${width},${height}`,
    draw: () => drawSnapshot(details, width, height, canvas.pen),
  });
}

/**
 * @param {FrameNode} node
 * @param {StoredEntry} stored
 */
const classesOf = ({ isUp, isOutside }, { entry }) =>
  `entry ${epochClass(entry.epoch)}${isUp && !isOutside ? '' : ' faded'}`;

/**
 * An entry without a command, labeled with only its epoch, if the layout asks for that. Otherwise undefined.
 *
 * @param {Canvas} canvas
 * @param {StoredEntry['entry']} entry
 */
const epochOnlyEntry = ({ layout, pen }, { text, epoch }) =>
  layout.showsOnlyEpochs && text === NO_OP && epoch.text ? { text, labels: epochTexts(epoch, pen) } : undefined;

/**
 * The key of an entry's mark. It includes the time, because a log can lose an entry and get it again in one scene.
 *
 * @param {StoredEntry} stored
 */
const keyOf = ({ node, entry, appearsAt }) =>
  `entry ${node} ${entry.index} ${entry.digest}${appearsAt > 0 ? ` ${appearsAt}` : ''}`;

/**
 * Paints a snapshot as one block, which fades in over the entries that it replaces.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintSnapshot(canvas, { x, node }, stored) {
  const { time, layout, pen } = canvas;
  const { entry, appearsAt, overwrittenAt } = stored;
  if (overwrittenAt <= time) return;
  const top = rowY(layout, entry.index);
  const width = canvas.toUnits(layout.entryWidth);
  const height = canvas.toUnits(Math.max(layout.rowHeight, layout.logBottom - top));
  const details = [
    [entry.text, ''],
    [...epochTexts(entry.epoch, pen), ''],
  ];
  canvas.add({
    key: keyOf(stored),
    layer: 'entries',
    classes: classesOf(node, stored),
    opacity: round(easedProgress(time, appearsAt, MERGE_MS) * rowOpacity(layout, entry.index)),
    transform: canvas.transformAt(x, top),
    content: `${entry.text} ${width} ${height}`,
    draw: () => drawSnapshot(details, width, height, pen),
  });
}

/**
 * The width in pixels that an overwritten (struck-out) entry keeps in the row that it shares with its replacement. It
 * stays legible if both texts fit. Otherwise it shrinks to a sliver, or to 0 in the narrowest columns.
 *
 * @param {Canvas} canvas
 * @param {StoredEntry} struck
 * @param {StoredEntry} replacement
 */
function widthBeside(canvas, struck, replacement) {
  const { pen } = canvas;
  const { entryWidth, unit } = canvas.layout;
  const minWidth = (/** @type {StoredEntry} */ { entry }) => minEntryWidth(epochOnlyEntry(canvas, entry) ?? entry, pen);
  const room = entryWidth / unit - STRUCK_GAP;
  const spare = room - minWidth(replacement);
  const legible = minWidth(struck);
  if (spare >= legible) return Math.min(spare, Math.max(STRUCK_SHARE * room, legible)) * unit;

  // A long command is cut off anyway, so it can spare a sliver if its beginning still fits.
  const isRoomy = room - SLIVER_WIDTH > SHORT_COMMAND * (pen.minFontSize ?? 0);
  return spare >= SLIVER_WIDTH || isRoomy ? SLIVER_WIDTH * unit : 0;
}

/**
 * Paints a log entry. A new one falls from the node's head into its row, beside the entry that it overwrites, if any.
 * It is dashed until it is committed, when it flashes and turns solid.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintEntry(canvas, column, stored) {
  const { time, layout } = canvas;
  const { entry, appearsAt, committedAt, refusedAt } = stored;
  const replaced = column.log
    .filter((other) => other.entry.index === entry.index && other.overwrittenAt <= appearsAt)
    .at(-1);
  const struckWidth = replaced ? widthBeside(canvas, replaced, stored) : 0;
  const pixels = layout.entryWidth - (struckWidth > 0 ? struckWidth + STRUCK_GAP * layout.unit : 0);
  const x = column.x + (layout.entryWidth - pixels) / 2;
  const fall = canvas.progress(appearsAt, FALL_MS);
  // The square makes it accelerate, as under gravity.
  const y = lerp(column.y, rowY(layout, entry.index), fall * fall);

  // An entry that is already committed when it arrives does not flash.
  const flash = committedAt > appearsAt ? canvas.progress(committedAt, COMMIT_MS) : 0;
  const isFlashing = flash > 0 && flash < 1;
  const swelling = isFlashing ? COMMIT_SWELLING * Math.sin(Math.PI * flash) : 0;

  const width = canvas.toUnits(pixels);
  const height = canvas.toUnits(layout.rowHeight);
  const isRefused = refusedAt <= time;
  const epochOnly = epochOnlyEntry(canvas, entry);
  const textAndSize = `${entry.text} ${entry.epoch.text} ${width} ${height}`;
  canvas.add({
    key: keyOf(stored),
    layer: 'entries',
    classes: `${classesOf(column.node, stored)}${committedAt <= time ? ' committed' : ''}${canvas.undecidedClass}`,
    opacity: rowOpacity(layout, entry.index),
    transform: canvas.transformAt(x, y - (swelling * layout.rowHeight) / 2, lerp(FALL_START_SCALE, 1, fall) + swelling),
    content: `${textAndSize} ${isRefused} ${epochOnly?.labels} ${entry.retry?.isSkipped}`,
    draw: () => drawEntry(epochOnly ?? { ...entry, isRefused }, width, height, canvas.pen),
    thing: { kind: 'entry', id: column.node.id, index: entry.index },
  });
  if (isFlashing) paintFlash(canvas, stored, { x, y, width, height }, flash);
}

/**
 * A ring that spreads from an entry and fades, so that a commit catches the eye from the back of a lecture hall.
 *
 * @param {Canvas} canvas
 * @param {StoredEntry} stored
 * @param {{ x: number, y: number, width: number, height: number }} place of the entry in pixels, and its size in units
 * @param {number} share of the flash that is over
 */
function paintFlash(canvas, stored, { x, y, width, height }, share) {
  const reach = round(FLASH_REACH * Math.sqrt(share));
  const box = {
    x: round(-width / 2 - reach),
    y: -reach,
    width: round(width + 2 * reach),
    height: round(height + 2 * reach),
    rx: round(ENTRY_CORNER + reach),
  };
  canvas.add({
    key: `flash ${keyOf(stored)}`,
    layer: 'columns',
    classes: epochClass(stored.entry.epoch),
    opacity: round((1 - share * share) * rowOpacity(canvas.layout, stored.entry.index)),
    transform: canvas.transformAt(x, y),
    content: `${width} ${height} ${reach}`,
    draw: () => [['rect', { class: 'flash', ...box }]],
  });
}

/**
 * Paints an overwritten entry, struck out. It stays in its row until the next scene, and narrows to the left if a
 * replacement arrives.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintOverwritten(canvas, { x, node, log }, stored) {
  const { time, layout, pen } = canvas;
  const { entry, overwrittenAt, committedAt } = stored;
  const successors = log.filter((other) => other.entry.index === entry.index && other.appearsAt >= overwrittenAt);
  // A row has room for only one struck entry, and a snapshot covers the whole row.
  const isDisplaced = successors.some((other) => other.overwrittenAt <= time) || entry.index < node.first;
  if (isDisplaced) return;

  const [replacement] = successors;
  let pixels = layout.entryWidth;
  if (replacement) {
    const madeRoom = ease(canvas.progress(Math.max(overwrittenAt, replacement.appearsAt - MAKE_ROOM_MS), MAKE_ROOM_MS));
    pixels = lerp(pixels, widthBeside(canvas, stored, replacement), madeRoom);
  }
  if (pixels === 0) return;

  const width = canvas.toUnits(pixels);
  const height = canvas.toUnits(layout.rowHeight);
  const struck = round(canvas.progress(overwrittenAt, STRIKE_MS));
  // Only a broken protocol overwrites a committed entry, which is then all the more worth seeing.
  const state = committedAt <= time ? ' committed' : canvas.undecidedClass;
  canvas.add({
    key: `${keyOf(stored)} overwritten`,
    layer: 'entries',
    classes: `entry overwritten ${epochClass(entry.epoch)}${state}`,
    opacity: rowOpacity(layout, entry.index),
    transform: canvas.transformAt(x - (layout.entryWidth - pixels) / 2, rowY(layout, entry.index)),
    content: `${struck} ${entry.text} ${width} ${height}`,
    draw: () => drawStruckEntry(epochOnlyEntry(canvas, entry) ?? entry, width, height, pen, struck),
  });
}
