// A line at the top of the page about the user's work, which belongs to no view: that a run was replaced, or that the
// browser can't store it.

import { html, nothing, render } from 'lit-html';
import { loadLateStyles } from '../../../core/widgets/styles.js';

/** @typedef {{ label: string, run: () => void }} Offer */

/** An offer covers a part of the header, so it leaves after this many milliseconds. */
const OFFER_TIME = 10_000;

export class Notice {
  /** It is there before its words are, or screen readers would not announce them. */
  #region = Object.assign(document.createElement('div'), { className: 'notices', ariaLive: 'polite' });
  #closeLabel;
  /** @type {{ text: string, offer: Offer } | undefined} */
  #offered;
  /** @type {string | undefined} */
  #warning;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {string} closeLabel */
  constructor(closeLabel) {
    this.#closeLabel = closeLabel;
    document.querySelector('main')?.after(this.#region);
  }

  /** @param {string} text which stays until the user closes it */
  warn(text) {
    this.#warning = text;
    this.#render();
  }

  /**
   * @param {string} text
   * @param {Offer} offer
   */
  offer(text, offer) {
    this.#offered = { text, offer };
    this.#withdrawLater();
    this.#render();
  }

  withdraw() {
    this.#offered = undefined;
    this.#render();
  }

  #withdrawLater() {
    clearTimeout(this.#timer);
    const isInUse = () => this.#region.matches(':hover, :focus-within');
    this.#timer = setTimeout(() => (isInUse() ? this.#withdrawLater() : this.withdraw()), OFFER_TIME);
  }

  async #render() {
    await loadLateStyles();
    const line = (/** @type {unknown} */ content, /** @type {() => void} */ close) =>
      html`<p class="notice">
        ${content}<button type="button" class="notice-close" aria-label=${this.#closeLabel} @click=${close}>×</button>
      </p>`;
    const closeWarning = () => {
      this.#warning = undefined;
      this.#render();
    };
    const { text, offer } = this.#offered ?? {};
    const offered =
      offer && html`<span>${text}</span><button type="button" @click=${offer.run}>${offer.label}</button>`;
    render(
      html`${this.#warning ? line(html`<span>${this.#warning}</span>`, closeWarning) : nothing}
      ${offered ? line(offered, () => this.withdraw()) : nothing}`,
      this.#region,
    );
  }
}
