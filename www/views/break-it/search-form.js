// The controls of a search: its method, its button, and its options.

import { html } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { boundsForm } from './explore-bounds.js';
import { factList } from './facts.js';
import { searchFigures } from './search-progress.js';
import { MAX_SEED } from './search.js';
import { breakTexts } from './texts.js';

/** @typedef {import('./search.js').Search} Search */

/** @type {import('./search.js').Method[]} */
export const METHODS = ['fuzz', 'explore', 'here'];

/** @param {Event} event */
const valueOf = ({ currentTarget }) => /** @type {HTMLInputElement | HTMLSelectElement} */ (currentTarget).value;

/**
 * @template {import('./search.js').Method | 'hand'} Name
 * @param {Name[]} methods
 * @param {Name} chosen
 * @param {(name: Name) => void} choose
 * @param {string} tag of a language
 */
export const methodSelect = (methods, chosen, choose, tag) =>
  html`<select
    aria-label=${breakTexts(tag).search.method}
    @change=${(/** @type {Event} */ event) => choose(/** @type {Name} */ (valueOf(event)))}
  >
    ${methods.map(
      (name) =>
        html`<option value=${name} .selected=${live(name === chosen)}>${breakTexts(tag).methods[name]}</option>`,
    )}
  </select>`;

/**
 * @param {Search} search
 * @param {(startSearch: () => void) => void} onSearch must call `startSearch`, after which a run may be found
 */
export function searchButton(search, onSearch) {
  const texts = breakTexts(search.tag).search;
  // An exploration would find the same run again.
  const canFindAnother = search.found && search.subject?.method === 'fuzz';
  const startLabel = canFindAnother ? texts.another : texts.start;
  const label = search.isRunning ? texts.stop : startLabel;
  const startSearch = () => (canFindAnother ? search.skip() : search.start());
  const click = () => (search.isRunning ? search.stop() : onSearch(startSearch));
  return html`<button type="button" class="search-button" @click=${click}>${label}</button>`;
}

/**
 * @param {Search} search
 * @param {string} idPrefix
 */
export function searchOptions(search, idPrefix) {
  const { options, bounds, isRunning } = search;
  const form =
    search.method === 'fuzz'
      ? seedField(search)
      : boundsForm(options, {
          bounds,
          isDisabled: isRunning,
          idPrefix,
          tag: search.tag,
          stepWarning: search.stepWarning,
          onChange: (name, value) => search.chooseBound(name, value),
        });
  return html`${factList(searchFigures(search))}${form}`;
}

/** @param {Search} search */
function seedField(search) {
  const texts = breakTexts(search.tag).search;
  const change = (/** @type {Event} */ event) => search.chooseSeed(valueOf(event));
  return html`<div class="bound">
    <label
      >${texts.firstRun}
      <input
        type="number"
        name="first-seed"
        min="0"
        max=${MAX_SEED}
        step="1"
        .value=${search.seedText}
        ?disabled=${search.isRunning}
        @input=${change}
    /></label>
    <span class="muted">${texts.firstRunHelp}</span>
  </div>`;
}
