// The lower part of the picture: the columns, the ground, and the entries and snapshots of each log.

import { epochClass } from '../model/epoch-colors.js';
import { FUSE, STRIKE } from './animation.js';
import { clamp, ease, mix, progress } from './curves.js';
import { canyonOpenness, groundLevel, groundOutline } from './ground.js';
import { rowY } from './layout.js';
import { NO_OP, drawEntry, drawSnapshot } from './log-shapes.js';
import { epochTexts, label, round, say, smallSize, textAt } from './text.js';

/** @typedef {import('./animation.js').StoredEntry} StoredEntry */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/**
 * `level` is that of the ground.
 *
 * @typedef {{ x: number, y: number, node: FrameNode, log: StoredEntry[], level: number, group: number }} Column
 */

/**
 * @param {Canvas} canvas
 * @returns {string} the outline of the ground
 */
export function paintLogs(canvas) {
  const { animation, time, layout } = canvas;
  const { since, now, before } = canvas.network;
  const groups = now.groups.length > 1 ? now.groups : before.groups;
  const lowest = Math.floor(layout.firstRow);
  const columns = [...canvas.nodes.values()].map((node) => {
    const log = animation.entries.filter((stored) => stored.node === node.id && stored.entry.index >= lowest);
    const { x = 0, y = 0 } = canvas.heads.get(node.id) ?? {};
    const group = groups.findIndex((ids) => ids.includes(node.id));
    return { x, y, node, log, group, level: groundLevel(log, lowest, time) };
  });
  for (const column of columns) paintColumn(canvas, column);
  columns.sort((a, b) => a.x - b.x);
  const level = Math.max(...columns.map((column) => column.level));
  const last = columns[columns.length - 1];
  // The word needs ground behind it, also if the last log lacks what is committed.
  const bank = layout.word.isBelow ? [] : [{ ...last, x: last.x + layout.columnWidth, level }];
  const outline = groundOutline(
    layout,
    [...columns, ...bank],
    canyonOpenness(now.groups.length > 1, before.groups.length > 1, since),
  );
  canvas.add({
    key: 'ground',
    layer: 'ground',
    content: outline,
    draw: () => [['path', { class: 'ground', d: outline, 'stroke-width': round(0.6 * layout.u) }]],
  });
  paintRowNumbers(canvas, columns);
  paintGroundWord(canvas, level);
  return outline;
}

/**
 * The ground says what it means, as soon as it holds an entry.
 *
 * @param {Canvas} canvas
 * @param {number} level its highest
 */
