// The answers of a class as bars: above the nodes for a question about nodes, else beside the figure.

import { html, nothing } from 'lit-html';
import { fit, label, round, textAt } from '../stage/text.js';
import { choiceLabel } from '../story/quiz.js';
import { reasonOf, rightNames } from '../teach/lecture/ask-audience.js';
import { screenTexts } from '../texts/room-screen.js';

/** @typedef {import('./protocol.js').Poll} Poll */
/** @typedef {import('../texts/languages.js').Language} Language */
/** `share` is 1 for the most frequent answer. @typedef {{ id: string, count: number, share: number, isRight: boolean }} Bar */

/**
 * @param {string[]} choices
 * @param {number[] | undefined} counts
 * @param {Poll['graded']} [graded] once the answer may be seen
 * @returns {Bar[]}
 */
export function barsOf(choices, counts, graded) {
  const most = Math.max(1, ...(counts ?? []));
  const isRight = (/** @type {number} */ at) => graded?.choices[at].is_right ?? false;
  return counts?.map((count, at) => ({ id: choices[at], count, share: count / most, isRight: isRight(at) })) ?? [];
}

/** The `paintMore` of a look. @param {Bar[]} bars @param {string} ofYou @returns {(canvas: import('../stage/canvas.js').Canvas) => void} */
export const paintBars = (bars, ofYou) => (canvas) => {
  const { u, radius, headY, top, columnWidth } = canvas.layout;
  // All bars begin above the place of a crown, so that they can be compared, and stay there when a node wins.
  const base = headY - radius - 7.6 * u;
  const [room, width] = [canvas.units(base - top), canvas.units(columnWidth)];
  const half = round(Math.min(5.5, width / 3.4));
  for (const { id, count, share, isRight } of bars) {
    const head = canvas.heads.get(id);
    if (!head) continue;
    const height = round(Math.max(0.3, share * (room - 1)));
    const word = fit([ofYou, ''], 2.8, width - 1, canvas.pen);
    const mark = {
      classes: isRight ? 'poll-bar right' : 'poll-bar',
      transform: canvas.at(head.x, base),
      content: [count, height, width, isRight].join(),
    };
    const box = { x: -half, y: -height, width: 2 * half, height, rx: 0.7 };
    // Messages fly in front of a bar, and behind its number.
    canvas.add({ ...mark, key: `bar ${id}`, layer: 'columns', draw: () => [['rect', box]] });
    canvas.add({
      ...mark,
      key: `count ${id}`,
      layer: 'hints',
      draw: () => [
        ...label('count', [`${isRight ? '✓ ' : ''}${count}`], 0, -height - word.size - 4, 5, width, canvas.pen),
        textAt('label-word', word.text, 0, -height - 1.2, word.size),
      ],
    });
  }
};

/** @param {Bar[]} bars @param {Poll['kind']} kind @param {Language} language */
export const barsTemplate = (bars, kind, { tag, texts }) =>
  html`<ul class="poll-bars">
    ${bars.map(
      ({ id, count, share, isRight }) =>
        html`<li class=${isRight ? 'right' : nothing}>
          <span>${kind === 'entries' ? screenTexts(tag).entry(id) : choiceLabel(id, texts.quiz)}</span>
          <svg aria-hidden="true"><rect x="1%" y="8%" width="${1 + 97 * share}%" height="84%" rx="3" /></svg>
          <b>${isRight ? '✓ ' : ''}${count}</b>
        </li>`,
    )}
  </ul>`;

/** @param {NonNullable<Poll['graded']>} graded @param {Language} language */
export const answerTemplate = (graded, language) =>
  html`<p class="poll-answer">
    <strong>${screenTexts(language.tag).right} ${rightNames(graded, language)}</strong>
    ${reasonOf(graded, language.translate)}
  </p>`;
