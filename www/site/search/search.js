// The search field in the site's header; see tools/shared/search-field.mjs. It is hidden until this script runs, which
// it does not in a page that was opened from a folder.

import { readPreference } from '../../core/widgets/preferences.js';
import { ResultList } from './result-list.js';

/** @typedef {import('./engine.js').Search} Search */

const box = /** @type {HTMLElement} */ (document.querySelector('.site-search'));
const field = /** @type {HTMLInputElement} */ (box.querySelector('input'));
const status = /** @type {HTMLElement} */ (box.querySelector('[aria-live]'));
const listBox = /** @type {HTMLElement} */ (box.querySelector('[role=listbox]'));
/**
 * The build has left the placeholders in the two messages that have one.
 *
 * @typedef {Omit<ReturnType<typeof import('./texts.js').searchTexts>['field'], 'found' | 'notFound'>
 *   & { found: string, notFound: string }} FieldTexts
 */

/** @type {{ texts: FieldTexts, favored?: import('./engine.js').Kind }} */
const { texts, favored } = JSON.parse(box.dataset.settings ?? '');
const list = new ResultList(listBox, field, texts.kinds);

/** @type {Promise<Search> | undefined} */
let loading;
/** Where the focus was when the reader pressed `/`. @type {Element | null} */
let opener = null;

/** @param {string} name */
const fetchIndex = async (name) => (await fetch(new URL(`${name}.json`, import.meta.url))).json();

/** Most readers never search, so the library and the index load only now. */
async function load() {
  const [{ createSearch }, own, docs] = await Promise.all([
    import('./engine.js'),
    fetchIndex(document.documentElement.lang),
    fetchIndex('docs'),
  ]);
  return createSearch([...own.entries, ...docs], own.grammar);
}

/** @returns {Promise<Search | undefined>} nothing after a failure; the next call tries again */
const loadSearch = () => (loading ??= load()).catch(() => (loading = undefined));

/**
 * @param {string} query
 * @param {unknown[] | undefined} results
 */
function describe(query, results) {
  if (!results) return texts.notLoaded;
  if (results.length === 0) return texts.notFound.replace('{query}', () => query);
  return results.length === 1 ? texts.foundOne : texts.found.replace('{count}', String(results.length));
}

const isOpen = () => box.classList.contains('is-open');

async function showResults() {
  const query = field.value.trim();
  box.classList.add('is-open');
  if (!list.isOpen) status.textContent = query ? texts.searching : texts.scope;
  const search = await loadSearch();
  const isOutdated = query !== field.value.trim() || !isOpen();
  if (isOutdated) return;
  const results = search?.(query, favored);
  list.show(results ?? []);
  status.textContent = query ? describe(query, results) : texts.scope;
}

function close() {
  box.classList.remove('is-open');
  list.show([]);
  status.textContent = '';
  opener = null;
}

/** Empties the field, and gives the focus back. */
function cancel() {
  const previous = opener;
  field.value = '';
  field.dispatchEvent(new Event('input'));
  close();
  if (!(previous instanceof HTMLElement)) return;
  field.blur();
  previous.focus({ preventScroll: true });
}

/** @param {KeyboardEvent} event */
async function onFieldKey(event) {
  if (event.isComposing) return;
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault();
    if (list.isOpen) list.move(event.key === 'ArrowDown' ? 1 : -1);
    else await showResults();
  } else if (event.key === 'Escape') {
    // The page would also close what it has open, such as the meaning of a term.
    event.stopPropagation();
    cancel();
  } else if (event.key === 'Enter') {
    // A fast typist is here before the index has loaded.
    if (!list.isOpen) await showResults();
    list.openSelected();
  }
}

/** @param {KeyboardEvent} event */
function onPageKey(event) {
  if (event.key !== '/' || event.metaKey || readPreference('keys') === 'off') return;
  // Windows reports AltGr, with which some keyboards type the slash, as Ctrl and Alt.
  if (event.ctrlKey && !event.altKey) return;
  const [target] = event.composedPath();
  const isTyping =
    target instanceof Element && target.matches('input:not([type=range], [type=radio], [type=checkbox]), textarea');
  if (isTyping) return;
  event.preventDefault();
  opener = target instanceof Element ? target : null;
  // The open field floats above the page, so the reader keeps their place in the text.
  box.classList.add('is-open');
  field.focus({ preventScroll: true });
  field.select();
}

/**
 * The field's own `blur` is no reason to close: a phone sends it when the reader hides the keyboard to see more.
 *
 * @param {Event} event
 */
function closeIfOutside(event) {
  if (isOpen() && !event.composedPath().includes(box)) close();
}

/** @param {MouseEvent} event */
function closeIfOnThisPage({ target }) {
  const link = /** @type {Element} */ (target).closest('a');
  if (link?.pathname !== location.pathname) return;
  field.blur();
  // A link that has left the document would not be followed.
  setTimeout(close);
}

for (const type of ['focus', 'click', 'input']) field.addEventListener(type, showResults);
field.addEventListener('keydown', onFieldKey);
listBox.addEventListener('click', closeIfOnThisPage);
// Otherwise the scroll bar would take the focus from the field.
listBox.addEventListener('mousedown', (event) => event.preventDefault());
box.querySelector('button')?.addEventListener('click', cancel);
addEventListener('keydown', onPageKey);
addEventListener('pointerdown', closeIfOutside);
addEventListener('focusin', closeIfOutside);

box.hidden = false;
// The page Stories takes a query from its address.
if (field.value) {
  field.focus({ preventScroll: true });
  showResults();
}
