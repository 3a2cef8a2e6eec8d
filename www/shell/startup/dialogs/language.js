// The dialog "Language". Each language names itself, so that a reader finds theirs in any other.

import { html, render } from 'lit-html';
import { LANGUAGES } from '#languages';
import { languageName } from '../../../core/texts/language-name.js';
import { withMarkup } from '../../../core/texts/with-markup.js';
import { replaceOptions } from '../../../core/widgets/address.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { rememberLanguage } from '../../../core/widgets/reader-language.js';
import { helpTexts } from './texts/help.js';

/**
 * Who has made the translations, and how to correct them.
 *
 * @param {string} tag of a language
 */
export function translationNote(tag) {
  const { text, link } = helpTexts(tag).translations;
  const anchor = html`<a href="./docs/teaching/translating.html" hreflang="en">${link}</a>`;
  return html`<p class="muted">${withMarkup(text, { link: anchor })}</p>`;
}

/**
 * @param {HTMLElement} host
 * @param {string} current the tag of the page's language
 */
export function openLanguages(host, current) {
  const body = openDialog(host, helpTexts(current).language, 'language');
  const choose = (/** @type {string} */ tag) => {
    rememberLanguage(tag);
    // The URL wins over the choice, and also works without storage. A reload keeps the run.
    replaceOptions({ lang: tag });
    if (tag === current) closeDialog(body);
    else location.reload();
  };
  const choice = (/** @type {string} */ tag) =>
    html`<button
      type="button"
      lang=${tag}
      class=${tag === current ? 'primary' : ''}
      aria-current=${tag === current}
      @click=${() => choose(tag)}
    >
      ${languageName(tag)}
    </button>`;
  render(
    html`<div class="row">${LANGUAGES.map(choice)}</div>
      ${translationNote(current)}`,
    body,
  );
  /** @type {HTMLElement | null} */ (body.querySelector('.primary'))?.focus();
}
