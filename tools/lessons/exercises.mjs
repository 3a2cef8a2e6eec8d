// Makes the exercises for `learn/practice.html`: a file for each kind, level and language. So the page needs no
// simulation.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { texts } from '../../www/teaching/course/texts/en/book.js';
import { translatePhrases } from '../../www/core/texts/phrases.js';
import { cached } from '../shared/cache.mjs';
import { callInWorker } from '../shared/in-worker.mjs';
import { COURSE_LANGUAGES } from '../shared/languages.mjs';
import { loadSimulation } from '../shared/simulation.mjs';

/** @typedef {import('../../www/core/model/types.js').ExerciseQuestion} ExerciseQuestion */
/**
 * In English, by kind and level, from seed 1 on: `exercises['coexist-2'][0]`.
 *
 * @typedef {Record<string, ExerciseQuestion[]>} Exercises
 */

/** By their names. @type {Record<string, string>} */
export const KINDS = texts.kinds;
export const LEVELS = [1, 2, 3];
/** How many exercises each file has. They are those of the seeds from 1 on. */
export const COUNT = 30;

const CACHE = 'target/exercises.json';
/** The phrases of each translation. */
const phrases = new Map(
  await Promise.all(
    COURSE_LANGUAGES.filter((tag) => tag !== 'en').map(async (tag) => {
      const { exercises } = await import(`../../www/teaching/course/texts/${tag}/exercises.js`);
      return /** @type {const} */ ([tag, exercises]);
    }),
  ),
);

/**
 * @param {ExerciseQuestion} question
 * @param {string} tag of a language
 * @returns {ExerciseQuestion}
 */
export function translateExercise(question, tag) {
  const known = phrases.get(tag);
  if (!known) return question;
  const translate = (/** @type {string} */ text) => translatePhrases(text, known);
  return {
    ...question,
    text: translate(question.text),
    events: question.events.map(translate),
    requests: question.requests.map((request) => ({ ...request, answer: translate(request.answer) })),
    choices: question.choices.map((choice) => ({
      ...choice,
      id: translate(choice.id),
      reason: translate(choice.reason),
    })),
  };
}

/**
 * @param {string} wasm
 * @returns {Promise<Exercises>}
 */
export async function generateExercises(wasm) {
  const { exercise } = await loadSimulation(wasm);
  /** @type {Exercises} */
  const exercises = {};
  for (const kind of Object.keys(KINDS)) {
    for (const level of LEVELS) {
      exercises[`${kind}-${level}`] = Array.from({ length: COUNT }, (_, at) => exercise(kind, at + 1, level).question);
    }
  }
  return exercises;
}

/**
 * Generating the exercises takes seconds, so they are kept until the simulation changes.
 *
 * @param {string} wasm the package of the workers, `fast_bg.wasm`
 * @returns {Promise<Exercises>}
 */
export async function loadExercises(wasm) {
  const inputs = [await readFile(wasm), [Object.keys(KINDS), LEVELS, COUNT].join()];
  return cached(CACHE, inputs, () => callInWorker(import.meta.url, 'generateExercises', wasm));
}

/**
 * @param {Exercises} exercises
 * @param {string} to the folder for the files; each language has its own in it
 */
export async function writeExercises(exercises, to) {
  for (const tag of COURSE_LANGUAGES) {
    await mkdir(join(to, tag), { recursive: true });
    for (const [name, questions] of Object.entries(exercises)) {
      const translated = questions.map((question) => translateExercise(question, tag));
      await writeFile(join(to, tag, `${name}.json`), JSON.stringify(translated));
    }
  }
}
