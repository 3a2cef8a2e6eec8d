// The consequences of an action without a stage, which would play them scene by scene.

import { Session } from '../../core/session/session.js';
import { englishCaption } from '../../views/story/words.js';

/**
 * Plays all consequences of the last action at once.
 *
 * @param {Session} session
 * @returns {{ isCalm: boolean, sentences: string[] }}
 */
export function playOut(session) {
  /** @type {import('../../core/model/types.js').Scene[]} */
  const scenes = session.query((core) => core.cut_consequences()) ?? [];
  const last = scenes.at(-1);
  // Without a limit on its time, the travel has ended when the call returns.
  if (last) Session.withResults(session).seekStep(last.to, { budget: Infinity });
  const sentences = scenes.map(({ narration }) => englishCaption(narration.saying, session.view).sentence);
  return { isCalm: last?.ending === 'calm', sentences };
}
