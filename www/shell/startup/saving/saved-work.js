// Keeps the user's work on this page: saves it, opens it again, and offers the way back when another run replaces it.

import { fileTexts } from '../../../core/model/texts/files.js';
import { Autosave, AutosaveStore } from '../../../core/session/autosave.js';
import { isAccepted, messageOf } from '../../../core/session/result.js';
import { currentEntry, updateEntry } from '../../../core/widgets/address.js';
import { Notice } from './notice.js';
import { storageOfEntry } from './tab-storage.js';
import { WholeSession } from './whole-session.js';

/** @typedef {import('../../../core/session/result.js').Result} Result */
/** @typedef {import('../../../core/session/saved-session.js').SavedSession} SavedSession */

/** Undo goes back through this many replaced runs. */
const MAX_REPLACED = 10;

const root = document.documentElement;

export class SavedWork {
  #app;
  #place;
  #notice;
  /** The latest last. @type {{ saved: SavedSession, view?: string }[]} */
  #replaced = [];
  #isUndoing = false;
  whole;
  autosave;

  /**
   * @param {import('../../../views/story/live-scenes.js').LiveScenes} scenes
   * @param {import('../../../views/story/player.js').StoryPlayer} stage
   * @param {{ id?: string, save: () => void, leaveWork: () => void }} place see ../place.js
   */
  constructor(scenes, stage, place) {
    const { app } = scenes;
    this.#app = app;
    this.#place = place;
    this.#notice = new Notice(this.#texts.close);
    this.whole = new WholeSession(scenes, stage);
    this.autosave = new Autosave(app, this.whole, {
      browser: new AutosaveStore(),
      tab: new AutosaveStore(() => storageOfEntry(place.id)),
      entryId: () => place.id,
    });
    this.autosave.onError = (error) => this.#notice.warn(error);
  }

  get #texts() {
    return fileTexts(this.#app.language.tag).notice;
  }

  /** Call this once the page has opened what its address names. */
  start() {
    const { session } = this.#app;
    this.autosave.start();
    this.#place.save = () => this.autosave.save();
    session.onReplace = () => this.#keepReplacedRun();
    // A reload has emptied the list, but the tab's history still has the replaced run.
    const canGoBack = currentEntry()?.hasReplacedRun && !this.#app.player.canUndo;
    if (canGoBack) this.#app.undoReplacement = () => history.back();
    session.subscribe(() => {
      // From the first action on, Undo is about the new run. The replaced one stays in the tab's history.
      if (session.editCount > 0) this.#withdrawOffer();
    });
  }

  /**
   * Opens a file or a link. A refusal is shown at the place `open`.
   *
   * @param {string} text
   * @param {string} [file] its name
   * @returns {Promise<boolean>} whether it is open
   */
  async openText(text, file) {
    const app = this.#app;
    const result = this.#showComparison(await this.whole.openText(text));
    const error = messageOf(result);
    if (error) app.setFeedback('open', file ? fileTexts(app.language.tag).file.errorInFile({ file, error }) : error);
    return isAccepted(result);
  }

  /** @param {import('../../../core/session/autosave-store.js').StoredSession} stored */
  async resume(stored) {
    return this.#showComparison(await this.autosave.open(stored));
  }

  /**
   * Switches to the view of a restored comparison. While the page opens, its address chooses the view.
   *
   * @param {Result} result of opening a session
   */
  #showComparison(result) {
    if (this.#app.player.comparison && root.dataset.ready) this.#app.show('compared');
    return result;
  }

  #keepReplacedRun() {
    const { session } = this.#app;
    this.autosave.save();
    if (this.#isUndoing) return;
    // A lecture and the recorder open one run after the other, and have their own ways back.
    if (root.dataset.lecture || document.querySelector('.recorder')) return this.#withdrawOffer();

    // So does Break it, and nobody misses the front page's run as it opens.
    const isOpenedByApp = root.dataset.view === 'break' || root.dataset.frontPage !== undefined;
    const isWork = session.editCount > 0 || !session.isUnchanged || session.view.timeline.branches > 1;
    const { latest } = this.autosave;
    if (!latest || (isOpenedByApp && !isWork)) return;
    if (isWork) this.#place.leaveWork();
    this.#replaced = [...this.#replaced, { saved: latest, view: root.dataset.view }].slice(-MAX_REPLACED);
    this.#app.undoReplacement = () => void this.#app.load(() => this.#undo());
    this.#notice.offer(this.#texts.replaced, { label: this.#texts.undo, run: this.#app.undoReplacement });
  }

  #withdrawOffer() {
    this.#forgetReplacementInHistory();
    if (!this.#app.undoReplacement) return;
    this.#replaced = [];
    this.#app.undoReplacement = undefined;
    this.#notice.withdraw();
  }

  #forgetReplacementInHistory() {
    if (currentEntry()?.hasReplacedRun) updateEntry({ hasReplacedRun: false });
  }

  async #undo() {
    const { saved, view } = this.#replaced.at(-1) ?? {};
    if (!saved || this.#isUndoing) return;
    this.#isUndoing = true;
    const result = await this.whole.restore(saved).finally(() => (this.#isUndoing = false));
    if (result.status !== 'done') return this.#app.setFeedback(this.#app.defaultPlace, messageOf(result));

    this.#replaced.pop();
    this.#forgetReplacementInHistory();
    this.#notice.withdraw();
    // The actions of the restored run come before those that have replaced a still earlier one.
    if (this.#replaced.length === 0 || this.#app.player.canUndo) this.#withdrawOffer();
    if (view === 'stage' && root.dataset.view === 'lab' && !saved.comparison) this.#app.show('stage');
    this.#showComparison(result);
  }
}
