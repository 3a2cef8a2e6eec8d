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
 * Goes to the moment after a step, such as the end of a scene. A short seek returns its result without a promise.
 *
 * @param {Session} session
 * @param {{ to: number, now: number }} moment a step, and a time that counts only if it is later than that step
 * @param {number} [budget] see `Session.travel`
 */
export function seekTo(session, { to, now }, budget) {
  const goToStep = () => session.travel('steps', to, '', budget);
  const goToTime = () => session.travel('time', now, '', budget);
  return whenReady(goToStep(), (stepError) => {
    if (stepError !== undefined) return stepError;
    if (session.view.now >= now) return undefined;
    return whenReady(goToTime(), (timeError) => {
      if (timeError !== undefined) return timeError;
      // Further steps can happen at that very time, and must be taken back.
      return session.view.steps === to ? undefined : goToStep();
    });
  });
}
