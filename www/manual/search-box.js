// The field above the sidebar. While it has a query, the results stand in the place of the list of pages.

import { readPreference } from '../ui/preferences.js';

/** @typedef {import('./search.js').Result} Result */

/** @type {Promise<(query: string) => Result[]> | undefined} */
let loading;

/** Most readers never search, so the library and the text of all pages load only now. */
async function load() {
  const [{ createSearch }, response] = await Promise.all([
    import('./search.js'),
    fetch(new URL('sections.json', import.meta.url)),
  ]);
  return createSearch(await response.json());
}

/** @returns {Promise<((query: string) => Result[]) | undefined>} nothing after a failure; the next call tries again */
const loadSearch = () => (loading ??= load()).catch(() => (loading = undefined));

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {(Node | string)[]} children
 */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** @param {Result} result */
function itemOf({ href, page, heading, passage }) {
  const pieces = passage.map(({ text, isMatch }) => (isMatch ? element('mark', text) : text));
  const link = element('a', element('b', heading), element('span', ...pieces));
  if (page !== heading) link.prepend(element('small', page));
  link.href = new URL(href, import.meta.url).href;
  return element('li', link);
}

/**
 * @param {string} query
 * @param {Result[] | undefined} results
 */
function describe(query, results) {
  if (!results) return 'The search could not be loaded. Reload the page.';
  if (results.length === 0) return `Nothing found for “${query}”. Try fewer or other words.`;
  return results.length === 1 ? '1 result' : `${results.length} results`;
}

/** @param {HTMLElement} sidebar */
export function connectSearch(sidebar) {
  const field = /** @type {HTMLInputElement} */ (sidebar.querySelector('input'));
  const [status, list, contents] = ['[role=status]', '.results', '.contents'].map(
    (selector) => /** @type {HTMLElement} */ (sidebar.querySelector(selector)),
  );

  async function update() {
    const query = field.value.trim();
    contents.hidden = query !== '';
    status.textContent = query && 'Searching…';
    const results = query ? (await loadSearch())?.(query) : [];
    if (query !== field.value.trim()) return;
    status.textContent = query && describe(query, results);
    list.replaceChildren(...(results ?? []).map(itemOf));
  }

  /** @param {KeyboardEvent} event */
  async function onKey(event) {
    const stops = [field, ...list.querySelectorAll('a')];
    const at = stops.findIndex((stop) => stop === event.target);
    if (at < 0 || event.isComposing) return;
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    } else if (event.key === 'Escape') {
      field.value = '';
      field.focus();
      await update();
    } else if (event.key === 'Enter' && at === 0) {
      // A fast typist is here before the search has loaded.
      await update();
      list.querySelector('a')?.click();
    }
  }

  field.disabled = false;
  field.addEventListener('focus', loadSearch);
  field.addEventListener('input', update);
  sidebar.addEventListener('keydown', onKey);
  // After Back, the browser puts the query into the field again, but sends no event for it.
  addEventListener('pageshow', () => setTimeout(update));
  addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.target === field || event.metaKey || readPreference('keys') === 'off') return;
    event.preventDefault();
    field.focus();
    field.select();
  });
}
