// The script of the page Stories; see tools/site/gallery-page.mjs. The page contains every result, so the search loads
// nothing, and after Back the results are there when the browser scrolls to the old place.

import { AutosaveStore } from '../app/autosave-store.js';
import { searchScenarios } from '../model/scenario-search.js';

/**
 * @param {string} selector
 * @param {ParentNode} [parent]
 */
const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector));

const field = /** @type {HTMLInputElement} */ (find('[type="search"]'));
const results = find('.results');
const status = find('main [role="status"]');
const folds = [...find('.themes').querySelectorAll('details')];

const stories = [...results.querySelectorAll('li')].map((item) => {
  const [title, theme, story] = ['a', 'small', 'p'].map((tag) => find(tag, item).textContent ?? '');
  const { keywords = '', protocol = '' } = item.dataset;
  return { item, title, theme, story, keywords, protocol };
});

function showResults() {
  const isSearch = field.value.trim() !== '';
  const found = isSearch ? searchScenarios(stories, field.value) : [];
  results.replaceChildren(...found.map(({ item }) => item));
  results.hidden = !isSearch;
  find('.gallery').hidden = isSearch;
  const answer = found.length > 0 ? status.dataset.found : status.dataset.notFound;
  status.textContent = isSearch ? (answer ?? '').replace('#', String(found.length)) : '';
}

/** Keeps the query and the unfolded themes in the entry of the history. */
function remember() {
  const url = new URL(location.href);
  if (field.value) url.searchParams.set('q', field.value);
  else url.searchParams.delete('q');
  history.replaceState({ unfolded: folds.map(({ open }) => open) }, '', url);
}

field.addEventListener('input', () => {
  showResults();
  remember();
});
field.form?.addEventListener('submit', (event) => {
  event.preventDefault();
  results.querySelector('a')?.click();
});
document.addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.target === field || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  field.focus();
  field.select();
});
// A page that comes back from the browser's cache may have a run to offer by now.
addEventListener('pageshow', () => (find('.resume').hidden = new AutosaveStore().list().length === 0));

folds.forEach((fold, at) => {
  fold.open ||= Boolean(history.state?.unfolded?.[at]);
  fold.addEventListener('toggle', remember);
});
// The reader may have typed before this script came.
field.value ||= new URLSearchParams(location.search).get('q') ?? '';
showResults();
