// Saves the session shortly after each change, and when the page is closed.
//
// Each tab keeps its own run, whatever it is, and a reload or Back opens it again. For later visits the browser keeps
// only runs that the user has changed, so opening and watching replace nothing. The front page offers these sessions.

import { fileTexts } from '../model/texts/files.js';
import { AutosaveStore } from './autosave-store.js';
import { noticeOfInferredTerms } from './open-scenario.js';
import { isAccepted, messageOf, refused } from './result.js';
import { Session } from './session.js';

export { AutosaveStore };

/** @typedef {import('./app.js').App} App */
/** @typedef {import('./result.js').Result} Result */
/** @typedef {import('./autosave-store.js').SavedSession} SavedSession */

/** In milliseconds. */
const SAVE_EVERY = 2000;

/** @param {string} text */
const firstLine = (text) => text.split('\n')[0];

export class Autosave {
  #store;
  #tabStore;
  #entryId;
  #app;
  #runId = 0;
  /** Counts the steps of the user. */
  #stepCount = 0;
  /** The value of `#edits` when the run opened, or when it was saved last. */
  #savedEdits = '';
  #savedMoment = '';
  /** Whether the user has changed this run. */
  #isEdited = false;
  /** Whether a session is opening. It must not be saved without some of its branches. */
  #isOpening = false;
  /** @type {(error: string) => void} */
  #onError = () => {};

  /**
   * @param {App} app
   * @param {AutosaveStore} store of the browser
   * @param {AutosaveStore} tabStore
   * @param {() => string | undefined} [entryId] of the tab's history. `tabStore` keeps a run for each entry.
   */
  constructor(app, store, tabStore, entryId = () => undefined) {
    this.#entryId = entryId;
    this.#app = app;
    this.#store = store;
    this.#tabStore = tabStore;
    const { session } = app;
    this.#beginRun();
    session.subscribe(() => {
      if (session.runId !== this.#runId) this.#beginRun();
    });
    session.onStep = () => {
      this.#stepCount += 1;
      this.save();
    };
  }

  /**
   * Changes with whatever the user changes: steps, and branches, which undo and redo also change. Time does not count.
   */
  get #edits() {
    return JSON.stringify([this.#stepCount, this.#app.session.branches().map(({ name }) => name)]);
  }

  /** @param {SavedSession} [continued] the stored session that this run may replace */
  #beginRun(continued) {
    this.#runId = this.#app.session.runId;
    this.#savedEdits = this.#edits;
    this.#isEdited = false;
    this.#store.adopt(continued);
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
    const stored = this.#store.load(this.#app.language.tag);
    const own = this.#tabStore.load(this.#app.language.tag)?.session;
    this.#tabStore.adopt(own);
    // Older versions kept no run for the tab, and a reload is how this one replaces them.
    const legacy = isUpdate ? stored?.session : undefined;
    const session = own ?? legacy;
    if (isReload && session) {
      const result = await this.open(session);
      if (!isAccepted(result)) return messageOf(result);
    }
    return stored?.error;
  }

  /**
   * Opens a session with all its branches.
   *
   * @param {SavedSession} saved
   * @returns {Promise<Result>}
   */
  async open(saved) {
    const { session } = this.#app;
    this.#isOpening = true;
    const { runId } = session;
    const result = await this.#openBranches(saved).finally(() => (this.#isOpening = false));
    // What did not open as it was saved stays in the storage, next to what the user makes of it.
    const hasWarning = session.notice !== session.query(noticeOfInferredTerms);
    const isAsSaved = isAccepted(result) && !hasWarning;
    if (session.runId !== runId) this.#beginRun(isAsSaved ? saved : undefined);
    return result;
  }

  /**
   * @param {SavedSession} saved
   * @returns {Promise<Result>}
   */
  async #openBranches({ branches, current }) {
    const app = this.#app;
    const { session } = app;
    const texts = fileTexts(app.language.tag).storage;
    const shown = branches[current];
    const opened = await app.openWithResult('open', shown.text, { isPaused: true });
    if (opened.status === 'cancelled') return opened;
    if (opened.status === 'refused') {
      return refused(texts.sessionRefused({ reason: firstLine(app.feedback('open')) }));
    }
    const others = branches.filter((branch) => branch !== shown);
    // With its next update the stage may simulate a scene, and the session refuses changes meanwhile.
    do await new Promise((done) => setTimeout(done));
    while (session.isTravelling);
    session.renameBranch(session.view.timeline.branch, shown.name);
    const result = await Session.withResults(session).importBranches(others);
    if (result.status !== 'refused') return result;
    return refused(texts.branchRefused({ reason: firstLine(app.localError(result.message)) }));
  }

  save() {
    const { session } = this.#app;
    if (this.#isOpening || session.failure || session.isTravelling) return;
    const { timeline, steps, now, hash } = session.view;
    const edits = this.#edits;
    const moment = [this.#entryId(), session.runId, edits, timeline.branch, steps, now, hash].join(' ');
    if (moment === this.#savedMoment) return;
    const isNewEdit = edits !== this.#savedEdits;
    this.#savedMoment = moment;
    this.#savedEdits = edits;
    this.#isEdited ||= isNewEdit;
    const saved = session.exportBranches();
    this.#tabStore.save(saved);
    // Time that passes here must not push aside what the user has done in another tab since.
    const mayReplaceStored = isNewEdit || (this.#isEdited && this.#store.isOwn);
    if (!mayReplaceStored) return;
    const error = this.#store.save(saved, this.#app.language.tag);
    if (error) this.#onError(error);
  }

  /** @param {(error: string) => void} onError */
  start(onError) {
    this.#onError = onError;
    const save = () => this.save();
    setInterval(save, SAVE_EVERY);
    addEventListener('pagehide', save);
    document.addEventListener('visibilitychange', () => document.hidden && save());
  }
}
