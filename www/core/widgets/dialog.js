// A modal dialog with a title and a close button. Esc and a click on the backdrop close it, too.

import { html, render } from 'lit-html';
import { stageTexts } from '../texts/stage.js';
import { languageAt } from './element-language.js';
import { icon } from './icons.js';

/** @param {HTMLElement} body what `openDialog` has returned */
export const closeDialog = (body) => body.closest('dialog')?.close();

/**
 * Shortcuts are off only while a dialog is open. So a key whose handler closes the dialog would go on to act as a
 * shortcut, or be typed into whatever gets the focus back.
 *
 * @param {HTMLElement} container of the dialog, which gets each key before and after the dialog's own handlers
 */
function consumeClosingKey(container) {
  const isOpen = () => container.querySelector('dialog[open]') !== null;
  // A closed dialog keeps the focus until the browser draws again. Keys in that time are meant for the page.
  let wasOpen = false;
  container.addEventListener('keydown', () => (wasOpen = isOpen()), { capture: true });
  container.addEventListener('keydown', (event) => {
    if (!wasOpen || isOpen()) return;
    event.stopPropagation();
    event.preventDefault();
  });
}

/**
 * Opens a dialog. It is removed when it closes.
 *
 * @param {HTMLElement} host
 * @param {string} title
 * @param {string} name the class of the dialog is `NAME-dialog`; a second one with this name replaces the first
 * @param {() => void} [onClose]
 * @returns {HTMLElement} where the content goes
 */
export function openDialog(host, title, name, onClose) {
  host.querySelector(`:scope > .${name}-dialog-host`)?.remove();
  const container = document.createElement('div');
  container.className = `${name}-dialog-host`;
  host.append(container);
  consumeClosingKey(container);
  // A click on the backdrop is a click on the dialog, outside of its box.
  const isOutside = (/** @type {MouseEvent} */ { target, currentTarget, clientX: x, clientY: y }) => {
    const { left, right, top, bottom } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
    return target === currentTarget && (x < left || x > right || y < top || y > bottom);
  };
  // Selecting text may begin inside and end outside. That must not close the dialog.
  let beganOutside = false;
  const texts = stageTexts(languageAt(host)).dialog;
  const close = () => container.querySelector('dialog')?.close();
  render(
    html`<dialog
      class="dialog ${name}-dialog"
      aria-labelledby="${name}-dialog-title"
      @pointerdown=${(/** @type {PointerEvent} */ event) => (beganOutside = isOutside(event))}
      @click=${(/** @type {MouseEvent} */ event) => beganOutside && isOutside(event) && close()}
      @close=${() => {
        container.remove();
        onClose?.();
      }}
    >
      <div class="title">
        <h2 id="${name}-dialog-title">${title}</h2>
        <button type="button" class="icon-button" aria-label=${texts.close} title=${texts.closeHint} @click=${close}>
          ${icon('close')}
        </button>
      </div>
      <div class="body"></div>
    </dialog>`,
    container,
  );
  container.querySelector('dialog')?.showModal();
  return /** @type {HTMLElement} */ (container.querySelector('.body'));
}
