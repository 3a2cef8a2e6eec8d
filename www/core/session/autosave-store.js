// Stores the user's session in the browser, so that nothing is lost with the page.
//
// The store overwrites only the session that it continues: any other one, damaged or not, first moves to another key,
// and one of a newer version stays where that version looks for it.

import { fileTexts } from '../model/texts/files.js';
import { KEY } from './saved-run.js';
import { deserialize } from './saved-session.js';

/** @typedef {{ session: import('./saved-session.js').SavedSession, json: string }} StoredSession */
/**
 * @typedef {{ stored: StoredSession, error?: undefined } | { error: string, backupKey: string, stored?: undefined }}
 *   LoadResult
 */
/**
 * Keys with a number after `prefix`, of which the last `count` stay.
 *
 * @typedef {{ prefix: string, count: number }} Backups
 */

/** For sessions that cannot be read. @type {Backups} */
const ASIDE = { prefix: `${KEY}.aside.`, count: 3 };
/** For sessions that other work has replaced. @type {Backups} */
const EARLIER = { prefix: `${KEY}.earlier.`, count: 9 };

export class AutosaveStore {
  #openStorage;
  /** The stored form of the session that `save` may overwrite. @type {string | undefined} */
  #own;
  /** The backups of this visit. They are not deleted to make room. @type {Set<string>} */
  #newBackups = new Set();

  /** @param {() => Storage} [openStorage] throws if the browser forbids storage */
  constructor(openStorage = () => localStorage) {
    this.#openStorage = openStorage;
  }

  /** @param {string} key */
  #read(key) {
    try {
      return this.#openStorage().getItem(key);
    } catch {
      return null;
    }
  }

  /**
   * The last session; undefined if there is none.
   *
   * @param {string} [tag] the language of an error
   * @returns {LoadResult | undefined}
   */
  load(tag = 'en') {
    const value = this.#read(KEY);
    if (value === null) return undefined;
    const session = deserialize(value);
    if (typeof session === 'object') return { stored: { session, json: value } };
    if (session === 'newer') return { error: fileTexts(tag).newer.session, backupKey: KEY };
    const backupKey = this.#moveToBackup(ASIDE, value);
    return { error: fileTexts(tag).storage.damaged({ key: backupKey }), backupKey };
  }

  /**
   * All sessions that can be read, newest first.
   *
   * @returns {StoredSession[]}
   */
  list() {
    try {
      const keys = [...this.#backupKeys(ASIDE), ...this.#backupKeys(EARLIER), KEY].reverse();
      const values = new Set(keys.map((key) => this.#read(key) ?? ''));
      return [...values].flatMap((json) => {
        const session = deserialize(json);
        return typeof session === 'object' ? [{ session, json }] : [];
      });
    } catch {
      return [];
    }
  }

  /**
   * Says which stored session the next ones continue.
   *
   * @param {StoredSession | undefined} stored
   */
  adopt(stored) {
    this.#own = stored?.json;
  }

  /** Whether the last session is still the one that this store continues. */
  get isOwn() {
    return this.#read(KEY) === this.#own;
  }

  /**
   * Makes this the last session.
   *
   * @param {string} json of a session
   * @param {string} [tag] the language of an error
   * @returns {string | undefined} an error
   */
  save(json, tag = 'en') {
    try {
      return this.#replace(json, tag);
    } catch (reason) {
      return fileTexts(tag).storage[isQuotaError(reason) ? 'full' : 'blocked'];
    }
  }

  /**
   * @param {string} value
   * @param {string} tag
   * @returns {string | undefined} an error
   */
  #replace(value, tag) {
    const storage = this.#openStorage();
    const stored = storage.getItem(KEY);
    // It is there if the user has resumed an earlier session, or has worked in another tab meanwhile.
    const isOwn = stored === this.#own;
    const ownBackup = isOwn ? undefined : this.#backupKeys(EARLIER).find((key) => storage.getItem(key) === this.#own);
    if (stored !== null && !isOwn && stored !== value) {
      const other = deserialize(stored);
      if (other === 'newer') return fileTexts(tag).newer.session;
      if (this.#moveToBackup(other === 'damaged' ? ASIDE : EARLIER, stored, ownBackup) === KEY)
        return fileTexts(tag).storage.full;
    }
    this.#write(value);
    if (ownBackup) storage.removeItem(ownBackup);
    this.#own = value;
    return undefined;
  }

  /**
   * Deletes old backups if there is no room for the session.
   *
   * @param {string} value
   */
  #write(value) {
    const storage = this.#openStorage();
    for (;;) {
      try {
        return storage.setItem(KEY, value);
      } catch (error) {
        const oldest = [ASIDE, EARLIER]
          .flatMap((backups) => this.#deletableKeys(backups))
          .find((key) => !this.#newBackups.has(key));
        if (!oldest || !isQuotaError(error)) throw error;
        storage.removeItem(oldest);
      }
    }
  }

  /**
   * @param {Backups} backups
   * @param {string} value
   * @param {string} [leaving] a backup that is deleted afterwards, and so does not count
   * @returns {string} the new key, or the old one if it cannot move
   */
  #moveToBackup(backups, value, leaving) {
    const storage = this.#openStorage();
    const { prefix, count } = backups;
    const key = prefix + (Number(this.#backupKeys(backups).at(-1)?.slice(prefix.length) ?? 0) + 1);
    try {
      const others = this.#deletableKeys(backups).filter((other) => other !== leaving);
      for (const old of others.slice(0, 1 - count)) storage.removeItem(old);
      // There may be no room for two copies, so the old one goes first.
      storage.removeItem(KEY);
      storage.setItem(key, value);
      this.#newBackups.add(key);
      return key;
    } catch {
      try {
        storage.setItem(KEY, value);
      } catch {
        // It had room a moment ago, unless another tab has filled it since.
      }
      return KEY;
    }
  }

  /**
   * Oldest first.
   *
   * @param {Backups} backups
   */
  #backupKeys({ prefix }) {
    const storage = this.#openStorage();
    const numberOf = (/** @type {string} */ key) => Number(key.slice(prefix.length));
    return Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? '')
      .filter((key) => key.startsWith(prefix) && Number.isSafeInteger(numberOf(key)))
      .sort((a, b) => numberOf(a) - numberOf(b));
  }

  /**
   * What a newer version has stored is never deleted.
   *
   * @param {Backups} backups
   */
  #deletableKeys(backups) {
    return this.#backupKeys(backups).filter((key) => deserialize(this.#read(key) ?? '') !== 'newer');
  }
}

/**
 * Each browser has its own name for this error.
 *
 * @param {unknown} error
 */
function isQuotaError(error) {
  const name = error instanceof Error ? error.name : '';
  return name === 'QuotaExceededError' || name === 'NS_ERROR_DOM_QUOTA_REACHED';
}
