// The SVG shapes of messages, centered on their origin and measured in layout units. A chip is a message without its
// text. A run is a series of consecutive log entries of one epoch, which share a box.

import { epochClass } from '../../core/model/epoch-colors.js';
import { ENTRY_CORNER, GAP, drawEntryText, drawSnapshot, twoLineHeight } from './log-shapes.js';
import { BASELINE, fit, round, smallFontSize, textAt, textWidth } from './text.js';
import { epochTexts, localWords, textsOf } from './words.js';

/** @typedef {import('./frame.js').FrameMessage} FrameMessage */
/** @typedef {import('./frame.js').Run} Run */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */

// Lengths in units.
const PILL_TEXT = 3.6;
/** What a pill adds to the width and to the height of its text. */
const PILL_PADDING = 3;
const ENTRY_TEXT = 4;
/** What an entry or a snapshot adds to the width of its text. */
const BLOCK_PADDING = 2;
/** The size of a message without its text. */
const BLANK_WIDTH = 7;
const BLANK_HEIGHT = 5;

// Widths as multiples of the size of secondary text.
const MAX_PILL_WIDTH = 12;
const MAX_ENTRY_TEXT_WIDTH = 7;
const MIN_ENTRY_WIDTH = 3.8;

/** A phone has room for this many runs of entries in one message: with their commands, and without. */
const MAX_LABELED_RUNS = 2;
const MAX_RUNS = 8;

/** A disc with a check mark. @type {Shape[]} */
const YES = [
  ['circle', { class: 'answer-disc', r: 3 }],
  ['path', { class: 'answer-mark', d: 'M-1.35 .1l1 1.15l1.9 -2.4' }],
];
/** A disc with a cross. @type {Shape[]} */
const NO = [
  ['circle', { class: 'answer-disc no', r: 3 }],
  ['path', { class: 'answer-mark no', d: 'M-1.1 -1.1l2.2 2.2m0 -2.2l-2.2 2.2' }],
];
/** @type {Shape[]} */
const HEARTBEAT = [['circle', { class: 'ping', r: 2 }]];

/**
 * A small box that stands for a message without its text.
 *
 * @param {string} className
 * @param {number} rx the radius of its corners
 * @returns {Shape[]}
 */
const blankBox = (className, rx) => [
  [
    'rect',
    { class: className, x: -BLANK_WIDTH / 2, y: -BLANK_HEIGHT / 2, width: BLANK_WIDTH, height: BLANK_HEIGHT, rx },
  ],
];

/** @param {Pick<FrameMessage, 'kind' | 'text'>} message */
export const isYesOrNo = ({ kind, text }) =>
  kind === 'yes' || kind === 'no' || (kind === 'answer' && (text === 'OK' || text === ''));

/**
 * Whether a message is drawn as a symbol, which never has a text.
 *
 * @param {Pick<FrameMessage, 'kind' | 'text'>} message
 */
export const isSymbol = (message) => message.kind === 'ping' || isYesOrNo(message);

/**
 * The shapes of a message of any kind. The first shape is its outline, from which callers read its size.
 *
 * @param {Pick<FrameMessage, 'kind' | 'text' | 'labels' | 'content' | 'phrase' | 'runs'>} message
 * @param {Pen} pen
 * @param {{ isChip?: boolean, isFlat?: boolean }} [options] `isFlat` puts an entry's text on one line
 * @returns {Shape[]}
 */
export function drawMessage(message, pen, { isChip = false, isFlat = false } = {}) {
  const { kind, text, runs } = message;
  if (isYesOrNo({ kind, text })) return kind === 'no' ? NO : YES;
  if (kind === 'ping') return HEARTBEAT;

  const { labels } = localWords(message, pen);
  if (kind === 'snapshot') return isChip ? blankBox('stone', ENTRY_CORNER) : drawFlyingSnapshot(labels, pen);
  if (kind === 'entry') {
    const withoutEpoch = { text, labels: text ? labels : [textsOf(pen).entry.any], count: 1 };
    return drawFlyingEntries(limitRuns(runs ?? [withoutEpoch]), pen, { isChip, isFlat });
  }

  const style = kind === 'request' || kind === 'answer' ? 'client' : 'ask';
  if (isChip) return blankBox(`${style}-pill`, 2.5);
  // A value that a client has read comes in quotes, which the picture omits.
  const texts = labels.map((each) => each.replaceAll('"', '') || '?');
  return drawPill(`${style}-pill`, `${style}-text`, texts, MAX_PILL_WIDTH * smallFontSize(pen), pen);
}

/**
 * A snapshot in flight: the same block as in a log, just large enough for two lines of text.
 *
 * @param {string[]} labels the wordings of the line below its name
 * @param {Pen} pen
 */
function drawFlyingSnapshot(labels, pen) {
  const small = smallFontSize(pen);
  const width = textWidth(textsOf(pen).snapshot.long, small) + BLOCK_PADDING;
  // Two lines and the cap.
  const height = 2.5 * small + 2.6;
  return shifted(drawSnapshot([labels], width, height, pen), 0, -height / 2);
}

