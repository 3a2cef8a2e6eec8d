// Answers "Why?" questions about the current moment of a session.

import { errorMessage } from '../model/errors.js';
import { sessionTexts } from './texts.js';

/** @typedef {import('../model/types.js').Answer} Answer */
/**
 * The moment of a question. `script` is the run up to there, as a scenario.
 *
 * @typedef {{ script: string, branch: number, steps: number, at: number }} Origin
 */

/**
 * Why the last query of a session has returned nothing.
 *
 * @param {import('./session.js').Session} session
 * @param {string} tag of a language
 */
export const queryError = (session, tag) =>
  new Error(session.isTravelling ? sessionTexts(tag).busy : errorMessage(session.lastError));

/**
 * The answer to a question, with the moment at which it was asked.
 *
 * @param {import('./session.js').Session} session
 * @param {string} question for example `leader`, `node n1` or `entry n1 3`
 * @param {string} [tag] the language of an error
 * @returns {Answer & { origin: Origin }}
 * @throws {Error} if there is no answer
 */
export function explain(session, question, tag = 'en') {
  /** @type {Answer | undefined} */
  const answer = session.query((core) => core.why(question));
  if (!answer) throw queryError(session, tag);
  const { timeline, steps, now } = session.view;
  return { ...answer, origin: { script: session.script(), branch: timeline.branch, steps, at: now } };
}
