// Paints the row with each node's commitIndex, and the texts that explain the logs and the rows below them: the labels
// of the rows, the legend for dashed and solid entries, and a note about stores that are behind. layout-footer.js says
// where they go.

import { commitWord } from '../../core/model/protocol-words.js';
import { commitIndexOf } from './knowledge.js';
import { middleOf } from './layout-footer.js';
import { LINE_HEIGHT, drawCommitIndex } from './log-shapes.js';
import {
  BASELINE,
  REGULAR_WIDTH,
  SMALL_TEXT,
  fit,
  label,
  round,
  smallFontSize,
  textAt,
  textWidth,
  wrapText,
} from './text.js';
import { textsOf } from './words.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').CommitWords} CommitWords */
/** @typedef {{ name: string, text: string, classes?: string }} LegendEntry `classes` are those of its sample, if any */

// Lengths as multiples of the size of the text.
const SAMPLE_WIDTH = 0.95;
const SAMPLE_HEIGHT = 0.8;
/** From the left edge of a sample to its word. */
const SAMPLE_INDENT = 1.25;
/** Between the columns and the labels beside them, and between two items of the legend. */
const WORD_GAP = 0.55;

/**
 * The size of the labels and of the legend, in units. Below the columns, there is room only for the smallest text.
 *
 * @param {Canvas} canvas
 */
const footerFontSize = ({ layout, pen }) => (layout.footer.isWide ? smallFontSize(pen) : layout.minFontSize);

/**
 * Paints each node's commitIndex below its log.
 *
 * @param {Canvas} canvas
 */
export function paintCommitIndexes(canvas) {
  const { layout, pen } = canvas;
  if (layout.footer.commitIndex.height === 0) return;

  const width = canvas.toUnits(layout.entryWidth);
  for (const node of canvas.nodes.values()) {
    const index = commitIndexOf(node);
    if (!index) continue;
    canvas.add({
      key: `commitIndex ${node.id}`,
      layer: 'statuses',
      classes: node.isUp && !node.isOutside ? '' : 'faded',
      standsFor: `node ${node.id}`,
      transform: canvas.transformAt(canvas.heads.get(node.id)?.x ?? 0, middleOf(layout.footer.commitIndex)),
      content: `${index.known} ${index.committedInLog} ${width}`,
      draw: () => drawCommitIndex(index, width, pen),
    });
  }
}

/**
 * Paints the labels of the footer's rows, the legend and the note, as far as the protocol has stores and commits.
 *
 * @param {Canvas} canvas
 * @param {{ hasNote: boolean }} room whether the line below the columns is free
 */
export function paintFooterText(canvas, { hasNote }) {
  const { frame, layout, pen } = canvas;
  const { commitWords } = frame;
  const nodes = [...canvas.nodes.values()];
  if (nodes.some(({ store }) => store)) paintRowLabel(canvas, 'store', textsOf(pen).store.name);
  if (!commitWords) return;

  const hasIndexes = layout.footer.commitIndex.height > 0 && nodes.some(({ commitIndex }) => commitIndex !== undefined);
  if (hasIndexes) paintRowLabel(canvas, 'commitIndex', commitWord(commitWords.index, pen.tag));
  const hasEntries = canvas.animation.entries.some(({ appearsAt }) => appearsAt <= canvas.time);
  const paintLegend = layout.footer.isWide ? paintLegendBeside : paintLegendBelow;
  if (hasEntries) paintLegend(canvas, legendEntries(canvas, commitWords));
  if (hasNote) paintNote(canvas, commitWords);
}

/**
 * Paints the label of a footer row. On a wide stage it is left of the row. On a narrow one, both labels share a line
 * between the two rows, each with an arrow toward its own.
 *
 * @param {Canvas} canvas
 * @param {'commitIndex' | 'store'} row
 * @param {string} name
 */
