// A press on a thing of the figure, from the moment the pointer goes down until its click or its drop is handled.
//
// Things move, so what counts is where the pointer went down, and not what is under it when it comes up.

import { detectLongPress } from '../../core/widgets/long-press.js';

/** @typedef {import('./picture.js').Mark} Mark */
/** @typedef {import('./curves.js').Point} Point */

/** A small thing takes the presses within this many pixels of its middle. */
const MOUSE_REACH = 12;
const FINGER_REACH = 24;
/** A pointer that comes up farther than this from where it went down has not clicked, in pixels. */
const CLICK_TOLERANCE = 12;
/** After a tap, the click comes a little later than `pointerup`. None comes if the element was replaced meanwhile. */
const CLICK_WAIT_MS = 350;
/** The `button` of a mouse event. The menu key also causes `contextmenu`, but has another value and no useful place. */
const RIGHT_BUTTON = 2;

/**
 * The mark whose hit box is nearest to a point, among those within reach. This makes small things easier to press.
 *
 * @param {Mark[]} marks
 * @param {Point} point
 * @param {number} reach in pixels from the center of a hit box
 */
export function nearestMark(marks, { x, y }, reach) {
  let nearest;
  let shortest = Infinity;
  for (const mark of marks) {
    if (!mark.hitBox) continue;
    const { halfWidth, halfHeight } = mark.hitBox;
    const dx = Math.abs(x - mark.hitBox.x);
    const dy = Math.abs(y - mark.hitBox.y);
    const isInReach = dx <= Math.max(reach, halfWidth) && dy <= Math.max(reach, halfHeight);
    const gap = Math.hypot(Math.max(0, dx - halfWidth), Math.max(0, dy - halfHeight));
    if (!isInReach || gap >= shortest) continue;
    nearest = mark;
    shortest = gap;
  }
  return nearest;
}

/**
 * @typedef {object} PressHandlers
 * @property {(target: EventTarget | null) => Mark | undefined} markAt
 * @property {(pointer: PointerEvent, reach: number) => Mark | undefined} markNear
 * @property {(isDown: boolean) => void} onPress
 * @property {(mark: Mark | undefined) => void} onClick
 * @property {(mark: Mark, at?: Point) => void} onMenu after a right click, a long press or the menu key
 */

/**
 * Turns the pointer events on a figure into clicks and menu requests for the mark on which the pointer went down.
 *
 * @param {HTMLElement} host
 * @param {PressHandlers} handlers
 * @param {AbortSignal} signal
 * @returns {() => void} ends the press without a click, after a drag
 */
export function listenToPresses(host, { markAt, markNear, onPress, onClick, onMenu }, signal) {
  /** @type {{ mark: Mark, down: PointerEvent, timer?: number } | undefined} */
  let press;
  /** Whether the click that may still come belongs to a press that is over. */
  let skipsClick = false;

  const end = () => {
    if (!press) return;
    clearTimeout(press.timer);
    press = undefined;
    skipsClick = true;
    onPress(false);
  };
  const click = () => {
    if (press) onClick(press.mark);
    end();
  };
  const openMenu = (/** @type {EventTarget | null} */ target, /** @type {Point | undefined} */ at) => {
    const mark = press?.mark ?? markAt(target);
    if (mark) onMenu(mark, at);
    end();
    return mark !== undefined;
  };

  const endLongPress = detectLongPress(host, openMenu);
  host.addEventListener('pointerdown', (down) => {
    end();
    skipsClick = false;
    const mark = markAt(down.target) ?? markNear(down, down.pointerType === 'mouse' ? MOUSE_REACH : FINGER_REACH);
    if (!mark) return;
    press = { mark, down };
    onPress(true);
  });
  host.addEventListener('click', (event) => {
    endLongPress();
    // A click from a script or a screen reader may have no press. Its `detail`, the click count, is then 0.
    const isSkipped = skipsClick && event.detail > 0;
    if (press) click();
    else if (!isSkipped) onClick(markAt(event.target));
    skipsClick = false;
  });
  host.addEventListener('contextmenu', (event) => {
    const pointer = event.button === RIGHT_BUTTON ? { x: event.clientX, y: event.clientY } : undefined;
    if (openMenu(event.target, pointer)) event.preventDefault();
  });

  const handleUp = (/** @type {PointerEvent} */ up) => {
    if (!press) return;
    const { down } = press;
    const hasMoved = Math.hypot(up.clientX - down.clientX, up.clientY - down.clientY) > CLICK_TOLERANCE;
    if (hasMoved) end();
    else press.timer = window.setTimeout(down.button === 0 ? click : end, CLICK_WAIT_MS);
  };
  // A page may stop a click before it reaches the figure, as the front page does. The press must then end without
  // the fallback click that `handleUp` has scheduled.
  const expectHandledClick = () => {
    if (!press) return;
    clearTimeout(press.timer);
    press.timer = window.setTimeout(end);
  };
  host.ownerDocument.addEventListener('click', expectHandledClick, { signal, capture: true });
  host.ownerDocument.addEventListener('pointerup', handleUp, { signal });
  host.ownerDocument.addEventListener('pointercancel', end, { signal });
  return end;
}
