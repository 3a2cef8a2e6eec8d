// What the browser remembers for the dialog "Prepare a lecture": the lecture that is being edited, and the one that it
// has replaced.
//
// The preference `lecture` holds a lecture file, which every release reads and writes. But the file's reader rejects a
// lecture without parts and skips a question without a correct choice, so `lecture-drafts` holds the drafts as JSON.

import { isNewerPreference, readPreference, savePreference } from '../../core/widgets/preferences.js';
import { writeLecture } from './lecture-file.js';
import { fetchStories, isNewerLecture } from './load-lecture.js';

/** @import { Wasm } from '../../core/session/wasm.js' */
/** @import { LectureFile } from './lecture-file.js' */

/**
 * @typedef {object} DraftState
 * @property {LectureFile} current
 * @property {boolean} isEdited whether `current` contains the user's work, unlike a fresh copy of another lecture
 * @property {LectureFile} [previous]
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

/** @returns {(DraftState & { text: string }) | null} `text` is the lecture file that was stored along with it */
function readStoredState() {
  try {
    return JSON.parse(readPreference('lecture-drafts') ?? '');
  } catch {
    return null;
  }
}

/**
 * @param {string} text
 * @param {Wasm} wasm
 */
function isReadable(text, wasm) {
  try {
    wasm.read_lecture(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * @param {'lecture' | 'lecture-drafts'} name
 * @param {string} value
 * @returns {boolean} whether the browser has stored it
 */
function trySaving(name, value) {
  savePreference(name, value);
  return readPreference(name) === value;
}

export class Drafts {
  #state;
  /** Whether the storage was full or forbidden at the last change. */
  hasFailedToStore = false;

  /**
   * @param {DraftState} state
   * @param {boolean} isLocked whether a newer version has stored a lecture, which must not be overwritten
   */
  constructor(state, isLocked) {
    this.#state = state;
    this.isLocked = isLocked;
  }

  /**
   * @param {string} example the lecture file to begin with if none is stored
   * @param {Wasm} wasm
   * @param {string} [tag] of the language for an error
   */
  static async open(example, wasm, tag = 'en') {
    const text = readPreference('lecture') ?? '';
    const isLocked = isNewerPreference('lecture') || isNewerPreference('lecture-drafts') || isNewerLecture(text, wasm);
    const stored = isLocked ? null : readStoredState();
    // The texts differ if an earlier release has edited the lecture since.
    if (stored?.text === text) return new Drafts(stored, isLocked);

    const isEdited = isReadable(text, wasm);
    const current = await readForEditing(isEdited ? text : example, wasm, tag);
    return new Drafts({ current, isEdited, previous: stored?.previous }, isLocked);
  }

  get current() {
    return this.#state.current;
  }

  get previous() {
    return this.#state.previous;
  }

  /**
   * The draft that `switchTo` would discard, if any.
   *
   * @param {LectureFile} lecture
   */
  discardedBy(lecture) {
    return this.#state.isEdited && lecture !== this.previous ? this.previous : undefined;
  }

  /**
   * Replaces the current lecture, which becomes the previous one if the user has edited it.
   *
   * @param {LectureFile} lecture a new one, or `previous`
   */
  switchTo(lecture) {
    const isGoingBack = lecture === this.previous;
    const remaining = isGoingBack ? undefined : this.previous;
    const previous = this.#state.isEdited ? this.current : remaining;
    this.#state = { current: lecture, isEdited: isGoingBack, previous };
    this.#store();
  }

  /** @param {() => unknown} change modifies `current` in place */
  edit(change) {
    change();
    this.#state.isEdited = true;
    this.#store();
  }

  #store() {
    if (this.isLocked) return;
    const text = writeLecture(this.current);
    // The stored file may be the only copy of the previous lecture, so it stays unless the drafts were stored.
    let isStored = trySaving('lecture-drafts', JSON.stringify({ ...this.#state, text }));
    if (isStored) isStored = trySaving('lecture', text);
    this.hasFailedToStore = !isStored;
  }
}
