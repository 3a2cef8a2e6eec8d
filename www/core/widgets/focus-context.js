// What the focused element does with keys itself. A recording needs this long before keyboard.js has an app to control.

import { isElement } from './any-window.js';

/** @typedef {import('./keys.js').FocusContext} FocusContext */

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
  const isGone = isElement(target) && target.closest('dialog:not([open])') !== null;
  const element = isElement(target) && !isGone ? target : document.body;
  const isInside = (/** @type {string} */ selector) => element.closest(selector) !== null;
  const field = /** @type {HTMLInputElement | null} */ (element.closest('input, textarea, select, [contenteditable]'));
  const isText = field !== null && !INPUTS_WITHOUT_TEXT.has(field.type);
  const scrolls = isInside('input, [role="slider"], .scroll, .panel');
  const { scrollHeight, clientHeight } = document.documentElement;
  const scope = element.isConnected ? /** @type {Document | ShadowRoot} */ (element.getRootNode()) : document;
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
