// What the menu of a thing offers in an app. The first action on the stage needs no menu, so this loads after it.

import { actionsFor } from '../model/thing-actions.js';

/** @typedef {import('./app.js').App} App */

/**
 * The panel that each form of an action needs; all others are in the inspector.
 *
 * @type {Record<string, import('./panels.js').PanelName>}
 */
const FORM_PANELS = { request: 'clients', members: 'members', recovery: 'recovery-menu' };

/**
 * The menu of a thing. Entries that need a missing panel are disabled.
 *
 * @param {App} app
 * @param {import('../model/labels.js').Thing} thing
 */
export function menuOf(app, thing) {
  const { view, vocabulary } = app.session;
  return actionsFor(thing, view, vocabulary).map((action) => {
    const { form, operation, disabledReason } = action;
    const needsPanel = form !== undefined && operation !== 'put';
    if (!needsPanel || app.canShow(FORM_PANELS[form] ?? 'inspector')) return action;
    return { ...action, disabledReason: disabledReason ?? 'this view has no form for it' };
  });
}

/**
 * The entries that the stage offers. It has no forms, and only a write needs none. Of the admin commands it has those
 * that the script uses, so that a reader can do what a story shows or a task needs.
 *
 * @param {App} app
 * @param {import('../model/labels.js').Thing} thing
 */
export function stageMenuOf(app, thing) {
  const { wasm, vocabulary } = app.session;
  // The saved run also has the steps of the user, and the solution of a task.
  const used = wasm.read_outline(app.session.script()).lines.flatMap(({ step }) => step?.command ?? []);
  const isUsed = (step = '') => used.includes(wasm.read_step(step, vocabulary.protocol)?.command ?? '');
  return menuOf(app, thing).filter(
    ({ isForExperts, step, form, operation }) => (!isForExperts || isUsed(step)) && (!form || operation === 'put'),
  );
}

/**
 * The entry with this key in the menu of the selected thing.
 *
 * @param {App} app
 * @param {string} key
 */
export const actionWithKey = (app, key) =>
  app.selection && menuOf(app, app.selection).find((action) => action.key?.toLowerCase() === key);
