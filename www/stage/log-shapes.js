// The marks of a log: entries and snapshots. Their origin is the middle of their upper edge; see shapes.js.

import { epochTexts, label, round, say, smallSize, textAt, textWidth } from './text.js';

/** @typedef {import('./frame.js').Entry} Entry */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */

const GAP = 0.45;
/** The text of an entry without a command. */
export const NO_OP = 'no-op';

/**
 * @param {number} width
 * @param {number} height
 */
const boxOf = (width, height) => ({
  ...{ x: round(-width / 2), y: GAP, rx: 0.9 },
  ...{ width: round(width), height: round(height - 2 * GAP) },
});

/**
 * The height of an entry with two lines.
 *
 * @param {Pick<Pen, 'min'>} pen
 */
export const twoLines = ({ min = 0 }) => Math.max(7.4, 2.3 * min + 1.2);

/**
 * What an entry says if an earlier one has the same request.
 *
 * @param {NonNullable<Entry['retry']>} retry
 * @param {Pen} pen
 */
const retryTexts = ({ isSkipped }, pen) =>
  [isSkipped ? 'retry, no effect' : 'retry, runs again', 'retry'].map((text) => say(pen, text));

/**
 * An entry of a log. It is solid once it is committed.
 *
 * @param {Pick<Entry, 'text' | 'labels' | 'isRefused' | 'retry'> & { epoch?: Entry['epoch'] }} entry
 * @param {number} width
 * @param {number} height
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawEntry({ text, labels = [text], epoch, isRefused, retry }, width, height, pen) {
  const { min = 0 } = pen;
  const box = boxOf(width, height);
  /** @type {Shape[]} */
  const shapes = [
    ['rect', { class: 'entry-back', ...box }],
    ['rect', { class: 'entry-box', ...box }],
  ];
  // The color tells the epoch of a retry, too.
  const terms = retry && !isRefused ? retryTexts(retry, pen) : epochTexts(epoch, pen);
  const refused = say(pen, 'refused');
  const room = width - 1.2;
  if (height >= twoLines(pen) && terms.length > 0) {
    const [size, small] = [Math.min(4.2, height * 0.46), Math.min(3, height * 0.34)].map((each) => Math.max(min, each));
    const details = isRefused ? [`${refused}, ${retry ? say(pen, 'retry') : terms[1]}`, refused, '✗'] : [...terms, ''];
    return [
      ...shapes,
      ...label('entry-text', labels, 0, height / 2 - 0.56 * small, size, room, pen),
      ...label(isRefused ? 'entry-text' : 'entry-epoch', details, 0, height / 2 + 0.54 * size, small, room, pen),
    ];
  }
  const texts = isRefused ? [`${labels[0]} ${refused}`, ...labels.map((each) => `✗ ${each}`)] : labels;
  const full = Math.max(min, Math.min(4, height * 0.62));
  // The epoch stands beside one of the two best wordings, if there is room.
  for (const wording of texts.slice(0, isRefused ? 1 : 2)) {
    for (const term of terms) {
      for (const size of [full, Math.max(min, Math.min(full, 3))]) {
        const small = Math.max(min, 0.75 * size);
        const half = (textWidth(wording, size) + textWidth(term, small) + 0.6) / 2;
        if (2 * half > room) continue;
        const y = height / 2 + 0.36 * size;
        return [
          ...shapes,
          textAt('entry-text start', wording, -half, y, size),
          textAt('entry-epoch end', term, half, y, small),
        ];
      }
    }
  }
  const marked = retry && !isRefused ? labels.map((each) => `↻${each}`) : texts;
  // Of an entry without a command, only the epoch matters.
  const alone = text === NO_OP && terms.length > 0 ? terms : marked;
  return [...shapes, ...label('entry-text', alone, 0, height / 2, full, room, pen)];
}

/**
 * A snapshot: a stone as high as the entries that it replaces, with a cap in the color of the last one.
 *
 * @param {string[][]} details the wordings of each line below its name, as far as there is room
 * @param {number} width
 * @param {number} height
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawSnapshot(details, width, height, pen) {
  const box = boxOf(width, height);
  const word = say(pen, 'snapshot');
  const step = 1.25 * smallSize(pen);
  const cap = height > step + 2 ? 1.1 : 0;
  const lines = [[word, `${word.slice(0, 4)}.`, word.charAt(0)], ...details].slice(
    0,
    Math.max(1, (box.height - cap) / step),
  );
  const top = cap + (height - cap - (lines.length - 1) * step) / 2;
  const size = Math.min(3.3, height * 0.62);
  /** @type {Shape[]} */
  const shapes = [['rect', { class: 'stone', ...box }]];
  if (cap) shapes.push(['rect', { class: 'stone-cap', ...box, height: cap, rx: 0.5 }]);
  lines.forEach((texts, i) =>
    shapes.push(...label(i ? 'stone-detail' : 'stone-text', texts, 0, top + i * step, i ? 3 : size, width - 1.2, pen)),
  );
  return shapes;
}
