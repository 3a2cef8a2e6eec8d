// What the page adds to the header of the site: the title of its run with Share, and which view is open.

import { pageTexts } from '../../core/texts/page.js';

const SITE = 'Raft Playground';
const root = document.documentElement;

export const findHeader = () => /** @type {HTMLElement} */ (document.querySelector('.site-header'));

/**
 * Shows a title in the header and in the browser's tab.
 *
 * @param {string} title of the run; empty on the front page, until the visitor has changed its run
 */
export function showTitle(title) {
  const header = findHeader();
  const query = new URLSearchParams(location.search);
  const place = currentPlace(query);
  const heading = /** @type {HTMLElement} */ (header.querySelector('h1'));
  if (heading.textContent !== title) heading.textContent = title;
  header.toggleAttribute('data-run', title !== '');
  for (const link of header.querySelectorAll('[data-place]')) {
    if (link.getAttribute('data-place') === place) link.setAttribute('aria-current', 'page');
    else link.removeAttribute('aria-current');
  }
  // The set drops a name that would appear twice, such as a run with the title of the site.
  const names = new Set([...tabNames(title, place, query), SITE]);
  document.title = [...names].filter(Boolean).join(' · ');
}

/**
 * The link in the header that stands for what is on screen. The front page has none.
 *
 * @param {URLSearchParams} query
 * @returns {'lab' | 'break' | 'teach' | 'stories' | undefined}
 */
function currentPlace(query) {
  const { view, frontPage: isFrontPage, lecture } = root.dataset;
  if (view === 'lab' || view === 'break') return view;
  if (lecture || query.has('record')) return 'teach';
  return isFrontPage ? undefined : 'stories';
}

/**
 * What the browser's tab shows before the name of the site.
 *
 * @param {string} title of the run
 * @param {ReturnType<typeof currentPlace>} place
 * @param {URLSearchParams} query
 */
function tabNames(title, place, query) {
  const texts = pageTexts(root.lang);
  // The recorder and the history checker cover the run, so they replace its title.
  if (query.has('record')) return [texts.record];
  if (query.has('check')) return [texts.check];
  if (place === 'lab' || place === 'break') return [title, texts.site[place]];
  return place ? [title] : [];
}
