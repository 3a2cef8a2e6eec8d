// Where a menu appears: beside what it is about, or on a phone as a sheet at the edge of the screen.

import { windowOf } from './any-window.js';

/**
 * In window coordinates.
 *
 * @typedef {object} MenuAnchor
 * @property {number} x
 * @property {number} y
 * @property {boolean} [isAbove] whether the menu ends at `y`
 * @property {boolean} [isInSky] whether it is about a message
 * @property {DOMRect} [subject] the thing that the menu is about, which it never covers
 * @property {Element} [element] of the subject, which is highlighted while the menu is open
 * @property {DOMRect} [context] what it leaves visible if it can, such as the other servers
 */
/** @typedef {{ width: number, height: number }} Size */

/** The smallest distance between a menu and the edge of the window or its subject, in pixels. */
const MARGIN = 8;
/** A sheet needs this many pixels for its heading and a row of entries. */
const MIN_SHEET_HEIGHT = 120;
/** The share of the window that a sheet may cover. */
const MAX_SHEET_SHARE = 0.62;

/**
 * @param {HTMLElement} menu must be in the document, so that it has a size
 * @param {MenuAnchor} at
 */
export function placeMenu(menu, at) {
  // Slides around an embedded figure are scaled. A popover is still placed in window coordinates.
  menu.popover = 'manual';
  menu.showPopover?.();
  const { innerWidth, innerHeight } = windowOf(menu);
  const isTouch = matchMedia('(pointer: coarse)').matches;
  const isNarrow = windowOf(menu).matchMedia('(max-width: 40rem)').matches;
  // A list that covers no figure can stay a list on a tablet, or in a narrow window with a mouse.
  const isSheet = at.subject ? isTouch || isNarrow : isTouch && isNarrow;
  if (isSheet) {
    menu.dataset.sheet = 'bottom';
    const { edge, maxHeight } = sheetPlace(at, menu.offsetHeight, innerHeight);
    menu.dataset.sheet = edge;
    menu.style.maxHeight = `${maxHeight}px`;
    return;
  }
  if (at.subject) {
    const roomBeside = Math.max(at.subject.left, innerWidth - at.subject.right) - 2 * MARGIN;
    if (menu.offsetWidth > roomBeside) menu.style.maxWidth = `${roomBeside}px`;
  }
  const size = { width: menu.offsetWidth, height: menu.offsetHeight };
  const { left, top } = popupPlace(at, size, { width: innerWidth, height: innerHeight });
  // In a browser without popovers, the place counts from the corner of an embedded figure. So measure where (0, 0) is.
  Object.assign(menu.style, { left: 0, top: 0 });
  const origin = menu.getBoundingClientRect();
  menu.style.left = `${left - origin.x}px`;
  menu.style.top = `${top - origin.y}px`;
}

/**
 * The upper left corner of a menu: at its anchor, or as near to it as the window allows.
 *
 * @param {MenuAnchor} at
 * @param {Size} menu
 * @param {Size} window
 */
export function popupPlace({ x, y, isAbove, isInSky, subject, context }, menu, window) {
  const maxLeft = window.width - menu.width - MARGIN;
  const maxTop = window.height - menu.height - MARGIN;
  let left = x;
  if (subject) {
    const fitsOnTheRight = subject.right + MARGIN <= maxLeft;
    left = fitsOnTheRight ? subject.right + MARGIN : subject.left - MARGIN - menu.width;
  }
  let top = isAbove ? y - menu.height : y;
  // The menu of a message begins below the servers, so that they and the other messages stay visible.
  if (context && isInSky) top = context.bottom + MARGIN;
  return { left: Math.max(MARGIN, Math.min(left, maxLeft)), top: Math.max(MARGIN, Math.min(top, maxTop)) };
}

/**
 * A sheet prefers the lower edge, where the thumb is. It scrolls if it has less room than it needs.
 *
 * @param {Pick<MenuAnchor, 'subject' | 'context'>} at
 * @param {number} height that the sheet needs
 * @param {number} windowHeight
 * @returns {{ edge: 'top' | 'bottom', maxHeight: number }}
 */
export function sheetPlace({ subject, context }, height, windowHeight) {
  const limit = MAX_SHEET_SHARE * windowHeight;
  if (!subject) return { edge: 'bottom', maxHeight: limit };
  const boxes = context ? [subject, context] : [subject];
  const above = Math.min(...boxes.map(({ top }) => top)) - MARGIN;
  const below = windowHeight - Math.max(...boxes.map(({ bottom }) => bottom)) - MARGIN;
  const room = below >= Math.min(height, above) ? below : above;
  if (context && room < MIN_SHEET_HEIGHT) return sheetPlace({ subject }, height, windowHeight);
  return { edge: room === below ? 'bottom' : 'top', maxHeight: Math.max(MIN_SHEET_HEIGHT, Math.min(room, limit)) };
}
