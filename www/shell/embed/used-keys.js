// Keys that the custom element has used must not reach the page around it.

import { focusContextOf } from '../../core/widgets/focus-context.js';

/**
 * Stops key events that something in the element has used. The page around it may have shortcuts, too.
 *
 * @param {HTMLElement} element
 * @param {AbortSignal} signal
 */
export function keepUsedKeys(element, signal) {
  /** The keys that are down. Their target is read at once: after the event it is the custom element. */
  /** @type {Map<string, { event: KeyboardEvent, target: EventTarget | null }>} */
  const pressed = new Map();
  const isUsed = (/** @type {string} */ code) => {
    const press = pressed.get(code);
    if (!press || press.event.defaultPrevented) return press !== undefined;
    const { key, ctrlKey, altKey, metaKey } = press.event;
    const { isControl, usesArrows } = focusContextOf(press.target);
    const leavesControl = ['Tab', 'Escape'].includes(key) || ctrlKey || altKey || metaKey;
    return !leavesControl && (isControl || (usesArrows && key.length > 1));
  };
  element.addEventListener('keydown', (event) => pressed.set(event.code, { event, target: event.target }), {
    signal,
    capture: true,
  });
  element.addEventListener('keydown', (event) => isUsed(event.code) && event.stopPropagation(), { signal });
  element.addEventListener(
    'keyup',
    (event) => {
      if (isUsed(event.code)) event.stopPropagation();
      pressed.delete(event.code);
    },
    { signal },
  );
}
