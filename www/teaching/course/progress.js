// Which lessons the reader has finished, and how they have answered the questions. Only this browser knows it.

import { readPreference, savePreference } from '../../core/widgets/preferences.js';
import { RENAMED_QUESTIONS } from './renamed-questions.js';

/**
 * A question or a task is named by its English words, and an exercise by its kind, level and seed. A name in both lists
 * counts as right.
 *
 * @typedef {{ right: string[], wrong?: string[] }} Answers
 */
/**
 * `unfolded` names the questions whose text the reader has opened, by any answer or by skipping. Only the exam has
 * `attempts`: the answers that the reader has set aside, oldest first.
 *
 * @typedef {Answers & { isDone: boolean, unfolded?: string[], attempts?: Answers[] }} LessonProgress
 */
/** @typedef {Record<string, LessonProgress>} Progress by the name of the lesson */

/** The one lesson that counts only the first answer to each question. */
export const EXAM = 'exam';

/** @type {LessonProgress} */
export const NO_PROGRESS = { isDone: false, right: [] };

/** @returns {Progress} */
export function readProgress() {
  try {
    return JSON.parse(readPreference('lessons') ?? '{}') ?? {};
  } catch {
    return {};
  }
}

/** @param {string} lesson */
export const progressOf = (lesson) => readProgress()[lesson] ?? NO_PROGRESS;

/**
 * Pass only what was made from `readProgress` just now, or the answers of another tab may be lost.
 *
 * @param {Progress} progress
 * @returns {boolean} false if the storage is blocked, full or newer
 */
export function writeProgress(progress) {
  const text = JSON.stringify(progress);
  savePreference('lessons', text);
  return readPreference('lessons') === text;
}

/**
 * @param {string} lesson
 * @param {(progress: LessonProgress) => LessonProgress} change
 * @returns {boolean} whether the browser has stored it
 */
export function saveProgress(lesson, change) {
  const all = readProgress();
  return writeProgress({ ...all, [lesson]: change(all[lesson] ?? NO_PROGRESS) });
}

/**
 * Calls `show` now, and whenever another page may have changed the progress.
 *
 * @param {() => void} show
 */
export function followProgress(show) {
  show();
  addEventListener('storage', show);
  // Back can restore a page as it was left.
  addEventListener('pageshow', (event) => event.persisted && show());
}

/**
 * @param {string[]} [names]
 * @param {string[]} [more]
 */
export const joinNames = (names = [], more = []) => [...new Set([...names, ...more])];

/**
 * @param {LessonProgress} progress
 * @param {string} name
 * @param {boolean} isRight
 * @returns {LessonProgress}
 */
export function withAnswer(progress, name, isRight) {
  const list = isRight ? 'right' : 'wrong';
  return { ...progress, [list]: joinNames(progress[list], [name]) };
}

/**
 * The name under which the question of an `answered` event is stored. The event itself names a question of the text by
 * its position, which changes with the lesson.
 *
 * @param {Event} event
 */
export function answeredName(event) {
  const { dataset } = /** @type {HTMLElement} */ (event.target);
  return dataset.question ?? /** @type {CustomEvent<{ question: string }>} */ (event).detail.question;
}

/**
 * What a question is called today; empty if the lesson no longer asks it.
 *
 * @param {string} lesson
 * @param {string} name
 */
export function currentName(lesson, name, renamed = RENAMED_QUESTIONS) {
  const names = new Set([name]);
  for (const each of names) names.add(renamed[lesson]?.[each] ?? each);
  return [...names].at(-1) ?? '';
}

/**
 * Whether each answer was right, by today's name of its question.
 *
 * @param {string} lesson
 * @param {Answers} [answers] by default the stored ones
 * @returns {Map<string, boolean>}
 */
export function outcomesOf(lesson, { right, wrong = [] } = progressOf(lesson), renamed = RENAMED_QUESTIONS) {
  const outcomes = new Map();
  for (const name of wrong) outcomes.set(currentName(lesson, name, renamed), false);
  for (const name of right) outcomes.set(currentName(lesson, name, renamed), true);
  outcomes.delete('');
  return outcomes;
}

/**
 * The questions of today's lesson that the reader has answered correctly.
 *
 * @param {string} lesson
 */
export function rightAnswers(lesson, renamed = RENAMED_QUESTIONS) {
  const outcomes = outcomesOf(lesson, progressOf(lesson), renamed);
  return new Set([...outcomes.keys()].filter((name) => outcomes.get(name)));
}

/**
 * How far the reader is in a lesson. A task is no question, and a lesson whose questions are all right is done.
 *
 * @param {string} lesson
 * @param {number} questions how many it has
 * @param {string[]} tasks their words
 */
export function resultOf(lesson, questions, tasks) {
  const answers = rightAnswers(lesson);
  const solved = tasks.filter((task) => answers.has(task)).length;
  // A file from a later release can name questions that this one doesn't have.
  const right = Math.min(answers.size - solved, questions);
  const isDone = Boolean(progressOf(lesson).isDone) || right >= questions;
  return { right, isSolved: solved > 0 && solved === tasks.length, isDone };
}
