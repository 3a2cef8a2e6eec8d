// The progress as a file, which holds what the browser stores:
//
//   { "kind": "raft-playground-progress", "format": 1, "lessons": { "election": { "isDone": true, "right": […] } } }
//
// Lessons and questions that this release doesn't know are kept, so a file loses nothing on its way through.

import { decodeText, readStart } from '../../core/model/decode-text.js';
import { FORMATS, isNewer } from '../../core/model/formats.js';
import { mergeAttempts } from './attempts.js';
import { EXAM, NO_PROGRESS, joinNames } from './progress.js';

/** @import { Progress } from './progress.js' */
/** @typedef {'unreadable' | 'notUtf8' | 'empty' | 'other' | 'damaged' | 'newer'} Problem */
/** @typedef {{ problem: Problem, line?: number, progress?: undefined } | { progress: Progress }} ProgressOrProblem */

const KIND = 'raft-playground-progress';
/** No browser stores more, so a larger file isn't worth loading. */
const MAX_BYTES = 10_000_000;
/** What `readStart` puts in the place of bytes that are not text. */
const INVALID_CHARACTER = '\ufffd';

/** @param {Progress} lessons */
export const progressFileText = (lessons) =>
  `${JSON.stringify({ kind: KIND, format: FORMATS.progress, lessons }, null, 2)}\n`;

/** @param {unknown} value */
const isRecord = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** @param {unknown} value */
const isNames = (value) => Array.isArray(value) && value.every((name) => typeof name === 'string');

/** @param {any} value */
function isAnswers(value) {
  if (!isRecord(value)) return false;
  const { right, wrong = [] } = value;
  return isNames(right) && isNames(wrong);
}

/** @param {any} value */
function isLesson(value) {
  if (!isAnswers(value)) return false;
  const { isDone, unfolded = [], attempts = [] } = value;
  return typeof isDone === 'boolean' && isNames(unfolded) && Array.isArray(attempts) && attempts.every(isAnswers);
}

/**
 * @param {string} text
 * @returns {ProgressOrProblem}
 */
function parseProgress(text) {
  if (text.trim() === '') return { problem: 'empty' };
  let content;
  try {
    content = JSON.parse(text);
  } catch {
    const isCutBeforeKind = progressFileText({}).startsWith(text);
    return { problem: isCutBeforeKind || text.includes(KIND) ? 'damaged' : 'other' };
  }
  if (content?.kind !== KIND) return { problem: 'other' };
  const { format, lessons } = content;
  if (isNewer('progress', format)) return { problem: 'newer' };
  return isRecord(lessons) && Object.values(lessons).every(isLesson) ? { progress: lessons } : { problem: 'damaged' };
}

/**
 * @param {Blob} file
 * @returns {Promise<ProgressOrProblem>}
 */
export async function readProgressFile(file) {
  if (file.size > MAX_BYTES) return { problem: 'other' };
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (!bytes) return { problem: 'unreadable' };
  const { text, invalidLine } = decodeText(bytes);
  if (text !== undefined) return parseProgress(text);

  // If only the last character is invalid, the file was cut off there, and saving it as UTF-8 would not help.
  const marked = await readStart(file, MAX_BYTES);
  const isCutWithinCharacter = marked.indexOf(INVALID_CHARACTER) === marked.length - 1;
  return isCutWithinCharacter ? { problem: 'damaged' } : { problem: 'notUtf8', line: invalidLine };
}

/**
 * All that this browser has, and all that the file has.
 *
 * @param {Progress} ownLessons
 * @param {Progress} openedLessons
 * @param {string[]} examTasks
 * @returns {Progress}
 */
export function mergeProgress(ownLessons, openedLessons, examTasks) {
  const merged = new Map(Object.entries(ownLessons));
  for (const [lesson, opened] of Object.entries(openedLessons)) {
    const own = merged.get(lesson) ?? NO_PROGRESS;
    const answers =
      lesson === EXAM
        ? mergeAttempts(own, opened, examTasks)
        : { right: joinNames(own.right, opened.right), wrong: joinNames(own.wrong, opened.wrong) };
    const isDone = own.isDone || opened.isDone;
    merged.set(lesson, { isDone, ...answers, unfolded: joinNames(own.unfolded, opened.unfolded) });
  }
  return Object.fromEntries(merged);
}
