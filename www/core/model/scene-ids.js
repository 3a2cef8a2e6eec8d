// What links, attributes and lectures call a scene. As in a screenplay, a scene keeps its number for ever: one that is
// inserted later has a name such as `2a`, and does not count. A scenario that was released without scenes has only such
// ones, from `0a` on.

const INSERTED = /^\d+[a-z]$/;

/**
 * @param {string[]} names of all scenes, empty where a scene has none
 * @returns {string[]} such as 1, 2, 2a, 3
 */
export function sceneIds(names) {
  let number = 0;
  return names.map((name) => (INSERTED.test(name) ? name : String((number += 1))));
}

/**
 * Whether any scene counts.
 *
 * @param {string[]} names of all scenes
 */
export const isNumbered = (names) => names.some((name) => !INSERTED.test(name));

/**
 * @param {string[]} names of all scenes
 * @param {string} scene its ID or its name; 1 is the default, so without numbers it stands for the first scene
 * @returns {number} its position, from 1; 0 if there is no such scene
 */
export function findScene(names, scene) {
  if (scene === '1' && !isNumbered(names)) return Math.min(1, names.length);
  if (/^\d+$/.test(scene)) return sceneIds(names).indexOf(String(Number(scene))) + 1;
  return scene ? names.indexOf(scene) + 1 : 0;
}

/**
 * Where an address of the page leads. A number that no scene has leads to the end, as it does in a scenario without
 * scenes.
 *
 * @param {string[]} names of all scenes
 * @param {string} scene as the address names it
 * @returns {number} a position, from 1; 0 for the start, NaN for an unknown name
 */
export function findLinkedScene(names, scene) {
  const number = Number(scene);
  const position = number && !isNumbered(names) ? 0 : findScene(names, scene);
  return position || (number >= 1 ? names.length : number);
}

/**
 * Whether a story numbers its scenes, but not as far as an address asks.
 *
 * @param {string[]} names of all scenes
 * @param {string} scene
 */
export const isPastEnd = (names, scene) => isNumbered(names) && Number(scene) >= 1 && findScene(names, scene) === 0;

/**
 * How many scenes a story has for its reader: the highest number that a link can name. Without numbers, all count.
 *
 * @param {string[]} names of all scenes
 */
export const sceneCount = (names) => names.filter((name) => !INSERTED.test(name)).length || names.length;

/**
 * What the reader sees of a position, as in "2a of 12". The label is the scene's ID, so that it agrees with the
 * address. IDs from `0a` on tell a reader nothing, so a story without numbers counts its scenes from 1.
 *
 * @param {string[]} names of all scenes; empty if the script has none
 * @param {number} position from 1
 * @param {number} [total] how many positions there are, if that is known
 * @returns {{ label: string, count: number | undefined }}
 */
export function shownPosition(names, position, total) {
  const uncounted = names.length - sceneCount(names);
  // After an action the scenes are no longer those of the script, and no link names them.
  if (total === undefined || uncounted === 0) return { label: String(position), count: total };
  return { label: sceneIds(names)[position - 1], count: total - uncounted };
}
