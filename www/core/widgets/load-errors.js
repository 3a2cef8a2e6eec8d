// Tells the user that a part of the page did not arrive, where no action of theirs was waiting for it.
//
// The part stays missing until a reload. So the notice stays until it is closed, unlike an error below the figure,
// which the next action clears.

import { html, nothing, render } from 'lit-html';
import { joinSentences } from '../model/punctuation.js';
import { onMissingTranslation } from '../texts/catalogs.js';
import { pageTexts } from '../texts/page.js';

/** @typedef {'menus' | 'styles' | 'table' | 'translation'} Part */

/** Each part is reported once, although the page may ask for it again and again. @type {Set<Part>} */
const reported = new Set();
/** @type {HTMLElement | undefined} */
let host;

/**
 * @param {Part} part
 * @returns {undefined} so that it can stand in for the part, in a `catch`
 */
export function showLoadError(part) {
  if (reported.has(part)) return;
  reported.add(part);
  const container = (host ??= document.body.appendChild(document.createElement('div')));
  const tag = document.documentElement.lang;
  const words = pageTexts(tag).notLoaded;
  const sentences = [...reported].map((each) => words[each]);
  render(
    html`<section class="failure load-error">
      <p role="alert">${joinSentences([...sentences, words.remedy], tag)}</p>
      <button type="button" class="primary" @click=${() => location.reload()}>${words.reload}</button>
      <button type="button" @click=${() => render(nothing, container)}>${words.close}</button>
    </section>`,
    container,
  );
}

/** Reports translations, style sheets and the table of a scene that fail to load. The page goes on without them. */
export function watchLoadErrors() {
  onMissingTranslation(() => showLoadError('translation'));
  document.addEventListener('missing-table', () => showLoadError('table'));
  const reportStyles = (/** @type {Event} */ { target }) => {
    if (target instanceof HTMLLinkElement && target.rel === 'stylesheet') showLoadError('styles');
  };
  // The `error` event of an element does not bubble.
  document.addEventListener('error', reportStyles, { capture: true });
}
