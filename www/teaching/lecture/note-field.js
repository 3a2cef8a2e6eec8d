// The field for a speaker note in the dialog "Prepare a lecture". It grows with its text.

import { html } from 'lit-html';
import { live } from 'lit-html/directives/live.js';

/**
 * A hidden copy of the text sets the height, because not every browser supports `field-sizing`.
 *
 * @param {Event} event
 */
function updateHiddenCopy(event) {
  const field = /** @type {HTMLTextAreaElement} */ (event.currentTarget);
  field.parentElement?.setAttribute('data-text', field.value);
}

/**
 * @param {object} field
 * @param {string} field.label
 * @param {string} field.text
 * @param {(event: Event) => unknown} field.onChange
 * @param {string} field.placeholder
 * @param {boolean} [field.isDisabled]
 */
export function noteField({ label, text, onChange, placeholder, isDisabled = false }) {
  return html`<div class="note-field" data-text=${live(text)}>
    <textarea
      rows="1"
      aria-label=${label}
      placeholder=${placeholder}
      .value=${live(text)}
      ?disabled=${isDisabled}
      @input=${updateHiddenCopy}
      @change=${onChange}
    ></textarea>
  </div>`;
}
