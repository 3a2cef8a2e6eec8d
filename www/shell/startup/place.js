// Keeps the address up to date with the run and its view.
//
// Opening a view, a lecture or a run adds an entry to the browser's history, and a change of the scene replaces it.
// Back loads the page again, which opens the run that the tab has kept for that entry.

import { writeSettings } from '../../core/session/url-options.js';
import {
  currentEntry,
  newEntry,
  pageUrl,
  replaceAddress,
  replaceOptions,
  withOptions,
} from '../../core/widgets/address.js';

/**
 * What the page shows.
 *
 * @typedef {{ view: string, isFrontPage: boolean, story?: { name: string, scene?: string, event?: string },
 *   isFresh: boolean, speeds: import('../../core/widgets/address.js').Entry['speeds'] }} Shown
 */

const root = document.documentElement;
/** These say how the page looks, and so stay when another run opens. */
const LASTING = ['theme', 'panels', 'picture', 'tab', 'questions'];

/**
 * Lets a reload open an editor again, for as long as it is open.
 *
 * @param {string} name for the option `show`
 * @param {Element | null} dialog
 */
export function keepInAddress(name, dialog) {
  if (!dialog) return;
  replaceOptions({ show: name });
  dialog.addEventListener('close', () => replaceOptions({ show: undefined }));
}

export class Place {
  #app;
  #describe;
  /** The entry of the run on screen. After Back, the browser is at another one until the page has loaded again. */
  #id = currentEntry()?.id;
  /** The run that the address names. Undefined while the page opens one from the address. @type {number | undefined} */
  #runId;
  #view = root.dataset.view;
  #isLeaving = false;
  /** Whether the run that is being replaced has work in it, to which Back must lead. */
  #isLeavingWork = false;
  /** The session's `revision` when the entry before this one was left. */
  #revisionBefore = '';
  /** Saves the run under its entry. */
  save = () => {};

  /**
   * @param {import('../../core/session/app.js').App} app
   * @param {() => Shown} describe
   */
  constructor(app, describe) {
    this.#app = app;
    this.#describe = describe;
    // The session tells at once, before the autosave could put another run under the old entry.
    for (const source of [app.session, app]) source.subscribe(() => this.update());
    addEventListener('popstate', () => {
      // An entry without an ID is a new fragment, which `hashchange` opens.
      if (!currentEntry() || currentEntry()?.id === this.#id) return;
      this.#isLeaving = true;
      location.reload();
    });
  }

  get id() {
    return this.#id;
  }

  /**
   * Lets the page open what its address names, which is no reason to change the address.
   *
   * @param {() => Promise<unknown>} open
   */
  async follow(open) {
    this.#runId = undefined;
    if (this.#id) this.#adoptEntry();
    try {
      await open();
    } finally {
      this.#adoptEntry();
      this.#runId = this.#app.session.runId;
      this.#view = root.dataset.view;
      this.update();
    }
  }

  #adoptEntry() {
    if (currentEntry()) return;
    if (this.#id) this.save();
    history.replaceState(newEntry(), '');
    this.#id = currentEntry()?.id;
  }

  /**
   * Gives a dialog that is a place of its own an address, for as long as it is open.
   *
   * @param {string} option
   * @param {Element | null} dialog
   */
  addDialog(option, dialog) {
    if (!new URLSearchParams(location.search).has(option)) this.addEntry({ [option]: '1' });
    dialog?.addEventListener('close', () => {
      replaceOptions({ [option]: undefined });
      this.#app.update();
    });
    this.#app.update();
  }

  /**
   * Leaves what is on screen in the history.
   *
   * @param {import('../../core/widgets/address.js').Options} options of the new entry
   */
  addEntry(options) {
    this.save();
    this.#revisionBefore = this.#app.session.revision;
    this.#push(withOptions(location.href, options));
  }

  /** Call this before another run replaces the user's work. The entry before this one may have that work already. */
  leaveWork() {
    this.#isLeavingWork = this.#app.session.revision !== this.#revisionBefore;
  }

  /**
   * Changes the view of this entry. The caller must show it at once.
   *
   * @param {string} view
   */
  replaceView(view) {
    this.#view = view;
    replaceOptions({ view });
  }

  /**
   * @param {URL} url
   * @param {{ hasReplacedRun?: boolean }} [state]
   */
  #push(url, state) {
    const entry = { ...newEntry(), ...state };
    this.#id = entry.id;
    history.pushState(entry, '', url);
  }

  update() {
    if (this.#runId === undefined || this.#isLeaving || !this.#id || currentEntry()?.id !== this.#id) return;
    const { runId, settings, scenario } = this.#app.session;
    const { view, isFrontPage, story, isFresh, speeds } = this.#describe();
    let url = new URL(location.href);
    if (view !== this.#view) {
      this.addEntry({ view: isFrontPage && view === 'stage' ? undefined : view, bug: undefined, mode: undefined });
      url = new URL(location.href);
    }
    if (runId !== this.#runId) {
      // The front page, a lecture and Break it open one run after the other, and their address stays.
      const keepsAddress = isFrontPage || root.dataset.lecture || view === 'break';
      url.hash = '';
      if (!keepsAddress) {
        const lasting = LASTING.map((name) => [name, url.searchParams.get(name) ?? undefined]);
        url = withOptions(pageUrl(), { ...Object.fromEntries(lasting), view });
        if (scenario.lines.length === 0) writeSettings(url, settings);
      }
      if (!keepsAddress || this.#isLeavingWork) this.#push(url, { hasReplacedRun: true });
      this.#isLeavingWork = false;
    }

    // Break it keeps its address from run to run, but that must not name a story that it has left.
    if (view === 'break' && runId !== this.#runId && !story)
      url = withOptions(url, { story: undefined, scene: undefined });
    if (story) {
      const { name, scene, event } = story;
      // A changed story keeps the last scene that its address can name.
      url = withOptions(url, { story: name, event, time: undefined, ...(scene && { scene }) });
    }

    this.#runId = runId;
    this.#view = view;
    replaceAddress(url, { ...currentEntry(), id: this.#id, isFresh, speeds });
  }
}
