// Where the focus is and where it goes, also inside of custom elements, of which the document knows only the outermost.

import { isElement } from './any-window.js';

/**
 * The element that has the focus, also inside an iframe into which a page has moved a figure.
 *
 * @param {DocumentOrShadowRoot} [root]
 * @returns {Element | null}
 */
export function focusedElement({ activeElement } = document) {
  const inner = activeElement?.shadowRoot ?? /** @type {HTMLIFrameElement | null} */ (activeElement)?.contentDocument;
  return inner?.activeElement ? focusedElement(inner) : activeElement;
}

/** @param {Element | null | undefined} element */
function focus(element) {
  if (isElement(element)) element.focus({ preventScroll: true });
}

/** The figure of the stage that contains the focus. It takes the focus, but leaves the keys to the shortcuts. */
const figureNearFocus = () => focusedElement()?.closest('.stage-page')?.querySelector('.stage-figure[tabindex]');

/** The part of an embedded element that keeps the focus when no control should have it. The page itself needs none. */
function focusedGroup() {
  const active = focusedElement();
  const isEmbedded = active?.getRootNode() !== active?.ownerDocument;
  const group = active?.closest('[role="group"][tabindex="-1"]:not(svg)');
  return group ?? (isEmbedded ? figureNearFocus() : undefined);
}

/** Removes the focus from a control. In an embedded element it stays inside, or the page around would get the keys. */
export function leaveControl() {
  const active = focusedElement();
  const group = focusedGroup();
  if (group) focus(group);
  else if (isElement(active)) active.blur();
}

/** The same for a user of the keyboard, who must still see where the focus is: on a stage it goes to the figure. */
export function leaveControlByKey() {
  const figure = figureNearFocus();
  focus(figure);
  if (focusedElement() !== figure) leaveControl();
}

/**
 * Notes where the focus is, before a menu takes it.
 *
 * @returns {(how: { byPointer: boolean }) => void} gives it back. If a pointer has opened or closed the menu, no
 *   control keeps it, so that the next key is a shortcut.
 */
export function rememberFocus() {
  const element = focusedElement();
  const cameByKey = element?.matches(':focus-visible') ?? false;
  const group = focusedGroup();
  const figure = figureNearFocus();
  return ({ byPointer }) => {
    if (byPointer || !cameByKey) focus(group);
    else focus([element, figure, group].find((each) => each?.isConnected));
  };
}
