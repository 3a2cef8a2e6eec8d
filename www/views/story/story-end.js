// Recognizes the moments at which the page suggests something: the end of a story, or of an action's consequences.

/** @typedef {Pick<import('./player.js').StoryPlayer, 'scenes' | 'isMoving' | 'isSettled'>} Stage */

/**
 * Whether the stage has shown all of a story that the user has not changed, with or without narration.
 *
 * @param {Stage} stage
 */
export function hasStoryEnded({ scenes, isMoving }) {
  const isRecording = !('app' in scenes);
  if (isRecording) return scenes.isOver && !isMoving;
  const { current, earlier } = scenes;
  if (!current || isChangedByUser(scenes)) return false;

  // Play lets the cluster run on after the end, and those animations don't count.
  const isAnimationOver = !isMoving || current.isIdle === true;
  const hasScript = scenes.app.session.outline.lines.length > 0;
  if (hasScript) return scenes.isOver && (isAnimationOver || !current.hasLines);
  // Without a script, the clients send their requests until the cluster is calm.
  const wasCalm = earlier.some(({ ending }) => ending === 'calm');
  return wasCalm || (current.ending === 'calm' && isAnimationOver);
}

/** @param {import('./live-scenes.js').LiveScenes} scenes */
function isChangedByUser({ app, isScripted }) {
  const { outline, view } = app.session;
  // `isScripted` alone is also false for a scene that a link or the Lab has jumped to.
  const hasActed = !isScripted && view.timeline.undo !== undefined;
  // After a reload, the user's steps are the last lines of the script, in this form.
  const lastLine = outline.lines.at(-1);
  const hasSavedSteps = lastLine?.wait === 'at' && lastLine.kind === 'step';
  return hasActed || hasSavedSteps;
}

/**
 * Whether the stage has shown all consequences of the last action, so that at most heartbeats are left.
 *
 * @param {Stage} stage
 */
export function isAtRest({ scenes, isMoving, isSettled }) {
  return isSettled && (!isMoving || scenes.current?.isIdle === true);
}