function paintRowLabel(canvas, row, name) {
  const { layout, pen } = canvas;
  const { footer, unit } = layout;
  const size = footerFontSize(canvas);
  const gap = WORD_GAP * size * unit;
  const key = `label ${row}`;
  if (footer.isWide) {
    const { text } = fit([name], size, canvas.toUnits(canvas.margin - gap) / REGULAR_WIDTH, pen);
    const transform = canvas.transformAt(canvas.margin - gap, middleOf(footer[row]));
    const draw = () => [textAt('label-word end', text, 0, BASELINE * size, size)];
    canvas.add({ key, layer: 'statuses', transform, content: `${text} beside`, draw });
    return;
  }

  if (footer.labels.height === 0) return;
  const isAbove = row === 'commitIndex';
  const text = isAbove ? `↑ ${name}` : `${name} ↓`;
  const width = round(textWidth(text, size));
  const height = round(LINE_HEIGHT * size);
  // Below few columns, the two labels must still keep apart.
  const fromEdge = Math.min(canvas.margin + (width * unit) / 2, (layout.width - width * unit) / 2 - gap);
  canvas.add({
    key,
    layer: 'statuses',
    transform: canvas.transformAt(isAbove ? fromEdge : layout.width - fromEdge, middleOf(footer.labels)),
    content: text,
    draw: () => [
      // A rectangle in the background color, since a wall may cross the label.
      ['rect', { class: 'sky', x: -width / 2, y: -height / 2, width, height }],
      textAt('label-word', text, 0, BASELINE * size, size),
    ],
  });
}

/**
 * The entries of the legend: uncommitted and committed. While a question hides which entries are committed, a notice
 * replaces them, since logs without a solid entry would otherwise say that nothing is committed.
 *
 * @param {Canvas} canvas
 * @param {CommitWords} words
 * @returns {LegendEntry[]} from top to bottom, like the entries of a log
 */
function legendEntries({ animation, pen }, { committed, uncommitted }) {
  if (animation.hidesVerdicts) return [{ name: 'hidden', text: textsOf(pen).commitsHidden }];
  return [
    { name: 'dashed', text: commitWord(uncommitted, pen.tag), classes: 'sample' },
    { name: 'solid', text: commitWord(committed, pen.tag), classes: 'sample committed' },
  ];
}

/**
 * Positions the entries of the legend right of the logs, stacked upward from the logs' lower edge.
 *
 * @param {Canvas} canvas
 * @param {LegendEntry[]} items
 * @returns {{ item: LegendEntry, lines: string[], corner: import('./curves.js').Point }[]} from bottom to top
 */
function placeLegendBeside(canvas, items) {
  const { width, logBottom, unit } = canvas.layout;
  const size = footerFontSize(canvas);
  const gap = WORD_GAP * size * unit;
  const room = canvas.toUnits(canvas.margin - gap) - SAMPLE_INDENT * size;
  let y = logBottom;
  return [...items].reverse().map((item) => {
    const lines = wrapText(item.text, size, room / REGULAR_WIDTH);
    y -= lines.length * LINE_HEIGHT * size * unit + gap;
    return { item, lines, corner: { x: width - canvas.margin + gap, y } };
  });
}

/**
 * @param {Canvas} canvas
 * @param {LegendEntry[]} items
 */
function paintLegendBeside(canvas, items) {
  for (const { item, lines, corner } of placeLegendBeside(canvas, items)) paintLegendEntry(canvas, item, lines, corner);
}

/**
 * The boxes that the legend covers beside the logs, extended to the right edge of the stage. None if it is not there.
 *
 * @param {Canvas} canvas
 * @returns {import('./boxes.js').Box[]}
 */
export function legendBoxes(canvas) {
  const { commitWords } = canvas.frame;
  const { width, logBottom, footer } = canvas.layout;
  if (!commitWords || !footer.isWide) return [];
  const places = placeLegendBeside(canvas, legendEntries(canvas, commitWords));
  // Each box is centered on the lower right corner of that area, so that its upper left quarter covers the entry.
  return places.map(({ corner: { x, y } }) => ({
    x: width,
    y: logBottom,
    halfWidth: width - x,
    halfHeight: logBottom - y,
  }));
}

