/**
 * Calls back when the size of an element changes, until the signal aborts. Without a signal, the observer would keep
 * the element in memory.
 *
 * @param {Element} element
 * @param {AbortSignal} signal
 * @param {(size: DOMRectReadOnly) => void} onResize
 * @returns {() => void} asks for one more call before the next paint, even if the size stays the same
 */
export function watchSize(element, signal, onResize) {
  const observer = new ResizeObserver(([{ contentRect }]) => onResize(contentRect));
  signal.addEventListener('abort', () => observer.disconnect());

  // An observer reports the size of each element that is new to it.
  const observeAnew = () => {
    observer.disconnect();
    if (!signal.aborted) observer.observe(element);
  };
  observeAnew();
  return observeAnew;
}
