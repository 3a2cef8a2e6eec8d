// The drafts of one editor in `localStorage`, which all tabs share.
//
// Each has a key of its own, `raft-playground.draft.KIND.ID`, whose value never changes: saving adds a new key, and
// then removes the one that it continues. If two tabs continue the same draft, both results therefore stay, without a
// lock. And if the storage is full, the last saved version stays.

import { FORMATS, isNewer } from '../model/formats.js';
import { randomId } from '../widgets/random-id.js';

/**
 * @template T
 * @typedef {object} StoredDraft
 * @property {string} key
 * @property {number} savedAt in milliseconds since 1970
 * @property {T} value which nobody may modify
 * @property {string} text the value as JSON
 */

/** @template T */
export class Shelf {
  #prefix;
  #isValid;
  /** An editor lists its drafts for every keystroke, so each is parsed once. @type {Map<string, StoredDraft<T>>} */
  #parsed = new Map();
  /** Whether the last listing has skipped a draft of a newer version. */
  hasNewer = false;

  /**
   * @param {string} name of the keys, without the ID
   * @param {(value: any) => boolean} isValid
   */
  constructor(name, isValid) {
    this.#prefix = `${name}.`;
    this.#isValid = isValid;
  }

  /** @returns {StoredDraft<T>[]} newest first */
  list() {
    this.hasNewer = false;
    const drafts = this.#keys().flatMap((key) => this.#parsed.get(key) ?? this.#read(key) ?? []);
    this.#parsed = new Map(drafts.map((draft) => [draft.key, draft]));
    return drafts.sort((one, other) => other.savedAt - one.savedAt);
  }

  #keys() {
    try {
      const all = Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at) ?? '');
      return all.filter((key) => key.startsWith(this.#prefix));
    } catch {
      // The storage is forbidden.
      return [];
    }
  }

  /** @param {string} key */
  #read(key) {
    try {
      const { format, savedAt, value } = JSON.parse(localStorage.getItem(key) ?? '');
      if (isNewer('draft', format)) this.hasNewer = true;
      else if (this.#isValid(value)) return { key, savedAt: Number(savedAt) || 0, value, text: JSON.stringify(value) };
    } catch {
      // A damaged draft stays where it is.
    }
    return undefined;
  }

  /**
   * @param {string} text a value as JSON
   * @param {string} [replacedKey]
   * @returns {string | undefined} the new key, unless the storage is full or forbidden
   */
  put(text, replacedKey) {
    const key = this.#prefix + randomId();
    // The order must survive a clock that is coarse, or has been set back.
    const savedAt = Math.max(Date.now(), (this.list()[0]?.savedAt ?? 0) + 1);
    try {
      localStorage.setItem(key, `{"format":${FORMATS.draft},"savedAt":${savedAt},"value":${text}}`);
    } catch {
      return undefined;
    }
    if (replacedKey) this.remove(replacedKey);
    return key;
  }

  /** @param {string} key */
  remove(key) {
    localStorage.removeItem(key);
  }
}
