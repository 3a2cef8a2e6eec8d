// What links, attributes and lectures call a scene. As in a screenplay, a scene keeps its number for ever: one that is
// inserted later has a name such as `2a`, and does not count.

const INSERTED = /^\d+[a-z]$/;

/** @param {string[]} names of all scenes, empty where a scene has none @returns {string[]} such as 1, 2, 2a, 3 */
export function sceneIds(names) {
  let number = 0;
  return names.map((name) => (INSERTED.test(name) ? name : String((number += 1))));
}

/**
 * @param {string[]} names of all scenes
 * @param {string} scene its ID or its name
 * @returns {number} its position, from 1; 0 if there is no such scene
 */
export function findScene(names, scene) {
  if (/^\d+$/.test(scene)) return sceneIds(names).indexOf(String(Number(scene))) + 1;
  return scene ? names.indexOf(scene) + 1 : 0;
}
