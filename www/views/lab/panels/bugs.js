// The rules of Break it, whose switches inject bugs into the run of the Lab.

import { html, nothing, render } from 'lit-html';
import { withCode } from '../../../core/widgets/code.js';
import { continueWithout, restartWithout, suggestionFor } from '../../break-it/bug-runs.js';
import { RuleList } from '../../break-it/rule-list.js';
import { listRules, rulesOffIn } from '../../break-it/rules.js';
import { loadBreakStyles } from '../../../core/widgets/styles.js';
import { vocabularyOf } from '../model/local-words.js';
import { panelTexts } from '../texts/panels.js';

/** @typedef {import('../../break-it/rules.js').Rule} Rule */

export class BugsPanel {
  #host;
  #app;
  #rules;
  #list;

  /**
   * @param {HTMLElement} host
   * @param {import('../../../core/session/app.js').App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    this.#rules = listRules(app.session.wasm);
    this.#list = new RuleList(() => this.render(), app.language);
    loadBreakStyles();
  }

  get #texts() {
    return panelTexts(this.#app.language.tag).bugs;
  }

  focus() {
    /** @type {HTMLElement | null} */ (this.#host.querySelector('input'))?.focus();
  }

  render() {
    render(this.#template(), this.#host);
  }

  #template() {
    const app = this.#app;
    const vocabulary = vocabularyOf(app);
    const texts = this.#texts;
    const rules = this.#rules.filter(({ protocol }) => protocol === vocabulary.protocol);
    if (rules.length === 0) return html`<p class="muted">${texts.none({ protocol: vocabulary.title })}</p>`;
    const off = rulesOffIn(rules, app.session);
    const onSwitch = (/** @type {Rule} */ rule, /** @type {boolean} */ isOff) =>
      continueWithout(app, isOff ? [...off, rule] : off.filter((other) => other !== rule));
    const allOn = html`<button type="button" class="link" @click=${() => app.injectBugs([])}>${texts.allOn}</button>`;
    const error = app.feedback('bugs');
    return html`<div class="break-panel">
      ${error ? html`<p class="error" role="alert">${withCode(error)}</p>` : nothing}
      ${this.#list.template({ rules, off, onSwitch, buttons: (rule) => this.#buttons(rule, off) }, off.length > 0 ? allOn : nothing)}
    </div>`;
  }

  /**
   * @param {Rule} rule
   * @param {Rule[]} off
   */
  #buttons(rule, off) {
    const app = this.#app;
    const canFind = app.canShow('find');
    const explore = () =>
      continueWithout(app, off, { isExplored: true }) && app.show('find', { mode: 'explore', bug: rule });
    const button = (/** @type {string} */ label, /** @type {() => unknown} */ click) =>
      html`<button type="button" @click=${click}>${label}</button>`;
    return html`<div class="break-row">
      ${button(this.#texts.restart, () => restartWithout(app, [rule]))}
      ${canFind ? button(this.#texts.find, () => app.show('find', { mode: 'fuzz', bug: rule })) : nothing}
      ${canFind && suggestionFor(app.session.wasm, rule) ? button(this.#texts.explore, explore) : nothing}
    </div>`;
  }
}
