// The Lab inside the custom element: the cluster with the panels that the element asks for.

import { findScene } from '../../core/model/scene-ids.js';
import { Scenes } from '../../views/story/scenes.js';
import { LabView } from '../../views/lab/lab-view.js';
import { renderFailure } from '../../core/dialogs/failure.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { PANEL_NAMES } from '../../views/lab/panels/index.js';
import { LiveRun } from './live-run.js';

/** @typedef {import('./live-run.js').ElementContext} ElementContext */

export class LabElement {
  #view;
  run;
  /** Whether time rests only because the element is out of view. */
  #resumes = false;

  /**
   * @param {LiveRun} run
   * @param {LabView} view
   */
  constructor(run, view) {
    this.run = run;
    this.#view = view;
  }

  /**
   * @param {ElementContext} context
   * @param {import('./live-run.js').RunSource} source
   * @param {import('../../core/texts/languages.js').Language} language
   * @returns {Promise<LabElement>}
   * @throws {Error} if the run cannot be opened
   */
  static async open(context, source, language) {
    const { attributes, root, signal } = context;
    const [menus, failures] = ['menus', 'failures'].map((className) =>
      Object.assign(document.createElement('div'), { className }),
    );
    root.replaceChildren(menus, failures);
    const run = await LiveRun.open(context, source, language, PANEL_NAMES);
    run.listenToInput();
    const { app } = run;
    const { panels } = attributes.read(app.session.wasm, PANEL_NAMES);
    const view = new LabView(root, app, { panels, areNamed: panels.length < PANEL_NAMES.length, menuHost: menus });
    view.setVisible(true);
    signal.addEventListener('abort', () => view.destroy());
    app.addPanel('branches', () =>
      app.load(async () => (await import('../../core/dialogs/branches.js').then(withTexts)).openBranches(menus, app)),
    );
    sendEvents(app, context);
    return new LabElement(run, view);
  }

  /**
   * Time rests while it is out of view.
   *
   * @param {boolean} isVisible
   */
  setVisible(isVisible) {
    const { player } = this.run.app;
    if (player.clock.isPlaying === isVisible || (isVisible && !this.#resumes)) return;
    this.#resumes = !isVisible;
    player.toggle();
  }

  /** @param {string} error */
  setError(error) {
    this.run.setError(error);
  }

  play() {
    if (!this.run.app.player.clock.isPlaying) this.run.app.player.toggle();
    this.#view.redraw();
  }

  pause() {
    this.run.app.player.pause();
    this.#view.redraw();
  }

  /** @param {number} count of key events */
  async step(count) {
    for (let i = 0; i < Math.abs(count); i += 1)
      await this.run.app.run(count > 0 ? 'next-key-event' : 'previous-key-event');
  }

  /**
   * Goes to the end of a scene.
   *
   * @param {string} [scene] its ID or name
   * @returns {Promise<boolean>} whether there is such a scene
   */
  async showScene(scene) {
    const scenes = new Scenes(this.run.app.session);
    const number = scene === undefined ? Math.min(1, scenes.names.length) : findScene(scenes.names, scene);
    return number > 0 && (await this.run.app.seekStep(0)) && (await scenes.goTo(number)) === undefined;
  }
}

/**
 * Sends `cluster-event` for each new event of the cluster, and `selected`.
 *
 * @param {import('../../core/session/app.js').App} app
 * @param {ElementContext} context
 */
function sendEvents(app, { root, send }) {
  const { session } = app;
  const failureHost = /** @type {HTMLElement} */ (root.querySelector('.failures'));
  let { runId, jumpId } = session;
  let { selection } = app;
  let lastNumber = 0;
  app.subscribe(() => {
    renderFailure(failureHost, app);
    if (jumpId !== session.jumpId) {
      // After time travel, the events before this moment are old.
      lastNumber = runId === session.runId ? session.view.event_count : 0;
      ({ runId, jumpId } = session);
    }
    for (const event of session.events.filter(({ number }) => number > lastNumber)) send('cluster-event', event);
    lastNumber = session.events.at(-1)?.number ?? lastNumber;
    if (selection === app.selection) return;
    selection = app.selection;
    send('selected', selection);
  });
}
