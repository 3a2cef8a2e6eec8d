// The drafts of the dialog "Prepare a lecture".
//
// A draft is JSON and not a lecture file, because the file's reader rejects a lecture without parts and skips a
// question without a correct choice.

import { Drafts } from '../../core/drafts/drafts.js';
import { checksum } from '../../core/session/saved-session.js';
import { readPreference, savePreference } from '../../core/widgets/preferences.js';
import { writeLecture } from './lecture-file.js';
import { fetchStories } from './load-lecture.js';

/** @import { Wasm } from '../../core/session/wasm.js' */
/** @import { LectureFile } from './lecture-file.js' */

/**
 * @typedef {object} LectureDraft
 * @property {LectureFile} lecture
 * @property {string} [origin] the checksum of the lecture file that the user has edited into this draft
 */

/**
 * Reads a lecture file and converts it to the present format, in which its scene numbers may mean less than they did.
 *
 * @param {string} text
 * @param {Wasm} wasm
 * @param {string} tag of the language for an error
 * @returns {Promise<LectureFile>}
 */
export async function readForEditing(text, wasm, tag) {
  return wasm.prepare_lecture(text, await fetchStories(wasm.read_lecture(text), tag)).file;
}

/** @param {any} lecture */
const isLecture = (lecture) =>
  Array.isArray(lecture?.part) &&
  lecture.part.every((/** @type {any} */ part) => Array.isArray(part?.skip) && part.say && part.note);

/** @returns {Drafts<LectureDraft>} */
export const lectureDrafts = () => new Drafts('lecture', (draft) => isLecture(draft?.lecture));

/**
 * The draft that this lecture file was written from, or that the user has made of it.
 *
 * @param {Drafts<LectureDraft>} drafts
 * @param {string} file
 * @returns {LectureDraft | undefined}
 */
export function findDraftOf(drafts, file) {
  const sum = checksum(file);
  const all = [drafts.current ?? [], drafts.others.filter(({ isStored }) => isStored).map(({ value }) => value)].flat();
  return structuredClone(all.find(({ lecture, origin }) => origin === sum || writeLecture(lecture) === file));
}

/**
 * Moves the lectures of releases up to 0.2.0 to the drafts. All of them stored the current lecture as a file, in the
 * preference `lecture`. The later ones also stored it as JSON in `lecture-drafts`, with the previous lecture.
 *
 * @param {Drafts<LectureDraft>} drafts
 * @param {Wasm} wasm
 * @param {string} tag of the language for an error
 */
export async function adoptEarlierLectures(drafts, wasm, tag) {
  const file = readPreference('lecture');
  const { current, previous, text } = readEarlierState();
  // The texts differ if an even earlier release has edited the lecture since, or if the file didn't fit.
  const hasOwnFile = file !== null && file !== text;
  // A file that can't be read, perhaps for lack of a network, stays for the next attempt.
  const ofFile = hasOwnFile ? await readForEditing(file, wasm, tag).catch(() => undefined) : undefined;

  const lectures = [ofFile, current, previous].filter(isLecture);
  if (!drafts.adopt(lectures.map((lecture) => ({ lecture })))) return;
  if (ofFile || !hasOwnFile) savePreference('lecture', undefined);
  if (isLecture(current)) savePreference('lecture-drafts', undefined);
}

/** @returns {{ current?: any, previous?: any, text?: string }} `text` is the file that was stored along with it */
function readEarlierState() {
  try {
    return JSON.parse(readPreference('lecture-drafts') ?? '') ?? {};
  } catch {
    return {};
  }
}
