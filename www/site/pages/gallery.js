// The script of the page Stories; see tools/site/gallery-page.mjs. It runs before www/site/search/search.js, which then
// shows the results for the query in the address.

import { AutosaveStore } from '../../core/session/autosave-store.js';

const field = /** @type {HTMLInputElement} */ (document.querySelector('.site-search input'));
const resume = /** @type {HTMLElement} */ (document.querySelector('.resume'));
const folds = [.../** @type {NodeListOf<HTMLDetailsElement>} */ (document.querySelectorAll('.gallery details'))];
const unnarrated = /** @type {HTMLDetailsElement} */ (document.querySelector('#unnarrated'));

/** Keeps the query and the unfolded lists in the entry of the history. */
function remember() {
  const url = new URL(location.href);
  if (field.value) url.searchParams.set('q', field.value);
  else url.searchParams.delete('q');
  history.replaceState({ unfolded: folds.map(({ open }) => open) }, '', url);
}

/** Browsers scroll to a folded list that a link names, but don't unfold it. */
function unfoldTarget() {
  if (location.hash !== '#unnarrated') return;
  unnarrated.open = true;
  // While the list was folded, the page was too short to bring it to the top.
  unnarrated.scrollIntoView();
}

field.addEventListener('input', remember);
addEventListener('hashchange', unfoldTarget);
// A page that comes back from the browser's cache may have a run to offer by now.
addEventListener('pageshow', () => (resume.hidden = new AutosaveStore().list().length === 0));

folds.forEach((fold, at) => {
  fold.open ||= Boolean(history.state?.unfolded?.[at]);
  fold.addEventListener('toggle', remember);
});
// After Back or a reload, the page stays as the reader left it.
if (!history.state) unfoldTarget();
field.value = new URLSearchParams(location.search).get('q') ?? '';
