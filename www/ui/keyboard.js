// Handles key presses: first the keys in the menu of the selected thing, then the table in keys.js.
//
// A control that was clicked gives the focus back, so that the next key is a shortcut again. A control that was reached
// with the Tab key keeps the focus until Esc or Tab.

import { focusedElement, leaveControl } from './focus.js';
import { commandFor, shortcutKey } from './keys.js';
import { readPreference } from './preferences.js';

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('./keys.js').FocusContext} FocusContext */

/** These commands repeat while their key is held. */
const REPEATING = new Set([
  'next-event',
  'previous-event',
  'next-key-event',
  'previous-key-event',
  'skip-details',
  'slower',
  'faster',
]);

const INPUTS_WITHOUT_TEXT = new Set([
  'checkbox',
  'radio',
  'range',
  'button',
  'submit',
  'reset',
  'color',
  'file',
  'image',
]);

/**
 * @param {EventTarget | null} target
 * @returns {FocusContext}
 */
export function focusContextOf(target) {
  // A closed dialog keeps the focus until the browser draws again. A key pressed before that is meant for the page.
  const isGone = target instanceof Element && target.closest('dialog:not([open])') !== null;
  const element = target instanceof Element && !isGone ? target : document.body;
  const isInside = (/** @type {string} */ selector) => element.closest(selector) !== null;
  const field = element.closest('input, textarea, select, [contenteditable]');
  const isText = field !== null && !(field instanceof HTMLInputElement && INPUTS_WITHOUT_TEXT.has(field.type));
  const scrolls = isInside('input, [role="slider"], .scroll, .panel');
  const { scrollHeight, clientHeight } = document.documentElement;
  const root = element.getRootNode();
  const scope = root instanceof ShadowRoot ? root : document;
  return {
    isText,
    // Things in the ring are buttons for screen readers, but shortcuts work there.
    isControl: field !== null || isInside('button, summary, a, [role="slider"], [role="button"]:not(.ring *)'),
    // After a click in the ring, arrow keys go to the next event: so a presenter works.
    usesArrows: isText || scrolls || isInside('[role="tab"], .ring:not(.clicked)'),
    usesPages: isText || scrolls || scrollHeight > clientHeight,
    isModal: isInside('[role="menu"], dialog[open]') || scope.querySelector('dialog[open]') !== null,
  };
}

/**
 * @param {Document | HTMLElement} target the page, or an element in another page
 * @param {App} app
 * @param {AbortSignal} signal removes the listeners
 * @param {typeof import('../app/menus.js').actionWithKey} [actionWithKey]
 */
export function listenToKeys(target, app, signal, actionWithKey) {
  /** Whether the last input came from a pointer. */
  let usesPointer = false;
  const handleKey = (/** @type {Event} */ event) => {
    if (!(event instanceof KeyboardEvent) || event.defaultPrevented) return;
    const focus = focusContextOf(event.target);
    const allowsCharacters = readPreference('keys') !== 'off';
    const key = shortcutKey(event, focus, allowsCharacters);
    const action = key === undefined ? undefined : actionWithKey?.(app, key);
    if (app.selection && action) {
      if (!event.repeat) app.runAction(app.selection, action, 'caption');
      event.preventDefault();
      return;
    }
    const found = commandFor(event, focus, allowsCharacters);
    if (!found || (event.repeat && !REPEATING.has(found.command))) return;
    if (found.command === 'close') {
      const hasClosed = [app.clearSelection(), app.onClose?.() ?? false].includes(true);
      // If there is nothing to close, the page around an element may use the key.
      if (!hasClosed && !focusContextOf(focusedElement()).isControl) return;
      leaveControl();
    } else if (!app.run(found.command, found.key)) return;
    event.preventDefault();
  };
  const handleClick = (/** @type {Event} */ { type, target: clicked }) => {
    const active = focusedElement();
    const isActive = active && clicked instanceof Node && active.contains(clicked);
    if (!usesPointer || !isActive) return;
    const { isText, isControl, isModal } = focusContextOf(active);
    // A select element is open after a click, and done after a change.
    const isDone = active instanceof HTMLSelectElement ? type === 'change' : !isText;
    if (isDone && !isModal && (isControl || active.matches('.scroll, .panel'))) leaveControl();
  };
  for (const type of ['pointerdown', 'keydown']) {
    target.addEventListener(type, () => (usesPointer = type === 'pointerdown'), { signal, capture: true });
  }
  for (const type of ['click', 'change']) target.addEventListener(type, handleClick, { signal });
  target.addEventListener('keydown', handleKey, { signal });
}
