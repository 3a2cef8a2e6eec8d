// A page can move an embedded figure into an iframe. Its elements and events then belong to another window than our
// scripts, so `instanceof` fails for them, and the global `window` is the wrong one.

/**
 * @param {unknown} target
 * @returns {target is HTMLElement | SVGElement}
 */
export const isElement = (target) => /** @type {Element | null | undefined} */ (target)?.closest !== undefined;

/**
 * Autofill sends a `keydown` without a key.
 *
 * @param {Event} event
 * @returns {event is KeyboardEvent}
 */
export const isKeyEvent = (event) => 'key' in event;

/** @param {Element} element */
export const windowOf = (element) => element.ownerDocument.defaultView ?? window;
