// The search field in the header of a static page. www/site/search/ has its script and its styles.
import { searchTexts } from '../../www/site/search/texts.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';

/** @typedef {Parameters<typeof import('./site-page.mjs').sitePage>[0]} Page */

const LENS =
  '<svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="11" cy="11" r="6.5"/><path d="M16 16L21 21"/></svg>';
const CROSS = '<svg viewBox="0 0 24 24" aria-hidden="true"><path d="M7 7L17 17M17 7L7 17"/></svg>';
/**
 * The kind of result that ranks higher in each part of the site.
 *
 * @type {Record<string, import('../../www/site/search/engine.js').Kind>}
 */
const FAVORED = { learn: 'lesson', stories: 'story', docs: 'docs' };

/**
 * @param {Page} page
 * @returns {Page}
 */
export function withSearch(page) {
  const { tag = 'en', place = '', styles = [], scripts = [] } = page;
  const { field } = searchTexts(tag);
  const texts = { ...field, found: field.found({ count: '{count}' }), notFound: field.notFound({ query: '{query}' }) };
  const settings = escapeXml(JSON.stringify({ texts, favored: FAVORED[place] }));
  const inHeader = [
    `<div class="site-search" role="search" data-settings="${settings}" hidden><div class="search-panel"><div class="search-field">${LENS}`,
    `<input type="search" role="combobox" aria-label="${escapeXml(texts.search)}" placeholder="${escapeXml(texts.search)}" aria-keyshortcuts="/"`,
    ' aria-autocomplete="list" aria-expanded="false" aria-controls="search-results" autocomplete="off" autocapitalize="none" spellcheck="false" />',
    `<kbd aria-hidden="true">/</kbd><button type="button" tabindex="-1" aria-label="${escapeXml(texts.close)}">${CROSS}</button></div>`,
    `<p aria-live="polite"></p><div id="search-results" role="listbox" aria-label="${escapeXml(texts.results)}" tabindex="-1" hidden></div></div></div>`,
  ].join('');
  return { ...page, inHeader, styles: [...styles, 'search/search.css'], scripts: [...scripts, 'search/search.js'] };
}
