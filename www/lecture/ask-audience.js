// A question to an audience without phones: it raises hands, and the next step shows the answer.

import { pollAnswer, pollOf } from './poll.js';

/** @import { PollQuestion as Question } from '../model/types.js' */
/** @import { StoryPlayer } from '../story/player.js' */
/** @import { Poll } from './poll.js' */

/** The poll on a stage. @param {StoryPlayer} stage */
export const pollOn = (stage) => /** @type {{ poll?: Poll } | undefined} */ (stage.answer)?.poll;

/** @param {StoryPlayer} stage @param {Poll} poll @param {string} [reason] */
function show(stage, poll, reason) {
  const { kind, choices, graded, phase, votes } = poll;
  const tickOf = (/** @type {number} */ at) => (graded?.choices[at].is_right ? 'right' : 'open');
  const ticks = new Map(kind === 'nodes' ? choices.map((id, at) => [id, tickOf(at)]) : []);
  const isInFigure = kind === 'nodes' && (phase === 'open' || votes.length === 0);
  stage.showAnswer(Object.assign(pollAnswer(poll, stage.language, { reason, isInFigure }), { ticks, poll }));
}

/** Asks a question. If it is visible already, shows its answer. @param {StoryPlayer} stage @param {Question} question */
export async function askAudience(stage, question) {
  const poll = pollOn(stage);
  if (!poll || poll.graded) {
    // The audience must see the moment that the question is about.
    stage.finishMotion();
    return show(stage, pollOf(question));
  }
  // The next scene shows what happens, and its sentence says why.
  const isLater = question.is_now === false;
  if (isLater) await stage.nextScene();
  return show(stage, { ...poll, phase: 'revealed', graded: question }, isLater ? stage.scene.sentence : undefined);
}

/** @param {StoryPlayer} stage */
export function voteAgain(stage) {
  const poll = pollOn(stage);
  if (poll) show(stage, { ...poll, phase: 'open', vote: 2 });
}

/** Shows the hands that the presenter has counted. A second count corrects the first. @param {StoryPlayer} stage @param {number[]} counts */
export function showCounts(stage, counts) {
  const poll = pollOn(stage);
  if (!poll) return;
  const earlier = poll.phase === 'closed' ? poll.votes.slice(0, -1) : poll.votes;
  show(stage, { ...poll, phase: 'closed', votes: [...earlier, { counts }] });
}
