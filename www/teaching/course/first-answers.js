// The exam counts only the first answer to each question, until the reader starts again.

import { restoreAttempt, startAttempt } from './attempts.js';
import { EXAM, currentName, outcomesOf, progressOf, saveProgress, withAnswer } from './progress.js';

/** @import { Answers, LessonProgress } from './progress.js' */
/** @typedef {(progress: LessonProgress) => LessonProgress} Change */

export class FirstAnswers {
  #questions;
  /** What the storage did not take, because it is blocked, full or newer. @type {Change[]} */
  #unsaved = [];

  /** @param {string[]} questions the names of those that count, in their order */
  constructor(questions) {
    this.#questions = questions;
  }

  get isSaved() {
    return this.#unsaved.length === 0;
  }

  /** The earlier attempts, oldest first. */
  get attempts() {
    return this.#progress.attempts ?? [];
  }

  /** This reads the storage anew, because another tab may have answered. */
  get #progress() {
    return this.#unsaved.reduce((progress, change) => change(progress), progressOf(EXAM));
  }

  /**
   * Whether each answer was right.
   *
   * @param {Answers} [attempt] by default the current one
   * @returns {(boolean | undefined)[]} undefined for a question without an answer
   */
  read(attempt = this.#progress) {
    const outcomes = outcomesOf(EXAM, attempt);
    return this.#questions.map((name) => outcomes.get(name));
  }

  /**
   * Does nothing if the question has an answer.
   *
   * @param {number} at its index
   * @param {boolean} isRight
   */
  record(at, isRight) {
    const name = this.#questions[at];
    this.#change((exam) => (outcomesOf(EXAM, exam).has(name) ? exam : withAnswer(exam, name, isRight)));
  }

  startAgain() {
    this.#change((exam) => startAttempt(exam, this.#isGraded));
  }

  /** @param {Answers} attempt one of `attempts` */
  continueAttempt(attempt) {
    this.#change((exam) => restoreAttempt(exam, attempt, this.#isGraded));
  }

  #isGraded = (/** @type {string} */ name) => this.#questions.includes(currentName(EXAM, name));

  /** @param {Change} change */
  #change(change) {
    this.#unsaved.push(change);
    if (saveProgress(EXAM, () => this.#progress)) this.#unsaved = [];
  }
}
