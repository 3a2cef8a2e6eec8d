// The scenes of a story whose lines were played without the stage, as by a link or in the Lab.

import { startSlicing } from '../../core/session/long-run.js';
import { Session } from '../../core/session/session.js';
import { runSlice } from '../../core/session/time-slice.js';
import { scriptedScene } from './scene-facts.js';

/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */

/**
 * Plays the story again in a run of its own, so the scenes are those that the stage would have shown. They reach to the
 * end of the session's branch, or as far as they can before the user's first step.
 *
 * @param {Session} session
 * @returns {Promise<{ scenes: SceneFacts[], nextLine: number }>} `nextLine` of the script follows the last scene
 */
export async function replayStory(session) {
  const { end_steps: endSteps, end: endTime } = session.view.timeline;
  /** @type {number | undefined} */
  const change = session.query((core) => core.steps_before_change());
  const run = Session.copyRun(session, { isFromStart: true });
  const yieldIfDue = startSlicing();
  /** @type {SceneFacts[]} */
  const scenes = [];
  let nextLine = 0;
  while (run.scriptPosition.next < run.scenario.lines.length && !run.scriptPosition.failed) {
    const start = { from: run.view.steps, line: run.scriptPosition.next };
    run.query((core) => core.start_seek('scene', 0));
    while (run.query((core) => runSlice(core) === undefined)) await yieldIfDue();
    run.refresh();

    const { next, failed } = run.scriptPosition;
    const isStuck = next === start.line && !failed;
    // In the link to a changed story, the script ends with the action, so its last caption may never come true.
    const isChanged = change !== undefined && (run.view.steps > change || next === run.scenario.lines.length);
    if (isStuck || isChanged) break;
    const wasPreparation = start.line === 0 && run.outline.scenes[0].line > 0;
    if (wasPreparation) continue;

    const scene = scriptedScene(run, scenes.at(-1), start);
    scenes.push({ ...scene, failure: failed ?? scene.failure });
    nextLine = next;
    const reachesEnd = scene.to > endSteps || (scene.to === endSteps && scene.now >= endTime);
    const isWanted = scenes.length >= (session.origin.stage?.number ?? 0);
    if (reachesEnd && isWanted) break;
  }
  run.free();
  return { scenes, nextLine };
}
