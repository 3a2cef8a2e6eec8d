// The row with each node's commitIndex, and the words that explain the logs and the rows below them: the labels of the
// rows, the key, and a sentence about stores that are behind. layout-foot.js says where they stand.

import { commitIndexOf } from './knowledge.js';
import { middleOf } from './layout-foot.js';
import { LINE_HEIGHT, drawCommitIndex } from './log-shapes.js';
import {
  BASELINE,
  REGULAR_WIDTH,
  SMALL_TEXT,
  fit,
  label,
  round,
  say,
  sayWord,
  smallSize,
  textAt,
  textWidth,
  wrapText,
} from './text.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').CommitWords} CommitWords */
/** @typedef {{ name: string, text: string, classes?: string }} KeyItem `classes` are those of its sample, if any */

// Lengths as multiples of the size of the text.
const SAMPLE_WIDTH = 0.95;
const SAMPLE_HEIGHT = 0.8;
/** From the left edge of a sample to its word. */
const SAMPLE_INDENT = 1.25;
/** Between the columns and the words beside them, and between two items of the key. */
const WORD_GAP = 0.55;

/**
 * The size of the labels and of the key, in units. Below the columns, there is room only for the smallest text.
 *
 * @param {Canvas} canvas
 */
const wordSize = ({ layout, pen }) => (layout.foot.isWide ? smallSize(pen) : layout.minText);

/** @param {Canvas} canvas */
export function paintCommitIndexes(canvas) {
  const { layout, pen } = canvas;
  if (layout.foot.commitIndex.height === 0) return;

  const width = canvas.units(layout.blockWidth);
  for (const node of canvas.nodes.values()) {
    const index = commitIndexOf(node);
    if (!index) continue;
    canvas.add({
      key: `commitIndex ${node.id}`,
      layer: 'statuses',
      classes: node.isUp && !node.isOutside ? '' : 'faded',
      standsFor: `node ${node.id}`,
      transform: canvas.at(canvas.heads.get(node.id)?.x ?? 0, middleOf(layout.foot.commitIndex)),
      content: `${index.known} ${index.held} ${width}`,
      draw: () => drawCommitIndex(index, width, pen),
    });
  }
}

/**
 * @param {Canvas} canvas
 * @param {{ hasNote: boolean }} room whether the line below the columns is free
 */
export function paintFootWords(canvas, { hasNote }) {
  const { frame, layout, pen } = canvas;
  const { commitWords } = frame;
  const nodes = [...canvas.nodes.values()];
  if (nodes.some(({ store }) => store)) paintRowLabel(canvas, 'store', sayWord(pen, 'store'));
  if (!commitWords) return;

  const hasIndexes = layout.foot.commitIndex.height > 0 && nodes.some(({ commitIndex }) => commitIndex !== undefined);
  if (hasIndexes) paintRowLabel(canvas, 'commitIndex', say(pen, commitWords.index));
  const hasEntries = canvas.animation.entries.some(({ from }) => from <= canvas.time);
  if (hasEntries) (layout.foot.isWide ? paintKeyBeside : paintKeyBelow)(canvas, keyItems(canvas, commitWords));
  if (hasNote) paintNote(canvas, commitWords);
}

/**
 * @param {Canvas} canvas
 * @param {'commitIndex' | 'store'} row
 * @param {string} name
 */
function paintRowLabel(canvas, row, name) {
  const { layout, pen } = canvas;
  const { foot, u } = layout;
  const size = wordSize(canvas);
  const gap = WORD_GAP * size * u;
  const key = `label ${row}`;
  if (foot.isWide) {
    const { text } = fit([name], size, canvas.units(canvas.margin - gap) / REGULAR_WIDTH, pen);
    const transform = canvas.at(canvas.margin - gap, middleOf(foot[row]));
    const draw = () => [textAt('label-word end', text, 0, BASELINE * size, size)];
    canvas.add({ key, layer: 'statuses', transform, content: `${text} beside`, draw });
    return;
  }

  if (foot.labels.height === 0) return;
  const isAbove = row === 'commitIndex';
  const text = isAbove ? `↑ ${name}` : `${name} ↓`;
  const width = round(textWidth(text, size));
  const height = round(LINE_HEIGHT * size);
  // Below few columns, the two labels must still keep apart.
  const fromEdge = Math.min(canvas.margin + (width * u) / 2, (layout.width - width * u) / 2 - gap);
  canvas.add({
    key,
    layer: 'statuses',
    transform: canvas.at(isAbove ? fromEdge : layout.width - fromEdge, middleOf(foot.labels)),
    content: text,
    draw: () => [
      // A wall may be in its way.
      ['rect', { class: 'sky', x: -width / 2, y: -height / 2, width, height }],
      textAt('label-word', text, 0, BASELINE * size, size),
    ],
  });
}

