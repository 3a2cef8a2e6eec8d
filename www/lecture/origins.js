// Keeps a lecture that is older than the inserted scenes of its stories, such as `5a`. Its numbers mean whole scenes, so
// each inserted scene follows its origin: the numbered scene that it was split from. src/room/lecture.rs has the same rule.

import { parse } from 'smol-toml';
import { sceneIds } from '../model/scene-ids.js';
import { parseLecture } from './lecture-file.js';

/** @typedef {import('./lecture-file.js').Part} Part */

/** The first half of a split scene gets the letter, but these were released as second halves. */
const SECOND_HALVES = ['leader_crash 7a'];

/** @param {number | string} id */
const isInserted = (id) => /[a-z]$/.test(String(id));

/** Whether a lecture names neither its format nor an inserted scene. @param {string} text of a valid lecture */
export function predatesInsertedScenes(text) {
  const hasFormat = Object.keys(parse(text)).some((key) => key.toLowerCase() === 'format');
  const scenesOf = (/** @type {Part} */ { skip = [], say, note }) => [...skip, ...Object.keys({ ...say, ...note })];
  return !hasFormat && !parseLecture(text).part.flatMap(scenesOf).some(isInserted);
}

/**
 * For each scene, the number of its origin: the next numbered scene, or else the last one. 0 if no scene has a number.
 *
 * @param {string} story its name
 * @param {string[]} ids of its scenes
 */
function findOrigins(story, ids) {
  const last = ids.filter((id) => !isInserted(id)).length;
  let number = 0;
  return ids.map((id) => {
    if (!isInserted(id)) return (number += 1);
    return SECOND_HALVES.includes(`${story} ${id}`) ? number : Math.min(number + 1, last);
  });
}

/**
 * A part of such a lecture, as one with a format must say it.
 *
 * @param {Part} part
 * @param {{ name: string }[]} scenes of its story
 * @returns {Part}
 */
export function followOrigins(part, scenes) {
  // A story inside the lecture cannot have grown.
  if (part.scenario === undefined) return part;
  const { skip = [], say = {}, note = {} } = structuredClone(part);
  const ids = sceneIds(scenes.map(({ name }) => name));
  const origins = findOrigins(part.scenario, ids);
  for (const origin of new Set(origins.filter((number) => number > 0))) {
    const pieces = ids.filter((_, at) => origins[at] === origin).map((id) => Number(id) || id);
    if (origin in note) for (const id of pieces) note[id] = note[origin];
    if (skip.includes(origin)) {
      skip.push(...pieces.filter(isInserted));
    } else if (origin in say) {
      // The lecturer's sentence tells the whole scene, so it begins with the first piece and lasts through the others.
      const sentence = say[origin];
      delete say[origin];
      say[pieces[0]] = sentence;
      skip.push(...pieces.slice(1));
    }
  }
  return { ...part, skip, say, note };
}
