// Lets the stage follow a session that something else has moved, such as the Lab's timeline or "Show me".

/** @typedef {import('./player.js').StoryPlayer} StoryPlayer */

/**
 * The step that each stage was last asked to show. A drag on the timeline asks faster than the scenes can follow.
 *
 * @type {WeakMap<StoryPlayer, number>}
 */
const wantedSteps = new WeakMap();

/**
 * Pauses the stage at the session's step. Otherwise the scene for new steps would play from its start.
 *
 * @param {StoryPlayer} stage
 * @param {number} step at which the session is
 */
export async function pauseStageAt(stage, step) {
  const { actionCount } = stage.scenes;
  wantedSteps.set(stage, step);
  await stage.whenReady();
  if (!stage.isVisible || wantedSteps.get(stage) !== step) return;

  // The user may have acted meanwhile. The stage must then show that action, instead of going back to the step.
  const { scenes, frame } = stage;
  const isActionComing = 'app' in scenes && scenes.isBehind;
  const isActionShown = scenes.actionCount > actionCount && scenes.current?.to !== step;
  const isAtStep = frame?.step === step;
  if (isAtStep || isActionComing || isActionShown) stage.playback.pauseNow();
  else await stage.navigation.goToStep(step);
  // The action's own scene moves even during a pause.
  if (isActionShown) stage.playback.unfreeze();
}
