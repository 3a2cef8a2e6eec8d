// The dialog "Print a handout": chooses notes and answers, and then leads to the browser's print dialog.

import { html, render } from 'lit-html';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { lectureTexts } from './texts/lecture.js';

/**
 * @param {HTMLElement} host
 * @param {import('./handout.js').Handout} handout
 * @param {string} tag of a language
 */
export function openHandoutDialog(host, handout, tag) {
  const words = lectureTexts(tag).handout;
  const body = openDialog(host, words.title, 'handout');
  let isWaiting = false;

  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    if (isWaiting) return;
    isWaiting = true;
    draw();
    await handout.complete();
    const isCancelled = !body.closest('dialog[open]');
    if (isCancelled) return;
    closeDialog(body);
    handout.print();
  };

  const checkbox = (/** @type {keyof typeof handout.options} */ name) => {
    const { label, hint } = words.options[name];
    const hintId = `handout-${name}-hint`;
    const change = (/** @type {Event} */ event) => {
      handout.options[name] = /** @type {HTMLInputElement} */ (event.target).checked;
    };
    return html`<label>
        <input type="checkbox" aria-describedby=${hintId} .checked=${handout.options[name]} @change=${change} />
        ${label}
      </label>
      <p id=${hintId} class="note">${hint}</p>`;
  };

  const draw = () =>
    render(
      html`<form @submit=${submit}>
        <p>${words.about}</p>
        ${checkbox('hasAnswers')} ${checkbox('hasNotes')}
        <div class="row">
          <button type="submit" class="primary">${words.print}</button>
          <span role="status">${isWaiting ? words.drawing : ''}</span>
        </div>
      </form>`,
      body,
    );

  draw();
  body.querySelector('input')?.focus();
}
