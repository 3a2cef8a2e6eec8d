// Loads a lecture with all its scenarios. src/story/lecture/ reads it, and says what looks like a mistake in it.

import { fetchScenario } from '../../core/session/shipped-scenarios.js';
import { errorMessage } from '../../core/model/errors.js';
import { loadFormerSentences } from '../../core/texts/languages.js';
import { lectureTexts } from './texts/lecture.js';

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
 * @param {string} tag of the language for an error
 * @param {(name: string, tag: string) => Promise<string>} [fetchStory]
 */
export function fetchStories({ part }, tag, fetchStory = fetchScenario) {
  const fetchPart = (/** @type {string} */ scenario, /** @type {number} */ number) =>
    fetchStory(scenario, tag).catch((error) => {
      const message = lectureTexts(tag).missingStory({ part: number, story: scenario, reason: errorMessage(error) });
      throw new Error(message, { cause: error });
    });
  return Promise.all(part.map(({ scenario, text = '' }, at) => (scenario ? fetchPart(scenario, at + 1) : text)));
}

/**
 * @param {string} text
 * @param {Wasm} wasm
 * @param {(name: string, tag: string) => Promise<string>} [fetchStory]
 * @param {string} [tag] of the language for an error
 * @returns {Promise<import('./lecture.js').LoadedLecture>} which needs no network
 * @throws {Error} with a sentence that says what is wrong
 */
export async function loadLecture(text, wasm, fetchStory, tag = 'en') {
  const stories = await fetchStories(wasm.read_lecture(text), tag, fetchStory);
  const { file, parts, warnings } = wasm.prepare_lecture(text, stories);
  // A lecturer in front of a class can do without one part.
  const errors = parts.flatMap(({ error }) => error ?? []);
  if (errors.length === parts.length) throw new Error(errors[0]);
  await loadFormerSentences(JSON.stringify([file, parts]));
  const { title, subtitle, end } = file;
  const withQuestions = parts.map((part, at) => ({ ...part, questions: file.part[at].question }));
  return { title, subtitle, end, parts: withQuestions, warnings: [...errors, ...warnings] };
}
