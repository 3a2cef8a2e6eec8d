// The dialog "Keys and legend": the few keys that everybody needs, and the others folded away.

import { html, render } from 'lit-html';
import { localKey } from '../../../core/model/names.js';
import { withTexts } from '../../../core/texts/catalogs.js';
import { withMarkup } from '../../../core/texts/with-markup.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { keyLabels } from '../../../core/widgets/keys.js';
import { readPreference, savePreference } from '../../../core/widgets/preferences.js';
import { loadLabStyles } from '../../../core/widgets/styles.js';
import { translationNote } from './language.js';
import { helpTexts } from './texts/help.js';

const FOLDED_GROUPS = /** @type {const} */ (['cluster', 'lab', 'presenting']);

/**
 * @param {Record<string, string>} descriptions by command
 * @param {string} tag of a language
 */
const keyList = (descriptions, tag) =>
  html`<dl class="key-list">
    ${Object.entries(descriptions).map(
      ([command, description]) =>
        html`<div>
          <dt>${keyLabels(command).map((label) => html`<kbd>${localKey(label, tag)}</kbd> `)}</dt>
          <dd>${description}</dd>
        </div>`,
    )}
  </dl>`;

/** @type {(words: ReturnType<typeof helpTexts>['manual'], href: string) => unknown} */
const withLink = ({ text, link }, href) => withMarkup(text, { link: html`<a href=${href}>${link}</a>` });

/**
 * @param {HTMLElement} host
 * @param {import('../../../core/session/app.js').App} app
 */
export function openHelp(host, app) {
  const { language } = app;
  const texts = helpTexts(language.tag);
  const body = openDialog(host, texts.title, 'help');
  const usesCharacters = readPreference('keys') !== 'off';
  const toggle = (/** @type {Event} */ event) => {
    const { checked } = /** @type {HTMLInputElement} */ (event.currentTarget);
    savePreference('keys', checked ? undefined : 'off');
  };
  const loadLegend = async () => {
    const [{ drawLegend }] = await Promise.all([
      import('../../../views/lab/panels/legend.js').then(withTexts),
      loadLabStyles(),
    ]);
    drawLegend(/** @type {HTMLElement} */ (body.querySelector('.legend-host')), app);
  };
  render(
    html`<p>${texts.introduction}</p>
      ${keyList(texts.keys.basics, language.tag)}
      ${FOLDED_GROUPS.map(
        (group) =>
          html`<details>
            <summary>${texts.groups[group]}</summary>
            ${keyList(texts.keys[group], language.tag)}
          </details>`,
      )}
      <details @toggle=${() => app.load(loadLegend)}>
        <summary>${texts.legend}</summary>
        <div class="legend-host"></div>
        <p>${withLink(texts.manual, './docs/page/stage.html#legend')}</p>
      </details>
      <label><input type="checkbox" .checked=${usesCharacters} @change=${toggle} /> ${texts.shortcuts}</label>
      <p class="muted">${texts.shortcutsNote}</p>
      ${translationNote(language.tag)}
      <p>${withLink(texts.licenses, './LICENSES.txt')}</p>`,
    body,
  );
  // The key that opens the dialog also closes it.
  body.closest('dialog')?.addEventListener('keydown', ({ key }) => key === '?' && closeDialog(body));
}
