// The stage plays scenes, whereas the ring and the diagram follow the player's clock. Whichever of them takes over goes
// on from the same step, and plays if the other one did.

import { pauseStageAt } from '../../story/pause-at.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../story/player.js').StoryPlayer} StoryPlayer */
/** @typedef {import('../../story/surroundings.js').Page} Page */

/**
 * Hides the stage.
 *
 * @param {App} app
 * @param {Page} page
 */
export function handOverToClock({ player }, { stage, showStage }) {
  if (!stage.isVisible) return showStage(false);
  const { isRunning } = stage.playback;
  const { isPaused } = stage.playState;
  showStage(false);
  if (isRunning) player.play();
  else if (isPaused) player.pause();
  else player.rest();
}

/**
 * Shows the stage.
 *
 * @param {App} app
 * @param {Page} page
 */
export async function handOverToStage({ player, session }, { stage, showStage }) {
  if (stage.isVisible) return;
  // Scenes cannot play backwards.
  const wasRunning = player.isPlaying && !player.clock.isBackwards;
  const { steps } = session.view;
  showStage(true);
  await pauseStageAt(stage, steps);
  if (wasRunning && stage.isVisible) stage.playback.resume();
}

/**
 * Travels in time, after the reader's earlier input. A visible stage then stands still at that step.
 *
 * @param {App} app
 * @param {StoryPlayer | undefined} stage
 * @param {() => boolean | Promise<boolean>} travel returns whether it has arrived
 */
export async function travelAndShow(app, stage, travel) {
  const hasArrived = await new Promise((resolve) => app.inputs.add(() => resolve(travel())));
  if (hasArrived && stage?.isVisible) await pauseStageAt(stage, app.session.view.steps);
}
