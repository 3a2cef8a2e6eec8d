// The form for the bounds of an exploration.

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { epochName } from '../../core/model/protocol-words.js';
import { guaranteeName, guaranteeStatement } from '../../core/texts/violations.js';
import { withCode } from '../../core/widgets/code.js';
import { STATE_LIMITS, localLimit } from './explore-text.js';
import { MAX_SEED } from './search.js';
import { breakTexts } from './texts.js';
import { inPageWords } from './words.js';

/** @typedef {import('./explore-text.js').Bounds} Bounds */
/** @typedef {import('../../core/model/types.js').ExploreOptions} ExploreOptions */

/**
 * What all fields of the form share. Each field shows the entry of `bounds` that has its name.
 *
 * @typedef {object} Form
 * @property {Bounds} bounds
 * @property {string} [stepWarning] about the extra steps
 * @property {boolean} isDisabled
 * @property {string} idPrefix makes the IDs unique in the document
 * @property {string} tag of a language
 * @property {(name: string, value: string) => void} onChange
 */

const MAX_DEPTH = 0xffff;

/**
 * @param {ExploreOptions & { epoch: string }} options `epoch` is what the protocol calls one; may be empty
 * @param {Form} form
 */
export function boundsForm({ limits, invariants, epoch }, form) {
  const texts = breakTexts(form.tag).bounds;
  const noLateMessages = {
    label: texts.noLate,
    text: texts.noLateHelp({ epoch: epochName(epoch, form.tag) }),
    // The bound `late` allows such messages, while the box forbids them.
    isInverted: true,
  };
  return html`<fieldset class="bounds">
    <legend>${texts.legend}</legend>
    ${invariantRow(form, invariants)} ${limits.map((limit) => limitRow(form, localLimit(limit, epoch, form.tag)))}
    <div class="bound">
      <label>${numberField(form, 'depth', { min: 1, max: MAX_DEPTH })} ${texts.depth}</label>
      ${description(form, 'depth', texts.depthHelp)}
    </div>
    ${checkboxRow(form, 'in_order', { label: texts.inOrder, text: texts.inOrderHelp })}
    ${epoch === '' ? nothing : checkboxRow(form, 'late', noLateMessages)} ${extraStepsRow(form)} ${orderRow(form)}
    ${stateLimitRow(form)}
  </fieldset>`;
}

// -------------------------------------------------------------------------------------------------- rows

/**
 * @param {Form} form
 * @param {ExploreOptions['invariants']} invariants
 */
function invariantRow(form, invariants) {
  const { tag } = form;
  const texts = breakTexts(tag).bounds;
  const all = { value: '', label: texts.allInvariants };
  const choices = invariants.map(({ name }) => ({ value: name, label: guaranteeName(name, tag) }));
  const chosen = invariants.find(({ name }) => name === form.bounds.invariant);
  const statement = chosen && (guaranteeStatement(chosen.name, tag) ?? inPageWords(chosen.sentence));
  return html`<div class="bound">
    <label>${texts.invariant} ${select(form, 'invariant', [all, ...choices])}</label>
    ${description(form, 'invariant', statement ?? '')}
  </div>`;
}

/**
 * @param {Form} form
 * @param {ExploreOptions['limits'][number]} limit
 */
const limitRow = (form, { name, label, sentence, max }) =>
  html`<div class="bound">
    <label>${numberField(form, name, { max })} ${label}</label> ${description(form, name, sentence)}
  </div>`;

/**
 * @param {Form} form
 * @param {string} name of a bound whose value is `true` or `false`
 * @param {{ label: string, text: string, isInverted?: boolean }} box an inverted one is checked for `false`
 */
