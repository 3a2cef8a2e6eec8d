// The buttons that add and remove a server.

import { html, nothing } from 'lit-html';
import { NON_MEMBER, findObserver, membershipOf } from '../../../core/model/membership.js';
import { nodeProblem } from '../../../core/model/selectors.js';
import { pageNames } from '../../../core/texts/names.js';
import { ENGLISH } from '../../../core/texts/languages.js';
import { openButtonMenu } from '../../../core/widgets/menu.js';
import { addServer, removeServer } from '../model/resize-cluster.js';

/** @typedef {import('../../../core/session/app.js').App} App */

/** @param {App} app */
export function resizeButtons(app) {
  if (!app.session.vocabulary.can_add_nodes) return nothing;
  const choose = (/** @type {Event} */ event) => openRemovalMenu(app, /** @type {HTMLElement} */ (event.currentTarget));
  return html`<div class="row">
      <button type="button" @click=${() => app.setFeedback('members', addServer(app))}>Add a server</button>
      <button type="button" aria-haspopup="menu" @click=${choose}>Remove a server…</button>
    </div>
    <p class="error" role="alert">${pageNames(app.feedback('members'), ENGLISH)}</p>`;
}

/**
 * @param {App} app
 * @param {HTMLElement} button
 */
function openRemovalMenu(app, button) {
  const { view } = app.session;
  const observer = findObserver(view) ?? view.nodes[0];
  const members = view.nodes.filter(({ id }) => membershipOf(observer, id) !== NON_MEMBER);
  const commands = members.map((card) => ({
    label: `Remove ${card.name} (${nodeProblem(card) || card.node.role})`,
    run: () => app.setFeedback('members', removeServer(app, card.id)),
  }));
  const choice = openButtonMenu(button, commands);
  app.playhead?.holdFor(choice);
}
