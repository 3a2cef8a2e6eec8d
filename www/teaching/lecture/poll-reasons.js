// Chooses the reasons that the class reads with an answer: why it is right, and why the most common mistake is wrong.

import { joinNames } from '../../core/model/punctuation.js';
import { lengthOf } from '../../core/model/text-length.js';
import { becauseOf, mostTellingChoice, reasonFor } from '../../views/story/quiz.js';
import { MAX_LETTERS } from './answers.js';

/** @import { PollQuestion as Question } from '../../core/model/types.js' */
/** @import { Language } from '../../core/texts/languages.js' */

/**
 * @typedef {object} Vote
 * @property {number[]} counts for each choice, how many chose it
 * @property {number} [answered]
 * @property {number} [right] how many chose all right choices and no other
 */

/**
 * @typedef {object} Reason
 * @property {string} text
 * @property {string} [letters] the lecturer's own choices that it is about: `A, C`
 * @property {boolean} [isCommonMistake]
 */

/**
 * The position of the wrong choice that the most people picked.
 *
 * @param {Question} question
 * @param {Vote} vote
 * @returns {number | undefined} undefined if nobody picked a wrong one
 */
function commonMistake({ choices }, { counts }) {
  const mistakes = choices.map((choice, at) => (choice.is_right ? 0 : (counts[at] ?? 0)));
  const most = Math.max(...mistakes);
  return most > 0 ? mistakes.indexOf(most) : undefined;
}

/**
 * The position of the right choice that the most people left out, or else of the one with the most telling reason.
 *
 * @param {Question} question
 * @param {Vote} [vote]
 */
function rightChoiceToExplain(question, vote) {
  const counts = question.choices.map((choice, at) => (choice.is_right ? (vote?.counts[at] ?? 0) : Infinity));
  const telling = mostTellingChoice(question, true);
  const fewest = Math.min(...counts);
  return fewest < counts[telling] ? counts.indexOf(fewest) : telling;
}

/**
 * A story has a reason for each server or entry. They resemble each other, so one stands for the right choices, and
 * one for the wrong ones.
 *
 * @param {Question} question
 * @param {Vote | undefined} vote
 * @param {Language['translate']} translate
 * @returns {Reason[]}
 */
function storyReasons(question, vote, translate) {
  if (question.kind === 'yes-no') return [{ text: reasonFor(question, 0, translate) }];
  const mistake = vote && commonMistake(question, vote);
  const forRight =
    becauseOf(question, translate) || reasonFor(question, rightChoiceToExplain(question, vote), translate);
  const forWrong = reasonFor(question, mistake ?? mostTellingChoice(question, false), translate);
  return [{ text: forRight }, { text: forWrong, isCommonMistake: mistake !== undefined }];
}

/**
 * @param {Question} question one of the lecturer's own
 * @param {Vote | undefined} vote
 * @param {number} maxLetters how long the reasons may be together, if those of further wrong choices are added
 * @param {string} tag of a language
 * @returns {Reason[]}
 */
function ownReasons(question, vote, maxLetters, tag) {
  const { choices } = question;
  const texts = [...new Set(choices.map(({ reason }) => reason))];
  if (texts.length === 1) return [{ text: texts[0] }];

  const mistake = vote && commonMistake(question, vote);
  const groups = texts.map((text) => {
    const sharing = choices.filter(({ reason }) => reason === text);
    const letters = sharing.map(({ id }) => id);
    return {
      text,
      letters: joinNames(letters, tag),
      isRight: sharing.some((choice) => choice.is_right),
      isCommonMistake: mistake !== undefined && choices[mistake].reason === text,
    };
  });
  const right = groups.filter(({ isRight }) => isRight);
  const wrong = groups.filter(({ isRight }) => !isRight);
  const allFit = lengthOf(texts.join('')) <= maxLetters;
  // Without a count, the first wrong choice is as good a guess as any.
  const mostImportant = mistake === undefined ? wrong.slice(0, 1) : wrong.filter((group) => group.isCommonMistake);
  return [...right, ...(allFit ? wrong : mostImportant)];
}

/**
 * The reasons to show with the answer.
 *
 * @param {Question} question
 * @param {Vote[]} votes the last one counts
 * @param {Language} language
 * @param {number} [maxLetters] Infinity for the reasons of all of a lecturer's own choices
 * @returns {Reason[]}
 */
export function reasonsOf(question, votes, { tag, translate }, maxLetters = MAX_LETTERS) {
  const vote = votes.at(-1);
  const isOwn = question.after !== undefined;
  const reasons = isOwn ? ownReasons(question, vote, maxLetters, tag) : storyReasons(question, vote, translate);
  return reasons.filter(({ text }) => text !== '');
}
