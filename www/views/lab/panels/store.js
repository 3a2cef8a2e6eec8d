// Which of the two stores a run has, and the way to the other one.

import { html } from 'lit-html';
import { commandLabel } from '../../../core/model/commands.js';
import { overwrites } from '../../../core/model/selectors.js';
import { restart } from '../../../core/session/restart.js';
import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../../core/session/app.js').App} App */

/**
 * Starts the cluster again with the other store.
 *
 * @param {App} app
 */
export function switchStore(app) {
  return restart(app, { overwrite: overwrites(app.session.settings) ? undefined : true });
}

/** @param {App} app */
function switchButton(app) {
  const texts = labTexts(app.language.tag).store;
  const label = overwrites(app.session.settings) ? texts.useRefusing : texts.useOverwriting;
  return html`<button type="button" class="link" @click=${() => switchStore(app)}>${label}</button>`;
}

/** @param {App} app */
export function describeStore(app) {
  const texts = labTexts(app.language.tag).store;
  const rule = overwrites(app.session.settings) ? texts.overwrites : texts.refuses;
  return html`${rule} ${switchButton(app)}`;
}

/**
 * If the newest answer refuses a write, says why.
 *
 * @param {App} app
 */
export function describeRefusal(app) {
  const { view, scenario, scriptPosition } = app.session;
  // Only a write of the user needs this: random traffic is refused all the time, and a story explains itself.
  if (view.traffic || scriptPosition.next < scenario.lines.length) return undefined;
  const [newest] = view.clients.flatMap(({ last }) => last ?? []).sort((one, other) => other.at - one.at);
  if (newest?.outcome?.type !== 'key_exists') return undefined;
  const sentence = labTexts(app.language.tag).store.refused({ command: commandLabel(newest.content) });
  return html`${sentence} ${switchButton(app)}`;
}
