// The place for one panel beside the figure of a stage, or below it in a narrow one. core/styles/stage.css has the
// layout.

/** Closes the open panel of each stage. @type {WeakMap<HTMLElement, () => void>} */
const closers = new WeakMap();

/**
 * Opens an empty panel in place of the open one. If that has the same name, it only closes.
 *
 * @param {HTMLElement} root of a stage, with the class `stage-page`
 * @param {string} name the root has it as `data-panel`, and gets the event `side-panel` when that changes
 * @param {{ title: string, close: string }} labels for screen readers
 * @returns {{ body: HTMLElement, signal: AbortSignal, close(): void } | undefined} the signal aborts when the panel
 *   closes
 */
export function toggleSidePanel(root, name, labels) {
  const wasOpen = root.dataset.panel === name;
  closers.get(root)?.();
  if (wasOpen) return undefined;
  const panel = Object.assign(document.createElement('section'), { className: 'stage-side' });
  const button = Object.assign(document.createElement('button'), { className: 'side-close', textContent: '×' });
  const body = Object.assign(document.createElement('div'), { className: 'side-body' });
  const controller = new AbortController();
  const { signal } = controller;
  const close = () => {
    const hadFocus = panel.matches(':focus-within');
    closers.delete(root);
    delete root.dataset.panel;
    panel.remove();
    root.dispatchEvent(new Event('side-panel'));
    if (hadFocus) findOpener()?.focus();
    controller.abort();
  };
  const findOpener = () => /** @type {HTMLElement | null} */ (root.querySelector('.bar-tools button'));
  const closeOnEscape = (/** @type {KeyboardEvent} */ event) => {
    const target = /** @type {Element} */ (event.target);
    const isOwn = panel.contains(target) || target.matches('.bar-tools [aria-expanded="true"]');
    // In a diagram, the key ends the selection.
    const isTaken = event.defaultPrevented || target.closest('[role="slider"]');
    if (event.key !== 'Escape' || !isOwn || isTaken) return;
    event.preventDefault();
    close();
  };
  panel.setAttribute('aria-label', labels.title);
  button.setAttribute('aria-label', labels.close);
  button.addEventListener('click', close);
  root.addEventListener('keydown', closeOnEscape, { signal });
  panel.append(button, body);
  root.append(panel);
  const openerHadFocus = findOpener()?.matches(':focus-visible');
  root.dataset.panel = name;
  root.dispatchEvent(new Event('side-panel'));
  // On a phone the panel takes the place of its button.
  if (openerHadFocus && !findOpener()?.offsetParent) button.focus();
  closers.set(root, close);
  return { body, signal, close };
}
