// The questions between the scenes of a story: when one is asked, and what happens when the user answers it.

import { hiddenFor } from '../stage/verdicts.js';
import { Quiz } from './quiz.js';

/** @typedef {import('./autoplay.js').ShownScene} ShownScene */

/**
 * Tells the questions of a story apart, and stays the same when a live run takes the place of the recording.
 *
 * @param {ShownScene} scene
 */
const keyOf = ({ question, frames }) => `${frames.at(-1)?.step} ${question?.text}`;

export class StoryQuestions {
  #player;
  #host;
  #render;
  /** The keys of the questions that the user has answered. @type {Set<string>} */
  #answered = new Set();
  /** Whether the scene that answers a question is on its way. `quiz` is not set again until it has come. */
  #isFetchingAnswer = false;
  /** Whether the user gets them. */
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

  /** Call this when another run opens. */
  forgetAnswers() {
    this.#answered.clear();
  }

  /**
   * What the figure must leave out so as not to give an answer away. That lasts from the start of a scene until its
   * question has been answered, and while the question is asked again.
   *
   * @param {ShownScene} scene on screen
   * @param {number} number its position, from 1
   */
  hiddenIn(scene, number) {
    const { question } = scene;
    const { quiz } = this;

    // A question is on screen: as a quiz for the user, or in place of the caption for a lecture's audience.
    if (quiz && !quiz.isChecked) return hiddenFor([quiz.question]);
    const audienceQuestionState = this.#player.answer?.question;
    if (question && audienceQuestionState === 'open') return hiddenFor([question]);

    // None is on screen, but this scene or a later one may still ask one. `hiddenFor` explains the two flags.
    const isPending = this.isOn && question && !this.#answered.has(keyOf(scene));
    const showsAnswer = this.#isFetchingAnswer || Boolean(quiz?.isChecked);
    const asksLater = this.isOn && this.#player.scenes.asksAfter(number);
    return hiddenFor(isPending ? [question] : [], { showsAnswer, asksLater });
  }

  /** @returns {Promise<boolean>} whether the scene has a question that the user has not answered */
  async ask() {
    const question = await this.#player.question();
    if (!question || question === this.quiz?.question) return false;
    this.quiz = new Quiz(question);
    this.#player.playback.stopAfterScene();
    return true;
  }

  /**
   * @param {Quiz} quiz
   * @param {string} id what the user chooses as an answer
   */
  choose(quiz, id) {
    quiz.toggle(id);
    this.#render();
  }

  /**
   * Grades the user's answer. For a question about the future, the scene that answers it plays before the feedback.
   *
   * @param {Quiz} quiz
   */
  async check(quiz) {
    if (quiz.isChecked) return;
    quiz.check();
    const { current } = this.#player.scenes;
    if (current) this.#answered.add(keyOf(current));
    this.#host.send?.('answered', { question: quiz.question.text, isRight: quiz.isRight });
    const isAboutNextScene = !quiz.question.is_now;
    if (isAboutNextScene) {
      this.#isFetchingAnswer = true;
      try {
        await this.#player.navigation.nextScene();
      } finally {
        this.#isFetchingAnswer = false;
      }
    }
    // A new scene removes the quiz, but its feedback must still appear.
    this.quiz = quiz;
    this.#render();
  }
}
