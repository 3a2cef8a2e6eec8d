// The actions that the front page answers from recordings of its run (run.js), before the simulation has arrived.

import { clientName } from '../../core/model/names.js';
import { unpackRecording } from '../../views/story/recording.js';

/** The buttons that the bar offers at first, by their names in suggestions.js. */
export const FIRST_BUTTONS = /** @type {const} */ (['crash', 'write', 'read', 'split']);

/** Those that have a recording. Few visitors read before they have written, so that is not worth a longer download. */
export const FIRST_ACTIONS = /** @type {const} */ (['crash', 'write', 'split']);

/** @typedef {(typeof FIRST_ACTIONS)[number]} FirstAction */

/**
 * Unpacks the recording of an action. JSON drops the function by which a translated caption turns `c1` into
 * `client 1`, so this restores it. Raft's servers go by their IDs.
 *
 * @param {import('../../views/story/recording.js').SmallRecording} packed
 */
export function unpackRun(packed) {
  const recording = unpackRecording(packed);
  const events = recording.scenes.flatMap(({ event, meanwhile }) => [event, meanwhile?.event]);
  for (const event of events) if (event) event.nameOf = clientName;
  return recording;
}
