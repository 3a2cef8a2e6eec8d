/**
 * Calls back when the size of an element changes, until the signal aborts. Without a signal, the observer would keep
 * the element in memory.
 *
 * @param {Element} element
 * @param {AbortSignal} signal
 * @param {(size: DOMRectReadOnly) => void} onResize
 */
export function watchSize(element, signal, onResize) {
  if (signal.aborted) return;
  const observer = new ResizeObserver(([{ contentRect }]) => onResize(contentRect));
  observer.observe(element);
  signal.addEventListener('abort', () => observer.disconnect());
}
