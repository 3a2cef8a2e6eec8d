// The header of every page of the site, as HTML. It needs no script; www/core/styles/header.css has its styles.
//
// Its first link skips it, so each page needs a `<main id="content">`.
import { pageTexts } from '../../www/core/texts/page.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { TRANSLATIONS } from './languages.mjs';

/** @typedef {'home' | 'learn' | 'stories' | 'teach' | 'lab' | 'break' | 'docs'} Place */

const LOGO = `<svg viewBox="0 0 16 16" aria-hidden="true"><circle cx="8" cy="3.4" r="2.8"/><circle cx="3" cy="12" r="2.8"/><circle cx="13" cy="12" r="2.8"/></svg>`;
const MENU = '<svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 7H20M4 12H20M4 17H20"/></svg>';

/**
 * The address of each place, from the root of the site.
 *
 * @param {string} tag of a language
 * @returns {Record<Place, string>}
 */
export function placesIn(tag) {
  const [folder, option] = tag === 'en' ? ['', ''] : [`${tag}/`, `lang=${tag}`];
  const page = (query = '') => [query, option].filter(Boolean).join('&amp;').replace(/^./, '?$&');
  return {
    home: page(),
    learn: `learn/${folder}`,
    stories: `stories/${folder}`,
    teach: `teach/${folder}`,
    lab: page('view=lab'),
    break: page('view=break'),
    docs: 'docs/',
  };
}

/**
 * @typedef {object} Page
 * @property {string} root the way from the page to the root of the site, such as `./` or `../../`
 * @property {string} [tag] of its language
 * @property {Place} [place] that it belongs to
 * @property {string} [content] HTML that follows the name of the site
 */

/** @param {Page} page */
function headerParts({ root, tag = 'en', place, content = '' }) {
  const { site: words } = pageTexts(tag);
  const { home, ...places } = placesIn(tag);
  const links = Object.entries(places)
    .map(([name, href]) => {
      const current = name === place ? ' aria-current="page"' : '';
      return `<a href="${root}${href}" data-place="${name}"${current}>${words[/** @type {keyof typeof places} */ (name)]}</a>`;
    })
    .join('');
  const nav = `<nav aria-label="${escapeXml(words.places)}">${links}</nav>`;
  return [
    `<a class="skip" href="#content">${words.skip}</a>`,
    `<a class="brand" href="${root}${home}" aria-label="Raft Playground">${LOGO}<span>Raft Playground</span></a>${content}`,
    // Without a script, only a second list can be always open on a wide screen and fold on a narrow one.
    `${nav}<details><summary aria-label="${escapeXml(words.menu)}">${MENU}</summary>${nav}</details>`,
  ].join('');
}

/** @param {Page} page */
export const siteHeader = (page) =>
  `<header class="site-header" lang="${page.tag ?? 'en'}">${headerParts(page)}</header>`;

/**
 * For a page that is built only in English. www/core/widgets/translate-header.js shows the one that the reader needs.
 *
 * @param {Page} page
 */
export const headerTranslations = ({ root, place }) =>
  TRANSLATIONS.map((tag) => `<template data-header="${tag}">${headerParts({ root, tag, place })}</template>`).join('');
