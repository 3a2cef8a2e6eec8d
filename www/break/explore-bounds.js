// The form for the bounds of an exploration.

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { readableName } from '../model/format.js';
import { SEARCH_ORDERS, STATE_LIMITS } from './explore-text.js';
import { inPageWords } from './words.js';

/** @typedef {import('./explore-text.js').Bounds} Bounds */
/** @typedef {import('../model/types.js').ExploreOptions} ExploreOptions */

/** @param {Event} event */
const valueOf = (event) => /** @type {HTMLInputElement | HTMLSelectElement} */ (event.currentTarget).value;

/**
 * @param {ExploreOptions & { epoch: string }} options `epoch` is what the protocol calls one; may be empty
 * @param {Bounds} bounds
 * @param {boolean} isDisabled
 * @param {string} idPrefix
 * @param {(name: string, value: string) => void} onChange
 */
export function boundsForm({ limits, invariants, epoch: epochWord }, bounds, isDisabled, idPrefix, onChange) {
  const descriptionId = (/** @type {string} */ name) => `${idPrefix}-explore-${name}`;
  const change = (/** @type {string} */ name) => (/** @type {Event} */ event) => onChange(name, valueOf(event));

  const description = (/** @type {string} */ name, /** @type {string} */ text) =>
    html`<span class="muted" id=${descriptionId(name)}>${inPageWords(text)}</span>`;

  const numberField = (/** @type {string} */ name, /** @type {number} */ max, min = 0) =>
    html`<input
      type="number"
      min=${min}
      max=${max}
      step="1"
      name=${name}
      aria-describedby=${descriptionId(name)}
      .value=${bounds[name]}
      ?disabled=${isDisabled}
      @input=${change(name)}
    />`;

  /**
   * @param {string} name
   * @param {string} label
   * @param {string} text
   * @param {'true' | 'false'} checkedValue
   */
  const checkbox = (name, label, text, checkedValue) => {
    const toggle = (/** @type {Event} */ event) => {
      const { checked } = /** @type {HTMLInputElement} */ (event.currentTarget);
      onChange(name, String(checked === (checkedValue === 'true')));
    };
    return html`<div class="bound">
      <label
        ><input
          type="checkbox"
          name=${name}
          aria-describedby=${descriptionId(name)}
          .checked=${bounds[name] === checkedValue}
          ?disabled=${isDisabled}
          @change=${toggle}
        />
        ${label}</label
      >
      ${description(name, text)}
    </div>`;
  };

  /**
   * @param {string} name
   * @param {[value: string, label: string][]} choices
   */
  const select = (name, choices) =>
    html`<select name=${name} aria-describedby=${descriptionId(name)} ?disabled=${isDisabled} @change=${change(name)}>
      ${choices.map(([value, label]) => html`<option value=${value} .selected=${live(bounds[name] === value)}>${label}</option>`)}
    </select>`;

  /** @type {[value: string, label: string][]} */
  const guarantees = invariants.map(({ name }) => [name, readableName(name)]);
  const order = SEARCH_ORDERS.find(({ name }) => name === bounds.search);
  return html`<fieldset class="bounds">
    <legend>What may happen in a schedule</legend>
    <div class="bound">
      <label>Guarantee to test ${select('invariant', [['', 'all'], ...guarantees])}</label>
      ${description('invariant', invariants.find(({ name }) => name === bounds.invariant)?.sentence ?? '')}
    </div>
    ${limits.map(
      ({ name, label, sentence, max }) =>
        html`<div class="bound"><label>${numberField(name, max)} ${label}</label> ${description(name, sentence)}</div>`,
    )}
    <div class="bound">
      <label>${numberField('depth', 65535, 1)} steps at most</label>
      ${description('depth', 'Empty means no limit.')}
    </div>
    ${checkbox('in_order', 'links keep the order', 'No message overtakes another one.', 'true')}
    ${epochWord === '' ? nothing : checkbox('late', 'no late messages', `Drops messages of an old ${epochWord}.`, 'false')}
    <div class="bound">
      <label
        >Also, once each
        <input
          type="text"
          name="may"
          size="24"
          placeholder="cut n1--n2; heal"
          aria-describedby=${descriptionId('may')}
          .value=${bounds.may}
          ?disabled=${isDisabled}
          @input=${change('may')}
      /></label>
      ${description('may', 'Steps as in scripts, separated by semicolons.')}
    </div>
    <div class="bound">
      <label
        >Order
        ${select(
          'search',
          SEARCH_ORDERS.map(({ name, label }) => [name, label]),
        )}</label
      >
      ${bounds.search === 'random' ? html`<label>${numberField('seed', 0xffffffff)} seed</label>` : nothing}
      ${description('search', order?.sentence ?? '')}
    </div>
    <div class="bound">
      <label
        >Limit of states
        ${select(
          'states',
          STATE_LIMITS.map((states) => [String(states), states.toLocaleString('en')]),
        )}</label
      >
      ${description('states', 'At the limit you can double it.')}
    </div>
  </fieldset>`;
}
