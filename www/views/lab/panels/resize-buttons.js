// The buttons that add and remove a server.

import { html, nothing } from 'lit-html';
import { NON_MEMBER, findObserver, membershipOf } from '../../../core/model/membership.js';
import { findLeader } from '../../../core/model/selectors.js';
import { pageNames } from '../../../core/texts/names.js';
import { openButtonMenu } from '../../../core/widgets/menu.js';
import { roleOrProblem } from '../model/local-words.js';
import { addServer, removeServer } from '../model/resize-cluster.js';
import { stateTexts } from '../texts/state.js';

/** @typedef {import('../../../core/session/app.js').App} App */

/** Why the last change failed, and in which situation. @type {WeakMap<App, { text?: string, situation: string }>} */
const refusals = new WeakMap();

/**
 * A refusal asks the user to wait for a leader or a commit, so it is no longer true after either.
 *
 * @param {App} app
 */
function situationOf({ session }) {
  const leader = findLeader(session.view);
  return [session.runId, leader?.id, leader?.node.committed, leader?.node.last_slot].join();
}

/**
 * @param {App} app
 * @param {string | undefined} text undefined clears the last one
 */
function showRefusal(app, text) {
  refusals.set(app, { text, situation: situationOf(app) });
  app.update();
}

/** @param {App} app */
export function resizeButtons(app) {
  if (!app.session.vocabulary.can_add_nodes) return nothing;
  if (refusals.get(app)?.situation !== situationOf(app)) refusals.delete(app);
  const texts = stateTexts(app.language.tag).resize;
  const choose = (/** @type {Event} */ event) => openRemovalMenu(app, /** @type {HTMLElement} */ (event.currentTarget));
  return html`<div class="row">
      <button type="button" @click=${() => showRefusal(app, addServer(app))}>${texts.add}</button>
      <button type="button" aria-haspopup="menu" @click=${choose}>${texts.remove}</button>
    </div>
    <p class="error" role="alert">${pageNames(refusals.get(app)?.text ?? '', app.language)}</p>`;
}

/**
 * @param {App} app
 * @param {HTMLElement} button
 */
function openRemovalMenu(app, button) {
  const { view } = app.session;
  const { tag } = app.language;
  const observer = findObserver(view) ?? view.nodes[0];
  const members = view.nodes.filter(({ id }) => membershipOf(observer, id) !== NON_MEMBER);
  const commands = members.map((card) => ({
    label: stateTexts(tag).resize.removeOne({ name: card.name, role: roleOrProblem(card, tag) }),
    run: () => showRefusal(app, removeServer(app, card.id)),
  }));
  const choice = openButtonMenu(button, commands);
  app.playhead?.holdFor(choice);
}
