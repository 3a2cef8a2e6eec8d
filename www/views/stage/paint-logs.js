// The lower part of the picture: the columns, the ground, and the entries and snapshots of each log.

import { epochClass } from '../../core/model/epoch-colors.js';
import { clamp, ease, mix, progress } from './curves.js';
import { canyonOpenness, groundLevel, groundOutline } from './ground.js';
import { knowsCommit } from './knowledge.js';
import { rowY } from './layout.js';
import { NO_OP, drawEntry, drawSnapshot } from './log-shapes.js';
import { paintGroundWord, paintHiddenNote } from './paint-ground-words.js';
import { epochTexts, label, round, smallSize } from './text.js';
import { FALL_MS, FUSE_MS } from './timing.js';

/** @typedef {import('./log-changes.js').StoredEntry} StoredEntry */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */

/**
 * @typedef {object} Column
 * @property {number} x the center of its head
 * @property {number} y
 * @property {FrameNode} node
 * @property {StoredEntry[]} log what the node holds at any time of the scene, from the lowest visible row up
 * @property {number} level of the ground; see `groundLevel`
 * @property {number} group the number of its partition
 */

/** The size of the number of a row, in units, at most. */
const NUMBER_SIZE = 3.6;
/** A new entry leaves the head at this scale. */
const FALL_START_SCALE = 0.5;

// An entry that is overwritten is struck out, waits, and is then lifted above its log.
const STRIKE_MS = 250;
const LIFT_DELAY_MS = 450;
const LIFT_MS = 400;
/** The line is a little longer than the entry is wide. */
const STRIKE_LENGTH = 1.04;
/** A lifted entry is tilted by this many degrees, and has at most this share of the height of a row. */
const LIFTED_TILT = -5;
const LIFTED_HEIGHT = 0.8;

/**
 * @param {Canvas} canvas
 * @returns {string} the outline of the ground
 */
export function paintLogs(canvas) {
  const { layout } = canvas;
  const columns = columnsOf(canvas);
  for (const column of columns) paintColumn(canvas, column);

  columns.sort((a, b) => a.x - b.x);
  const highestLevel = Math.max(...columns.map(({ level }) => level));
  if (!layout.word.isBelow) {
    // The word needs ground behind it even if the last log lacks what is committed, so it gets a column of its own.
    const last = columns[columns.length - 1];
    columns.push({ ...last, x: last.x + layout.columnWidth, level: highestLevel });
  }
  const outline = groundOutline(layout, columns, canyonOpenness(canvas.network));
  canvas.add({
    key: 'ground',
    layer: 'ground',
    content: outline,
    draw: () => [['path', { class: 'ground', d: outline, 'stroke-width': round(0.6 * layout.u) }]],
  });
  paintRowNumbers(canvas, columns[0].level);
  if (canvas.animation.hidesVerdicts) paintHiddenNote(canvas);
  else paintGroundWord(canvas, highestLevel);
  return outline;
}

/**
 * @param {Canvas} canvas
 * @returns {Column[]} in the order of the nodes
 */
function columnsOf({ animation, time, layout, network, nodes, heads }) {
  // While the network heals, the canyons that close are those of the partitions before.
  const { groups } = network.now.groups.length > 1 ? network.now : network.before;
  const lowestRow = Math.floor(layout.firstRow);
  return [...nodes.values()].map((node) => {
    const log = animation.entries.filter((stored) => stored.node === node.id && stored.entry.index >= lowestRow);
    const { x = 0, y = 0 } = heads.get(node.id) ?? {};
    const group = groups.findIndex((ids) => ids.includes(node.id));
    return { x, y, node, log, group, level: groundLevel(log, lowestRow, time) };
  });
}

/**
 * A row fades while it sinks below the floor.
 *
 * @param {Canvas['layout']} layout
 * @param {number} index
 */
const rowOpacity = ({ firstRow }, index) => round(clamp(index - firstRow + 1));

/**
 * @param {Canvas} canvas
 * @param {number} level of the ground in the leftmost column, which is the ground behind the numbers
 */
function paintRowNumbers(canvas, level) {
  const { layout, pen } = canvas;
  const { rowHeight, firstRow, numbersX, topRow } = layout;
  const size = Math.min(NUMBER_SIZE, canvas.units(rowHeight * 0.8));
  const width = canvas.units(2 * numbersX);
  for (let index = Math.ceil(topRow); index > firstRow - 1; index--) {
    const isInGround = index <= level + 0.5;
    const className = isInGround ? 'row-number covered' : 'row-number';
    canvas.add({
      key: `row ${index}`,
      layer: 'ground',
      opacity: rowOpacity(layout, index),
      transform: canvas.at(numbersX, rowY(layout, index) + rowHeight / 2),
      content: `${size} ${width} ${className}`,
      draw: () => label(className, [String(index), ''], { size, width }, pen),
    });
  }
}

