// Holds back shortcuts, clicks and forms while the input queue is blocked, and dispatches them again on their turn.
//
// Typing, scrolling and moving the focus never wait. In a dialog only forms and fields do, because closing it may be the
// way to cancel a long seek.

import { focusedElement } from './focus.js';
import { focusContextOf } from './focus-context.js';
import { isElement, isKeyEvent } from './any-window.js';
import { commandFor, shortcutKey } from './keys.js';
import { readPreference } from './preferences.js';

/** @typedef {import('../session/app.js').App} App */
/** @typedef {import('../session/input-queue.js').InputQueue} InputQueue */

/** The queues in which a shortcut waits to open a text field. @type {WeakSet<InputQueue>} */
const awaitingField = new WeakSet();

/**
 * @param {Event} event a `keydown` in its capture phase
 * @param {App} app
 * @param {Node} root gets the key if its target is gone by then
 */
export function deferKey(event, app, root) {
  const { inputs } = app;
  if (!inputs.isBlocked || !isKeyEvent(event)) return;

  const focus = focusContextOf(event.target);
  const allowsCharacters = readPreference('keys') !== 'off';
  const command = commandFor(event, focus, allowsCharacters)?.command;
  // Lectures and the selected thing use characters that have no command.
  const isCharacter = shortcutKey(event, focus, allowsCharacters)?.length === 1;
  const repeatsClick =
    event.repeat && event.key === 'Enter' && isElement(event.target) && event.target.matches('button');
  if (!command && !isCharacter && !repeatsClick) return;

  const opensField = opensTextField(command, app);
  // The field opens right away for the text that follows, unless its dialog would swallow a key that still waits.
  if (opensField && inputs.isEmpty) return;

  holdBack(event);
  // A held key would pile up steps that the stage takes long after its release.
  if (event.repeat) return;
  // Text for a field that isn't open yet must not crash servers as a series of shortcuts.
  if (isCharacter && awaitingField.has(inputs)) return;

  if (opensField) awaitingField.add(inputs);
  const target = /** @type {Node} */ (event.target);
  inputs.add(() => {
    if (opensField) awaitingField.delete(inputs);
    findKeyReceiver(target, root).dispatchEvent(new KeyboardEvent(event.type, event));
  });
}

/**
 * The user may have gone on to a field, which would take the key for text. So the focus only counts in a menu, which an
 * earlier input has opened.
 *
 * @param {Node} target of the key when it was pressed
 * @param {Node} root
 */
function findKeyReceiver(target, root) {
  const focused = focusedElement();
  if (focused?.closest('[role="menu"]') && root.contains(focused)) return focused;
  return root.contains(target) ? target : root;
}

/**
 * @param {import('./keys.js').KeyCommand | undefined} command
 * @param {App} app
 */
function opensTextField(command, app) {
  if (command === 'request') return app.canShow('clients');
  return command === 'seek' || command === 'questions' || command === 'scenarios';
}

/**
 * @param {Event} event a `click` in its capture phase
 * @param {InputQueue} inputs
 * @returns {boolean} whether it has to wait
 */
export function deferClick(event, inputs) {
  // A script that clicks, as for a download, expects the effect right away.
  if (!inputs.isBlocked || !event.isTrusted || !isElement(event.target)) return false;

  // The next scene can replace the icon in a button.
  const receiver = event.target.closest('button') ?? event.target;
  // Pictures queue their own actions, and a tab changes nothing in the run.
  if (receiver.closest('.stage, svg, dialog, [role="tab"]')) return false;
  // These wait later, with their `change` or `submit`.
  const sendsValues = focusContextOf(receiver).isText || receiver.matches('form [type="submit"]');
  if (sendsValues) return false;

  holdBack(event);
  inputs.add(() => receiver.dispatchEvent(new MouseEvent(event.type, event)));
  return true;
}

/**
 * Sends a form or a field later, but with the values that it has now.
 *
 * @param {Event} event a `submit` or a `change` in its capture phase
 * @param {InputQueue} inputs
 * @returns {boolean} whether it has to wait
 */
export function deferValues(event, inputs) {
  const { target } = event;
  if (!inputs.isBlocked || !isElement(target)) return false;

  const isForm = target.localName === 'form';
  const controls = isForm ? Array.from(/** @type {HTMLFormElement} */ (target).elements) : [target];
  const fields = /** @type {HTMLInputElement[]} */ (controls.filter((control) => focusContextOf(control).isText));
  // A checkbox has waited with its click.
  if (!isForm && fields.length === 0) return false;

  holdBack(event);
  const sent = new Map(fields.map((field) => [field, field.value]));
  inputs.add(() => {
    // A select isn't restored: rendering may have reset it, and a later choice has its own `change`.
    const edited = fields.filter((field) => field.value !== sent.get(field) && field.matches('input, textarea'));
    const typedSince = new Map(edited.map((field) => [field, field.value]));
    fillIn(sent);
    target.dispatchEvent(isForm ? new SubmitEvent(event.type, event) : new Event(event.type, event));
    fillIn(typedSince);
  });
  return true;
}

/** @param {Map<HTMLInputElement, string>} values */
function fillIn(values) {
  for (const [field, value] of values) {
    if (field.value === value) continue;
    field.value = value;
    // Some panels keep a draft of each field, and send that.
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }
}

/** @param {Event} event */
function holdBack(event) {
  event.preventDefault();
  event.stopPropagation();
}
