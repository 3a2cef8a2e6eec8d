// Seeks to the moments of a story.

import { whenReady } from '../../core/session/time-slice.js';

/** @typedef {import('../../core/session/session.js').Session} Session */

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
