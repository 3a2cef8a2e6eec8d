// The header: protocol, sizes and seed of the cluster, and the buttons that open dialogs.
//
// Choosing a protocol starts it at once. Sizes and seed are a form, so that a half typed number restarts nothing.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { keptSettings } from '../../model/selectors.js';
import { focusedElement } from '../../ui/focus.js';
import { icon } from '../../ui/icons.js';
import { keyLabel } from '../../ui/keys.js';
import { isDark, isLargeText } from '../../ui/theme.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../../model/types.js').Settings} Settings */

export class Header {
  #host;
  #app;
  /** On narrow pages a button shows and hides the form. */
  #isFormOpen = false;
  /** The field with the error. @type {string | undefined} */
  #invalidField;
  /** Whether the user moves through the protocols with arrow keys. */
  #isBrowsing = false;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    host.textContent = '';
  }

  render() {
    const { vocabulary } = this.#app.session;
    const error = this.#app.feedback('header');
    if (error === '') this.#invalidField = undefined;
    const toggleForm = () => {
      this.#isFormOpen = !this.#isFormOpen;
      this.render();
    };
    render(
      html`<h1>Raft Playground</h1>
        <button
          type="button"
          class="form-toggle"
          aria-expanded=${this.#isFormOpen}
          aria-controls="settings-form"
          @click=${toggleForm}
        >
          ${vocabulary.title}
        </button>
        <form
          id="settings-form"
          class="settings-form ${this.#isFormOpen ? 'open' : ''}"
          novalidate
          @submit=${this.#submit}
        >
          ${this.#protocolField()} ${this.#countFields()} ${this.#seedField()}
          <button
            type="button"
            class="icon-button"
            aria-label="Random seed"
            title="Restart with a random seed"
            @click=${this.#chooseRandomSeed}
          >
            ${icon('random')}
          </button>
          <button type="submit">Restart</button>
          <p id="settings-error" class="error" role="alert">${error}</p>
        </form>
        <div class="header-buttons">
          ${this.#app.canShow('stage') ? this.#textButton('switch-view', 'Stage', 'Show this run in scenes') : nothing}
          ${this.#textButton('scenarios', 'Scenarios', 'Open a scenario')}
          ${this.#iconButton('compare', 'Compare protocols', icon('compare'))}
          ${this.#textButton('share', 'Share', 'Share this moment, or open a file')}
          ${this.#iconButton('large-text', 'Large text', html`<span aria-hidden="true">A<small>A</small></span>`, isLargeText())}
          ${this.#iconButton('dark', 'Dark', icon('theme'), isDark())}
          ${this.#iconButton('help', 'Help', html`<span aria-hidden="true">?</span>`)}
        </div>`,
      this.#host,
    );
  }

  /** @param {string} command @param {string} label @param {string} title */
  #textButton(command, label, title) {
    return html`<button type="button" title="${title} (${keyLabel(command)})" @click=${() => this.#app.run(command)}>
      ${label}
    </button>`;
  }

  /**
   * @param {string} command
   * @param {string} label
   * @param {unknown} content
   * @param {boolean} [isPressed] for a toggle
   */
  #iconButton(command, label, content, isPressed) {
    const key = keyLabel(command);
    return html`<button
      type="button"
      class="icon-button"
      aria-label=${label}
      title=${key ? `${label} (${key})` : label}
      aria-pressed=${isPressed ?? nothing}
      @click=${() => this.#app.run(command)}
    >
      ${content}
    </button>`;
  }

  #protocolField() {
    const { protocols, vocabulary } = this.#app.session;
    return html`<label
      ><span class="visually-hidden">Protocol</span>
      <select
        name="protocol"
        @keydown=${this.#browseProtocols}
        @change=${this.#chooseProtocol}
        @blur=${this.#finishBrowsing}
      >
        ${protocols.map(
          ({ protocol, title }) =>
            html`<option value=${protocol} ?selected=${protocol === vocabulary.protocol}>${title}</option>`,
        )}
      </select></label
    >`;
  }

  /** A new run gets new fields with its values. During a run the fields keep what the user types. */
  #countFields() {
    const { vocabulary, settings, runId } = this.#app.session;
    return repeat(
      vocabulary.counts,
      ({ name }) => `${runId} ${name}`,
      ({ name, label, min, max, value }) =>
        html`<label
          >${label}
          <input
            type="number"
            name=${name}
            min=${min}
            max=${max}
            value=${settings[name] ?? value}
            aria-invalid=${this.#invalidField === name ? 'true' : nothing}
            aria-describedby=${this.#invalidField === name ? 'settings-error' : nothing}
            required
        /></label>`,
    );
  }

  #seedField() {
    const { view, runId } = this.#app.session;
    const isInvalid = this.#invalidField === 'seed';
    return repeat(
      [runId],
      (id) => id,
      () =>
        html`<label
          >Seed
          <input
            class="seed"
            name="seed"
            inputmode="numeric"
            autocomplete="off"
            spellcheck="false"
            value=${view.seed ?? ''}
            aria-invalid=${isInvalid ? 'true' : nothing}
            aria-describedby=${isInvalid ? 'settings-error' : nothing}
        /></label>`,
    );
  }

  #submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    this.#start(/** @type {HTMLFormElement} */ (event.currentTarget));
  };

  #chooseRandomSeed = (/** @type {Event} */ event) => {
    const { form } = /** @type {HTMLButtonElement} */ (event.currentTarget);
    if (!form) return;
    const seed = 1 + (crypto.getRandomValues(new Uint32Array(1))[0] % 9999);
    /** @type {HTMLInputElement} */ (form.elements.namedItem('seed')).value = String(seed);
    this.#start(form);
  };

  // An arrow key on a closed select element changes it at once. The protocol starts with Enter, or when the focus
  // leaves.
  #browseProtocols = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter') this.#finishBrowsing(event);
    else if (event.key !== 'Tab' && event.key !== ' ') this.#isBrowsing = true;
  };

  #finishBrowsing = (/** @type {Event} */ event) => {
    if (!this.#isBrowsing) return;
    this.#isBrowsing = false;
    this.#chooseProtocol(event);
  };

  #chooseProtocol = async (/** @type {Event} */ event) => {
    if (this.#isBrowsing) return;
    const select = /** @type {HTMLSelectElement} */ (event.currentTarget);
    const { session } = this.#app;
    const { value: protocol } = select;
    if (protocol === session.vocabulary.protocol) return;
    await this.#app.start({ protocol, seed: session.view.seed, ...keptSettings(session) });
    select.value = session.vocabulary.protocol;
  };

  /** @param {HTMLFormElement} form */
  async #start(form) {
    const { session } = this.#app;
    const data = new FormData(form);
    /** @type {Settings} */
    const settings = { protocol: session.vocabulary.protocol, ...keptSettings(session) };
    for (const { name, label, min, max } of session.vocabulary.counts) {
      const text = String(data.get(name) ?? '').trim();
      const number = text === '' ? NaN : Number(text);
      if (!Number.isInteger(number) || number < min || number > max) {
        return this.#fail(name, `Enter the number of ${label}: ${min === max ? min : `${min} to ${max}`}.`);
      }
      settings[name] = number;
    }
    const seed = String(data.get('seed') ?? '').trim();
    if (!/^\d+$/.test(seed)) return this.#fail('seed', 'Seed must be 0 or a positive whole number.');
    const active = focusedElement();
    const focused = active instanceof HTMLInputElement && active.name;
    if (!(await this.#app.start({ ...settings, seed }))) {
      const error = this.#app.feedback('header');
      if (error !== '') this.#fail('seed', error);
      return;
    }
    // The new run has new fields. The focus moves to the same one.
    this.render();
    const field = focused ? form.elements.namedItem(focused) : null;
    if (field instanceof HTMLElement) field.focus();
  }

  /** @param {string} field @param {string} error */
  #fail(field, error) {
    this.#invalidField = field;
    this.#app.setFeedback('header', error);
  }
}
