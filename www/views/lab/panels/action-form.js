// The form of an action that needs one more value, for example how long to delay a message.

import { html } from 'lit-html';

/** @typedef {import('../../../core/model/thing-actions.js').Action} Action */
/** @typedef {import('../../../core/model/labels.js').Thing} Thing */

/**
 * The label, the first value, and the beginning of the step.
 *
 * @param {Thing} thing
 * @param {Action} action
 */
function fieldFor(thing, { form, step = '' }) {
  if (thing.kind === 'link') {
    return { label: 'Delay, both ways', value: '50ms..80ms', step: `latency ${thing.from}--${thing.to}` };
  }
  if (form === 'disk') return { label: 'Time for a write', value: '50ms..80ms', step: `disk ${thing.id}` };
  if (form === 'admin-command') return { label: 'To', value: '', step };
  return { label: 'Delay by', value: '20ms', step: `delay ${thing.id}` };
}

/**
 * @param {Thing} thing
 * @param {Action} action
 * @param {(step: string) => void} onSubmit
 * @param {() => void} onCancel
 */
export function actionForm(thing, action, onSubmit, onCancel) {
  const { label, value, step } = fieldFor(thing, action);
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
    <button type="submit">${action.label.replace(/…$/, '')}</button>
    <button type="button" @click=${onCancel}>Cancel</button>
  </form>`;
}
