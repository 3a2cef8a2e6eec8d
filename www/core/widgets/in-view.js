/**
 * Tells whether any part of an element is in the viewport: soon after this call, and then with each change, until the
 * signal aborts.
 *
 * @param {Element} element
 * @param {AbortSignal} signal
 * @param {(isInView: boolean) => void} onChange
 */
export function watchInView(element, signal, onChange) {
  if (signal.aborted) return;
  // A busy browser reports several changes at once, the newest one last.
  const observer = new IntersectionObserver((entries) => onChange(entries[entries.length - 1].isIntersecting));
  observer.observe(element);
  signal.addEventListener('abort', () => observer.disconnect());
}
