// The recording of a story: its scenes with their frames, as JSON.
//
// Two frames differ in little. So a file has the first frame, and then only what changes from each frame to the next.

/** @typedef {import('../stage/frame.js').Frame} Frame */
/**
 * `question` comes after the scene. The front page records more of a live scene than a story does.
 *
 * @typedef {{ sentence: string, name: string, frames: Frame[] } & Partial<import('./camera.js').StoryScene>}
 *   RecordedScene
 */

/**
 * @typedef {object} Recording
 * @property {string} title
 * @property {string} epoch what the protocol calls an epoch: `term`
 * @property {RecordedScene[]} scenes
 * @property {string} [task] after the last scene, for a live cluster
 */

/** The story of a stage whose address names none, and of an element without attributes. */
export const FIRST_STORY = 'election';

/**
 * @typedef {Omit<Recording, 'scenes'> & { scenes: (Omit<RecordedScene, 'frames'> & { frames: object[] })[] }}
 *   SmallRecording
 */

/**
 * Applies a change that tools/bundle/pack-recording.mjs has found. What it does not name stays, and null removes a
 * field. In a list, a number takes over the old item at that place, and a pair takes it over with a change.
 *
 * @param {any} old
 * @param {any} change
 * @returns {any}
 */
function applyChange(old, change) {
  if (typeof old !== 'object' || typeof change !== 'object') return change;
  if (Array.isArray(old)) {
    if (typeof old[0] !== 'object') return change;
    return change.map((/** @type {any} */ item) =>
      item >= 0 ? old[item] : item[1] ? applyChange(old[item[0]], item[1]) : item,
    );
  }
  const now = { ...old };
  for (const name in change) {
    if (change[name] === null) delete now[name];
    else now[name] = applyChange(old[name], change[name]);
  }
  return now;
}

/**
 * @param {SmallRecording} recording
 * @returns {Recording}
 */
export function unpackRecording({ scenes, ...texts }) {
  /** @type {Frame} */
  let last;
  // Nearly every frame comes one step after the last.
  const unpack = (/** @type {object} */ change) =>
    (last = applyChange(last && { ...last, step: last.step + 1 }, change));
  return { ...texts, scenes: scenes.map((scene) => ({ ...scene, frames: scene.frames.map(unpack) })) };
}
