// The progress of a long travel. Closing the dialog cancels the travel.

import { html, nothing, render } from 'lit-html';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';

/** In milliseconds. */
const UPDATE_EVERY = 100;

/**
 * @param {HTMLElement} host
 * @param {import('../../core/session/long-run.js').LongRun} run
 */
export function showProgress(host, run) {
  if (run.hasEnded) return;
  const body = openDialog(host, 'Simulating…', 'progress', () => run.cancel());
  const draw = () =>
    render(
      html`<progress max="1000" value=${run.progress ?? nothing} aria-label="Progress"></progress>
        <p>The current run stays until this is done.</p>
        <div class="row"><button type="button" @click=${() => closeDialog(body)}>Cancel</button></div>`,
      body,
    );
  draw();
  const timer = setInterval(draw, UPDATE_EVERY);
  run.onEnd = () => {
    clearInterval(timer);
    closeDialog(body);
  };
}
