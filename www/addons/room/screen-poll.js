// The answers to a question about nodes, as bars above the nodes.

import { fitSize, round, smallFontSize, textAt, textWidth } from '../../views/stage/text.js';

/** @typedef {import('./protocol.js').Poll} Poll */
/**
 * `share` is 1 for the most frequent answer.
 *
 * @typedef {{ id: string, count: number, share: number, isRight: boolean }} Bar
 */

/** The size of the number above a bar, in the units of the stage. */
const COUNT_SIZE = 5.4;

/**
 * @param {string[]} choices
 * @param {number[] | undefined} counts
 * @param {Poll['graded']} [graded] once the answer may be seen
 * @returns {Bar[]}
 */
export function barsOf(choices, counts, graded) {
  const most = Math.max(1, ...(counts ?? []));
  const isRight = (/** @type {number} */ at) => graded?.choices[at]?.is_right ?? false;
  return counts?.map((count, at) => ({ id: choices[at], count, share: count / most, isRight: isRight(at) })) ?? [];
}

/**
 * The `paintMore` of a look.
 *
 * @param {Bar[]} bars
 * @param {string} ofYou
 * @returns {(canvas: import('../../views/stage/canvas.js').Canvas) => void}
 */
export const paintBars = (bars, ofYou) => (canvas) => {
  const { unit, radius, headY, columnWidth } = canvas.layout;
  // All bars begin above the place of a crown, so that they can be compared, and stay there when a node wins.
  const base = headY - radius - 9 * unit;
  const room = canvas.toUnits(base) - COUNT_SIZE - 2;
  const width = canvas.toUnits(columnWidth);
  const half = round(Math.min(5.5, width / 3.4));
  const small = smallFontSize(canvas.pen);
  const labelOf = (/** @type {Bar} */ { count, isRight }) => `${isRight ? '✓' : ''}${count}`;
  const size = Math.min(...bars.map((bar) => fitSize(labelOf(bar), COUNT_SIZE, width)));
  const wordWidth = textWidth(ofYou, small);
  const hasWord = bars.every(({ count }) => textWidth(`✓${count}`, size) + wordWidth < width);
  for (const bar of bars) {
    const head = canvas.heads.get(bar.id);
    if (!head) continue;
    const text = labelOf(bar);
    const height = round(Math.max(0.3, bar.share * room));
    const mark = {
      classes: bar.isRight ? 'poll-bar right' : 'poll-bar',
      transform: canvas.transformAt(head.x, base),
      content: [text, height, width, size, hasWord].join(),
    };
    const box = { x: -half, y: -height, width: 2 * half, height, rx: 0.7 };
    const x = (textWidth(text, size) - 0.8 * wordWidth) / 2;
    const y = -height - 1.3;
    const words = hasWord
      ? [textAt('count end', text, x - 0.4, y, size), textAt('label-word start', ofYou, x + 0.4, y, small)]
      : [textAt('count', text, 0, y, size)];
    // Messages fly in front of a bar, and behind its number.
    canvas.add({ ...mark, key: `bar ${bar.id}`, layer: 'columns', draw: () => [['rect', box]] });
    canvas.add({ ...mark, key: `count ${bar.id}`, layer: 'hints', draw: () => words });
  }
};
