// The stage plays scenes, whereas the ring and the diagram follow the player's clock. Whichever of them takes over goes
// on from the same step, and plays if the other one did.

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../story/player.js').StoryPlayer} StoryPlayer */
/** @typedef {import('../../story/surroundings.js').Page} Page */

/**
 * The step that each stage was last asked to show. A drag on the timeline asks faster than the scenes can follow.
 *
 * @type {WeakMap<StoryPlayer, number>}
 */
const wantedSteps = new WeakMap();

/**
 * Hides the stage.
 *
 * @param {App} app
 * @param {Page} page
 */
export function handOverToClock({ player }, { stage, showStage }) {
  if (!stage.isVisible) return showStage(false);
  const { isRunning, isPaused } = stage;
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
  if (wasRunning && stage.isVisible) stage.resume();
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

/**
 * Steps that the stage has not told yet become new scenes, the last of which would play from its start.
 *
 * @param {StoryPlayer} stage
 * @param {number} step at which the session is
 */
async function pauseStageAt(stage, step) {
  const { actionCount } = stage.scenes;
  wantedSteps.set(stage, step);
  await stage.whenReady();
  if (!stage.isVisible || wantedSteps.get(stage) !== step) return;

  // The reader may have acted meanwhile. The stage then pauses after the effect of that action.
  const { scenes, frame } = stage;
  const isActionComing = 'app' in scenes && scenes.isBehind;
  const isActionShown = scenes.actionCount > actionCount && scenes.current?.to !== step;
  if (frame?.step === step || isActionComing || isActionShown) stage.freeze();
  else await stage.goToStep(step);
  if (isActionShown) stage.playhead.unfreeze();
}
