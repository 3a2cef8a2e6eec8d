// The questions between the scenes of a story: when one is asked, and what happens when the reader answers it.

import { Quiz } from './quiz.js';

export class StoryQuestions {
  #player;
  #host;
  #render;
  /** Whether the reader gets them. */
  isOn = false;
  /** The question after the current scene, or before it while the scene shows the answer. @type {Quiz | undefined} */
  quiz;

  /**
   * @param {import('./player.js').StoryPlayer} player
   * @param {import('./surroundings.js').Host} host
   * @param {() => void} render
   */
  constructor(player, host, render) {
    this.#player = player;
    this.#host = host;
    this.#render = render;
  }

  /** @returns {Promise<boolean>} whether the scene has a question that the reader has not answered */
  async ask() {
    const question = await this.#player.question();
    if (!question || question === this.quiz?.question) return false;
    this.quiz = new Quiz(question);
    this.#player.pause();
    return true;
  }

  /**
   * @param {Quiz} quiz
   * @param {string} id what the reader chooses as an answer
   */
  choose(quiz, id) {
    quiz.toggle(id);
    this.#render();
  }

  /**
   * If the next scene shows the answer, that one plays first.
   *
   * @param {Quiz} quiz
   */
  async check(quiz) {
    if (quiz.isChecked) return;
    quiz.check();
    this.#host.send?.('answered', { question: quiz.question.text, isRight: quiz.isRight });
    if (!quiz.question.is_now) await this.#player.nextScene();
    this.quiz = quiz;
    this.#render();
  }
}