/**
 * While verdicts are hidden, a note takes the place of the key, since logs without a solid entry would otherwise say
 * that nothing is committed.
 *
 * @param {Canvas} canvas
 * @param {CommitWords} words
 * @returns {KeyItem[]} from top to bottom, like the entries of a log
 */
function keyItems({ animation, pen }, { committed, uncommitted }) {
  if (animation.hidesVerdicts) return [{ name: 'hidden', text: say(pen, 'commits hidden') }];
  return [
    { name: 'dashed', text: say(pen, uncommitted), classes: 'sample' },
    { name: 'solid', text: say(pen, committed), classes: 'sample committed' },
  ];
}

/**
 * The key stands right of the logs, on their floor.
 *
 * @param {Canvas} canvas
 * @param {KeyItem[]} items
 * @returns {{ item: KeyItem, lines: string[], corner: import('./curves.js').Point }[]} from bottom to top
 */
function placeKeyBeside(canvas, items) {
  const { width, floor, u } = canvas.layout;
  const size = wordSize(canvas);
  const gap = WORD_GAP * size * u;
  const room = canvas.units(canvas.margin - gap) - SAMPLE_INDENT * size;
  let y = floor;
  return [...items].reverse().map((item) => {
    const lines = wrapText(item.text, size, room / REGULAR_WIDTH);
    y -= lines.length * LINE_HEIGHT * size * u + gap;
    return { item, lines, corner: { x: width - canvas.margin + gap, y } };
  });
}

/**
 * @param {Canvas} canvas
 * @param {KeyItem[]} items
 */
function paintKeyBeside(canvas, items) {
  for (const { item, lines, corner } of placeKeyBeside(canvas, items)) paintKeyItem(canvas, item, lines, corner);
}

/**
 * The room that the key takes beside the logs, if it stands there.
 *
 * @param {Canvas} canvas
 * @returns {import('./boxes.js').Box[]}
 */
export function keyBoxes(canvas) {
  const { commitWords } = canvas.frame;
  const { width, floor, foot } = canvas.layout;
  if (!commitWords || !foot.isWide) return [];
  const places = placeKeyBeside(canvas, keyItems(canvas, commitWords));
  return places.map(({ corner: { x, y } }) => ({ x: width, y: floor, halfWidth: width - x, halfHeight: floor - y }));
}

/**
 * @param {Canvas} canvas
 * @param {KeyItem[]} items
 */
function paintKeyBelow(canvas, items) {
  const { width, foot, u, minText } = canvas.layout;
  if (foot.key.height === 0) return;

  const size = minText * u;
  const widths = items.map(({ text, classes }) => textWidth(text, size) + (classes ? SAMPLE_INDENT * size : 0));
  const total = widths.reduce((sum, each) => sum + each);
  if (total > width) return;

  const gap = Math.min(size, (width - total) / (items.length + 1));
  let x = (width - total - (items.length - 1) * gap) / 2;
  for (const [at, item] of items.entries()) {
    paintKeyItem(canvas, item, [item.text], { x, y: middleOf(foot.key) - (LINE_HEIGHT * size) / 2 });
    x += widths[at] + gap;
  }
}

/**
 * @param {Canvas} canvas
 * @param {KeyItem} item
 * @param {string[]} lines of its text
 * @param {import('./curves.js').Point} corner the upper left one
 */
function paintKeyItem(canvas, { name, classes }, lines, { x, y }) {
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
    transform: canvas.at(x, y, wordSize(canvas) / size),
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
  return node.isUp && !node.isOutside && node.store !== undefined && index !== undefined && index.known < index.held;
}

/**
 * A store without a committed write looks like a loss of data, so a sentence explains it. A lag that is over when the
 * scene ends is too short for a sentence.
 *
 * @param {Canvas} canvas
 * @param {CommitWords} words
 */
function paintNote(canvas, { committed }) {
  const { animation, layout, pen } = canvas;
  const { note } = layout.foot;
  const nodesAtEnd = animation.frames[animation.frames.length - 1].value.nodes;
  if (note.height === 0 || ![...canvas.nodes.values()].some(isBehind) || !nodesAtEnd.some(isBehind)) return;

  const wordings = [
    'A server applies an entry to its store only after it learns that the entry is …',
    'Servers apply only what they know is …',
  ];
  const texts = wordings.map((wording) => `${say(pen, wording).replace('…', say(pen, committed))}.`);
  const place = { size: layout.minText, width: canvas.units(layout.width) };
  canvas.add({
    key: 'why behind',
    layer: 'statuses',
    transform: canvas.at(layout.width / 2, middleOf(note)),
    content: `${texts} ${place.width}`,
    draw: () => label('label-word', [...texts, ''], place, pen),
  });
}
