// The marks of messages, around their own middle; see shapes.js.

import { drawEntry, drawSnapshot, twoLines } from './log-shapes.js';
import { fit, round, say, smallSize, textAt, textWidth } from './text.js';

/** @typedef {import('./frame.js').FrameMessage} FrameMessage */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */

/** @type {Shape[]} */
const YES = [
  ['circle', { class: 'answer-disc', r: 3 }],
  ['path', { class: 'answer-mark', d: 'M-1.35 .1l1 1.15l1.9 -2.4' }],
];

/**
 * A message on its way. The first shape is its outline.
 *
 * @param {Pick<FrameMessage, 'kind' | 'text' | 'labels' | 'epoch'>} message
 * @param {Pen} pen
 * @param {boolean} [isWordless] where there is no room for its text
 * @returns {Shape[]}
 */
export function drawMessage({ kind, text, labels = [text], epoch }, pen, isWordless = false) {
  const small = smallSize(pen);
  if (kind === 'yes' || (kind === 'answer' && (text === 'OK' || text === ''))) return YES;
  if (kind === 'no') {
    return [
      ['circle', { class: 'answer-disc no', r: 3 }],
      ['path', { class: 'answer-mark no', d: 'M-1.1 -1.1l2.2 2.2m0 -2.2l-2.2 2.2' }],
    ];
  }
  if (kind === 'ping') return [['circle', { class: 'ping', r: 2 }]];
  const style = kind === 'request' || kind === 'answer' ? 'client' : 'ask';
  if (isWordless) {
    const name = kind === 'entry' ? 'entry-box' : kind === 'snapshot' ? 'stone' : `${style}-pill`;
    return [['rect', { class: name, x: -3.5, y: -2.5, width: 7, height: 5, rx: name.endsWith('pill') ? 2.5 : 0.9 }]];
  }
  if (kind === 'snapshot') {
    const width = textWidth(say(pen, 'snapshot'), small) + 2;
    const height = 2.5 * small + 2.6;
    return centered(drawSnapshot([labels], width, height, pen), height);
  }
  if (kind === 'entry') {
    const shown = fit(text ? labels : ['entry'], 4, 7 * small, pen);
    const width = Math.max(3.8 * small, textWidth(shown.text, shown.size) + 2);
    const height = twoLines(pen) + 1.2;
    return centered(drawEntry({ text: shown.text, epoch }, width, height, pen), height);
  }
  // What a client has read stands in quotes, and is not translated.
  const texts = labels.map((each) => say(pen, each).replaceAll('"', '') || '?');
  return drawPill(`${style}-pill`, `${style}-text`, texts, 12 * small, pen);
}

/**
 * @param {Shape[]} shapes
 * @param {number} height
 * @returns {Shape[]}
 */
const centered = (shapes, height) =>
  shapes.map(([tag, attributes, text]) => [tag, { ...attributes, y: round(Number(attributes.y) - height / 2) }, text]);

/**
 * A text in a box that is as wide as it needs to be.
 *
 * @param {string} boxClass
 * @param {string} textClass
 * @param {string[]} texts from long to short
 * @param {number} most its width at most
 * @param {Pen} pen
 * @returns {Shape[]} none if the text is optional and does not fit
 */
export function drawPill(boxClass, textClass, texts, most, pen) {
  const { text, size } = fit(texts, 3.6, most - 3, pen);
  const width = round(textWidth(text, size) + 3);
  const height = round(smallSize(pen) + 3);
  const box = { x: -width / 2, y: -height / 2, width, height, rx: boxClass.endsWith('pill') ? height / 2 : 1 };
  return text ? [['rect', { class: boxClass, ...box }], textAt(textClass, text, 0, 0.36 * size, size)] : [];
}
