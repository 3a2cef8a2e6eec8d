// A popup menu. Arrow keys, Home and End move in it, Esc and a click elsewhere close it. At most one menu is open.

import { stageTexts } from '../texts/stage.js';
import { languageAt } from './element-language.js';
import { focusedElement, rememberFocus } from './focus.js';
import { isElement, windowOf } from './any-window.js';
import { placeMenu } from './menu-place.js';

/** @typedef {import('../model/thing-actions.js').Action} Action */

const PLAY_BUTTON = '[data-command="play"], [data-do="play"]';

/** @type {((action?: Action) => void) | undefined} */
let closeOpenMenu;

export const closeMenu = () => closeOpenMenu?.();

export const isMenuOpen = () => closeOpenMenu !== undefined;

/**
 * @param {HTMLElement} host
 * @param {import('./menu-place.js').MenuAnchor} at
 * @param {string} title
 * @param {readonly Action[]} actions
 * @param {string} [facts] smaller text below the title
 * @returns {Promise<Action | undefined>} what the user chose; undefined if the menu was closed
 */
export function openMenu(host, at, title, actions, facts = '') {
  closeMenu();
  const { promise, resolve } = promiseWithResolver();
  const restoreFocus = rememberFocus();
  const { menu, items } = createMenu(title, facts, actions, languageAt(host));

  const controller = new AbortController();
  const { signal } = controller;
  const close = (
    /** @type {Action | undefined} */ chosen = undefined,
    { restoresFocus = true, byPointer = false } = {},
  ) => {
    const isClosedAlready = closeOpenMenu !== close;
    if (isClosedAlready) return;
    closeOpenMenu = undefined;
    controller.abort();
    menu.remove();
    at.element?.removeAttribute('data-selected');
    if (restoresFocus) restoreFocus({ byPointer });
    resolve(chosen);
  };
  closeOpenMenu = close;
  const choose = (/** @type {Action | undefined} */ action, { byPointer = false } = {}) => {
    if (action && !action.disabledReason) close(action, { byPointer });
  };

  host.append(menu);
  const controls = { menu, items, actions, choose, close };
  listenToPointer(controls, signal);
  menu.addEventListener('keydown', (event) => handleKey(event, controls));
  windowOf(host).addEventListener('resize', () => close(), { signal });

  placeMenu(menu, at);
  at.element?.setAttribute('data-selected', '');
  (items[0] ?? menu).focus({ preventScroll: true });
  return promise;
}

/**
 * @typedef {object} OpenMenu
 * @property {HTMLElement} menu
 * @property {HTMLElement[]} items one for each action, in the same order
 * @property {readonly Action[]} actions
 * @property {(action: Action | undefined, options?: { byPointer?: boolean }) => void} choose closes the menu with this
 *   action, unless it is disabled
 * @property {(chosen?: Action, options?: { restoresFocus?: boolean }) => void} close
 */

/**
 * @param {string} title
 * @param {string} facts
 * @param {readonly Action[]} actions
 * @param {string} tag
 */
function createMenu(title, facts, actions, tag) {
  const menu = createElement('div', { class: 'menu', role: 'menu', 'aria-label': title, tabindex: '0' });
  menu.append(createElement('div', { class: 'menu-title', role: 'presentation' }, title));
  if (facts) {
    menu.setAttribute('aria-description', facts);
    menu.append(createElement('div', { class: 'menu-facts', role: 'presentation' }, facts));
  }
  const items = [];
  for (const action of actions) {
    if (action.startsGroup) menu.append(createElement('div', { role: 'separator' }));
    const item = createItem(action);
    menu.append(item);
    items.push(item);
  }
  const { label, reason } = stageTexts(tag).emptyMenu;
  if (items.length === 0) menu.append(createItem({ label, disabledReason: reason }));
  return { menu, items };
}

/**
 * @param {OpenMenu} open
 * @param {AbortSignal} signal aborts when the menu closes
 */
