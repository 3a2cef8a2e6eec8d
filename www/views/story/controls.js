// What stands above and below the figure: the sentence, whose terms explain themselves, and plain buttons.

import { html, nothing } from 'lit-html';
import { ENGLISH, plainText } from '../../core/texts/languages.js';

/** @typedef {import('../../core/texts/languages.js').Language} Language */

/**
 * Something in place of the sentence: an answer to the audience, or a question to it.
 *
 * @typedef {object} StageAnswer
 * @property {string | import('lit-html').TemplateResult} title only a string is translated
 * @property {(string | import('lit-html').TemplateResult)[]} lines
 * @property {Map<string, import('../stage/shapes.js').Tick>} [ticks] marks on the nodes
 * @property {'open' | 'answered'} [question] of a question to the audience: whether its answer is visible
 * @property {boolean} [coversFigure]
 * @property {boolean} [isIntroduction] whether it is the description of a scenario, which is in English. The scene
 *   waits at its start until it has gone.
 */

/** So many letters of an answer fit into a row. */
const ANSWER_WIDTH = 70;

/**
 * @param {string} label
 * @param {() => unknown} run
 * @param {string} [hint]
 * @param {string} [className]
 */
export const button = (label, run, hint, className) =>
  html`<button type="button" class=${className ?? nothing} title=${hint ?? nothing} @click=${run}>${label}</button>`;

/**
 * @param {string} state
 * @param {string} text
 * @param {boolean} [isSolved]
 * @param {unknown} [counts]
 */
export const taskTitle = (state, text, isSolved, counts) =>
  html`<strong class=${isSolved ? 'task solved' : 'task'}><span>${state}</span> ${text} ${counts}</strong>`;

/**
 * Makes room for an answer, or takes the room back.
 *
 * @param {HTMLElement} root
 * @param {StageAnswer | undefined} answer
 * @param {Language} language
 */
export function layOutAnswer(root, answer, { texts, translate }) {
  root.toggleAttribute('data-answer', answer !== undefined);
  root.toggleAttribute('data-covered', Boolean(answer?.coversFigure));
  root.dataset.question = answer?.question ?? '';
  if (!answer) return undefined;
  const { title, lines } = answer;
  const rows = lines.reduce(
    (sum, line) => sum + (typeof line === 'string' ? Math.ceil(line.length / ANSWER_WIDTH) : 1),
    1,
  );
  root.style.setProperty('--answer-rows', String(rows));
  return html`<strong>${typeof title === 'string' ? translate(title) : title}</strong>${lines.map(
      (line) =>
        html`<span class="answer-line" lang=${answer.isIntroduction ? 'en' : nothing}
          >${typeof line === 'string' ? plainText(translate(line), texts.quotes) : line}</span
        >`,
    )}`;
}

/**
 * A sentence whose terms can be tapped for their meaning. Each term can be tapped once.
 *
 * @param {string} sentence
 * @param {string} open the word whose meaning is visible
 * @param {(word: string) => void} onTap
 * @param {Language} [language]
 */
export function annotate(sentence, open, onTap, { glossary } = ENGLISH) {
  const known = new Set();
  return sentence.split(/(\p{L}+\p{P}*)/u).map((part) => {
    const [word = ''] = /^\p{L}+/u.exec(part) ?? [];
    const entry = glossary.find(([pattern]) => new RegExp(`^(?:${pattern.source})$`, pattern.flags).test(word));
    if (!entry || known.has(entry)) return part;
    known.add(entry);
    const term = html`<button
      type="button"
      class="term"
      aria-expanded=${word === open}
      .textContent=${word}
      @click=${() => onTap(word)}
    ></button>`;
    // Otherwise a line could begin with the full stop.
    return html`<span class="unbroken">${term}${part.slice(word.length)}</span>`;
  });
}

/**
 * What a word of a sentence means.
 *
 * @param {string} word
 * @param {Language} [language]
 */
export const meaningOf = (word, { glossary } = ENGLISH) =>
  glossary.find(([pattern]) => word !== '' && pattern.test(word))?.[1];

/** No sentence gets smaller letters, in pixels. */
const SMALLEST = 11;

/**
 * Makes the letters of a sentence smaller until it fits into its room above the figure.
 *
 * @param {HTMLElement} sentence
 */
export function fitSentence(sentence) {
  sentence.style.removeProperty('font-size');
  const { fontSize, minHeight } = getComputedStyle(sentence);
  const isTooHigh = () => parseFloat(minHeight) > 0 && sentence.offsetHeight > parseFloat(minHeight) + 1;
  for (let size = parseFloat(fontSize); size > SMALLEST && isTooHigh();) {
    size = Math.max(SMALLEST, size * 0.93);
    sentence.style.fontSize = `${size}px`;
  }
}
