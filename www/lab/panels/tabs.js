// Tabs as the ARIA pattern describes them: Tab reaches the chosen tab, arrow keys move between tabs.
//
// The row scrolls if it is too narrow. Then a button at its end opens a menu of all tabs. A panel is created when it is
// shown for the first time, and only the visible panel renders.

import { html, render } from 'lit-html';
import { errorMessage } from '../../model/format.js';
import { icon } from '../../ui/icons.js';
import { openMenu } from '../../ui/menu.js';
import { watchSize } from '../../ui/resize.js';

/**
 * @typedef {{ render(): void, focus?(request?: any): void }} Panel `focus` moves the focus to where the user continues
 */

/**
 * @typedef {object} Tab
 * @property {string} id
 * @property {string} label
 * @property {boolean} [startsGroup] whether a separator precedes it
 * @property {(host: HTMLElement) => Panel | Promise<Panel>} create
 */

export class Tabs {
  #tabs;
  #idPrefix;
  #menuHost;
  #row = document.createElement('div');
  #list;
  #isOverflowing = false;
  /** @type {Map<string, HTMLElement>} */
  #hosts = new Map();
  /** @type {Map<string, Panel | Promise<Panel>>} */
  #panels = new Map();
  #chosen;

  /**
   * @param {HTMLElement} host
   * @param {Tab[]} tabs at least one
   * @param {string} idPrefix
   * @param {HTMLElement} menuHost
   * @param {AbortSignal} signal
   */
  constructor(host, tabs, idPrefix, menuHost, signal) {
    this.#tabs = tabs;
    this.#idPrefix = idPrefix;
    this.#menuHost = menuHost;
    this.#chosen = tabs[0].id;
    this.#row.className = 'tab-row';
    host.replaceChildren(this.#row);
    for (const { id } of tabs) {
      const panel = document.createElement('div');
      panel.id = `${idPrefix}-panel-${id}`;
      panel.className = `panel panel-${id}`;
      panel.setAttribute('role', 'tabpanel');
      panel.setAttribute('aria-labelledby', `${idPrefix}-tab-${id}`);
      // Keyboards can only scroll what they can focus.
      panel.tabIndex = 0;
      this.#hosts.set(id, panel);
      host.append(panel);
    }
    this.#renderRow();
    this.#list = /** @type {HTMLElement} */ (this.#row.querySelector('.tab-list'));
    this.choose(this.#chosen);
    watchSize(this.#row, signal, () => this.#measure());
  }

  /** Shows a panel. @param {string} id */
  choose(id) {
    if (!this.#hosts.has(id)) return;
    this.#chosen = id;
    for (const [each, host] of this.#hosts) host.hidden = each !== id;
    this.#renderRow();
    this.#scrollToChosen();
    this.render();
  }

  /** Shows a panel and moves the focus there. @param {string} id @param {object} [request] */
  async focus(id, request) {
    this.choose(id);
    (await this.#panels.get(id))?.focus?.(request);
  }

  render() {
    const id = this.#chosen;
    const host = this.#hosts.get(id);
    const tab = this.#tabs.find((each) => each.id === id);
    if (!host || !tab) return;
    const panel = this.#panels.get(id) ?? tab.create(host);
    this.#panels.set(id, panel);
    if (!(panel instanceof Promise)) return panel.render();
    host.setAttribute('aria-busy', 'true');
    panel.then(
      (loaded) => {
        host.removeAttribute('aria-busy');
        this.#panels.set(id, loaded);
        if (this.#chosen === id) this.render();
      },
      (error) => {
        // The next visit tries again.
        this.#panels.delete(id);
        host.textContent = `This panel could not be loaded: ${errorMessage(error)}.`;
      },
    );
  }

  #renderRow() {
    const button = (/** @type {Tab} */ { id, label, startsGroup }) =>
      html`<button
        type="button"
        role="tab"
        class=${startsGroup ? 'starts-group' : ''}
        id="${this.#idPrefix}-tab-${id}"
        aria-controls="${this.#idPrefix}-panel-${id}"
        aria-selected=${id === this.#chosen}
        tabindex=${id === this.#chosen ? 0 : -1}
        @click=${() => this.choose(id)}
        @keydown=${this.#handleKey}
      >
        ${label}
      </button>`;
    render(
      html`<div class="tab-list" role="tablist" aria-label="Panels">${this.#tabs.map(button)}</div>
        <button
          type="button"
          class="icon-button"
          aria-label="All panels"
          title="All panels"
          aria-haspopup="menu"
          ?hidden=${!this.#isOverflowing}
          @click=${this.#openMenu}
        >
          ${icon('down')}
        </button>`,
      this.#row,
    );
  }

  #measure() {
    const isOverflowing = this.#list.scrollWidth > this.#row.clientWidth;
    if (isOverflowing !== this.#isOverflowing) {
      this.#isOverflowing = isOverflowing;
      this.#renderRow();
    }
    this.#scrollToChosen();
  }

  /** `scrollIntoView` would scroll the page as well. */
  #scrollToChosen() {
    const list = this.#list;
    const tab = /** @type {HTMLElement | null} */ (list.querySelector('[aria-selected="true"]'));
    if (!tab) return;
    const left = tab.offsetLeft - list.offsetLeft;
    const right = left + tab.offsetWidth;
    if (left < list.scrollLeft) list.scrollLeft = left;
    else if (right > list.scrollLeft + list.clientWidth) list.scrollLeft = right - list.clientWidth;
  }

  #openMenu = async (/** @type {MouseEvent} */ event) => {
    const { left, bottom } = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
    const entries = this.#tabs.map(({ label, startsGroup }) => ({ label, startsGroup }));
    const chosen = await openMenu(this.#menuHost, { x: left, y: bottom }, 'Panels', entries);
    const tab = this.#tabs.find(({ label }) => label === chosen?.label);
    if (tab) this.#focusTab(tab.id);
  };

  /** @param {string} id */
  #focusTab(id) {
    this.choose(id);
    /** @type {HTMLElement | null} */ (this.#list.querySelector('[aria-selected="true"]'))?.focus({
      preventScroll: true,
    });
  }

  #handleKey = (/** @type {KeyboardEvent} */ event) => {
    const at = this.#tabs.findIndex((tab) => tab.id === this.#chosen);
    const last = this.#tabs.length - 1;
    const next = { ArrowRight: at === last ? 0 : at + 1, ArrowLeft: at === 0 ? last : at - 1, Home: 0, End: last }[
      event.key
    ];
    if (next === undefined) return;
    event.preventDefault();
    this.#focusTab(this.#tabs[next].id);
  };
}
