// Puts an error at the top of a page that cannot start. main.js needs only this part of start-errors.js.

/** @param {string} sentence */
export function showStartError(sentence) {
  if (document.readyState === 'loading') return addEventListener('DOMContentLoaded', () => showStartError(sentence));
  // A page can have several modules, which all fail for the same reason.
  if (document.querySelector('.failure')?.textContent === sentence) return;
  const paragraph = Object.assign(document.createElement('p'), { className: 'failure', textContent: sentence });
  paragraph.setAttribute('role', 'alert');
  document.body.prepend(paragraph);
}