function checkboxRow(form, name, { label, text, isInverted = false }) {
  const valueFor = (/** @type {boolean} */ isChecked) => String(isInverted ? !isChecked : isChecked);
  const toggle = (/** @type {Event} */ event) => {
    const { checked } = /** @type {HTMLInputElement} */ (event.currentTarget);
    form.onChange(name, valueFor(checked));
  };
  return html`<div class="bound">
    <label
      ><input
        type="checkbox"
        name=${name}
        aria-describedby=${descriptionId(form, name)}
        .checked=${form.bounds[name] === valueFor(true)}
        ?disabled=${form.isDisabled}
        @change=${toggle}
      />
      ${label}</label
    >
    ${description(form, name, text)}
  </div>`;
}

/** @param {Form} form */
const extraStepsRow = (form) =>
  html`<div class="bound">
    <label
      >${breakTexts(form.tag).bounds.extra}
      <input
        type="text"
        name="may"
        size="24"
        placeholder="cut n1--n2; heal"
        aria-describedby=${descriptionId(form, 'may')}
        .value=${form.bounds.may}
        ?disabled=${form.isDisabled}
        @input=${changeListener(form, 'may')}
    /></label>
    ${description(form, 'may', breakTexts(form.tag).bounds.extraHelp, form.stepWarning)}
  </div>`;

/** @param {Form} form */
function orderRow(form) {
  const { search } = form.bounds;
  const { bounds: texts, orders } = breakTexts(form.tag);
  const choices = Object.entries(orders).map(([value, order]) => ({ value, ...order }));
  const chosen = choices.find(({ value }) => value === search);
  const seedField = html`<label>${numberField(form, 'seed', { max: MAX_SEED })} ${texts.seed}</label>`;
  return html`<div class="bound">
    <label>${texts.order} ${select(form, 'search', choices)}</label>
    ${search === 'random' ? seedField : nothing} ${description(form, 'search', chosen?.sentence ?? '')}
  </div>`;
}

/** @param {Form} form */
function stateLimitRow(form) {
  const texts = breakTexts(form.tag).bounds;
  const choices = STATE_LIMITS.map((states) => ({ value: String(states), label: states.toLocaleString(form.tag) }));
  return html`<div class="bound">
    <label>${texts.states} ${select(form, 'states', choices)}</label>
    ${description(form, 'states', texts.statesHelp)}
  </div>`;
}

// -------------------------------------------------------------------------------------------------- fields

/**
 * @param {Form} form
 * @param {string} name
 * @param {{ min?: number, max: number }} range
 */
const numberField = (form, name, { min = 0, max }) =>
  html`<input
    type="number"
    min=${min}
    max=${max}
    step="1"
    name=${name}
    aria-describedby=${descriptionId(form, name)}
    .value=${form.bounds[name]}
    ?disabled=${form.isDisabled}
    @input=${changeListener(form, name)}
  />`;

/**
 * @param {Form} form
 * @param {string} name
 * @param {{ value: string, label: string }[]} choices
 */
function select(form, name, choices) {
  const options = choices.map(
    ({ value, label }) => html`<option value=${value} .selected=${live(form.bounds[name] === value)}>${label}</option>`,
  );
  return html`<select
    name=${name}
    aria-describedby=${descriptionId(form, name)}
    ?disabled=${form.isDisabled}
    @change=${changeListener(form, name)}
  >
    ${options}
  </select>`;
}

/**
 * @param {Form} form
 * @param {string} name of the field that it describes
 * @param {string} text
 * @param {string} [warning] replaces the text
 */
const description = (form, name, text, warning) =>
  html`<span class="muted" id=${descriptionId(form, name)}>${warning ? withCode(warning) : text}</span>`;

/**
 * @param {Form} form
 * @param {string} name
 */
const descriptionId = (form, name) => `${form.idPrefix}-explore-${name}`;

/**
 * @param {Form} form
 * @param {string} name
 * @returns {(event: Event) => void}
 */
const changeListener = (form, name) => (event) =>
  form.onChange(name, /** @type {HTMLInputElement | HTMLSelectElement} */ (event.currentTarget).value);
