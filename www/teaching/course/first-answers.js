// The exam counts only the first answer to each question, until the reader starts again.

import { currentName, rightAnswers, saveProgress, wrongAnswers } from './progress.js';

export class FirstAnswers {
  #lesson;
  #questions;
  /** What the storage did not take, because it is forbidden, full or newer. @type {Map<string, boolean>} */
  #unsaved = new Map();

  /**
   * @param {string} lesson
   * @param {string[]} questions the names of those that count, in their order
   */
  constructor(lesson, questions) {
    this.#lesson = lesson;
    this.#questions = questions;
  }

  /**
   * Whether each answer was right. This reads the storage anew, because another tab may have answered.
   *
   * @returns {(boolean | undefined)[]} undefined for a question without an answer
   */
  read() {
    const right = rightAnswers(this.#lesson);
    const wrong = wrongAnswers(this.#lesson);
    return this.#questions.map((name) => {
      if (right.has(name)) return true;
      return wrong.has(name) ? false : this.#unsaved.get(name);
    });
  }

  /**
   * Does nothing if the question has an answer.
   *
   * @param {number} at its index
   * @param {boolean} isRight
   */
  record(at, isRight) {
    if (this.read()[at] !== undefined) return;
    const name = this.#questions[at];
    const list = isRight ? 'right' : 'wrong';
    saveProgress(this.#lesson, (progress) => ({ ...progress, [list]: [...(progress[list] ?? []), name] }));
    if (this.read()[at] === undefined) this.#unsaved.set(name, isRight);
  }

  /** Forgets all answers. The task is no part of the result, so it stays solved. */
  clear() {
    const isKept = (/** @type {string} */ name) => !this.#questions.includes(currentName(this.#lesson, name));
    saveProgress(this.#lesson, ({ isDone, right }) => ({ isDone, right: right.filter(isKept) }));
    this.#unsaved.clear();
  }
}
