// Recognizes the moments at which the page suggests something: the end of a story, or of an action's consequences.

/** @typedef {Pick<import('./player.js').StoryPlayer, 'scenes' | 'isMoving' | 'isSettled'>} Stage */

/**
 * Whether the stage has shown all of a story that the reader has not changed, with or without narration.
 *
 * @param {Stage} stage
 */
export function hasStoryEnded({ scenes, isMoving }) {
  if (!('app' in scenes)) return scenes.isOver && !isMoving;
  const { current, earlier } = scenes;
  const { outline, view } = scenes.app.session;
  // A scene that a link or the Lab has jumped to is not scripted either, although nobody has changed the run.
  const isUnchanged = scenes.isScripted || view.timeline.undo === undefined;
  // After a reload, the reader's steps are the last lines of the script, in this form.
  const lastLine = outline.lines.at(-1);
  const hasSavedSteps = lastLine?.wait === 'at' && lastLine.kind === 'step';
  if (!current || !isUnchanged || hasSavedSteps) return false;
  // Play lets the cluster run on after the end, and that motion does not take the end back.
  const hasRested = !isMoving || current.isIdle === true;
  if (lastLine) return scenes.isOver && (hasRested || !current.hasLines);
  // Without a script, the clients send their requests until the cluster is calm.
  const wasCalm = earlier.some(({ ending }) => ending === 'calm');
  return wasCalm || (current.ending === 'calm' && hasRested);
}

/**
 * Whether the stage has told all consequences of the last action, so that at most heartbeats are left.
 *
 * @param {Stage} stage
 */
export function isAtRest({ scenes, isMoving, isSettled }) {
  return isSettled && (!isMoving || scenes.current?.isIdle === true);
}
