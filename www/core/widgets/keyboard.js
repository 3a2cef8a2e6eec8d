// Handles key presses: first the keys in the menu of the selected thing, then the table in keys.js.
//
// A control that was clicked gives the focus back, so that the next key is a shortcut again. A control that was reached
// with the Tab key keeps the focus until Esc or Tab.

import { deferClick, deferKey, deferValues } from './deferred-input.js';
import { focusedElement, leaveControl, leaveControlByKey } from './focus.js';
import { focusContextOf } from './focus-context.js';
import { isElement, isKeyEvent } from './any-window.js';
import { commandFor, shortcutKey } from './keys.js';
import { readPreference } from './preferences.js';

/** @typedef {import('../session/app.js').App} App */
/** @typedef {typeof import('../session/menus.js').actionWithKey} ActionFinder */

/** These commands repeat while their key is held. */
const REPEATING = new Set([
  'next-event',
  'previous-event',
  'event-forward',
  'event-back',
  'next-key-event',
  'previous-key-event',
  'skip-details',
  'slower',
  'faster',
]);

/**
 * @param {Document | HTMLElement} target the page, or an element in another page
 * @param {App} app
 * @param {AbortSignal} signal removes the listeners
 * @param {ActionFinder} [actionWithKey] missing if the module with the menus could not be loaded
 */
export function listenToKeys(target, app, signal, actionWithKey) {
  // Only a pointer makes a control give up the focus. Enter and Space cause `click` events too, so track the input.
  let lastInputWasPointer = false;
  const capturing = { signal, capture: true };
  target.addEventListener('pointerdown', () => (lastInputWasPointer = true), capturing);
  const onKeyboardUsed = (/** @type {Event} */ event) => {
    // A deferred key can have its turn in the middle of a click.
    if (event.isTrusted) lastInputWasPointer = false;
  };
  target.addEventListener('keydown', onKeyboardUsed, capturing);

  const onControlUsed = (/** @type {Event} */ event) => {
    if (lastInputWasPointer) releaseFocus(event);
  };
  target.addEventListener('click', onControlUsed, { signal });
  target.addEventListener('change', onControlUsed, { signal });

  const deferControl = (/** @type {Event} */ event) => {
    const isDeferred = event.type === 'click' ? deferClick(event, app.inputs) : deferValues(event, app.inputs);
    // The next key can come before this control has its turn.
    if (isDeferred) onControlUsed(event);
  };
  for (const type of ['click', 'change', 'submit']) target.addEventListener(type, deferControl, capturing);
  target.addEventListener('keydown', (event) => deferKey(event, app, target), capturing);

  const onKey = (/** @type {Event} */ event) => {
    if (!isKeyEvent(event) || event.defaultPrevented) return;
    const isUsed = handleKey(event, app, actionWithKey);
    if (isUsed) event.preventDefault();
  };
  target.addEventListener('keydown', onKey, { signal });
}

/**
 * @param {KeyboardEvent} event
 * @param {App} app
 * @param {ActionFinder} [actionWithKey]
 * @returns {boolean} whether the app has used the key
 */
function handleKey(event, app, actionWithKey) {
  const focus = focusContextOf(event.target);
  const allowsCharacters = readPreference('keys') !== 'off';

  const key = shortcutKey(event, focus, allowsCharacters);
  const action = key === undefined ? undefined : actionWithKey?.(app, key);
  if (app.selection && action) {
    // Keys such as X toggle, so holding one would crash and restart a node over and over.
    if (!event.repeat) app.runAction(app.selection, action, 'caption');
    return true;
  }

  const found = commandFor(event, focus, allowsCharacters);
  if (!found) return false;
  if (event.repeat && !REPEATING.has(found.command)) return false;
  return found.command === 'close' ? closeEverything(app) : app.run(found.command, found.key);
}

/**
 * Handles Esc: deselects, closes what the view has open, and takes the focus away from a control.
 *
 * @param {App} app
 * @returns {boolean} false if there was nothing to do, so that the page around an element may use the key
 */
function closeEverything(app) {
  const hadSelection = app.clearSelection();
  const hadOpenPart = app.onClose?.() === true;
  const isInControl = focusContextOf(focusedElement()).isControl;
  if (!hadSelection && !hadOpenPart && !isInControl) return false;
  leaveControlByKey();
  return true;
}

/**
 * Takes the focus away from the control or the scrolling area that was clicked, once the user is done with it.
 *
 * @param {Event} event a `click` or a `change`
 */
function releaseFocus({ type, target }) {
  const active = focusedElement();
  const isOnActive = active && isElement(target) && active.contains(target);
  if (!isOnActive) return;
  const { isText, isControl, isModal } = focusContextOf(active);
  // A select element is open after a click, and done after a change.
  const isDone = active.matches('select') ? type === 'change' : !isText;
  const takesKeys = isControl || active.matches('.scroll, .panel');
  if (isDone && takesKeys && !isModal) leaveControl();
}
