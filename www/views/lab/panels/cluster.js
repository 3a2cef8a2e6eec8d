// The form that starts a cluster: its protocol, sizes and seed, and the protocols that run beside it.
//
// Choosing a protocol starts it at once. Sizes and seed wait for the button, so that a half typed number restarts
// nothing.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { capitalize } from '../../../core/model/format.js';
import { joinSentences } from '../../../core/model/punctuation.js';
import { localVocabulary } from '../../../core/model/vocabulary.js';
import { restart, settingsBeside } from '../../../core/session/restart.js';
import { withCode } from '../../../core/widgets/code.js';
import { focusedElement } from '../../../core/widgets/focus.js';
import { sizesBeside } from '../model/compared-sizes.js';
import { vocabularyOf } from '../model/local-words.js';
import { panelTexts } from '../texts/panels.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').Settings} Settings */

export class ClusterPanel {
  #host;
  #app;
  #stage;
  /** @type {{ field: string, text: string, runId: number } | undefined} */
  #error;
  /** Whether the user moves through a list of protocols with arrow keys. */
  #isBrowsing = false;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   * @param {import('../../story/player.js').StoryPlayer} [stage]
   */
  constructor(host, app, stage) {
    this.#host = host;
    this.#app = app;
    this.#stage = stage;
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return panelTexts(this.#tag).cluster;
  }

  /** @param {{ field?: string }} [request] */
  focus({ field = 'protocol' } = {}) {
    /** @type {HTMLElement | null} */ (this.#host.querySelector(`[name="${field}"]`))?.focus();
  }

  render() {
    const { session, compared } = this.#app;
    const { runId } = session;
    const texts = this.#texts;
    const vocabulary = vocabularyOf(this.#app);
    const protocols = session.protocols.map((card) => localVocabulary(card, this.#tag));
    if (this.#error?.runId !== runId) this.#error = undefined;
    const others = protocols.filter(({ protocol }) => protocol !== vocabulary.protocol);
    const choices = (/** @type {string | undefined} */ taken) => [
      { protocol: '', title: texts.nothing },
      ...others.filter(({ protocol }) => protocol !== taken),
    ];
    const notes = [vocabulary.sentence, ...(compared.length > 0 ? [texts.comparison] : [])];
    render(
      html`<form class="fields" novalidate @submit=${this.#submit}>
        ${this.#protocolField(texts.protocol, 'protocol', protocols, vocabulary.protocol)} ${this.#numberFields()}
        ${this.#stage?.isVisible ? this.#ringOffer() : this.#protocolField(texts.compareWith, 'beside', choices(compared[1]), compared[0])}
        ${compared.length > 0 ? this.#protocolField(texts.andWith, 'beside', choices(compared[0]), compared[1]) : nothing}
        <div class="row">
          <button type="button" @click=${this.#chooseRandomSeed}>${texts.randomSeed}</button>
          <button type="submit">${texts.start}</button>
          ${this.#app.canShow('type-logs') ? html`<button type="button" @click=${this.#typeLogs}>${texts.typeLogs}</button>` : nothing}
        </div>
        <p id="${this.#app.id}-settings-error" class="error" role="alert">${withCode(this.#error?.text ?? '')}</p>
        <p class="note">${joinSentences(notes, this.#tag)}</p>
      </form>`,
      this.#host,
    );
  }

  /** The columns have room for only one cluster, and the picture is the user's choice. So a comparison asks first. */
  #ringOffer() {
    const accept = () => {
      this.#app.show('picture', { name: 'ring' });
      this.render();
      this.focus({ field: 'beside' });
    };
    return html`<div class="row">
      <button type="button" name="beside" @click=${accept}>${this.#texts.compareInRing}</button>
    </div>`;
  }

  /**
   * @param {string} label
   * @param {string} name
   * @param {{ protocol: string, title: string }[]} choices
   */
  #protocolField(label, name, choices, chosen = '') {
    return html`<label
      >${label}
      <select name=${name} @keydown=${this.#browse} @change=${this.#choose} @blur=${this.#finishBrowsing}>
        ${repeat(
          choices,
          // An option that the user has touched no longer follows its attribute.
          ({ protocol }) => `${protocol} ${chosen}`,
          ({ protocol, title }) => html`<option value=${protocol} ?selected=${protocol === chosen}>${title}</option>`,
        )}
      </select></label
    >`;
  }

  /** A field keeps what the user types until a new run starts, or its own value changes. */
  #numberFields() {
    const { settings, view, runId } = this.#app.session;
    const vocabulary = vocabularyOf(this.#app);
    const counts = vocabulary.counts.map((count) => ({ ...count, value: settings[count.name] ?? count.value }));
    // The first count is that of the servers, and more may have started since the run began.
    if (vocabulary.can_add_nodes) counts[0].value = view.nodes.length;
    // A seed can have more digits than a field for numbers keeps.
    const seed = { name: 'seed', label: this.#texts.seed, min: undefined, max: undefined, value: view.seed };
    return repeat(
      [...counts, seed],
      ({ name, value }) => `${runId} ${name} ${value}`,
      ({ name, label, min, max, value }) =>
        html`<label
          >${capitalize(label)}
          <input
            type=${name === 'seed' ? 'text' : 'number'}
            inputmode="numeric"
            autocomplete="off"
            name=${name}
            min=${min ?? nothing}
            max=${max ?? nothing}
            value=${value ?? ''}
            aria-invalid=${this.#error?.field === name ? 'true' : nothing}
            aria-describedby=${this.#error?.field === name ? `${this.#app.id}-settings-error` : nothing}
        /></label>`,
    );
  }

  #submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    this.#start(/** @type {HTMLFormElement} */ (event.currentTarget));
  };

  #typeLogs = () => this.#app.show('type-logs');

  #chooseRandomSeed = (/** @type {Event} */ event) => {
    const { form } = /** @type {HTMLButtonElement} */ (event.currentTarget);
    if (!form) return;
    const seed = 1 + (crypto.getRandomValues(new Uint32Array(1))[0] % 9999);
    /** @type {HTMLInputElement} */ (form.elements.namedItem('seed')).value = String(seed);
    this.#start(form);
  };

  // An arrow key on a closed select element changes it at once. The protocol starts with Enter, or when the focus
  // leaves.
  #browse = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter') this.#finishBrowsing(event);
    else if (event.key !== 'Tab' && event.key !== ' ') this.#isBrowsing = true;
  };

  #finishBrowsing = (/** @type {Event} */ event) => {
    if (!this.#isBrowsing) return;
    this.#isBrowsing = false;
    this.#choose(event);
  };

  #choose = async (/** @type {Event} */ event) => {
    const select = /** @type {HTMLSelectElement} */ (event.currentTarget);
    if (this.#isBrowsing || !select.form) return;
    const { session, compared } = this.#app;
    if (select.name === 'beside') {
      const protocols = new FormData(select.form).getAll('beside').filter(Boolean).map(String);
      if (String(protocols) !== String(compared)) this.#app.show('comparison', { protocols });
    } else if (select.value !== session.vocabulary.protocol) {
      const card = session.protocols.find(({ protocol }) => protocol === select.value);
      const sizes = card && compared.length > 0 ? sizesBeside(card, session) : {};
      if (card) await this.#app.start({ ...settingsBeside(session, card), ...sizes });
      select.value = session.vocabulary.protocol;
    }
  };

  /** @param {HTMLFormElement} form */
  async #start(form) {
    const data = new FormData(form);
    /** @type {Settings} */
    const settings = {};
    for (const { name, label, min, max } of vocabularyOf(this.#app).counts) {
      const text = String(data.get(name) ?? '').trim();
      const number = text === '' ? NaN : Number(text);
      if (!Number.isInteger(number) || number < min || number > max) {
        return this.#fail(name, this.#texts.badCount({ things: label, min, max, isFixed: min === max }));
      }
      settings[name] = number;
    }
    const seed = String(data.get('seed') ?? '').trim();
    if (!/^\d+$/.test(seed)) return this.#fail('seed', this.#texts.badSeed);
    const active = focusedElement();
    const focused = active?.localName === 'input' && active.getAttribute('name');
    // Without a change, the button does what the menu's entry with the same label does.
    const hasChange = [...form.querySelectorAll('input')].some(({ value, defaultValue }) => value !== defaultValue);
    if (!hasChange && this.#app.show('start-over')) return this.#fail('', '');
    if (!(await restart(this.#app, { ...settings, seed }))) return this.#fail('seed', this.#app.feedback('header'));
    // The new run has new fields. The focus moves to the same one.
    this.render();
    if (focused) this.focus({ field: focused });
  }

  /**
   * The error stands beside its field, and not above the picture.
   *
   * @param {string} field
   * @param {string} text
   */
  #fail(field, text) {
    this.#error = text ? { field, text, runId: this.#app.session.runId } : undefined;
    this.#app.setFeedback('header');
  }
}
