// The marks of messages, around their own middle; see shapes.js.

import { ENTRY_CORNER, drawEntry, drawSnapshot, twoLineHeight } from './log-shapes.js';
import { BASELINE, fit, round, say, smallSize, textAt, textWidth } from './text.js';

/** @typedef {import('./frame.js').FrameMessage} FrameMessage */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */

// Lengths in units.
const PILL_TEXT = 3.6;
/** What a pill adds to the width and to the height of its text. */
const PILL_PADDING = 3;
const ENTRY_TEXT = 4;
/** What an entry or a snapshot adds to the width of its text. */
const BLOCK_PADDING = 2;

// Widths as multiples of the size of secondary text.
const MAX_PILL_WIDTH = 12;
const MAX_ENTRY_TEXT_WIDTH = 7;
const MIN_ENTRY_WIDTH = 3.8;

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
const blankBox = (className, rx) => [['rect', { class: className, x: -3.5, y: -2.5, width: 7, height: 5, rx }]];

/**
 * A message on its way. The first shape is its outline, from which callers read its size.
 *
 * @param {Pick<FrameMessage, 'kind' | 'text' | 'labels' | 'epoch'>} message
 * @param {Pen} pen
 * @param {{ isWordless?: boolean }} [how] for places that have no room for its text
 * @returns {Shape[]}
 */
export function drawMessage({ kind, text, labels = [text], epoch }, pen, { isWordless = false } = {}) {
  const isPlainOk = kind === 'answer' && (text === 'OK' || text === '');
  if (kind === 'yes' || isPlainOk) return YES;
  if (kind === 'no') return NO;
  if (kind === 'ping') return HEARTBEAT;
  if (kind === 'snapshot') return isWordless ? blankBox('stone', ENTRY_CORNER) : drawFlyingSnapshot(labels, pen);
  if (kind === 'entry') {
    return isWordless ? blankBox('entry-box', ENTRY_CORNER) : drawFlyingEntry(text ? labels : ['entry'], epoch, pen);
  }

  const style = kind === 'request' || kind === 'answer' ? 'client' : 'ask';
  if (isWordless) return blankBox(`${style}-pill`, 2.5);
  // A value that a client has read comes in quotes, which keep it from being translated. The picture omits them.
  const texts = labels.map((each) => say(pen, each).replaceAll('"', '') || '?');
  return drawPill(`${style}-pill`, `${style}-text`, texts, MAX_PILL_WIDTH * smallSize(pen), pen);
}

/**
 * @param {string[]} labels the wordings of the line below its name
 * @param {Pen} pen
 */
function drawFlyingSnapshot(labels, pen) {
  const small = smallSize(pen);
  const width = textWidth(say(pen, 'snapshot'), small) + BLOCK_PADDING;
  // Two lines and the cap.
  const height = 2.5 * small + 2.6;
  return centered(drawSnapshot([labels], width, height, pen), height);
}

/**
 * @param {string[]} labels the wordings of its command
 * @param {FrameMessage['epoch']} epoch
 * @param {Pen} pen
 */
function drawFlyingEntry(labels, epoch, pen) {
  const small = smallSize(pen);
  const { text, size } = fit(labels, ENTRY_TEXT, MAX_ENTRY_TEXT_WIDTH * small, pen);
  const width = Math.max(MIN_ENTRY_WIDTH * small, textWidth(text, size) + BLOCK_PADDING);
  const height = twoLineHeight(pen) + 1.2;
  return centered(drawEntry({ text, epoch }, width, height, pen), height);
}

/**
 * Moves the origin of the shapes of a log from their upper edge to their middle.
 *
 * @param {Shape[]} shapes
 * @param {number} height
 * @returns {Shape[]}
 */
const centered = (shapes, height) =>
  shapes.map(([tag, attributes, text]) => [tag, { ...attributes, y: round(Number(attributes.y) - height / 2) }, text]);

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
  const height = round(smallSize(pen) + PILL_PADDING);
  const rx = boxClass.endsWith('pill') ? height / 2 : 1;
  return [
    ['rect', { class: boxClass, x: -width / 2, y: -height / 2, width, height, rx }],
    textAt(textClass, text, 0, BASELINE * size, size),
  ];
}
