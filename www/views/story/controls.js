// What stands above and below the figure: the caption, whose terms explain themselves, and plain buttons.

import { html, nothing } from 'lit-html';
import { spaceAfter } from '../../core/model/punctuation.js';
import { splitAtTerms } from '../../core/texts/find-terms.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { plainText } from '../../core/texts/plain-text.js';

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
  html`<strong class=${isSolved ? 'task solved' : 'task'}
    ><span>${state}</span>${spaceAfter(state)}${text} ${counts}</strong
  >`;

/**
 * Sets the attributes by which the styles make room for an answer.
 *
 * @param {HTMLElement} root
 * @param {StageAnswer | undefined} answer
 * @param {Language} language
 * @returns the content that replaces the caption, if there is an answer
 */
export function layOutAnswer(root, answer, { texts, translate }) {
  root.toggleAttribute('data-answer', answer !== undefined);
  root.toggleAttribute('data-covered', Boolean(answer?.coversFigure));
  root.dataset.question = answer?.question ?? '';
  if (!answer) return undefined;

  const { title, lines } = answer;
  const translations = lines.map((line) => (typeof line === 'string' ? translate(line) : line));
  const titleRows = 1;
  const rows = translations.reduce((sum, line) => sum + countRows(line), titleRows);
  root.style.setProperty('--answer-rows', String(rows));

  const heading = typeof title === 'string' ? translate(title) : title;
  const spans = translations.map((line, at) => {
    const content = typeof line === 'string' ? plainText(line, texts.quotes) : line;
    const isEnglish = answer.isIntroduction && line === lines[at];
    return html`<span class="answer-line" lang=${isEnglish ? 'en' : nothing}>${content}</span>`;
  });
  return html`<strong>${heading}</strong>${spans}`;
}

/** @param {StageAnswer['lines'][number]} line */
function countRows(line) {
  if (typeof line !== 'string') return 1;
  // A Chinese character is as wide as two letters.
  return Math.ceil(line.replace(/\p{sc=Han}/gu, 'xx').length / ANSWER_WIDTH);
}

/**
 * Turns the first use of each glossary term in a caption into a button that shows its meaning.
 *
 * @param {string} sentence
 * @param {string} explainedWord the word whose meaning is visible
 * @param {(word: string) => void} onTap
 * @param {Language} [language]
 */
export function withGlossaryButtons(sentence, explainedWord, onTap, { glossary } = ENGLISH) {
  const usedTerms = new Set();
  const parts = splitAtTerms(sentence, glossary);
  let punctuation = '';
  return parts.map(({ text, term }, at) => {
    if (!term || usedTerms.has(term)) {
      const rest = text.slice(punctuation.length);
      punctuation = '';
      return rest;
    }
    usedTerms.add(term);
    // A button keeps the punctuation after it, so that no line begins with a full stop.
    punctuation = /^\p{P}+/u.exec(parts[at + 1].text)?.[0] ?? '';
    const button = html`<button
      type="button"
      class="term"
      aria-expanded=${text === explainedWord}
      .textContent=${text}
      @click=${() => onTap(text)}
    ></button>`;
    return html`<span class="unbroken">${button}${punctuation}</span>`;
  });
}

/**
 * What a word of a caption means.
 *
 * @param {string} word
 * @param {Language} [language]
 */
export const meaningOf = (word, { glossary } = ENGLISH) =>
  splitAtTerms(word, glossary).find(({ term }) => term)?.term?.meaning;

/** No caption gets smaller letters, in pixels. */
const MIN_FONT_SIZE = 11;

/**
 * Makes the letters of a caption smaller until it fits into its room above the figure.
 *
 * @param {HTMLElement} sentence
 */
export function fitSentence(sentence) {
  sentence.style.removeProperty('font-size');
  const { fontSize, minHeight } = getComputedStyle(sentence);
  // The styles reserve that room with `min-height`. `offsetHeight` is rounded, so it may be a pixel more.
  const room = parseFloat(minHeight);
  const isTooHigh = () => room > 0 && sentence.offsetHeight > room + 1;
  let size = parseFloat(fontSize);
  while (size > MIN_FONT_SIZE && isTooHigh()) {
    size = Math.max(MIN_FONT_SIZE, size * 0.93);
    sentence.style.fontSize = `${size}px`;
  }
}
