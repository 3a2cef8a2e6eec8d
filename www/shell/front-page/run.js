// The run of the front page. The build records its scenes, and the page makes the same ones live, with the same
// functions.

import { ENGLISH } from '../../core/texts/languages.js';
import { suggestChanges } from '../../views/story/suggestions.js';

/**
 * The heartbeat is half of the shortest election timeout, as in Raft §9.3, so that the timers drain visibly. A client
 * sends one request at a time, so there are spare ones, which the stage hides until they are needed.
 */
export const RUN = `title = "A running cluster"
num_nodes = 5
num_clients = 5
noop = false
script = '''
set heartbeat 75ms
timeout n3
settle
put c1 x 1 to n3
settle
put c1 y 4 to n3
settle
put c1 z 7 to n3
settle
timeout n3 heartbeat
settle
at 110ms settle
say "n3 leads, and all five servers hold the same log."
'''
`;

/** @typedef {import('../../views/story/scenes.js').Scenes} Scenes */

/**
 * Makes the first scene: the script, and then a round of heartbeats.
 *
 * @param {Scenes} scenes of a session that has opened `RUN`
 */
export const playRound = async (scenes) => (await scenes.next()) ?? scenes.idle();

/**
 * Makes the next scene after that: what a button does at the end of the round, and then one consequence at a time.
 *
 * @param {import('../../views/story/live-scenes.js').LiveScenes} live
 * @param {import('./first-actions.js').FirstAction} action
 */
export async function playActionScene(live, action) {
  if (live.number > 1) return live.next();

  const frame = live.current?.frames.at(-1);
  const change = frame && suggestChanges(frame, ENGLISH).find(({ name }) => name === action)?.change;
  if (change) {
    live.syncLabClock();
    live.interrupt(() => change(live));
  }
  return live.isBehind ? live.catchUp() : `“${action}” has not changed the run`;
}

/**
 * Brings the live run to a scene of an action's recording. `goTo` alone stops at the end of the script.
 *
 * @param {import('../../views/story/live-scenes.js').LiveScenes} live
 * @param {import('./first-actions.js').FirstAction} action
 * @param {number} number
 */
export async function playUpTo(live, action, number) {
  let error = await live.goTo(number);
  while (error === undefined && live.number < number) error = await playActionScene(live, action);
}

/** front-page.js gets this as an argument, so that it loads with the simulation, and does not delay the recordings. */
export const frontPageRun = { RUN, playRound, playUpTo };
