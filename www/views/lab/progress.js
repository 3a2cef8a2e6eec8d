// The progress of a long travel. Closing the dialog cancels the travel.

import { html, nothing, render } from 'lit-html';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { labTexts } from './texts/lab.js';

/** In milliseconds. */
const UPDATE_EVERY = 100;

/**
 * @param {HTMLElement} host
 * @param {import('../../core/session/long-run.js').LongRun} run
 * @param {string} tag
 */
export function showProgress(host, run, tag) {
  if (run.hasEnded) return;
  const texts = labTexts(tag).progress;
  const body = openDialog(host, texts.title, 'progress', () => run.cancel());
  const draw = () =>
    render(
      html`<progress max="1000" value=${run.progress ?? nothing} aria-label=${texts.label}></progress>
        <p>${texts.note}</p>
        <div class="row"><button type="button" @click=${() => closeDialog(body)}>${texts.cancel}</button></div>`,
      body,
    );
  draw();
  const timer = setInterval(draw, UPDATE_EVERY);
  run.onEnd = () => {
    clearInterval(timer);
    closeDialog(body);
  };
}
