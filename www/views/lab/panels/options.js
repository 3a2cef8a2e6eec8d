// The protocol's options, and its store. A change is a step of the run, so the user can undo
// it; only another store, or another way to apply entries, needs a new run.
//
// Options are in groups, and the panel shows one group at a time.

import { html, nothing, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { repeat } from 'lit-html/directives/repeat.js';
import { overwrites } from '../../../core/model/selectors.js';
import { choiceName, localOption, optionGroupName } from '../../../core/model/vocabulary.js';
import { withCode } from '../../../core/widgets/code.js';
import { PRESETS, restart } from '../../../core/session/restart.js';
import { isDefault, readableValue } from '../model/summaries.js';
import { panelTexts } from '../texts/panels.js';
import { switchStore } from './store.js';
import { applyTyped } from './typed-step.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').OptionCard} OptionCard */
/** @typedef {import('../../../core/model/types.js').View} View */

const STORE = 'store';
/** The panel opens with this group, which repeats the options that the classic experiments need. */
const COMMON = 'common';
const COMMON_OPTIONS = ['pre_vote', 'reads', 'overwrite'];
/** The option that no `set` step can change, because all nodes must apply an entry in the same way. */
const FIXED_RULE = 'retries_renew';

/**
 * The setting `overwrite`, which every protocol has.
 *
 * @param {boolean} isOn
 * @param {string} tag
 * @returns {OptionCard}
 */
const storeOption = (isOn, tag) => ({
  name: 'overwrite',
  label: panelTexts(tag).options.overwrite,
  sentence: panelTexts(tag).options.overwriteNote,
  section: '',
  group: STORE,
  kind: 'switch',
  safety: false,
  value: String(isOn),
  initial: String(isOn),
  default: 'false',
  node_values: '',
});

/** What the user can enter, by kind. @type {Record<string, string>} */
const EXAMPLES = { number: '16', span: '50ms', spread: '150ms..300ms', share: '5%', text: '' };

/** @param {Event} event */
const valueOf = (event) => /** @type {HTMLInputElement | HTMLSelectElement} */ (event.currentTarget).value;

/** The width of a text field in characters, by the kind of its value. @type {Record<string, number>} */
const FIELD_SIZES = { spread: 13, text: 12 };
const DEFAULT_FIELD_SIZE = 7;

