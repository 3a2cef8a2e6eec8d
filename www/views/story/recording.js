// The recording of a story: its scenes with their frames, as JSON.
//
// Two frames differ in little. So a file has the first frame, and then only what changes from each frame to the next.

/** @typedef {import('../stage/frame.js').Frame} Frame */
/**
 * `question` comes after the scene. The front page records more of a live scene than a story does.
 *
 * @typedef {{ sentence: string, name: string, frames: Frame[] } & Partial<import('./frame-cache.js').StoryScene>}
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
    const hasObjects = typeof old[0] === 'object';
    return hasObjects ? change.map((/** @type {any} */ item) => unpackItem(old, item)) : change;
  }
  const result = { ...old };
  for (const name in change) {
    if (change[name] === null) delete result[name];
    else result[name] = applyChange(old[name], change[name]);
  }
  return result;
}

/**
 * @param {any[]} oldItems
 * @param {any} item an index into them, such an index with a change, or a new object
 * @returns {any}
 */
function unpackItem(oldItems, item) {
  if (typeof item === 'number') return oldItems[item];
  if (!Array.isArray(item)) return item;
  const [index, change] = item;
  return applyChange(oldItems[index], change);
}

/**
 * @param {SmallRecording} recording
 * @returns {Recording}
 */
export function unpackRecording({ scenes, ...texts }) {
  /** @type {Frame} */
  let last;
  const unpack = (/** @type {object} */ change) => {
    // Nearly every frame comes one step after the last.
    const expected = last && { ...last, step: last.step + 1 };
    last = applyChange(expected, change);
    return last;
  };
  return { ...texts, scenes: scenes.map((scene) => ({ ...scene, frames: scene.frames.map(unpack) })) };
}
