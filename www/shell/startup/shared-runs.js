// Opens runs from links and dropped files.

import { withTexts } from '../../core/texts/catalogs.js';
import { currentEntry } from '../../core/widgets/address.js';
import { listenToDrops } from '../../core/widgets/drop.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../core/session/share-link.js').TextOrError} TextOrError */

export class SharedRuns {
  #app;
  #loadWork;
  /** The run that was open when a link could not be read. @type {number | undefined} */
  #unreadAt;

  /**
   * @param {App} app
   * @param {import('./place.js').Place} place
   * @param {() => Promise<import('./saving/saved-work.js').SavedWork>} loadWork
   */
  constructor(app, place, loadWork) {
    this.#app = app;
    this.#loadWork = loadWork;
    // The user has been at an entry that has an ID, and place.js returns there.
    addEventListener('hashchange', () => currentEntry() || app.load(() => place.follow(() => this.openLink())));
    listenToDrops((dropped) =>
      app.load(async () => {
        const { findHistory, readDropped } = await import('../../core/dialogs/files.js').then(withTexts);
        const file = await findHistory(dropped);
        if (file) app.show('check', { file });
        else await this.#open(await readDropped(app.session.wasm, dropped, app.language.tag), dropped.files[0]?.name);
      }),
    );
  }

  /** Then a reload must try it again, since it may need an update of the page. */
  get hasUnreadLink() {
    return this.#unreadAt === this.#app.session.runId;
  }

  /** @returns {Promise<boolean>} whether the URL contains a run */
  async openLink() {
    if (!location.hash.startsWith('#v')) return false;
    const { decodeLink } = await import('../../core/session/share-link.js').then(withTexts);
    const result = await decodeLink(location.hash, this.#app.language.tag);
    if (!result) return false;
    if (result.error) this.#unreadAt = this.#app.session.runId;
    await this.#open(result);
    return true;
  }

  /**
   * After an error the user can correct the text in the dialog "Share and open".
   *
   * @param {TextOrError} result
   * @param {string} [file] its name
   */
  async #open({ text, error }, file) {
    const app = this.#app;
    if (text === undefined) app.setFeedback('open', error);
    else if (await (await this.#loadWork()).openText(text, file)) {
      /** @type {HTMLDialogElement | null} */ (document.querySelector('dialog[open]'))?.close();
      return;
    }
    if (app.feedback('open')) app.show('share', { text });
  }
}
