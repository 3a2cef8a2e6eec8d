// A question to an audience without phones: it raises hands, and the next step shows the answer.

import { pollAnswer, pollOf } from './poll.js';

/** @import { PollQuestion as Question } from '../../core/model/types.js' */
/** @import { StoryPlayer } from '../../views/story/player.js' */

/**
 * `hands` has what the presenter has counted in each vote.
 *
 * @typedef {import('./poll.js').Poll & { hands?: (number[] | undefined)[] }} Poll
 */

/**
 * The poll on a stage.
 *
 * @param {StoryPlayer} stage
 */
export const pollOn = (stage) => /** @type {{ poll?: Poll } | undefined} */ (stage.answer)?.poll;

/**
 * @param {StoryPlayer} stage
 * @param {Poll} poll
 * @param {string} [outcome] the caption of the scene that shows the answer
 */
function show(stage, poll, outcome) {
  const { kind, choices, graded, phase, votes } = poll;
  const tickOf = (/** @type {number} */ at) => (graded?.choices[at].is_right ? 'right' : 'open');
  const ticks = new Map(kind === 'nodes' ? choices.map((id, at) => [id, tickOf(at)]) : []);
  const isInFigure = kind === 'nodes' && (phase === 'open' || votes.length === 0);
  stage.showAnswer(Object.assign(pollAnswer(poll, stage.language, { outcome, isInFigure }), { ticks, poll }));
}

/**
 * Asks a question. If it is visible already, shows its answer.
 *
 * @param {StoryPlayer} stage
 * @param {Question} question
 */
export async function askAudience(stage, question) {
  const poll = pollOn(stage);
  if (!poll || poll.graded) {
    // The audience must see the moment that the question is about.
    stage.finishMotion();
    return show(stage, pollOf(question));
  }
  // The next scene shows what happens, and the answer takes the place of its caption.
  const isLater = question.is_now === false;
  if (isLater) await stage.navigation.nextScene();
  return show(stage, { ...poll, phase: 'revealed', graded: question }, isLater ? stage.scene.sentence : undefined);
}

/** @param {StoryPlayer} stage */
export function voteAgain(stage) {
  const poll = pollOn(stage);
  if (poll) show(stage, { ...poll, phase: 'open', vote: 2 });
}

/**
 * Notes the hands of this vote.
 *
 * @param {StoryPlayer} stage
 * @param {number[]} counts
 * @param {boolean} isShown whether the class sees them at once
 */
export function countHands(stage, counts, isShown) {
  const poll = pollOn(stage);
  if (!poll) return;
  const hands = [...(poll.hands ?? [])];
  hands[poll.vote - 1] = counts;
  const votes = hands.flatMap((each) => (each ? { counts: each } : []));
  show(stage, { ...poll, phase: isShown ? 'closed' : poll.phase, hands, votes });
}

/**
 * Takes a poll back by one phase, and keeps its counts.
 *
 * @param {StoryPlayer} stage
 * @returns {boolean} whether there was an earlier one
 */
export function takeBack(stage) {
  const poll = pollOn(stage);
  if (!poll || poll.graded?.is_now === false || (poll.phase === 'open' && poll.vote === 1)) return false;
  const phase = poll.graded && poll.votes.length > 0 ? 'closed' : 'open';
  show(stage, { ...poll, phase, vote: poll.phase === 'open' ? 1 : poll.vote, graded: undefined });
  return true;
}
