// The menu of a server, message, client or link.

import { openMenu } from '../widgets/menu.js';
import { headingOf, stageMenuOf } from './menus.js';

/** @typedef {import('./app.js').App} App */

/**
 * Opens the menu of a thing on the stage, and does what the user chooses. Time must rest meanwhile, or the thing may
 * disappear.
 *
 * @param {App} app
 * @param {HTMLElement} host
 * @param {import('./panels.js').ThingMenuRequest} request
 */
export async function openThingMenu(app, host, { thing, at, heading, hidesFacts }) {
  const { tag } = app.language;
  host.lang = tag;
  const actions = stageMenuOf(app, thing);
  const { title, facts } = heading ? { title: heading, facts: '' } : headingOf(app.session, thing, tag);
  let action = await openMenu(host, at, title, actions, hidesFacts ? '' : facts);
  if (action?.submenu) action = await openMenu(host, at, title, action.submenu);
  if (action) app.runAction(thing, action);
}
