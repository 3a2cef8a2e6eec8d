// What the menu of a thing offers in an app. The first action on the stage needs no menu, so this loads after it.

import { menuHeading } from '../model/labels.js';
import { suggestWrite } from '../model/selectors.js';
import { actionsFor } from '../model/thing-actions.js';

/** @typedef {import('./app.js').App} App */
/** @typedef {import('../model/thing-actions.js').Action} Action */
/** @typedef {import('../model/message-words.js').Translate} Translate */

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
    return { ...action, disabledReason: disabledReason ?? 'this view does not support it' };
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
  const isOffered = (/** @type {Action} */ { isForExperts, step, form, operation }) => {
    const needsForm = form !== undefined && operation !== 'put';
    return !needsForm && (!isForExperts || isUsed(step));
  };
  const actions = menuOf(app, thing).filter(isOffered);
  if (app.canShow('clients')) return actions;
  // Without the Lab's form, `App.writeRequest` sends this write at once, so the label must not promise a form.
  const { key, value } = suggestWrite(app.session.view, app.session.settings);
  const values = { what: `${key}=${value}` };
  const write =
    thing.kind === 'client'
      ? { label: `Write ${values.what}`, source: { kind: 'action-write', values } }
      : { label: `Write ${values.what} here`, source: { kind: 'action-write-here', values } };
  return actions.map((action) => (action.operation === 'put' ? { ...action, ...write } : action));
}

/**
 * What stands above the entries in the menu of a thing.
 *
 * @param {import('./session.js').Session} session
 * @param {import('../model/labels.js').Thing} thing
 * @param {Translate} [translate]
 */
export function headingOf(session, thing, translate) {
  const fields = thing.kind === 'message' ? session.messageDetails(thing.id)?.facts : undefined;
  return menuHeading(thing, session.view, session.vocabulary, { fields, translate });
}

/**
 * The entry with this key in the menu of the selected thing.
 *
 * @param {App} app
 * @param {string} key
 */
export function actionWithKey(app, key) {
  if (!app.selection) return undefined;
  // X must crash a server that is up on screen, even if it is down at the end of the scene.
  app.playhead?.alignSession();
  return menuOf(app, app.selection).find((action) => action.key?.toLowerCase() === key);
}
