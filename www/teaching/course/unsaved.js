// The warning that the browser doesn't store the reader's answers.

import { isNewerPreference } from '../../core/widgets/preferences.js';

/**
 * Says it once on a page, at the first answer that is affected.
 *
 * @param {Element} question
 * @param {string} sentence
 */
export function explainUnsaved(question, sentence) {
  // Progress of a newer version has its own warning at the top.
  if (document.getElementById('unsaved') || isNewerPreference('lessons')) return;
  const warning = document.createElement('span');
  warning.id = 'unsaved';
  warning.setAttribute('role', 'alert');
  warning.textContent = sentence;
  question.append(warning);
}
