// A question between two scenes: what the reader has chosen, and what is right.

import { html, nothing } from 'lit-html';
import { ENGLISH } from '../texts/languages.js';
import { pageNames } from '../texts/names.js';

/** @typedef {import('../model/types.js').PollQuestion} Question */
/** @typedef {import('../texts/languages.js').Language} Language */
/** @typedef {import('../stage/shapes.js').Tick} Tick */

/** @type {Record<Tick, string>} */
export const SIGNS = { open: '', chosen: '•', right: '✓', wrong: '✗', missed: '○' };

/**
 * What a choice is called.
 *
 * @param {string} id
 * @param {{ yes: string, no: string }} words
 */
export const choiceLabel = (id, { yes, no }) => ({ yes, no })[id] ?? id;

/**
 * Why a choice is right or wrong. A lecturer's own words stay as they are.
 *
 * @param {Question} question
 * @param {number} at its place among the choices
 * @param {Language['translate']} translate
 */
export const reasonFor = ({ choices, claims }, at, translate) =>
  choices[at]?.label
    ? choices[at].reason
    : pageNames(translate(choices[at]?.reason ?? '', claims?.[at]), { ...ENGLISH, translate });

export class Quiz {
  #chosen = new Set();
  isChecked = false;
  /** The choice whose reason is visible. */
  #explained = '';

  /** @param {Question} question */
  constructor(question) {
    this.question = question;
  }

  /**
   * Chooses something, or takes it back. After the check, shows why it is right or wrong.
   *
   * @param {string} id
   */
  toggle(id) {
    const { kind, choices } = this.question;
    if (!choices.some((choice) => choice.id === id)) return;
    if (this.isChecked) this.#explained = id;
    else if (kind === 'yes-no') this.#chosen = new Set([id]);
    else if (!this.#chosen.delete(id)) this.#chosen.add(id);
  }

  check() {
    this.isChecked = true;
    const wrong = this.question.choices.find((choice) => choice.is_right !== this.#chosen.has(choice.id));
    this.#explained = (wrong ?? this.question.choices.find((choice) => choice.is_right))?.id ?? '';
  }

  get isRight() {
    return this.question.choices.every(({ id, is_right: isRight }) => isRight === this.#chosen.has(id));
  }

  get hasChosen() {
    return this.#chosen.size > 0;
  }

  /**
   * @param {{ id: string, is_right: boolean }} choice
   * @returns {Tick}
   */
  tickOf({ id, is_right: isRight }) {
    const isChosen = this.#chosen.has(id);
    if (!this.isChecked) return isChosen ? 'chosen' : 'open';
    return isChosen ? (isRight ? 'right' : 'wrong') : isRight ? 'missed' : 'open';
  }

  /**
   * The marks on the nodes of the figure.
   *
   * @returns {Map<string, Tick>}
   */
  get ticks() {
    const { kind, choices } = this.question;
    return new Map(kind === 'nodes' ? choices.map((choice) => [choice.id, this.tickOf(choice)]) : []);
  }

  /**
   * Why one choice is right or wrong.
   *
   * @param {Language} language
   */
  reason({ translate }) {
    const at = this.question.choices.findIndex(({ id }) => id === this.#explained);
    return reasonFor(this.question, at, translate);
  }

  /**
   * Whether the answer was right, and the reason.
   *
   * @param {Language} language
   */
  feedback(language) {
    return `${language.texts.quiz[this.isRight ? 'right' : 'wrong']} ${this.reason(language)}`;
  }
}

/**
 * The choices as buttons, and one that checks the answer.
 *
 * @param {Quiz} quiz
 * @param {{ toggle: (id: string) => void, check: () => void, goOn: () => void }} actions
 * @param {Language} language
 */
export function quizControls(quiz, { toggle, check, goOn }, { texts, translate }) {
  const words = texts.quiz;
  return html`<div class="quiz" role="group" aria-label=${translate(quiz.question.text)}>
    ${quiz.question.choices.map((choice) => {
      const tick = quiz.tickOf(choice);
      const state = quiz.isChecked && tick !== 'open' ? words[/** @type {'right'} */ (tick)] : nothing;
      return html`<button
        type="button"
        class=${tick}
        aria-pressed=${tick !== 'open' && tick !== 'missed'}
        aria-description=${state}
        @click=${() => toggle(choice.id)}
      >
        ${choiceLabel(choice.id, words)}<span aria-hidden="true">${SIGNS[tick]}</span>
      </button>`;
    })}
    ${
      quiz.isChecked
        ? html`<button type="button" class="go" @click=${goOn}>${texts.next}</button>`
        : html`<button type="button" class="go" ?disabled=${!quiz.hasChosen} @click=${check}>${words.check}</button>`
    }
  </div>`;
}
