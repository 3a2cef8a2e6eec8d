// The dialog "Saved runs": what the browser has kept of the runs that the user changed.

import { html, nothing, render } from 'lit-html';
import { joinItems } from '../../../core/model/punctuation.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { shareTexts } from './texts/share.js';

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
  const { tag, translate } = app.language;
  const names = joinItems(
    branches.map(({ name }) => translate(name, 'branch')),
    tag,
  );
  const versions = shareTexts(tag).sessions.branches({ count: branches.length, names });
  const parts = [title && translate(title), branches.length > 1 && versions, lastStep];
  return parts.filter(Boolean).join(' · ');
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {import('../../../core/session/autosave.js').Autosave} autosave
 */
export function openSessions(host, app, autosave) {
  const texts = shareTexts(app.language.tag).sessions;
  const body = openDialog(host, texts.title, 'sessions');
  const buttons = autosave.sessions.map(
    (session, at) =>
      html`<button type="button" @click=${() => resume(session)}>
        <strong>${at === 0 ? texts.last : texts.earlier}</strong>
        <span class="muted">${describeSession(session, app)}</span>
      </button>`,
  );
  const draw = (error = '') =>
    render(
      html`${buttons.length > 0 ? buttons : html`<p>${texts.none}</p>`}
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
