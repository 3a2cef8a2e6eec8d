// Repeats a panel for each cluster of a comparison, under the name of its protocol.

import { html, nothing, render } from 'lit-html';
import { appsOnScreen } from '../model/compared-apps.js';
import { vocabularyOf } from '../model/local-words.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('./index.js').Panel<any>} Panel */

export class EachCluster {
  #host;
  #app;
  #createPanel;
  /** @type {WeakMap<App, { element: HTMLElement, panel: Panel }>} */
  #parts = new WeakMap();

  /**
   * @param {HTMLElement} host
   * @param {App} app of the first cluster
   * @param {(host: HTMLElement, app: App) => Panel} createPanel
   */
  constructor(host, app, createPanel) {
    this.#host = host;
    this.#app = app;
    this.#createPanel = createPanel;
  }

  /** @param {unknown} request */
  focus(request) {
    return this.#partOf(this.#app).panel.focus?.(request);
  }

  render() {
    const apps = appsOnScreen(this.#app);
    const template = (/** @type {App} */ app) => {
      const title = apps.length > 1 ? html`<h3 class="cluster-name">${vocabularyOf(app).title}</h3>` : nothing;
      return html`${title}${this.#partOf(app).element}`;
    };
    render(apps.map(template), this.#host);
    for (const app of apps) this.#partOf(app).panel.render();
  }

  /** @param {App} app */
  #partOf(app) {
    let part = this.#parts.get(app);
    if (!part) {
      const element = document.createElement('div');
      part = { element, panel: this.#createPanel(element, app) };
      this.#parts.set(app, part);
    }
    return part;
  }
}