/**
 * Paints the entries of the legend side by side, centered on their line below the columns, if they fit there.
 *
 * @param {Canvas} canvas
 * @param {LegendEntry[]} items
 */
function paintLegendBelow(canvas, items) {
  const { width, footer, unit, minFontSize } = canvas.layout;
  if (footer.legend.height === 0) return;

  const size = minFontSize * unit;
  const widths = items.map(({ text, classes }) => textWidth(text, size) + (classes ? SAMPLE_INDENT * size : 0));
  const total = widths.reduce((sum, each) => sum + each);
  if (total > width) return;

  const gap = Math.min(size, (width - total) / (items.length + 1));
  let x = (width - total - (items.length - 1) * gap) / 2;
  for (const [at, item] of items.entries()) {
    paintLegendEntry(canvas, item, [item.text], { x, y: middleOf(footer.legend) - (LINE_HEIGHT * size) / 2 });
    x += widths[at] + gap;
  }
}

/**
 * Paints one entry of the legend: its text, after a small sample box if it has `classes`.
 *
 * @param {Canvas} canvas
 * @param {LegendEntry} item
 * @param {string[]} lines of its text
 * @param {import('./curves.js').Point} corner the upper left one
 */
function paintLegendEntry(canvas, { name, classes }, lines, { x, y }) {
  // The whole mark is scaled to the size of the text, so that the dashes of a sample are visible on a small stage.
  const size = SMALL_TEXT;
  const indent = classes ? SAMPLE_INDENT * size : 0;
  const sample = {
    x: 0,
    y: round(((LINE_HEIGHT - SAMPLE_HEIGHT) * size) / 2),
    width: round(SAMPLE_WIDTH * size),
    height: round(SAMPLE_HEIGHT * size),
    rx: 0.6,
  };
  const baselineOf = (/** @type {number} */ line) => ((line + 0.5) * LINE_HEIGHT + BASELINE) * size;
  canvas.add({
    key: `key ${name}`,
    layer: 'statuses',
    classes,
    transform: canvas.transformAt(x, y, footerFontSize(canvas) / size),
    content: lines.join('\n'),
    draw() {
      const texts = lines.map((line, at) => textAt('label-word start', line, indent, baselineOf(at), size));
      return classes ? [['rect', { class: 'entry-box', ...sample }], ...texts] : texts;
    },
  });
}

/**
 * Whether a node that runs has yet to learn of a commit.
 *
 * @param {FrameNode} node
 */
function isBehind(node) {
  const index = commitIndexOf(node);
  return (
    node.isUp &&
    !node.isOutside &&
    node.store !== undefined &&
    index !== undefined &&
    index.known < index.committedInLog
  );
}

/**
 * Paints a note that explains why a store lacks a committed write, which would otherwise look like a loss of data. The
 * note is left out if all nodes have caught up by the end of the scene, since that is too soon to read it.
 *
 * @param {Canvas} canvas
 * @param {CommitWords} words
 */
function paintNote(canvas, { committed }) {
  const { animation, layout, pen } = canvas;
  const { note } = layout.footer;
  const nodesAtEnd = animation.frames[animation.frames.length - 1].value.nodes;
  if (note.height === 0 || ![...canvas.nodes.values()].some(isBehind) || !nodesAtEnd.some(isBehind)) return;

  const { long, short } = textsOf(pen).whyBehind;
  const texts = [long, short].map((message) => message({ committed: commitWord(committed, pen.tag) }));
  const place = { size: layout.minFontSize, width: canvas.toUnits(layout.width) };
  canvas.add({
    key: 'why behind',
    layer: 'statuses',
    transform: canvas.transformAt(layout.width / 2, middleOf(note)),
    content: `${texts} ${place.width}`,
    draw: () => label('label-word', [...texts, ''], place, pen),
  });
}
