// An attempt is one pass through the exam. Its answers are never erased or changed, only set aside as a whole.

import { EXAM, currentName, joinNames, outcomesOf } from './progress.js';

/** @import { Answers, LessonProgress } from './progress.js' */

/**
 * Whether `whole` has each answer of `part`, with the same outcome.
 *
 * @param {Answers} whole
 * @param {Answers} part
 */
function contains(whole, part) {
  const outcomes = outcomesOf(EXAM, whole);
  return [...outcomesOf(EXAM, part)].every(([name, isRight]) => outcomes.get(name) === isRight);
}

/**
 * Whether a question is right in one and wrong in the other.
 *
 * @param {Answers} one
 * @param {Answers} other
 */
function contradict(one, other) {
  const outcomes = outcomesOf(EXAM, one);
  return [...outcomesOf(EXAM, other)].some(([name, isRight]) => outcomes.get(name) === !isRight);
}

/**
 * Sets the current attempt aside, unless it has no answers.
 *
 * @param {LessonProgress} exam
 * @param {(name: string) => boolean} isGraded the task isn't, so it stays solved
 * @returns {LessonProgress}
 */
export function startAttempt(exam, isGraded) {
  const { right, wrong = [], attempts = [] } = exam;
  const current = { right: right.filter(isGraded), wrong };
  if (outcomesOf(EXAM, current).size === 0) return exam;
  return { ...exam, right: right.filter((name) => !isGraded(name)), wrong: [], attempts: [...attempts, current] };
}

/**
 * Continues an earlier attempt, and sets the current one aside.
 *
 * @param {LessonProgress} exam
 * @param {Answers} attempt
 * @param {(name: string) => boolean} isGraded
 * @returns {LessonProgress}
 */
export function restoreAttempt(exam, attempt, isGraded) {
  // Another tab may have restored it, or moved it in the list.
  const at = exam.attempts?.findIndex((each) => JSON.stringify(each) === JSON.stringify(attempt)) ?? -1;
  if (at < 0) return exam;
  const fresh = startAttempt(exam, isGraded);
  const attempts = fresh.attempts?.filter((_, index) => index !== at);
  return { ...fresh, right: joinNames(fresh.right, attempt.right), wrong: attempt.wrong, attempts };
}

/**
 * Adds the attempts of a file. Its current one continues this browser's, unless that would change a first answer or
 * bring back what the reader has set aside.
 *
 * @param {LessonProgress} own
 * @param {LessonProgress} opened
 * @param {string[]} tasks which belong to no attempt
 * @returns {Answers & { attempts: Answers[] }}
 */
export function mergeAttempts(own, opened, tasks) {
  const isTask = (/** @type {string} */ name) => tasks.includes(currentName(EXAM, name));
  const current = { right: opened.right.filter((name) => !isTask(name)), wrong: opened.wrong };
  const earlier = own.attempts ?? [];
  const isKnown = (/** @type {Answers} */ attempt) => [own, ...earlier].some((each) => contains(each, attempt));
  const attempts = [...earlier, ...(opened.attempts ?? []).filter((attempt) => !isKnown(attempt))];
  const kept = { right: joinNames(own.right, opened.right.filter(isTask)), wrong: own.wrong, attempts };
  if (isKnown(current)) return kept;
  if (contradict(own, current)) return { ...kept, attempts: [...attempts, current] };
  return { right: joinNames(own.right, opened.right), wrong: joinNames(own.wrong, opened.wrong), attempts };
}
