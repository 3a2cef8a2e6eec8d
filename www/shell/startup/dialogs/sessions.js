// The dialog "Saved runs": what the browser has kept of the runs that the user changed.

import { html, nothing, render } from 'lit-html';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/session/autosave-store.js').SavedSession} SavedSession */

/**
 * The title and the last timed line; none if this version cannot read the run.
 *
 * @param {string} text
 * @param {App} app
 */
function describeRun(text, app) {
  try {
    const { title, lines } = app.session.wasm.read_outline(text);
    return { title, lastStep: lines.filter(({ wait, action }) => wait === 'at' && action).at(-1)?.action };
  } catch {
    return {};
  }
}

/**
 * Enough to tell sessions apart: the title, the branches, and the last step.
 *
 * @param {SavedSession} session
 * @param {App} app
 */
function describeSession({ branches, current }, app) {
  const { title, lastStep } = describeRun(branches[current].text, app);
  const names = branches.map(({ name }) => name).join(', ');
  const parts = [title, branches.length > 1 && `${branches.length} versions: ${names}`, lastStep];
  return parts.filter(Boolean).join(' · ');
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {import('../../../core/session/autosave.js').Autosave} autosave
 */
export function openSessions(host, app, autosave) {
  const body = openDialog(host, 'Saved runs', 'sessions');
  const buttons = autosave.sessions.map(
    (session, at) =>
      html`<button type="button" @click=${() => resume(session)}>
        <strong>${at === 0 ? 'Resume your last run' : 'Resume an earlier run'}</strong>
        <span class="muted">${describeSession(session, app)}</span>
      </button>`,
  );
  const draw = (error = '') =>
    render(
      html`${buttons.length > 0 ? buttons : html`<p>This browser has no saved run. It keeps each run that you change.</p>`}
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}`,
      body,
    );
  const resume = async (/** @type {SavedSession} */ session) => {
    const result = await autosave.open(session);
    if (result.status === 'refused') draw(result.message);
    else closeDialog(body);
  };
  draw();
  body.querySelector('button')?.focus();
}