/**
 * The text and the width of the box for a run: the command of a single entry, or else the number of entries.
 *
 * @param {Run} run
 * @param {Pen} pen
 * @param {{ isBrief: boolean, hasOneLine: boolean }} options `isBrief` shows only the number of entries, to leave room
 *   for other runs
 */
function measureRun(run, pen, { isBrief, hasOneLine }) {
  const { epoch, count } = run;
  const small = smallFontSize(pen);
  const shortEpoch = epochTexts(epoch, pen).at(-1) ?? '';
  if (isBrief) {
    const brief = `×${count}`;
    return { text: brief, width: Math.max(textWidth(brief, small), textWidth(shortEpoch, small)) + BLOCK_PADDING };
  }
  const maxWidth = MAX_ENTRY_TEXT_WIDTH * small;
  const wordings = localWords(run, pen).labels;
  const found =
    count > 1
      ? fit([textsOf(pen).entry.several({ count })], small, Infinity, pen)
      : fit(wordings, ENTRY_TEXT, maxWidth, pen);
  const epochWidth = hasOneLine && shortEpoch ? textWidth(` ${shortEpoch}`, small) + BLOCK_PADDING : 0;
  const width = Math.max(MIN_ENTRY_WIDTH * small, textWidth(found.text, found.size) + epochWidth + BLOCK_PADDING);
  return { text: found.text, width };
}

/**
 * Limits a message to `MAX_RUNS` boxes, by merging the newest runs into one that has no epoch.
 *
 * @param {Run[]} runs
 * @returns {Run[]}
 */
function limitRuns(runs) {
  if (runs.length <= MAX_RUNS) return runs;
  const count = runs.slice(MAX_RUNS - 1).reduce((sum, run) => sum + run.count, 0);
  return [...runs.slice(0, MAX_RUNS - 1), { text: '', count }];
}

/**
 * The height of an entry on two lines, with a gap above and below it.
 *
 * @param {Pen} pen
 */
export const flyingRowHeight = (pen) => twoLineHeight(pen) + 1.2;

/**
 * The entries of a message side by side, with one box for each run.
 *
 * @param {Run[]} runs
 * @param {Pen} pen
 * @param {{ isChip: boolean, isFlat: boolean }} options
 */
function drawFlyingEntries(runs, pen, { isChip, isFlat }) {
  // Several runs on one line would be too wide.
  const hasOneLine = isFlat && runs.length === 1;
  const rowHeight = hasOneLine ? smallFontSize(pen) + PILL_PADDING + 2 * GAP : flyingRowHeight(pen);
  const height = isChip ? BLANK_HEIGHT : round(rowHeight - 2 * GAP);
  /** @type {(className: string, left: number, width: number) => Shape} */
  const drawBox = (className, left, width) => [
    'rect',
    { class: className, x: round(left), y: -height / 2, width: round(width), height, rx: ENTRY_CORNER },
  ];

  const isBrief = runs.length > MAX_LABELED_RUNS;
  const blank = { text: '', width: runs.length > 1 ? BLANK_HEIGHT : BLANK_WIDTH };
  const boxes = runs.map((run) => (isChip ? blank : measureRun(run, pen, { isBrief, hasOneLine })));
  const totalWidth = boxes.reduce((sum, { width }) => sum + width, 0);

  let left = -totalWidth / 2;
  const shapes = [drawBox('entry-back', left, totalWidth)];
  for (const [at, { text, width }] of boxes.entries()) {
    const { epoch } = runs[at];
    shapes.push(drawBox(epoch ? `entry-box ${epochClass(epoch)}` : 'entry-box', left, width));
    if (!isChip) {
      const texts = drawEntryText({ text, epoch }, width, rowHeight, pen);
      shapes.push(...shifted(texts, left + width / 2, -rowHeight / 2));
    }
    left += width;
  }
  return shapes;
}

/**
 * Moves shapes that are positioned by `x` and `y`.
 *
 * @param {Shape[]} shapes
 * @param {number} dx
 * @param {number} dy
 * @returns {Shape[]}
 */
const shifted = (shapes, dx, dy) =>
  shapes.map(([tag, attributes, ...text]) => [
    tag,
    { ...attributes, x: round(Number(attributes.x) + dx), y: round(Number(attributes.y) + dy) },
    ...text,
  ]);

/**
 * A text in a box that is as wide as it needs to be.
 *
 * @param {string} boxClass if it ends in `pill`, the box has round ends
 * @param {string} textClass
 * @param {string[]} texts from long to short
 * @param {number} maxWidth
 * @param {Pen} pen
 * @returns {Shape[]} the box and the text, or nothing if the text is optional and does not fit
 */
export function drawPill(boxClass, textClass, texts, maxWidth, pen) {
  const { text, size } = fit(texts, PILL_TEXT, maxWidth - PILL_PADDING, pen);
  if (!text) return [];
  const width = round(textWidth(text, size) + PILL_PADDING);
  const height = round(smallFontSize(pen) + PILL_PADDING);
  const rx = boxClass.endsWith('pill') ? height / 2 : 1;
  return [
    ['rect', { class: boxClass, x: -width / 2, y: -height / 2, width, height, rx }],
    textAt(textClass, text, 0, BASELINE * size, size),
  ];
}
