// A right click that the figure has used must not reach the page around it. JupyterLab, for example, opens its own menu
// even if the event's default is prevented.

/**
 * The page may listen before the event reaches the figure. So the figure gets a private copy first, and the original
 * goes on only if the figure had no use for that.
 *
 * @param {HTMLElement} content in the element's shadow root
 * @param {Window} hostWindow
 * @param {AbortSignal} signal
 */
export function keepUsedRightClicks(content, hostWindow, signal) {
  const offerCopy = (/** @type {MouseEvent} */ event) => {
    const path = event.composedPath();
    if (!path.includes(content)) return;
    const { type, button, clientX, clientY } = event;
    const copy = new MouseEvent(type, { bubbles: true, cancelable: true, button, clientX, clientY });
    path[0].dispatchEvent(copy);
    if (!copy.defaultPrevented) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  hostWindow.addEventListener('contextmenu', offerCopy, { capture: true, signal });
}
