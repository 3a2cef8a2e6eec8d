// A question between two scenes: what the user has chosen, and what is right.

import { html, nothing } from 'lit-html';
import { joinSentences } from '../../core/model/punctuation.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { pageNames } from '../../core/texts/names.js';

/** @typedef {import('../../core/model/types.js').PollQuestion} Question */
/** @typedef {import('../../core/texts/languages.js').Language} Language */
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

/** @param {Pick<Question, 'kind'>} question */
export const takesOneChoice = ({ kind }) => kind === 'yes-no' || kind === 'one';

/**
 * The reason that the story's author gives for the right answer, or an empty text.
 *
 * @param {Question} question
 * @param {Language['translate']} translate
 */
export const becauseOf = ({ because }, translate) => (because ? translate(because) : '');

/**
 * Why a choice is right or wrong. A lecturer's own words stay as they are.
 *
 * @param {Question} question
 * @param {number} at its place among the choices
 * @param {Language['translate']} translate
 */
export function reasonFor(question, at, translate) {
  const { kind, because, choices, claims } = question;
  const choice = choices[at];
  if (!choice) return '';
  const isLecturersChoice = Boolean(choice.label);
  if (isLecturersChoice) return choice.reason;
  if (because && kind === 'yes-no') return translate(because);
  return pageNames(translate(choice.reason, claims?.[at]), ENGLISH);
}

/**
 * The place of the right, or wrong, choice with the longest reason; -1 if there is none. `n5 votes for itself` explains
 * less than why n2 does.
 *
 * @param {Question} question
 * @param {boolean} isRight
 */
export function mostTellingChoice({ choices }, isRight) {
  const lengths = choices.map((choice) => (choice.is_right === isRight ? choice.reason.length : -1));
  const longest = Math.max(...lengths);
  return longest < 0 ? -1 : lengths.indexOf(longest);
}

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
    else if (this.#chosen.has(id)) this.#chosen.delete(id);
    else this.#chosen.add(id);
  }

  /** Reveals the right answer, and selects the choice whose reason helps most. */
  check() {
    this.isChecked = true;
    const { choices } = this.question;
    // The reason for a choice that the user has picked says more about the mistake than that for one left out.
    const picked = choices.find((choice) => this.tickOf(choice) === 'wrong');
    const missed = this.hasChosen ? choices.find((choice) => this.tickOf(choice) === 'missed') : undefined;
    // Someone without a mistake needs no more than the author's reason, if there is one.
    const needsExample = !this.question.because;
    const right = needsExample ? choices[mostTellingChoice(this.question, true)] : undefined;
    this.#explained = (picked ?? missed ?? right)?.id ?? '';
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
    if (isChosen) return isRight ? 'right' : 'wrong';
    return isRight ? 'missed' : 'open';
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
   * Why the answer is what it is, and why one choice is right or wrong.
   *
   * @param {Language} language
   */
  reason({ tag, translate }) {
    const at = this.question.choices.findIndex(({ id }) => id === this.#explained);
    const reasons = new Set([becauseOf(this.question, translate), reasonFor(this.question, at, translate)]);
    return joinSentences([...reasons].filter(Boolean), tag);
  }

  /**
   * Whether the answer was right, and the reason.
   *
   * @param {Language} language
   */
  feedback(language) {
    return joinSentences([language.texts.quiz[this.isRight ? 'right' : 'wrong'], this.reason(language)], language.tag);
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
