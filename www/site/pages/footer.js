// The buttons of the footer. The front page gets its footer later, so the document listens.

import { copyText } from '../../core/widgets/clipboard.js';
import { toggleDark } from '../../core/widgets/theme.js';

/** @param {HTMLElement} button beside the commands and a line for the answer */
async function copyCommands(button) {
  const find = (/** @type {string} */ selector) =>
    /** @type {Element} */ (button.parentElement?.querySelector(selector));
  const { copied = '', selected = '' } = button.dataset;
  const answer = await copyText(find('pre').textContent ?? '', null, { copied, selected });
  if (answer === selected) getSelection()?.selectAllChildren(find('pre'));
  find('[role="status"]').textContent = answer;
}

document.addEventListener('click', ({ target }) => {
  if (!(target instanceof HTMLElement)) return;
  if (target.matches('[data-theme-toggle]')) toggleDark();
  if (target.matches('.commands button')) copyCommands(target);
});
