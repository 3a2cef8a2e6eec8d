// Loads a lecture with all its scenarios, and says what looks like a mistake in it.

import { fetchScenario } from '../app/shipped-scenarios.js';
import { isRecorded } from '../story/recorded-scenes.js';
import { applyPart, findMissingScenes, isPlainStory, parseLecture, readStory } from './lecture-file.js';
import { followOrigins, predatesInsertedScenes } from './origins.js';

/** @typedef {import('./lecture-file.js').UnknownName} UnknownName */

/**
 * @param {string} text
 * @param {import('../app/wasm.js').Wasm} wasm
 * @param {(name: string) => Promise<string>} [fetchStory]
 * @returns {Promise<import('./lecture.js').LoadedLecture>} which needs no network
 * @throws {Error} with a sentence that says what is wrong
 */
export async function loadLecture(text, wasm, fetchStory = fetchScenario) {
  /** @type {UnknownName[]} */
  let unknown = [];
  let file;
  try {
    file = parseLecture(text, unknown);
  } catch {
    text = wasm.tidy_toml(text);
    file = parseLecture(text, (unknown = []));
  }
  const { part, ...texts } = file;
  const stories = await Promise.all(
    part.map(async ({ scenario = '', text: own }, at) => {
      if (own === undefined) return fetchStory(scenario);
      try {
        return isPlainStory(own) ? own : wasm.tidy_scenario(own);
      } catch (error) {
        throw new Error(
          `The text of part ${at + 1} is wrong: ${String(error)
            .split('\n')[0]
            .replace(/^Error: /, '')}`,
          {
            cause: error,
          },
        );
      }
    }),
  );
  const isOld = predatesInsertedScenes(text);
  const parts = part.map((each, at) => {
    unknown.push(...findMissingScenes(stories[at], each, `part ${at + 1}`));
    const scenario = applyPart(stories[at], isOld ? followOrigins(each, readStory(stories[at]).scenes) : each);
    const { title, scenes } = readStory(scenario);
    const hasOwnScenes = Boolean(each.skip?.length) || Object.keys(each.say ?? {}).length > 0;
    return {
      title: each.title || title,
      sentence: scenes[0]?.sentence ?? '',
      text: scenario,
      story: isRecorded(each.scenario ?? '') && !hasOwnScenes ? each.scenario : undefined,
    };
  });
  const warnings = unknown.map(
    ({ sentence, typed, names = [] }) => sentence + (wasm.did_you_mean(typed, names) || '.'),
  );
  return { ...texts, parts, warnings };
}
