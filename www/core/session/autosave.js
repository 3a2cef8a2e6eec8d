// Saves the session shortly after each change, before another run replaces it, and when the page is left. No action
// waits for that.
//
// Each tab keeps its own run, whatever it is, and a reload or Back opens it again. For later visits the browser keeps
// only runs that the user has changed, so opening and watching replace nothing. The front page offers these sessions.

import { fileTexts } from '../model/texts/files.js';
import { AutosaveStore } from './autosave-store.js';
import { isAccepted, messageOf, refused } from './result.js';
import { serialize } from './saved-session.js';

export { AutosaveStore };

/** @typedef {import('./app.js').App} App */
/** @typedef {import('./result.js').Result} Result */
/** @typedef {import('./saved-session.js').SavedSession} SavedSession */
/** @typedef {import('./autosave-store.js').StoredSession} StoredSession */

/**
 * The session on screen.
 *
 * @typedef {object} Page
 * @property {() => SavedSession} save
 * @property {(saved: SavedSession) => Promise<Result>} restore
 */

/** In milliseconds. */
const SAVE_EVERY = 1000;

export class Autosave {
  #app;
  #page;
  #store;
  #tabStore;
  #entryId;
  #runId = 0;
  /** The session's `revision` when it was saved last. */
  #savedRevision = '';
  /** The entry of the history for which it was saved. @type {string | undefined} */
  #savedEntryId;
  /** Whether the browser's storage follows this run, even if only time passes in it. */
  #isKept = false;
  #hasReportedError = false;
  /** The last session that was saved. @type {SavedSession | undefined} */
  latest;
  /** Called for the first change that could not be stored. @type {(error: string) => void} */
  onError = () => {};

  /**
   * @param {App} app
   * @param {Page} page
   * @param {object} stores
   * @param {AutosaveStore} stores.browser
   * @param {AutosaveStore} stores.tab
   * @param {() => string | undefined} [stores.entryId] of the tab's history. `tab` keeps a run for each entry.
   */
  constructor(app, page, { browser, tab, entryId = () => undefined }) {
    this.#app = app;
    this.#page = page;
    this.#store = browser;
    this.#tabStore = tab;
    this.#entryId = entryId;
    const { session } = app;
    this.#beginRun();
    session.subscribe(() => {
      if (session.runId !== this.#runId) this.#beginRun();
    });
  }

  #beginRun() {
    this.#runId = this.#app.session.runId;
    this.#isKept = false;
    this.#store.adopt(undefined);
  }

  /** The sessions that the user can resume, newest first. */
  get sessions() {
    return this.#store.list();
  }

  /**
   * After a reload, opens the run of this tab again.
   *
   * @param {boolean} isReload
   * @param {boolean} [isUpdate] whether an earlier release has shown this address
   * @returns {Promise<string | undefined>} an error
   */
  async restore(isReload, isUpdate = true) {
    const { tag } = this.#app.language;
    const stored = this.#store.load(tag);
    const own = this.#tabStore.load(tag)?.stored;
    this.#tabStore.adopt(own);
    // Older versions kept no run for the tab, and a reload is how this one replaces them.
    const legacy = isUpdate ? stored?.stored : undefined;
    const wanted = own ?? legacy;
    if (isReload && wanted) {
      const result = await this.open(wanted);
      if (!isAccepted(result)) return messageOf(result);
    }
    return stored?.error;
  }

  /**
   * Opens a session, whose changes then replace it in the storage.
   *
   * @param {StoredSession} stored
   * @returns {Promise<Result>}
   */
  async open(stored) {
    const result = await this.#page.restore(stored.session);
    if (result.status === 'refused') {
      const reason = result.message.split('\n')[0];
      return refused(fileTexts(this.#app.language.tag).storage.sessionRefused({ reason }));
    }
    // What did not open as it was saved stays in the storage, next to what the user makes of it.
    if (result.status !== 'done' || !this.#app.session.isAsSaved) return result;
    this.#store.adopt(stored);
    // An earlier release can still read its own session, until the user changes that.
    this.#isKept = stored.session.run.tree !== undefined;
    return result;
  }

  /** Saves the session if the user has changed it. Where its run is in time can wait until the page is left. */
  saveIfChanged() {
    const hasChanged = this.#app.session.revision !== this.#savedRevision;
    const isNewEntry = this.#entryId() !== this.#savedEntryId;
    if (hasChanged || isNewEntry) this.save();
  }

  save() {
    const { session, language } = this.#app;
    if (session.failure || session.isTravelling) return;
    const isNewEdit = session.editCount > 0 && session.revision !== this.#savedRevision;
    this.#isKept ||= isNewEdit;
    this.#savedRevision = session.revision;
    this.#savedEntryId = this.#entryId();
    this.latest = this.#page.save();
    const json = serialize(this.latest);

    const tabError = this.#tabStore.save(json, language.tag);
    // Time that passes here must not push aside what the user has done in another tab since.
    const mayReplaceStored = isNewEdit || (this.#isKept && this.#store.isOwn);
    if (!mayReplaceStored) return;
    const error = this.#store.save(json, language.tag) ?? tabError;
    if (error && !this.#hasReportedError) this.onError(error);
    this.#hasReportedError = error !== undefined;
  }

  start() {
    setInterval(() => this.saveIfChanged(), SAVE_EVERY);
    addEventListener('pagehide', () => this.save());
    document.addEventListener('visibilitychange', () => document.hidden && this.save());
  }
}
