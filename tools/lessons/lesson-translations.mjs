// What a translator does with the files of the lessons: see their status, and start one.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { TRANSLATED_FIELD, movedToEdition, pairLessons, readParts } from './lesson-files.mjs';

/**
 * Readers get a lesson in English unless it is current.
 *
 * @typedef {object} LessonStatus
 * @property {string} name `election`
 * @property {'current' | 'stale' | 'missing'} status
 * @property {string} path of the translation, also if it is missing
 * @property {string} originalPath
 * @property {string} checksum of the English lesson, which a current translation has after `translates:`
 */

/**
 * @param {string} tag of a translation
 * @param {string} [root] the folder of the English lessons
 * @returns {Promise<LessonStatus[]>}
 */
export async function lessonStatuses(tag, root) {
  const pairs = await pairLessons(tag, root);
  return pairs.map(({ original, status, path, checksum }) => ({
    name: original.name,
    status,
    path,
    originalPath: original.file,
    checksum,
  }));
}

/**
 * A test of a lesson's translated words must be skipped otherwise, or a change of the English would fail it.
 *
 * @param {string} tag
 * @param {string} name of a lesson
 */
export async function isLessonCurrent(tag, name) {
  const lessons = await lessonStatuses(tag);
  return lessons.some((lesson) => lesson.name === name && lesson.status === 'current');
}

/**
 * Copies the English of a missing lesson. The copy has no checksum, so it counts as stale until its translator adds that.
 *
 * @param {LessonStatus} lesson
 * @param {string} tag
 */
export async function startLesson({ path, originalPath }, tag) {
  const { head, text } = await readParts(originalPath);
  const fields = head.split(/^(?=\w)/m).filter((field) => TRANSLATED_FIELD.test(field.split(':')[0]));
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, ['', fields.join(''), movedToEdition(text, tag)].join('---\n'), { flag: 'wx' });
}