/**
 * The pale shaft of a node that is a member, and the log in it.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintColumn(canvas, column) {
  const { time, layout } = canvas;
  const { x, y, node, log } = column;
  const width = canvas.units(layout.shaftWidth);
  const height = canvas.units(layout.floor - y);
  if (!node.isOutside) {
    canvas.add({
      key: `column ${node.id}`,
      layer: 'columns',
      transform: canvas.at(x, y),
      content: `${width} ${height}`,
      draw: () => [['rect', { class: 'shaft', x: -width / 2, y: 0, width, height, rx: round(Math.min(5, width / 5)) }]],
    });
  }
  const marksBefore = canvas.marks.length;
  for (const stored of log) {
    const isVisible = stored.from <= time && time < stored.fusedAt + FUSE_MS;
    if (!isVisible) continue;
    if (stored.isSnapshot) paintSnapshot(canvas, column, stored);
    else if (stored.until <= time) paintOverwritten(canvas, column, stored);
    else paintEntry(canvas, column, stored);
  }
  paintIncoming(canvas, column);
  const looksEmpty = canvas.marks.length === marksBefore;
  if (looksEmpty && node.last > 0) paintLogEnd(canvas, column);
  paintNextIndex(canvas, column);
}

/**
 * An arrow in the leader's color, which points at the row that the leader will send to this node next.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintNextIndex(canvas, { x, node: { id, repair } }) {
  const { layout, nodes } = canvas;
  if (!repair || repair.next < layout.firstRow) return;
  canvas.add({
    key: `next ${repair.leader} ${id}`,
    layer: 'paths',
    classes: epochClass(nodes.get(repair.leader)?.epoch),
    transform: canvas.at(x - layout.blockWidth / 2, rowY(layout, repair.next) + layout.rowHeight / 2),
    content: '',
    draw: () => [['path', { class: 'next-index', d: 'M-2.8 -2.6L1.8 0L-2.8 2.6z' }]],
  });
}

/**
 * A log that ends below the rows would look empty, so it says which entries it has.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintLogEnd(canvas, { x, node: { id, last } }) {
  const { layout, pen } = canvas;
  const width = canvas.units(layout.blockWidth);
  const texts = [last > 1 ? `↓ 1–${last}` : '↓ 1', `↓${last}`];
  canvas.add({
    key: `end ${id}`,
    layer: 'entries',
    transform: canvas.at(x, layout.floor - layout.rowHeight / 2),
    content: `${last} ${width}`,
    draw: () => label('row-number', texts, { size: NUMBER_SIZE, width }, pen),
  });
}

/**
 * A snapshot of which only parts have arrived. It takes the visible rows that the node lacks.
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
  const width = canvas.units(layout.blockWidth);
  const height = canvas.units(rows * layout.rowHeight);
  canvas.add({
    key: `incoming ${node.id}`,
    layer: 'entries',
    classes: 'incoming',
    transform: canvas.at(x, rowY(layout, incoming.index)),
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
 * In a long or given log of epochs, an entry without a command shows only its epoch. Undefined for any other entry.
 *
 * @param {Canvas} canvas
 * @param {StoredEntry['entry']} entry
 */
const bareEntry = ({ layout, pen }, { text, epoch }) =>
  layout.isBare && text === NO_OP && epoch.text ? { text, labels: epochTexts(epoch, pen) } : undefined;

/**
 * The key of an entry's mark. It includes the time, because a log can lose an entry and get it again in one scene.
 *
 * @param {StoredEntry} stored
 */
const keyOf = ({ node, entry, from }) => `entry ${node} ${entry.index} ${entry.digest}${from > 0 ? ` ${from}` : ''}`;

