// The dialog "Go to": a time such as `1.25` or `850 ms`, or an event such as `#312`.

import { html, render } from 'lit-html';
import { errorMessage } from '../../../core/model/errors.js';
import { readMoment } from '../../../core/model/moment.js';
import { withCode } from '../../../core/widgets/code.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { seekTexts } from './texts/seek.js';

/** @typedef {import('../../../core/session/app.js').App} App */

/**
 * @param {HTMLElement} host
 * @param {App} app
 */
export function openSeek(host, app) {
  const texts = seekTexts(app.language.tag);
  const body = openDialog(host, texts.title, 'seek');
  const { now, timeline, steps } = app.session.view;
  const seconds = (/** @type {number} */ micros) => `${(micros / 1e6).toFixed(3)} s`;
  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const text = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('moment') ?? '');
    if (!/\d/.test(text)) return draw(texts.noMoment);
    let moment;
    try {
      moment = readMoment(text, app.session.wasm);
    } catch (error) {
      return draw(`${errorMessage(error)}.`);
    }
    const isDone = await ('time' in moment ? app.seekTime(moment.time) : app.seekStep(moment.step));
    if (!isDone) return draw(app.feedback('caption'));
    closeDialog(body);
    // The dialog itself shows times such as 2.000 s, which would be doubtful in a file.
    const isAsShown = 'time' in moment && text.trim() === seconds(moment.time);
    if (!isAsShown) app.setFeedback(app.defaultPlace, app.session.stepWarning(`at ${text}`));
  };
  const draw = (/** @type {string} */ error) =>
    render(
      html`<form @submit=${submit}>
        <label
          >${texts.label}
          <input
            name="moment"
            autocomplete="off"
            placeholder="1.25 s, 850 ms, #312"
            aria-describedby="seek-error"
            autofocus
        /></label>
        <button type="submit" class="primary">${texts.go}</button>
        <p id="seek-error" class="error" role="alert">${withCode(error)}</p>
        <p class="muted">${texts.now({ time: seconds(now), event: steps })}</p>
        <p class="muted">${texts.end({ time: seconds(timeline.end), event: timeline.end_steps })}</p>
      </form>`,
      body,
    );
  draw('');
  body.querySelector('input')?.focus();
}
