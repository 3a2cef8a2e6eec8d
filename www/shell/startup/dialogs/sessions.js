// The dialog "Saved runs": what the browser has kept of the runs that the user changed.

import { html, nothing, render } from 'lit-html';
import { joinItems } from '../../../core/model/punctuation.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { shareTexts } from './texts/share.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/session/saved-session.js').SavedSession} SavedSession */

/**
 * Format 1 has no summary.
 *
 * @param {SavedSession['run']} run
 * @param {App} app
 * @returns {import('../../../core/session/saved-session.js').Summary}
 */
function summarize(run, app) {
  const { text = '', name = '', others = [] } = run.tree ? {} : run;
  const branches = [name, ...others.map((other) => other.name)];
  try {
    const { title, lines } = app.session.wasm.read_outline(text);
    return { title, branches, lastStep: lines.filter(({ wait, action }) => wait === 'at' && action).at(-1)?.action };
  } catch {
    // This version cannot read the run, and says why when the user chooses it.
    return { title: '', branches };
  }
}

/**
 * Enough to tell sessions apart: the title, the branches, and the last step.
 *
 * @param {SavedSession} session
 * @param {App} app
 */
function describeSession({ run, summary }, app) {
  const { title, branches, lastStep } = summary ?? summarize(run, app);
  const { tag, translate } = app.language;
  const names = joinItems(
    branches.map((name) => translate(name, 'branch')),
    tag,
  );
  const versions = shareTexts(tag).sessions.branches({ count: branches.length, names });
  const parts = [title && translate(title), branches.length > 1 && versions, lastStep];
  return parts.filter(Boolean).join(' · ');
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {import('../saving/saved-work.js').SavedWork} work
 */
export function openSessions(host, app, work) {
  const texts = shareTexts(app.language.tag).sessions;
  const body = openDialog(host, texts.title, 'sessions');
  const buttons = work.autosave.sessions.map(
    (stored, at) =>
      html`<button type="button" @click=${() => resume(stored)}>
        <strong>${at === 0 ? texts.last : texts.earlier}</strong>
        <span class="muted">${describeSession(stored.session, app)}</span>
      </button>`,
  );
  const draw = (error = '') =>
    render(
      html`${buttons.length > 0 ? buttons : html`<p>${texts.none}</p>`}
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}`,
      body,
    );
  const resume = async (/** @type {import('../../../core/session/autosave-store.js').StoredSession} */ stored) => {
    const result = await work.resume(stored);
    if (result.status === 'refused') draw(result.message);
    else closeDialog(body);
  };
  draw();
  body.querySelector('button')?.focus();
}
