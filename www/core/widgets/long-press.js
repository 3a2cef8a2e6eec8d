// A long press with a finger opens a menu, like a right click with a mouse. So does a tap: a finger has nothing else.
//
// Only some systems send `contextmenu` for it, so this file measures the time itself.

/** In milliseconds. */
const DURATION = 500;
/** The finger may move this far, in pixels. */
const TOLERANCE = 10;

/**
 * @param {HTMLElement} element
 * @param {(target: EventTarget | null, at: { x: number, y: number }) => void} onLongPress
 * @returns {() => 'click' | 'tap' | 'long press'} what the click that comes now ends. The click of a screen reader is a
 *   tap.
 */
export function detectLongPress(element, onLongPress) {
  let timer = 0;
  let wasLong = false;
  let isMouse = false;
  let start = { x: 0, y: 0 };
  const cancel = () => clearTimeout(timer);
  element.addEventListener('pointerdown', (event) => {
    cancel();
    wasLong = false;
    isMouse = event.pointerType === 'mouse';
    if (isMouse) return;
    start = { x: event.clientX, y: event.clientY };
    timer = window.setTimeout(() => {
      wasLong = true;
      onLongPress(event.target, start);
    }, DURATION);
  });
  element.addEventListener('pointermove', (event) => {
    if (Math.hypot(event.clientX - start.x, event.clientY - start.y) > TOLERANCE) cancel();
  });
  for (const type of ['pointerup', 'pointercancel', 'pointerleave']) element.addEventListener(type, cancel);
  element.addEventListener(
    'contextmenu',
    (event) => {
      cancel();
      if (!wasLong) return;
      // The system also sends this event. It must not open a second menu.
      event.preventDefault();
      event.stopImmediatePropagation();
    },
    { capture: true },
  );
  return () => {
    const shortPress = isMouse ? 'click' : 'tap';
    const press = wasLong ? 'long press' : shortPress;
    wasLong = false;
    isMouse = false;
    return press;
  };
}