/**
 * A snapshot is a stone that fades in over the entries that it replaces.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintSnapshot(canvas, { x, node }, stored) {
  const { time, layout, pen } = canvas;
  const { entry, from, until } = stored;
  if (until <= time) return;
  const top = rowY(layout, entry.index);
  const width = canvas.units(layout.blockWidth);
  const height = canvas.units(Math.max(layout.rowHeight, layout.floor - top));
  const details = [
    [entry.text, ''],
    [...epochTexts(entry.epoch, pen), ''],
  ];
  canvas.add({
    key: keyOf(stored),
    layer: 'entries',
    classes: classesOf(node, stored),
    opacity: round(progress(time, from, FUSE_MS) * rowOpacity(layout, entry.index)),
    transform: canvas.at(x, top),
    content: `${entry.text} ${width} ${height}`,
    draw: () => drawSnapshot(details, width, height, pen),
  });
}

/**
 * An entry falls out of the head into its row, and loses its dashes when the ground rises around it. It is filled once
 * its node knows of the commit. While the surface passes through it, it has two marks: the dashed one, and over that the
 * committed one, which is clipped to the ground.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintEntry(canvas, { x, y: headY, node, level }, stored) {
  const { time, layout } = canvas;
  const { entry, from, refusedAt } = stored;
  const { frozenAt = -Infinity } = canvas.options;
  const fall = from <= frozenAt ? 1 : clamp((time - from) / FALL_MS);
  // The square makes it accelerate, as under gravity.
  const y = mix(headY, rowY(layout, entry.index), fall * fall);
  const width = canvas.units(layout.blockWidth);
  const height = canvas.units(layout.rowHeight);
  const isRefused = refusedAt <= time;
  const bare = bareEntry(canvas, entry);
  /** @type {(key: string, classes: string) => void} */
  const addMark = (key, classes) =>
    canvas.add({
      key,
      classes,
      layer: 'entries',
      opacity: rowOpacity(layout, entry.index),
      transform: canvas.at(x, y, mix(FALL_START_SCALE, 1, fall)),
      content: `${entry.text} ${entry.epoch.text} ${width} ${height} ${isRefused} ${bare?.labels} ${entry.retry?.isSkipped}`,
      draw: () => drawEntry(bare ?? { ...entry, isRefused }, width, height, canvas.pen),
      thing: { kind: 'entry', id: node.id, index: entry.index },
    });

  const key = keyOf(stored);
  const classes = `${classesOf(node, stored)}${bare ? ' bare' : ''}${canvas.undecidedClass}`;
  const hasPartAboveGround = level < entry.index;
  const hasPartInGround = level > entry.index - 1;
  const isCommitted = stored.committedAt <= time;
  // The ground stops at a gap in the log, so a committed entry above the gap is solid without it.
  const isCommittedAboveGap = isCommitted && level < entry.index - 1;
  const isKnown = knowsCommit(node, entry.index);
  const committed = `${classes} committed${isKnown === false ? ' unaware' : ''}`;
  // Only a broken protocol lets a node's commitIndex cover an entry that is not committed.
  const uncommitted = isKnown && !isCommitted ? `${classes} believed` : classes;
  if (hasPartAboveGround) addMark(key, isCommittedAboveGap ? committed : uncommitted);
  if (hasPartInGround) addMark(`${key} committed`, hasPartAboveGround ? `${committed} rising` : committed);
}

/**
 * Where an overwritten entry comes to rest. Those of one log form a pile between the log and the head.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 * @returns {{ y: number, height: number, fits: boolean }} its upper edge and its height in pixels, and whether it stays
 *   below the texts under the head
 */
function placeInPile({ layout, pen, bandOwner }, { node, log }, stored) {
  const { u, rowHeight, headY, radius, statusHeight, minRow, firstRow } = layout;
  const surviving = log.filter(({ until }) => until === Infinity);
  const pile = log.filter(({ until, isSnapshot }) => until < Infinity && !isSnapshot);
  const finalIndex = Math.max(firstRow - 1, ...surviving.map(({ entry }) => entry.index));
  const bottom = rowY(layout, finalIndex) - 1.2 * u;
  // Without a count, only the role and the configuration stand below the head.
  const hasCount = node.counts.length > 0 || bandOwner !== undefined;
  const textHeight = hasCount ? statusHeight : (3.2 + smallSize(pen) + layout.configurationHeight) * u;
  const room = bottom - headY - radius - textHeight;
  const height = Math.max(minRow, Math.min(LIFTED_HEIGHT * rowHeight, room / pile.length));
  const lift = height * (pile.indexOf(stored) + 1);
  // A pile that fills its room exactly must fit in spite of rounding.
  return { y: bottom - lift, height, fits: lift <= room + 0.01 };
}

/**
 * Strikes an entry out, then lifts it between the log and the head. It stays in sight until the next scene if there is
 * room, and otherwise fades on its way up.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintOverwritten(canvas, column, stored) {
  const { time, layout, pen } = canvas;
  const { entry, until } = stored;
  // Both go from 0 to 1.
  const struck = clamp((time - until) / STRIKE_MS);
  const lifted = ease(clamp((time - until - LIFT_DELAY_MS) / LIFT_MS));
  const target = placeInPile(canvas, column, stored);
  const opacity = target.fits ? 1 : round(1 - lifted);
  if (opacity === 0) return;

  const y = mix(rowY(layout, entry.index), target.y, lifted);
  const width = canvas.units(layout.blockWidth);
  const height = canvas.units(lifted > 0 ? target.height : layout.rowHeight);
  const fullLine = width * STRIKE_LENGTH;
  const line = round(fullLine * struck);
  canvas.add({
    key: `${keyOf(stored)} overwritten`,
    layer: 'entries',
    classes: `entry overwritten ${epochClass(entry.epoch)}${canvas.undecidedClass}`,
    opacity,
    transform: `${canvas.at(column.x, y)} rotate(${round(LIFTED_TILT * lifted)})`,
    content: `${line} ${entry.text} ${width} ${height}`,
    draw: () => [
      ...drawEntry(bareEntry(canvas, entry) ?? entry, width, height, pen),
      ['path', { class: 'strike', d: `M${round(-fullLine / 2)} ${round(height / 2)}h${line}` }],
    ],
  });
}