function paintGroundWord(canvas, level) {
  const { layout, pen } = canvas;
  const { word, floor, firstRow, rowHeight } = layout;
  const opacity = round(clamp(4 * (level - firstRow) + 1));
  if (opacity === 0) return;
  const y = word.isBelow ? floor + 0.95 * word.size : rowY(layout, level) + Math.min(rowHeight / 2, 1.3 * word.size);
  const text = say(pen, 'committed');
  const size = canvas.units(word.size);
  canvas.add({
    key: 'ground word',
    layer: 'ground',
    opacity,
    transform: canvas.at(word.x, y),
    content: `${text} ${size}`,
    draw: () => [textAt('ground-word', text, 0, 0.36 * size, size)],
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
 * @param {Column[]} columns from left to right
 */
function paintRowNumbers(canvas, columns) {
  const { layout, pen } = canvas;
  const { rowHeight, firstRow, numbersX, topRow } = layout;
  const size = Math.min(3.6, canvas.units(rowHeight * 0.8));
  const width = canvas.units(2 * numbersX);
  for (let index = Math.ceil(topRow); index > firstRow - 1; index--) {
    const name = index <= columns[0].level + 0.5 ? 'row-number covered' : 'row-number';
    canvas.add({
      key: `row ${index}`,
      layer: 'ground',
      opacity: rowOpacity(layout, index),
      transform: canvas.at(numbersX, rowY(layout, index) + rowHeight / 2),
      content: `${size} ${width} ${name}`,
      draw: () => label(name, [String(index), ''], 0, 0, size, width, pen),
    });
  }
}

/**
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
    if (stored.from > time || stored.fusedAt + FUSE <= time) continue;
    if (stored.isSnapshot) paintSnapshot(canvas, column, stored);
    else if (stored.until <= time) paintOverwritten(canvas, column, stored);
    else paintEntry(canvas, column, stored);
  }
  paintIncoming(canvas, column);
  if (canvas.marks.length === marksBefore && node.last > 0) paintLogEnd(canvas, column);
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
  canvas.add({
    key: `end ${id}`,
    layer: 'entries',
    transform: canvas.at(x, layout.floor - layout.rowHeight / 2),
    content: `${last} ${width}`,
    draw: () => label('row-number', [last > 1 ? `↓ 1–${last}` : '↓ 1', `↓${last}`], 0, 0, 3.6, width, pen),
  });
}

/**
 * A snapshot of which only parts have arrived.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 */
function paintIncoming(canvas, { x, node }) {
  const { layout } = canvas;
  const { incoming, last } = node;
  const rows = incoming ? incoming.index - Math.max(last, layout.firstRow - 1) : 0;
  if (!incoming || rows < 1) return;
  const details = [[`${incoming.percent}%`, '']];
  const size = /** @type {const} */ ([canvas.units(layout.blockWidth), canvas.units(rows * layout.rowHeight)]);
  canvas.add({
    key: `incoming ${node.id}`,
    layer: 'entries',
    classes: 'incoming',
    transform: canvas.at(x, rowY(layout, incoming.index)),
    content: `${details} ${size}`,
    draw: () => drawSnapshot(details, ...size, canvas.pen),
  });
}

/**
 * @param {FrameNode} node
 * @param {StoredEntry} stored
 */
const classesOf = ({ isUp, isOutside }, { entry }) =>
  `entry ${epochClass(entry.epoch)}${isUp && !isOutside ? '' : ' faded'}`;

/**
 * In a long log of epochs, an entry without a command shows only its epoch.
 *
 * @param {Canvas} canvas
 * @param {StoredEntry['entry']} entry
 */
const bareEntry = ({ layout, pen }, { text, epoch }) =>
  layout.isBare && text === NO_OP && epoch.text ? { text, labels: epochTexts(epoch, pen) } : undefined;

/** @param {StoredEntry} stored */
const keyOf = ({ node, entry, from }) => `entry ${node} ${entry.index} ${entry.digest}${from > 0 ? ` ${from}` : ''}`;

/**
 * The entries below it fuse into a stone.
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
  canvas.add({
    key: keyOf(stored),
    layer: 'entries',
    classes: classesOf(node, stored),
    opacity: round(progress(time, from, FUSE) * rowOpacity(layout, entry.index)),
    transform: canvas.at(x, top),
    content: `${entry.text} ${width} ${height}`,
    draw: () =>
      drawSnapshot(
        [
          [entry.text, ''],
          [...epochTexts(entry.epoch, pen), ''],
        ],
        width,
        height,
        pen,
      ),
  });
}

/**
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintEntry(canvas, { x, y, node, level }, stored) {
  const { time, layout } = canvas;
  const { entry, from, refusedAt } = stored;
  // It falls out of the head into its row.
  const fall = clamp((time - from) / 300);
  const width = canvas.units(layout.blockWidth);
  const height = canvas.units(layout.rowHeight);
  const isRefused = refusedAt <= time;
  const bare = bareEntry(canvas, entry);
  /** @type {(key: string, classes: string) => void} */
  const add = (key, classes) =>
    canvas.add({
      key,
      classes,
      layer: 'entries',
      opacity: rowOpacity(layout, entry.index),
      transform: canvas.at(x, mix(y, rowY(layout, entry.index), fall * fall), mix(0.5, 1, fall)),
      content: `${entry.text} ${entry.epoch.text} ${width} ${height} ${isRefused} ${bare?.labels} ${entry.retry?.isSkipped}`,
      draw: () => drawEntry(bare ?? { ...entry, isRefused }, width, height, canvas.pen),
      thing: { kind: 'entry', id: node.id, index: entry.index },
    });
  const key = keyOf(stored);
  const classes = `${classesOf(node, stored)}${bare ? ' bare' : ''}`;
  const isAbove = level < entry.index;
  // Above a gap in the log, an entry is solid without the ground.
  const isSolid = entry.isCommitted && level < entry.index - 1;
  if (isAbove) add(key, isSolid ? `${classes} committed` : classes);
  // The rising ground turns an entry solid.
  if (level > entry.index - 1) add(`${key} committed`, `${classes} committed${isAbove ? ' rising' : ''}`);
}

/**
 * Strikes an entry out, then lifts it between the log and the head. It stays in sight until the next scene, if there is
 * room.
 *
 * @param {Canvas} canvas
 * @param {Column} column
 * @param {StoredEntry} stored
 */
function paintOverwritten(canvas, { x, node, log }, stored) {
  const { time, layout, pen } = canvas;
  const { u, rowHeight, headY, radius, minRow, firstRow } = layout;
  const { entry, until } = stored;
  const gone = ease(clamp((time - until - 450) / (STRIKE - 350)));
  const last = Math.max(firstRow - 1, ...log.map((each) => (each.until === Infinity ? each.entry.index : 0)));
  const others = log.filter((each) => each.until < Infinity && !each.isSnapshot);
  const lowest = rowY(layout, last) - 1.2 * u;
  const isCounting = node.counts.length > 0 || canvas.bandOwner;
  const room = lowest - headY - radius - (isCounting ? layout.statusHeight : (3.2 + smallSize(pen)) * u);
  const step = Math.max(minRow, Math.min(0.8 * rowHeight, room / others.length));
  const lift = step * (others.indexOf(stored) + 1);
  const opacity = lift > room + 0.01 ? round(1 - gone) : 1;
  if (opacity === 0) return;
  const width = canvas.units(layout.blockWidth);
  const height = canvas.units(gone > 0 ? step : rowHeight);
  const line = round(width * 1.04 * clamp((time - until) / 250));
  canvas.add({
    key: `${keyOf(stored)} overwritten`,
    layer: 'entries',
    classes: `entry overwritten ${epochClass(entry.epoch)}`,
    opacity,
    transform: `${canvas.at(x, mix(rowY(layout, entry.index), lowest - lift, gone))} rotate(${round(-5 * gone)})`,
    content: `${line} ${entry.text} ${width} ${height}`,
    draw: () => [
      ...drawEntry(bareEntry(canvas, entry) ?? entry, width, height, pen),
      ['path', { class: 'strike', d: `M${round(-width * 0.52)} ${round(height / 2)}h${line}` }],
    ],
  });
}
