// Makes the exercises for `learn/practice.html`: a file for each kind, level and language. So the page needs no
// simulation.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { bookTexts } from '../../www/teaching/course/texts/book.js';
import { cached } from '../shared/cache.mjs';
import { callInWorker } from '../shared/in-worker.mjs';
import { LANGUAGES } from '../shared/languages.mjs';
import { loadSimulation } from '../shared/simulation.mjs';
import { translateExercise } from './translate-exercise.mjs';

/**
 * By kind and level, from seed 1 on: `exercises['coexist-2'][0]`.
 *
 * @typedef {Record<string, import('./translate-exercise.mjs').KeyedQuestion[]>} Exercises
 */

/** By their names. @type {Record<string, string>} */
export const KINDS = bookTexts('en').kinds;
export const LEVELS = [1, 2, 3];
/** How many exercises each file has. They are those of the seeds from 1 on. */
export const COUNT = 30;

const CACHE = 'target/exercises.json';

/**
 * @param {string} wasm
 * @returns {Promise<Exercises>}
 */
export async function generateExercises(wasm) {
  const { keyed_question } = await loadSimulation(wasm);
  /** @type {Exercises} */
  const exercises = {};
  for (const kind of Object.keys(KINDS)) {
    for (const level of LEVELS) {
      exercises[`${kind}-${level}`] = Array.from({ length: COUNT }, (_, at) => keyed_question(kind, at + 1, level));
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
  for (const tag of LANGUAGES) {
    await mkdir(join(to, tag), { recursive: true });
    for (const [name, questions] of Object.entries(exercises)) {
      const translated = questions.map((question) => translateExercise(question, tag));
      await writeFile(join(to, tag, `${name}.json`), JSON.stringify(translated));
    }
  }
}