export class OptionsPanel {
  #host;
  #app;
  #group = '';
  /** @type {OptionCard[]} */
  #options = [];
  /** The view that `#options` belongs to. @type {View | undefined} */
  #optionsView;
  /** Values that the user is typing, or that were refused. @type {Map<string, string>} */
  #drafts = new Map();
  /** The option with the error. */
  #invalidOption = '';
  #runId = 0;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return panelTexts(this.#tag).options;
  }

  focus() {
    /** @type {HTMLElement | null} */ (this.#host.querySelector('.option-groups [aria-pressed="true"]'))?.focus();
  }

  render() {
    const { session } = this.#app;
    const { view, runId } = session;
    if (this.#runId !== runId) {
      this.#runId = runId;
      this.#drafts.clear();
    }
    if (this.#optionsView !== view) {
      this.#optionsView = view;
      this.#options = session.options().map((option) => localOption(option, session.vocabulary.protocol, this.#tag));
      // A user's protocol may have an option of this name.
      if (!this.#options.some(({ name }) => name === 'overwrite')) {
        this.#options = [...this.#options, storeOption(overwrites(session.settings), this.#tag)];
      }
    }
    if (this.#app.feedback('options') === '') this.#invalidOption = '';
    const groups = [...new Set(this.#options.map(({ group }) => group))].filter((group) => group !== PRESETS);
    if (this.#optionsIn(COMMON).length > 1) groups.unshift(COMMON);
    if (!groups.includes(this.#group)) this.#group = groups[0] ?? '';
    render(
      html`<div class="row option-groups" role="group" aria-label=${this.#texts.groups}>
          ${groups.map((group) => this.#groupButton(group))}
          ${this.#optionsIn(PRESETS).map((option) => this.#presetButtons(option))}
        </div>
        <div class="options" role="group" aria-label=${this.#groupName(this.#group)}>${this.#groupTemplate()}</div>`,
      this.#host,
    );
  }

  /** @param {string} group */
  #optionsIn(group) {
    return this.#options.filter((option) =>
      group === COMMON ? COMMON_OPTIONS.includes(option.name) : option.group === group,
    );
  }

  /** @param {string} group */
  #groupName(group) {
    const { common, store } = this.#texts;
    return { [COMMON]: common, [STORE]: store }[group] ?? optionGroupName(group, this.#tag);
  }

  /** @param {string} group */
  #groupButton(group) {
    const isChanged = !this.#optionsIn(group).every(isDefault);
    const choose = () => {
      this.#group = group;
      this.render();
    };
    const dot = html`<span class="changed" title=${this.#texts.changed}> •</span>`;
    return html`<button type="button" aria-pressed=${group === this.#group} @click=${choose}>
      ${this.#groupName(group)}${isChanged ? dot : nothing}
    </button>`;
  }

  /** @param {OptionCard} option */
  #presetButtons(option) {
    const { label, sentence, kind, value } = option;
    const presets = typeof kind === 'string' ? [] : kind.word;
    return html`<span
      class="row presets"
      role="group"
      aria-label=${label}
      title=${this.#texts.presets({ label, sentence })}
    >
      <span class="muted" aria-hidden="true">${label}</span>
      ${presets.map(
        (preset) =>
          html`<button type="button" aria-pressed=${value === preset} @click=${() => this.#set(option, preset)}>
            ${choiceName(preset, this.#tag)}
          </button>`,
      )}
    </span>`;
  }

  #groupTemplate() {
    const options = this.#optionsIn(this.#group);
    const isUnsafe = options.every(({ safety }) => safety);
    return html`${isUnsafe ? html`<p><b>${this.#texts.unsafe}</b></p>` : nothing}
    ${repeat(
      options,
      ({ name }) => name,
      (option) => this.#optionTemplate(option),
    )}`;
  }

  /** @param {OptionCard} option */
  #optionTemplate(option) {
    const { name, label, sentence, section, value, default: defaultValue, node_values: nodeValues } = option;
    const descriptionId = `${this.#app.id}-option-${name}`;
    const error = this.#invalidOption === name ? this.#app.feedback('options') : '';
    const texts = this.#texts;
    const readable = (/** @type {string} */ word) => readableValue(word, this.#tag);
    const exceptions = nodeValues && texts.different({ values: nodeValues.replace(/\w+/g, readable) });
    const reset = html`<button
      type="button"
      class="link"
      aria-label=${texts.resetOne({ label, value: readable(defaultValue) })}
      @click=${() => this.#set(option, defaultValue)}
    >
      ${texts.reset({ value: readable(defaultValue) })}
    </button>`;
    return html`<div class="option ${isDefault(option) ? '' : 'changed'}">
      ${this.#control(option, descriptionId)}
      <p class="note" id=${descriptionId}>
        ${sentence}
        <cite>${this.#app.language.translate(section, 'citation')}</cite> ${value === defaultValue ? nothing : reset}
        ${exceptions ? html`<strong>${exceptions}</strong>` : nothing}
      </p>
      <p class="error" role="alert">${withCode(error)}</p>
    </div>`;
  }

  /**
   * @param {OptionCard} option
   * @param {string} descriptionId
   */
  #control(option, descriptionId) {
    const { name, label, kind, value } = option;
    if (kind === 'switch') {
      return html`<button
        type="button"
        role="switch"
        class="switch"
        aria-checked=${value}
        aria-describedby=${descriptionId}
        @click=${() => this.#set(option, String(value !== 'true'))}
      >
        ${label}
      </button>`;
    }
    const change = (/** @type {Event} */ event) => this.#set(option, valueOf(event));
    if (typeof kind !== 'string') {
      const choice = (/** @type {string} */ word) =>
        html`<option value=${word} ?selected=${word === value}>${choiceName(word, this.#tag)}</option>`;
      return html`<label
        >${label}
        <select aria-describedby=${descriptionId} .value=${live(value)} @change=${change}>
          ${kind.word.map(choice)}
        </select></label
      >`;
    }
    const discardWithEscape = (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Escape' || !this.#drafts.delete(name)) return;
      event.stopPropagation();
      this.#app.setFeedback('options');
    };
    return html`<label
      >${label}
      <input
        size=${FIELD_SIZES[kind] ?? DEFAULT_FIELD_SIZE}
        title=${EXAMPLES[kind] ? this.#texts.example({ example: EXAMPLES[kind] }) : nothing}
        autocomplete="off"
        spellcheck="false"
        aria-describedby=${descriptionId}
        aria-invalid=${this.#invalidOption === name ? 'true' : nothing}
        .value=${live(this.#drafts.get(name) ?? value)}
        @input=${(/** @type {Event} */ event) => this.#drafts.set(name, valueOf(event))}
        @change=${change}
        @keydown=${discardWithEscape}
    /></label>`;
  }

  /**
   * @param {OptionCard} option
   * @param {string} text
   */
  #set({ name, label, group, value }, text) {
    if (group === STORE && name === 'overwrite') return void switchStore(this.#app);
    if (name === FIXED_RULE) return void restart(this.#app, { [name]: text });
    const wanted = text.trim();
    if (wanted === value) {
      this.#drafts.delete(name);
      this.#app.setFeedback('options');
      return;
    }
    this.#invalidOption = name;
    if (wanted === '') this.#app.setFeedback('options', this.#texts.empty({ label }));
    else if (applyTyped(this.#app, 'options', `set ${name} ${wanted}`)) this.#drafts.delete(name);
  }
}
