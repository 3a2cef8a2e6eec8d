// The box in which a presenter types a step for the room.

import { html } from 'lit-html';
import { screenTexts } from './texts/screen.js';
import { onSubmit } from './on-submit.js';

/**
 * It keeps a step that was refused.
 *
 * @param {(step: string) => Promise<unknown>} send returns nothing then
 * @param {string} tag
 */
export function stepForm(send, tag) {
  const words = screenTexts(tag);
  const submit = onSubmit(async ({ value: step }, form) => {
    if (await send(step)) form.reset();
  });
  return html`<form class="presenter-step" @submit=${submit}>
    <input
      name="step"
      required
      autocomplete="off"
      spellcheck="false"
      placeholder=${words.step}
      aria-label=${words.step}
    />
    <button>${words.send}</button>
  </form>`;
}
