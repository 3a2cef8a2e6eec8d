// The menu of a server, message, client or link.

import { menuHeading } from '../model/labels.js';
import { ENGLISH } from '../texts/languages.js';
import { openMenu } from '../ui/menu.js';
import { stageMenuOf } from './menus.js';

/** @typedef {import('./app.js').App} App */

/**
 * Opens the menu of a thing on the stage, and does what the user chooses. Time must rest meanwhile, or the thing may
 * disappear.
 *
 * @param {App} app
 * @param {HTMLElement} host
 * @param {import('./panels.js').ThingMenuRequest} request
 * @param {import('../texts/languages.js').Language} [language]
 */
export async function openThingMenu(app, host, { thing, at }, { tag, translate } = ENGLISH) {
  host.lang = tag;
  const { view, vocabulary } = app.session;
  const actions = stageMenuOf(app, thing).map((action) => ({
    ...action,
    label: translate(action.label),
    hint: action.hint && translate(action.hint),
    disabledReason: action.disabledReason && translate(action.disabledReason),
  }));
  const { title, facts } = menuHeading(thing, view, vocabulary);
  const action = await openMenu(host, at, translate(title), actions, translate(facts));
  if (action) app.runAction(thing, action);
}
