// The field for a speaker note in the dialog "Prepare a lecture". It grows with its text.

import { html } from 'lit-html';
import { bindText } from './text-field.js';

/**
 * A hidden copy of the text sets the height, because not every browser supports `field-sizing`.
 *
 * @param {Event} event
 */
function updateHiddenCopy(event) {
  const field = /** @type {HTMLTextAreaElement} */ (event.target);
  field.parentElement?.setAttribute('data-text', field.value);
}

/**
 * @param {object} field
 * @param {string} field.label
 * @param {string} field.text
 * @param {import('./text-field.js').Write} field.write
 * @param {string} field.placeholder
 * @param {boolean} [field.isDisabled]
 * @param {import('./question-editor.js').Change} change
 */
export function noteField({ label, text, write, placeholder, isDisabled = false }, change) {
  return html`<div class="note-field" data-text=${text} @input=${updateHiddenCopy} @focusout=${updateHiddenCopy}>
    <textarea
      rows="1"
      aria-label=${label}
      placeholder=${placeholder}
      ?disabled=${isDisabled}
      ${bindText(text, write, change)}
    ></textarea>
  </div>`;
}
