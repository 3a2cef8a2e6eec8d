// Draws the clusters of a comparison side by side; see model/comparison.js. The State tab shows all clusters, and the
// other tabs show the first.

import { html, render } from 'lit-html';
import { ClusterView } from './cluster-view.js';
import { joinItems } from '../../core/model/punctuation.js';
import { restart } from '../../core/session/restart.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { appsOnScreen } from './model/compared-apps.js';
import { spareLeaders } from './model/compared-sizes.js';
import { Comparison } from './model/comparison.js';
import { vocabularyOf } from './model/local-words.js';
import { labTexts } from './texts/lab.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {{ app: App, view: ClusterView, title: HTMLElement, element: HTMLElement }} Column */

/**
 * Restarts the cluster next to others. An empty list ends the comparison.
 *
 * @param {App} app
 * @param {string[]} protocols
 */
export async function compare(app, protocols) {
  const { session, player } = app;
  const hasOthers = protocols.some((name) => name !== session.vocabulary.protocol);
  if (!hasOthers) return endComparison(app);
  if (!(await restart(app, spareLeaders(session)))) return;
  Comparison.start(app, protocols);
  // New clusters have nothing to compare until time runs, so a pause of the previous run does not carry over.
  if (prefersStillness()) player.rest();
  else player.play();
}

/**
 * The first cluster goes on as a run of its own, so that Undo and Back lead to the comparison.
 *
 * @param {App} app
 */
async function endComparison(app) {
  const { session, player } = app;
  if (!player.comparison) return;
  const tree = player.readNow(() => session.saveTree());
  await app.openSaved('header', { run: { tree } }, { isPaused: !player.isPlaying });
  player.comparison?.close();
}

export class ComparedColumns {
  #rings;
  #menuHost;
  #app;
  /** The title of the first cluster. */
  #title = document.createElement('p');
  /** @type {Column[]} */
  #columns = [];
  /** The one that the columns show. @type {unknown} */
  #comparison;

  /**
   * @param {HTMLElement} rings contains the column of the first cluster
   * @param {HTMLElement} menuHost
   * @param {App} app
   */
  constructor(rings, menuHost, app) {
    this.#menuHost = menuHost;
    this.#rings = rings;
    this.#app = app;
    this.#title.className = 'column-title';
    app.subscribe(() => this.#update());
    app.signal.addEventListener('abort', () => {
      this.#removeColumns();
      app.player.comparison?.close();
    });
  }

  #update() {
    const { comparison } = this.#app.player;
    if (comparison !== this.#comparison) {
      this.#comparison = comparison;
      this.#removeColumns();
      const [, ...others] = appsOnScreen(this.#app);
      this.#columns = others.map((app) => this.#createColumn(app));
      if (comparison) this.#rings.firstElementChild?.prepend(this.#title);
    }
    if (!comparison) return;
    renderTitle(this.#title, this.#app);
    for (const column of this.#columns) renderTitle(column.title, column.app);
  }

  #removeColumns() {
    for (const column of this.#columns) {
      column.view.destroy();
      column.element.remove();
    }
    this.#columns = [];
    this.#title.remove();
  }

  /**
   * @param {App} app
   * @returns {Column}
   */
  #createColumn(app) {
    const element = document.createElement('div');
    element.className = 'column';
    element.setAttribute('role', 'group');
    element.setAttribute('aria-label', vocabularyOf(app).title);
    const title = Object.assign(document.createElement('p'), { className: 'column-title' });
    element.append(title);
    this.#rings.append(element);
    return { app, view: new ClusterView(app, element, this.#menuHost), title, element };
  }
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 */
function renderTitle(host, app) {
  const { view } = app.session;
  const { tag } = app.language;
  const { summary } = labTexts(tag);
  const answers = view.clients.reduce((sum, client) => sum + client.answered, 0);
  const counts = [summary.answers({ count: answers }), summary.events({ count: view.steps })];
  render(html`<strong>${vocabularyOf(app).title}</strong> <span class="muted">${joinItems(counts, tag)}</span>`, host);
}
