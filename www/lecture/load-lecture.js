// Loads a lecture with all its scenarios, and says what looks like a mistake in it.
//
// The full package repairs and suggests, as it does for scenarios. It loads only for a lecture that needs this.

import { fetchScenario } from '../app/shipped-scenarios.js';
import { isRecorded } from '../story/recorded-scenes.js';
import { applyPart, findMissingScenes, isPlainStory, parseLecture, readStory } from './lecture-file.js';
import { followOrigins, predatesInsertedScenes } from './origins.js';

/** @typedef {import('./lecture-file.js').UnknownName} UnknownName */

/**
 * @param {string} text
 * @param {() => Promise<import('../app/wasm.js').WasmPackage>} loadFull
 * @param {(name: string) => Promise<string>} [fetchStory]
 * @returns {Promise<import('./lecture.js').LoadedLecture>} which needs no network
 * @throws {Error} with a sentence that says what is wrong
 */
export async function loadLecture(text, loadFull, fetchStory = fetchScenario) {
  // Without a network, the lecture is read as it is.
  const loadRepairs = () => loadFull().catch(() => undefined);
  /** @type {UnknownName[]} */
  let unknown = [];
  let file;
  try {
    file = parseLecture(text, unknown);
  } catch {
    text = (await loadRepairs())?.tidy_toml?.(text) ?? text;
    file = parseLecture(text, (unknown = []));
  }
  const { part, ...texts } = file;
  const stories = await Promise.all(
    part.map(async ({ scenario = '', text: own }, at) => {
      if (own === undefined) return fetchStory(scenario);
      try {
        return isPlainStory(own) ? own : ((await loadRepairs())?.tidy_scenario?.(own) ?? own);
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
    const isChecked = isRecorded(each.scenario ?? '');
    return {
      title: each.title || title,
      sentence: scenes[0]?.sentence ?? '',
      text: scenario,
      isChecked,
      story: isChecked && !hasOwnScenes ? each.scenario : undefined,
    };
  });
  const full = unknown.some(({ names }) => names) ? await loadRepairs() : undefined;
  const warnings = unknown.map(
    ({ sentence, typed, names = [] }) => sentence + (full?.did_you_mean?.(typed, names) || '.'),
  );
  return { ...texts, parts, warnings };
}
