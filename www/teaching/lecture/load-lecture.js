// Loads a lecture with all its scenarios. src/story/lecture/ reads it, and says what looks like a mistake in it.

import { fetchScenario } from '../../core/session/shipped-scenarios.js';
import { errorMessage } from '../../core/model/errors.js';
import { loadFormerSentences } from '../../core/texts/languages.js';

/** @typedef {import('../../core/session/wasm.js').Wasm} Wasm */

/**
 * Whether a newer version has written this lecture.
 *
 * @param {string | null | undefined} text
 * @param {Wasm} wasm
 */
export function isNewerLecture(text, wasm) {
  try {
    wasm.read_lecture(text ?? '');
    return false;
  } catch (error) {
    return Object(error).kind === 'newer-format';
  }
}

/**
 * The scenario file of each part, which is empty for a slide.
 *
 * @param {import('../../core/model/types.js').LectureFile} file
 * @param {(name: string) => Promise<string>} [fetchStory]
 */
export function fetchStories({ part }, fetchStory = fetchScenario) {
  const fetchPart = (/** @type {string} */ scenario, /** @type {number} */ number) =>
    fetchStory(scenario).catch((error) => {
      throw new Error(`Part ${number} uses the built-in story “${scenario}”, but ${errorMessage(error)}`, {
        cause: error,
      });
    });
  return Promise.all(part.map(({ scenario, text = '' }, at) => (scenario ? fetchPart(scenario, at + 1) : text)));
}

/**
 * @param {string} text
 * @param {Wasm} wasm
 * @param {(name: string) => Promise<string>} [fetchStory]
 * @returns {Promise<import('./lecture.js').LoadedLecture>} which needs no network
 * @throws {Error} with a sentence that says what is wrong
 */
export async function loadLecture(text, wasm, fetchStory) {
  const { file, parts, warnings } = wasm.prepare_lecture(text, await fetchStories(wasm.read_lecture(text), fetchStory));
  // A lecturer in front of a class can do without one part.
  const errors = parts.flatMap(({ error }) => error ?? []);
  if (errors.length === parts.length) throw new Error(errors[0]);
  await loadFormerSentences(JSON.stringify([file, parts]));
  const { title, subtitle, end } = file;
  const withQuestions = parts.map((part, at) => ({ ...part, questions: file.part[at].question }));
  return { title, subtitle, end, parts: withQuestions, warnings: [...errors, ...warnings] };
}
