// The line above the picture that says why a membership change has to wait, with a button for the next step.

import { html, nothing, render } from 'lit-html';
import { offerForBlockedChange } from '../model/blocked-change.js';
import { appsOnScreen } from '../model/compared-apps.js';

/** @typedef {import('../../../core/session/app.js').App} App */

export class BlockedChangeNotice {
  #app;
  /** The refusal for which the button has last taken the focus. @type {App['refusedStep']} */
  #focusedFor;
  element = Object.assign(document.createElement('p'), { className: 'blocked-change' });

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    this.element.setAttribute('aria-live', 'polite');
  }

  render() {
    const app = appsOnScreen(this.#app).find(offerForBlockedChange) ?? this.#app;
    const offer = offerForBlockedChange(app);
    render(offer ? template(offer) : nothing, this.element);
    if (!offer || this.#focusedFor === app.refusedStep) return;

    // The user has asked in a panel, which is many tab stops away, and on a phone a screen further down.
    this.#focusedFor = app.refusedStep;
    const button = this.element.querySelector('button');
    button?.focus({ preventScroll: true });
    button?.scrollIntoView({ block: 'nearest' });
  }
}

/** @param {import('../model/blocked-change.js').Offer} offer */
const template = ({ sentence, label, run }) =>
  html`<span>${sentence}</span> <button type="button" class="primary" @click=${run}>${label}</button>`;
