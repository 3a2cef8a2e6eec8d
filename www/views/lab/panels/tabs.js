// Tabs as the ARIA pattern describes them: Tab reaches the chosen tab, arrow keys move between tabs. Only the sections
// of the chosen tab render.

import { html, render } from 'lit-html';
import { prefersStillness } from '../../../core/widgets/motion.js';
import { labTexts } from '../texts/lab.js';

/** @typedef {import('./section.js').Section} Section */
/** @typedef {import('./index.js').TabName} TabName */

export class Tabs {
  #host;
  #sections;
  #app;
  /** Those that have a section. */
  names;
  chosen;

  /**
   * @param {HTMLElement} host
   * @param {Section[]} sections
   * @param {import('../../../core/session/app.js').App} app
   */
  constructor(host, sections, app) {
    this.#host = host;
    this.#sections = sections;
    this.#app = app;
    this.names = [...new Set(sections.map(({ info }) => info.tab))];
    this.chosen = this.names[0];
    host.hidden = sections.length === 0;
    this.#renderTabs();
  }

  /** @param {string | null} name anything else than the name of a tab changes nothing */
  choose(name) {
    const tab = this.names.find((each) => each === name);
    if (!tab || tab === this.chosen) return;
    this.chosen = tab;
    this.#renderTabs();
    this.#app.update();
  }

  /**
   * On a phone the tabs are the last row of the screen, so a panel would open unseen. The scroll margin in lab.css says
   * how much of it to show.
   *
   * @param {string | null} name
   */
  #open(name) {
    this.choose(name);
    const behavior = prefersStillness() ? 'auto' : 'smooth';
    this.#host.querySelector('.tab-list')?.scrollIntoView({ block: 'nearest', behavior });
  }

  render() {
    for (const section of this.#sectionsOf(this.chosen)) section.render();
  }

  /** @param {TabName} name */
  #sectionsOf(name) {
    return this.#sections.filter(({ info }) => info.tab === name);
  }

  #renderTabs() {
    const prefix = this.#app.id;
    const texts = labTexts(this.#app.language.tag);
    const tab = (/** @type {TabName} */ name) =>
      html`<button
        type="button"
        role="tab"
        id="${prefix}-tab-${name}"
        aria-controls="${prefix}-panel-${name}"
        aria-selected=${name === this.chosen}
        tabindex=${name === this.chosen ? 0 : -1}
        @click=${() => this.#open(name)}
        @keydown=${this.#handleKey}
      >
        ${texts.tabs[name]}
      </button>`;
    const panel = (/** @type {TabName} */ name) =>
      html`<div
        class="panel"
        role="tabpanel"
        id="${prefix}-panel-${name}"
        aria-labelledby="${prefix}-tab-${name}"
        ?hidden=${name !== this.chosen}
      >
        ${this.#sectionsOf(name).map(({ element }) => element)}
      </div>`;
    render(
      html`<div class="tab-list" role="tablist" aria-label=${texts.tabList}>${this.names.map(tab)}</div>
        ${this.names.map(panel)}`,
      this.#host,
    );
  }

  #handleKey = (/** @type {KeyboardEvent} */ event) => {
    const at = this.names.indexOf(this.chosen);
    const next = { ArrowRight: (at + 1) % this.names.length, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    this.#open(this.names.at(next) ?? null);
    /** @type {HTMLElement | null} */ (this.#host.querySelector('[role="tab"][aria-selected="true"]'))?.focus();
  };
}
