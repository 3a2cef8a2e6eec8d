// The controls of a search: its method, its button, and its options.

import { html } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { boundsForm } from './explore-bounds.js';
import { factList } from './facts.js';
import { searchFigures } from './search-progress.js';
import { MAX_SEED } from './search.js';

/** @typedef {import('./search.js').Search} Search */

export const METHODS = {
  fuzz: 'Random faults',
  explore: 'Explore a new cluster',
  here: 'Explore from here',
};

/** @param {Event} event */
const valueOf = ({ currentTarget }) => /** @type {HTMLInputElement | HTMLSelectElement} */ (currentTarget).value;

/**
 * @template {string} Name
 * @param {Record<Name, string>} labels
 * @param {Name} chosen
 * @param {(name: Name) => void} choose
 */
export const methodSelect = (labels, chosen, choose) =>
  html`<select
    aria-label="How to search"
    @change=${(/** @type {Event} */ event) => choose(/** @type {Name} */ (valueOf(event)))}
  >
    ${Object.entries(labels).map(
      ([name, label]) => html`<option value=${name} .selected=${live(name === chosen)}>${label}</option>`,
    )}
  </select>`;

/**
 * @param {Search} search
 * @param {(startSearch: () => void) => void} onSearch must call `startSearch`, after which a run may be found
 */
export function searchButton(search, onSearch) {
  // An exploration would find the same run again.
  const canFindAnother = search.found && search.subject?.method === 'fuzz';
  const startLabel = canFindAnother ? 'Find another run' : 'Search';
  const label = search.isRunning ? 'Stop' : startLabel;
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
          stepWarning: search.stepWarning,
          onChange: (name, value) => search.chooseBound(name, value),
        });
  return html`${factList(searchFigures(search))}${form}`;
}

/** @param {Search} search */
function seedField(search) {
  const change = (/** @type {Event} */ event) => search.chooseSeed(valueOf(event));
  return html`<div class="bound">
    <label
      >First run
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
    <span class="muted">Each run has its own random faults, and the same number gives the same run.</span>
  </div>`;
}
