// A question to the audience, large on the projector. The audience raises hands, and the next step shows the answer.

import { html } from 'lit-html';
import { choiceLabel, reasonFor } from '../story/quiz.js';
import { ENGLISH } from '../texts/languages.js';
import { lectureTexts } from './texts/lecture.js';

/** @typedef {import('../model/types.js').GradedQuestion} GradedQuestion */
/** @typedef {import('../story/controls.js').StageAnswer} StageAnswer */
/** @typedef {import('../story/player.js').StoryPlayer} StoryPlayer */
/** @typedef {GradedQuestion['choices'][number]} Choice */
/** @typedef {import('../texts/languages.js').Language} Language */

/** The names of the right choices: `n1, n3`. @param {GradedQuestion} question @param {Language} language */
export const rightNames = ({ choices }, { tag, texts }) =>
  choices
    .filter(({ is_right: isRight }) => isRight)
    .map(({ id }) => choiceLabel(id, texts.quiz))
    .join(', ') || lectureTexts(tag).audience.none;

/** The longest reason says most: `n1 votes for n3` explains less than why n2 refuses. @param {GradedQuestion} question @param {Language['translate']} translate */
export function reasonOf(question, translate) {
  const lengths = question.choices.map(({ reason }) => reason.length);
  return reasonFor(question, lengths.indexOf(Math.max(...lengths)), translate);
}

/** The answer, for the presenter. @param {GradedQuestion} question @param {Language} [language] */
export const answerText = (question, language = ENGLISH) =>
  `${rightNames(question, language)}. ${reasonOf(question, language.translate)}`;

/** The audience chooses nodes in the figure, and everything else below the question. @param {GradedQuestion} question @param {Language['texts']} texts @param {string} [reason] once the answer is visible @returns {StageAnswer} */
function show({ text, kind, choices }, texts, reason) {
  const tickOf = (/** @type {Choice} */ { is_right: isRight }) => (reason && isRight ? 'right' : 'open');
  const isInFigure = kind === 'nodes';
  const row = html`<span class="choices"
    >${choices.map((choice) => html`<span class=${tickOf(choice)}>${choiceLabel(choice.id, texts.quiz)}</span>`)}</span
  >`;
  return {
    title: text,
    lines: [...(isInFigure ? [] : [row]), ...(reason ? [reason] : [])],
    ticks: new Map(isInFigure ? choices.map((choice) => [choice.id, tickOf(choice)]) : []),
    question: reason ? 'answered' : 'open',
  };
}

/** Asks the audience the question of the current scene. If it is visible already, shows its answer. @param {StoryPlayer} stage */
export async function askAudience(stage) {
  const question = await stage.question();
  if (!question) return;
  const { texts, translate } = stage.language;
  const isAsked = stage.answer?.question === 'open';
  if (!isAsked) {
    // The audience must see the moment that the question is about.
    stage.finishMotion();
    return stage.showAnswer(show(question, texts));
  }
  // The next scene shows what happens, and its sentence says why.
  if (!question.is_now) await stage.nextScene();
  const reason = question.is_now ? reasonOf(question, translate) : stage.scenes.current?.sentence;
  stage.showAnswer(show(question, texts, reason));
}
