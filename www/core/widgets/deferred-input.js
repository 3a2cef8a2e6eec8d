// Holds back shortcuts and clicks while the input queue is blocked, and dispatches them again on their turn.
//
// Typing, scrolling and moving the focus never wait. Neither does a dialog, which may be the way to cancel a long seek.

import { focusedElement } from './focus.js';
import { focusContextOf } from './focus-context.js';
import { commandFor, shortcutKey } from './keys.js';
import { readPreference } from './preferences.js';

/** @typedef {import('../session/input-queue.js').InputQueue} InputQueue */

/**
 * @param {Event} event a `keydown` in its capture phase
 * @param {InputQueue} inputs
 * @param {Node} root gets the key if the focus has left it by then
 */
export function deferKey(event, inputs, root) {
  if (!inputs.isBlocked || !(event instanceof KeyboardEvent)) return;
  const repeatsClick = event.repeat && event.key === 'Enter' && event.target instanceof HTMLButtonElement;
  if (!isShortcut(event) && !repeatsClick) return;

  holdBack(event);
  // A held key would pile up steps that the stage takes long after its release.
  if (event.repeat) return;
  inputs.add(() => {
    const focused = focusedElement();
    const receiver = focused && root.contains(focused) ? focused : root;
    receiver.dispatchEvent(new KeyboardEvent(event.type, event));
  });
}

/**
 * @param {Event} event a `click` in its capture phase
 * @param {InputQueue} inputs
 * @returns {boolean} whether the click has to wait
 */
export function deferClick(event, inputs) {
  // A script that clicks, as for a download, expects the effect right away.
  if (!inputs.isBlocked || !event.isTrusted || !(event.target instanceof Element)) return false;
  // The next scene can replace the icon in a button, and anything in a picture. Pictures queue their own actions.
  const receiver = event.target.closest('button') ?? event.target;
  if (receiver.closest('.stage, svg, dialog')) return false;

  holdBack(event);
  inputs.add(() => receiver.dispatchEvent(new MouseEvent(event.type, event)));
  return true;
}

/** @param {KeyboardEvent} event */
function isShortcut(event) {
  const focus = focusContextOf(event.target);
  const allowsCharacters = readPreference('keys') !== 'off';
  // Lectures and the selected thing use characters that have no command.
  const isCharacter = shortcutKey(event, focus, allowsCharacters)?.length === 1;
  return isCharacter || commandFor(event, focus, allowsCharacters) !== undefined;
}

/** @param {Event} event */
function holdBack(event) {
  event.preventDefault();
  event.stopPropagation();
}
