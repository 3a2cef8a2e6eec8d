// Reads the parts of one scene from a session: its frames, its words, and what the script adds. scenes.js puts the
// scenes in a row.

import { whenReady } from '../../core/session/time-slice.js';
import { frameOf } from '../stage/frame.js';
import { wordScene } from './words.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('../../core/model/types.js').Scene} Cut */

/**
 * Moves a simulation to a step that has happened.
 *
 * @param {import('../../core/session/wasm.js').Core} core
 * @param {number} step
 */
export function viewAt(core, step) {
  core.start_seek('steps', step);
  while (core.continue_seek(1e6) === undefined);
  return /** @type {import('../../core/model/types.js').View} */ (core.view(undefined));
}

/**
 * Goes to the moment after a step, such as the end of a scene.
 *
 * @param {Session} session
 * @param {{ to: number, now: number }} moment `now` counts only if it is later than that step
 * @param {number} [budget] see `Session.travel`
 */
export function seekTo(session, { to, now }, budget) {
  const go = (/** @type {'steps' | 'time'} */ goal, /** @type {number} */ value) =>
    session.travel(goal, value, '', budget);
  return whenReady(go('steps', to), (error) => {
    if (error !== undefined || session.view.now >= now) return error;
    // Time has passed after the last step, and more steps can follow at that very time.
    return whenReady(go('time', now), (late) => late ?? (session.view.steps === to ? undefined : go('steps', to)));
  });
}

/**
 * The steps from `from` up to the moment of the session, as one scene.
 *
 * @param {Session} session
 * @param {number} from
 * @param {{ lastEvent: number, memory?: Cut['memory'] } | undefined} previous the scene that ends there
 * @returns {Cut | undefined}
 */
export const cutAction = (session, from, previous) =>
  session.query((core) => core.cut_action(from, previous?.lastEvent ?? 0, previous?.memory));

/**
 * The frames and the words of a scene that the simulation has cut, at once. The session ends after them.
 *
 * @param {Session} session
 * @param {Cut | undefined} cut
 * @param {number} now the time at its end, if that is after its last step
 */
export function film(session, cut, now) {
  if (!cut) return undefined;
  const { first, to, narration, ...rest } = cut;
  /** @type {import('../stage/frame.js').Frame[] | undefined} */
  const frames = session.query((core) =>
    Array.from({ length: to - first + 1 }, (_, at) => frameOf(viewAt(core, first + at))),
  );
  if (!frames || seekTo(session, { to, now }, Infinity) !== undefined) return undefined;
  return { ...rest, ...wordScene(narration, session.view, first), frames };
}

/**
 * The lines of a kind that the script has played from a line on.
 *
 * @param {Session} session
 * @param {number} line
 * @param {'note' | 'ask'} wanted
 */
function playedSince({ outline, scriptPosition }, line, wanted) {
  return outline.lines.slice(line, scriptPosition.next).filter(({ kind, wait }) => kind === wanted && !wait);
}

/**
 * @param {Session} session
 * @param {number} line of the script
 */
export const notesSince = (session, line) => playedSince(session, line, 'note').map(({ sentence = '' }) => sentence);

/**
 * @param {Session} session
 * @param {number} line of the script
 */
export function questionSince(session, line) {
  const asked = playedSince(session, line, 'ask').at(0)?.text;
  const question = asked && session.grade(asked);
  return question ? { question, ungraded: question.is_now ? undefined : asked } : {};
}