function listenToPointer({ menu, items, actions, choose, close }, signal) {
  // The finger whose long press opened the menu may lift over an item. That is no choice.
  let wasPressed = false;
  menu.addEventListener('pointerdown', () => (wasPressed = true));
  items.forEach((item, i) => {
    item.addEventListener('click', (event) => {
      // A click that no pointer has caused, such as a screen reader's, has no press before it.
      const isWithoutPointer = event.detail === 0;
      if (wasPressed || isWithoutPointer) choose(actions[i], { byPointer: !isWithoutPointer });
    });
    // The pointer moves the focus, so that only one item is highlighted.
    item.addEventListener('pointermove', () => {
      if (focusedElement() !== item) item.focus({ preventScroll: true });
    });
  });
  menu.addEventListener('contextmenu', (event) => event.preventDefault());

  const closeIfOutside = (/** @type {MouseEvent} */ event) => {
    // At the window, `event.target` would be the host of a shadow root, and not the element inside it.
    const path = event.composedPath();
    if (path.includes(menu)) return;
    // Time stands still while a menu is open. The play button must see that, so the menu outlasts its press.
    const isPlayButton = path.some((each) => isElement(each) && each.matches(PLAY_BUTTON));
    const closingEvent = isPlayButton ? 'click' : 'pointerdown';
    if (event.type === closingEvent) close(undefined, { restoresFocus: false });
  };
  windowOf(menu).addEventListener('pointerdown', closeIfOutside, { signal, capture: true });
  windowOf(menu).addEventListener('click', closeIfOutside, { signal });
}

/**
 * @param {KeyboardEvent} event
 * @param {OpenMenu} open
 */
function handleKey(event, { items, actions, choose, close }) {
  // The page must not handle these keys as well.
  event.stopPropagation();
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  const { key } = event;
  const focused = focusedElement();
  const nextItem = itemAfterKey(key, items, focused);
  const shortcut = actions.find((action) => action.key?.toLowerCase() === key.toLowerCase());
  if (nextItem) {
    nextItem.focus();
  } else if (key === 'Escape' || key === 'Tab') {
    close();
  } else if (key === 'Enter' || key === ' ') {
    choose(actions[items.findIndex((item) => item === focused)]);
  } else if (shortcut?.disabledReason) {
    // The item says why it is not possible.
    items[actions.indexOf(shortcut)].focus();
  } else if (shortcut) {
    choose(shortcut);
  } else {
    return;
  }
  event.preventDefault();
}

/**
 * An entry that does something by itself.
 *
 * @typedef {Action & { run(): unknown }} Command
 */

/**
 * Opens the menu of a button, towards the middle of the window.
 *
 * @param {HTMLElement} button
 * @param {readonly Command[]} commands
 */
export async function openButtonMenu(button, commands) {
  const { left, top, bottom } = button.getBoundingClientRect();
  const host = /** @type {HTMLElement} */ (button.closest('.playground'));
  const at =
    top < windowOf(button).innerHeight / 2 ? { x: left, y: bottom + 4 } : { x: left, y: top - 4, isAbove: true };
  const chosen = await openMenu(host, at, button.getAttribute('aria-label') ?? button.innerText, commands);
  await commands.find((command) => command === chosen)?.run();
}

function promiseWithResolver() {
  /** @type {(chosen?: Action) => void} */
  let resolve = () => {};
  const promise = /** @type {Promise<Action | undefined>} */ (new Promise((done) => (resolve = done)));
  return { promise, resolve };
}

/** @param {Action} action */
function createItem({ label, key, hint, section, disabledReason }) {
  const item = createElement('div', { role: 'menuitem', tabindex: '-1' });
  item.append(createElement('span', {}, label));
  if (hint) {
    item.setAttribute('title', [hint, section].filter(Boolean).join(' – '));
    item.setAttribute('aria-description', hint);
  }
  if (section) item.append(createElement('cite', {}, section));
  if (key) {
    item.setAttribute('aria-keyshortcuts', key);
    item.append(createElement('kbd', { 'aria-hidden': 'true' }, key));
  }
  if (disabledReason) {
    item.setAttribute('aria-disabled', 'true');
    item.append(createElement('span', { class: 'menu-reason' }, disabledReason));
  }
  return item;
}

/**
 * The item that a key moves the focus to.
 *
 * @param {string} key
 * @param {HTMLElement[]} items
 * @param {Element | null} active
 * @returns {HTMLElement | undefined}
 */
function itemAfterKey(key, items, active) {
  const i = items.findIndex((item) => item === active);
  switch (key) {
    case 'ArrowDown':
      return items[(i + 1) % items.length];
    case 'ArrowUp':
      return items[(Math.max(i, 0) + items.length - 1) % items.length];
    case 'Home':
    case 'PageUp':
      return items[0];
    case 'End':
    case 'PageDown':
      return items[items.length - 1];
    default:
      return undefined;
  }
}

/**
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {string} [text]
 */
function createElement(tag, attributes, text) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  if (text !== undefined) element.textContent = text;
  return element;
}
