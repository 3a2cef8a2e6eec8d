// Runs from links and dropped files, and the URL that names the current run.

import { writeSettings } from '../app/url-options.js';
import { listenToDrops } from '../ui/drop.js';

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../app/share-link.js').TextOrError} TextOrError */

/** The state of an entry in the browser's history whose link could not be read. */
const UNREAD = 'unread link';

/** Opens runs from links and dropped files, and keeps the URL up to date. */
export class SharedRuns {
  #app;
  #runId;
  /** Whether a link is being opened. Then it stays in the URL. */
  #isOpeningLink = false;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    this.#runId = app.session.runId;
    app.subscribe(() => this.#updateUrl());
    addEventListener('hashchange', () => app.load(() => this.openLink()));
    listenToDrops((dropped) =>
      app.load(async () => {
        const { findHistory, readDropped } = await import('../dialogs/files.js');
        const file = await findHistory(dropped);
        if (file) app.show('check', { file });
        else await this.#open(await readDropped(app.session.wasm, dropped));
      }),
    );
  }

  /**
   * @param {boolean} [isReload] then the user's own changes are more important, unless the link needed an update of the page
   * @returns {Promise<boolean>} whether the URL contains a run
   */
  async openLink(isReload = false) {
    if (!location.hash.startsWith('#v') || (isReload && history.state !== UNREAD)) return false;
    const { decodeLink } = await import('../app/share-link.js');
    const result = await decodeLink(location.hash);
    if (!result || (isReload && result.error)) return false;
    history.replaceState(result.error ? UNREAD : null, '');
    this.#isOpeningLink = true;
    await this.#open(result);
    this.#updateUrl();
    this.#isOpeningLink = false;
    return true;
  }

  /**
   * After an error the user can correct the text in the dialog "Share and open".
   *
   * @param {TextOrError} result
   */
  async #open({ text, error }) {
    const app = this.#app;
    if (text === undefined) app.setFeedback('open', error);
    else if (await app.open('open', text, { isPaused: true })) {
      /** @type {HTMLDialogElement | null} */ (document.querySelector('dialog[open]'))?.close();
      return;
    }
    if (app.feedback('open')) app.show('share', { text });
  }

  #updateUrl() {
    const { runId, settings } = this.#app.session;
    // The stage has its own options in the URL.
    if (this.#runId === runId || document.documentElement.dataset.view === 'stage') return;
    this.#runId = runId;
    const url = new URL(location.href);
    writeSettings(url, settings, this.#isOpeningLink);
    history.replaceState(null, '', url);
  }
}
