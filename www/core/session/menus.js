// What the menu of a thing offers in an app. The first action on the stage needs no menu, so this loads after it.

import { findFreeClient, isDisconnected, lossSteps } from '../model/clients.js';
import { menuHeading } from '../model/menu-heading.js';
import { findLastKey, overwrites } from '../model/selectors.js';
import { shortenMenu } from '../model/short-menu.js';
import { actionTexts } from '../model/texts/actions.js';
import { actionsFor } from '../model/thing-actions.js';

/** @typedef {import('./app.js').App} App */
/** @typedef {import('../model/thing-actions.js').Action} Action */

/**
 * The panel that each form of an action needs; all others are in the inspector.
 *
 * @type {Record<string, import('./panels.js').PanelName>}
 */
const FORM_PANELS = { request: 'clients', members: 'members', recovery: 'recovery-menu' };

/** Each timeout sends a round of vote requests, and more would bury the stage. */
const MAX_TIMEOUTS = 8;

/**
 * The menu of a thing. Entries that need a missing panel are disabled.
 *
 * @param {App} app
 * @param {import('../model/labels.js').Thing} thing
 * @returns {Action[]}
 */
export function menuOf(app, thing) {
  const { view, vocabulary } = app.session;
  const { tag } = app.language;
  const actions = actionsFor(thing, view, vocabulary, tag).flatMap((action) => {
    const { form, operation, key, disabledReason } = action;
    const isSupported = form === undefined || app.canShow(FORM_PANELS[form] ?? 'inspector');
    if (operation === 'put' && thing.kind !== 'link') {
      const write = writeAction(app, thing);
      const reads = thing.kind === 'node' ? readActions(app, thing.id) : [];
      return isSupported ? [write, ...reads, action] : [{ ...write, key }, ...reads];
    }
    return [
      isSupported ? action : { ...action, disabledReason: disabledReason ?? actionTexts(tag).reason.unsupported },
    ];
  });
  return thing.kind === 'client' ? [...actions, connectionAction(app, thing.id)] : actions;
}

/**
 * Disconnects a client, or reconnects it.
 *
 * @param {App} app
 * @param {string} client
 * @returns {Action}
 */
function connectionAction({ session, language }, client) {
  const labels = actionTexts(language.tag).client;
  const { view } = session;
  // A limit counts the step for each link, so one click would use it up.
  const isLimited = session.goal()?.limits.some(({ step }) => step === 'steps' || step === 'loss');
  const common = { key: 'P', startsGroup: true, isForExperts: isLimited };
  if (!isDisconnected(view, client)) {
    return { ...common, label: labels.disconnect, steps: lossSteps(view, client, '100%') };
  }
  const usualLoss = view.network.loss === '100%' ? '0%' : view.network.loss;
  return { ...common, label: labels.reconnect, steps: lossSteps(view, client, usualLoss) };
}

/**
 * A read of the last key at this node. It shows nothing new unless values can change or the script is about reads.
 *
 * @param {App} app
 * @param {string} to
 * @returns {Action[]}
 */
function readActions({ session, language }, to) {
  const { view, settings, outline } = session;
  const key = findLastKey(view);
  const isTelling = overwrites(settings) || outline.lines.some(({ step }) => step?.verb === 'get');
  if (!key || !isTelling) return [];
  const request = { client: findFreeClient(view), operation: 'get', key, to };
  return [{ label: actionTexts(language.tag).node.readHere({ key }), request }];
}

/**
 * A write that needs no form.
 *
 * @param {App} app
 * @param {{ kind: string, id: string }} thing a client or a node
 * @returns {Action}
 */
function writeAction(app, { kind, id }) {
  const request = app.suggestedWrite(kind === 'client' ? { client: id } : { to: id });
  const texts = actionTexts(app.language.tag);
  const what = `${request.key}=${request.value}`;
  return { label: kind === 'client' ? texts.client.write({ what }) : texts.node.writeHere({ what }), request };
}

/**
 * The entries that the stage offers. It has no forms. Of the admin commands it has those that the script uses,
 * so that a reader can do what a story shows or a task needs.
 *
 * @param {App} app
 * @param {import('../model/labels.js').Thing} thing
 */
export function stageMenuOf(app, thing) {
  const { wasm, vocabulary } = app.session;
  // The saved run also has the steps of the user, and the solution of a task.
  const used = wasm.read_outline(app.session.script()).lines.flatMap(({ step }) => step?.command ?? []);
  const isUsed = (step = '') => used.includes(wasm.read_step(step, vocabulary.protocol)?.command ?? '');
  const actions = menuOf(app, thing).filter(({ form, isForExperts, step }) => !form && (!isForExperts || isUsed(step)));
  if (thing.kind === 'node') return withOvertaking(app, thing.id, shortenMenu(actions, app.language.tag));
  // The requests of a disconnected client would vanish without a caption.
  if (thing.kind === 'client' && isDisconnected(app.session.view, thing.id)) return [connectionAction(app, thing.id)];
  return actions;
}

/**
 * A node that has missed some terms can't win until it has passed them, as in Figure 8 of the Raft paper. This adds an
 * entry that fires its election timer that often.
 *
 * @param {App} app
 * @param {string} id
 * @param {Action[]} actions
 * @returns {Action[]}
 */
function withOvertaking({ session, language }, id, actions) {
  // With pre-vote, or in a protocol without that option, a timeout need not raise the term. A task counts each one.
  const preVote = session.options().find(({ name }) => name === 'pre_vote');
  if (preVote?.value !== 'false' || preVote.node_values || session.goal()) return actions;

  const terms = new Map(session.view.nodes.map((card) => [card.id, card.node.epoch?.number ?? 0]));
  const term = Math.max(...terms.values()) + 1;
  const count = term - (terms.get(id) ?? 0);
  if (count < 2 || count > MAX_TIMEOUTS) return actions;

  const step = `timeout ${id}`;
  const overtake = { label: actionTexts(language.tag).node.overtake({ count, term }), steps: Array(count).fill(step) };
  return actions.flatMap((action) => (action.step === step ? [action, overtake] : [action]));
}

/**
 * What stands above the entries in the menu of a thing.
 *
 * @param {import('./session.js').Session} session
 * @param {import('../model/labels.js').Thing} thing
 * @param {string} [tag] of a language
 */
export function headingOf(session, thing, tag = 'en') {
  const fields = thing.kind === 'message' ? session.messageDetails(thing.id)?.facts : undefined;
  return menuHeading(thing, session.view, session.vocabulary, { fields, tag });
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
