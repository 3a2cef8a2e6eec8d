// The script of the manual; tools/manual/manual.mjs makes the pages. Without it, they lack the buttons that copy.

import { copyText } from '../../core/widgets/clipboard.js';

/** @param {Element} block of code */
function addCopyButton(block) {
  // In a terminal session, the prompts and the output must stay out of the clipboard.
  const parts = [...block.querySelectorAll(block.querySelector('.command') ? '.command' : 'code')];
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Copy' });
  button.setAttribute('aria-live', 'polite');
  button.addEventListener('click', async () => {
    // The reader can copy the selection if the browser does not let us. Most browsers allow only one range.
    getSelection()?.selectAllChildren(parts[0]);
    button.textContent = await copyText(parts.map(({ textContent }) => textContent).join('\n'), null);
    setTimeout(() => (button.textContent = 'Copy'), 2000);
  });
  block.append(button);
}

/**
 * Scrolls only the sidebar, since the page may have been opened at an anchor.
 *
 * @param {HTMLElement} sidebar
 */
function revealCurrentPage(sidebar) {
  const current = /** @type {HTMLElement | null} */ (sidebar.querySelector('[aria-current]'));
  if (current) sidebar.scrollTop = current.offsetTop - 0.75 * sidebar.clientHeight;
}

revealCurrentPage(/** @type {HTMLElement} */ (document.querySelector('.sidebar')));
document.querySelectorAll('.code').forEach(addCopyButton);
