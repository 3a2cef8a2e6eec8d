// The form of an action that needs one more value, for example how long to delay a message.

import { html } from 'lit-html';
import { stateTexts } from '../texts/state.js';

/** @typedef {import('../../../core/model/thing-actions.js').Action} Action */
/** @typedef {import('../../../core/model/labels.js').Thing} Thing */

/**
 * The label, the first value, and the beginning of the step.
 *
 * @param {Thing} thing
 * @param {Action} action
 * @param {string} tag
 */
function fieldFor(thing, { form, step = '' }, tag) {
  const texts = stateTexts(tag).form;
  if (thing.kind === 'link') {
    return { label: texts.latency, value: '50ms..80ms', step: `latency ${thing.from}--${thing.to}` };
  }
  if (form === 'disk') return { label: texts.disk, value: '50ms..80ms', step: `disk ${thing.id}` };
  if (form === 'admin-command') return { label: texts.target, value: '', step };
  return { label: texts.delay, value: '20ms', step: `delay ${thing.id}` };
}

/**
 * @param {Thing} thing
 * @param {Action} action
 * @param {(step: string) => void} onSubmit
 * @param {() => void} onCancel
 * @param {string} tag
 */
export function actionForm(thing, action, onSubmit, onCancel, tag) {
  const { label, value, step } = fieldFor(thing, action, tag);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    onSubmit(`${step} ${String(data.get('value') ?? '').trim()}`);
  };
  const cancelWithEscape = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    onCancel();
  };
  return html`<form class="action-form row" @submit=${submit} @keydown=${cancelWithEscape}>
    <label
      >${label}
      ${
        action.choices
          ? html`<select name="value">
              ${action.choices.map((choice) => html`<option>${choice}</option>`)}
            </select>`
          : html`<input name="value" value=${value} size="12" autocomplete="off" />`
      }</label
    >
    <button type="submit">${action.label.replace(/\s*…+$/, '')}</button>
    <button type="button" @click=${onCancel}>${stateTexts(tag).form.cancel}</button>
  </form>`;
}
