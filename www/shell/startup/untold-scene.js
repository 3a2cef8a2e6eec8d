// Links can name a scene of a scenario that has no `say` lines, and thus no scenes. They must open the same moment
// as when they were shared.

/** Limits the work for a link with an absurd scene number. */
const MAX_SCENES = 100;

/**
 * Goes to the end of the script. Without a script, each key event ends a scene.
 *
 * @param {import('../../core/session/session.js').Session} session whose script has played
 * @param {number} scene
 */
export function goToUntoldScene(session, scene) {
  const go = (/** @type {import('../../core/model/types.js').SeekTarget} */ goal, value = 0) =>
    session.travel(goal, value, 'none', Infinity) === undefined;
  if (session.scenario.lines.length > 0) {
    go('time', session.view.timeline.end);
    return;
  }

  go('steps', 0);
  for (let count = 0; count < Math.min(scene, MAX_SCENES); count += 1) {
    const hasMoved = go('next_key_event') || go('story');
    if (!hasMoved) return;
  }
}
