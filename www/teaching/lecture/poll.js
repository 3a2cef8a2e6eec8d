// A question to the class as the projector shows it, with a room or without: its choices, each vote, and the answer.

import { html, nothing } from 'lit-html';
import { joinNames, joinSentences } from '../../core/model/punctuation.js';
import { choiceLabel, takesOneChoice } from '../../views/story/quiz.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { withInlineCode } from './inline-code.js';
import { reasonsOf } from './poll-reasons.js';
import { lectureTexts } from './texts/lecture.js';

/** @import { PollQuestion as Question } from '../../core/model/types.js' */
/** @import { Language } from '../../core/texts/languages.js' */
/** @import { Reason, Vote } from './poll-reasons.js' */

/**
 * What the class may know of a question. In a room, the room server sends this.
 *
 * @typedef {object} Poll
 * @property {'open' | 'closed' | 'revealed'} phase
 * @property {string} text
 * @property {Question['kind']} kind
 * @property {string[]} choices
 * @property {string[]} [labels] of the choices, if the question is the lecturer's own
 * @property {boolean} coversFigure
 * @property {number} vote 1, or 2 after a discussion
 * @property {Vote[]} votes the results, of which the class sees none while it votes
 * @property {Question | null} [graded] once the answer may be seen
 */

/**
 * The first vote on a question.
 *
 * @param {Question} question
 * @returns {Poll}
 */
export const pollOf = ({ text, kind, choices, after }) => ({
  phase: 'open',
  text,
  kind,
  choices: choices.map(({ id }) => id),
  labels: after === undefined ? undefined : choices.map(({ label = '' }) => label),
  coversFigure: after === 0,
  vote: 1,
  votes: [],
});

/**
 * Whether titles and rules must stay hidden, because they can give the answer away.
 *
 * @param {Poll} [poll]
 */
export const isUnanswered = (poll) => poll !== undefined && poll.phase !== 'revealed';

/**
 * A lecturer's own words are not translated.
 *
 * @param {Poll} poll
 * @param {Language} language
 */
export const questionText = ({ text, labels }, { translate }) => (labels ? withInlineCode(text) : translate(text));

/**
 * The names of the right choices: `n1, n3`.
 *
 * @param {Question} question
 * @param {Language} [language]
 */
export function rightNames({ choices }, { tag, texts } = ENGLISH) {
  const names = choices.filter((choice) => choice.is_right).map(({ id }) => choiceLabel(id, texts.quiz));
  return joinNames(names, tag) || lectureTexts(tag).audience.none;
}

/**
 * The choices, each with a bar for each vote.
 *
 * @param {Poll} poll
 * @param {Language} language
 */
export function choicesTemplate({ kind, choices, labels, votes, graded }, { tag, texts }) {
  const words = lectureTexts(tag).audience;
  const most = Math.max(1, ...votes.flatMap(({ counts }) => counts));
  const bar = (/** @type {number} */ count, /** @type {number} */ vote, /** @type {string} */ tick) =>
    html`<span class=${vote + 1 < votes.length ? 'poll-vote earlier' : 'poll-vote'}>
      ${votes.length > 1 ? html`<small>${words.vote({ vote: vote + 1 })}</small>` : nothing}
      <span><i .style=${`width: ${(100 * count) / most}%`}></i></span> <b>${tick}${count}</b>
    </span>`;
  const choice = (/** @type {string} */ id, /** @type {number} */ at) => {
    const isRight = graded?.choices[at]?.is_right ?? false;
    const name = kind === 'entries' ? words.entry({ index: id }) : choiceLabel(id, texts.quiz);
    const tick = (/** @type {number} */ vote) => (isRight && vote + 1 === votes.length ? '✓ ' : '');
    return html`<li class=${isRight ? 'right' : nothing}>
      <span class="poll-choice"><b>${name}</b> <span>${withInlineCode(labels?.[at] ?? '')}</span></span>
      ${votes.map(({ counts }, vote) => bar(counts[at] ?? 0, vote, tick(vote)))}
    </li>`;
  };
  return html`<ul class="poll-bars">
    ${choices.map(choice)}
  </ul>`;
}

/**
 * @param {Reason} reason
 * @param {Language} language
 */
function reasonTemplate({ text, letters, isCommonMistake }, { tag }) {
  const words = lectureTexts(tag).audience;
  const label = isCommonMistake ? html`<small>${words.commonMistake}</small>` : nothing;
  const choices = letters ? html`<strong>${words.aboutChoices({ letters })}</strong> ` : nothing;
  return html`<span class="poll-reason">${label}${choices}${withInlineCode(text)}</span>`;
}

/**
 * @param {Question} graded
 * @param {Vote[]} votes
 * @param {Language} language
 * @param {object} [options]
 * @param {string} [options.outcome] the caption of the scene that shows the answer
 * @param {number} [options.maxLetters] see `reasonsOf`
 */
export function answerTemplate(graded, votes, language, { outcome, maxLetters } = {}) {
  const words = lectureTexts(language.tag).audience;
  const reasons = reasonsOf(graded, votes, language, maxLetters);
  const [first, second] = votes.flatMap(({ right = 0, answered }) =>
    answered ? words.share({ right, answered }) : [],
  );
  const wereRight = second ? words.wereRightTwice : words.wereRight;
  return html`<span class="poll-answer">
    <b>${words.right({ choices: rightNames(graded, language) })}</b> ${outcome}
    ${reasons.map((reason) => reasonTemplate(reason, language))}
    ${first ? html`<small>${wereRight({ first, second })}</small>` : nothing}
  </span>`;
}

/**
 * What stands in place of the sentence.
 *
 * @param {Poll} poll
 * @param {Language} language
 * @param {object} how
 * @param {string} [how.outcome] the caption of the scene that shows the answer
 * @param {boolean} [how.isInFigure] whether the nodes show the choices and their counts
 * @returns {import('../../views/story/controls.js').StageAnswer}
 */
export function pollAnswer(poll, language, { outcome, isInFigure }) {
  const { graded, votes, phase } = poll;
  const words = lectureTexts(language.tag).audience;
  const hints = [poll.vote === 2 ? words.discuss : [], takesOneChoice(poll) ? [] : words.several].flat();
  const hint = joinSentences(hints, language.tag);
  return {
    title: html`${questionText(poll, language)}`,
    lines: [
      isInFigure ? [] : choicesTemplate(phase === 'open' ? { ...poll, votes: [] } : poll, language),
      graded ? answerTemplate(graded, votes, language, { outcome }) : [],
      phase === 'open' && hint ? html`<span class="poll-hint">${hint}</span>` : [],
    ].flat(),
    question: graded ? 'answered' : 'open',
    coversFigure: poll.coversFigure,
  };
}
