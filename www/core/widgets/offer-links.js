// Links to the next story or to a lesson. tools/site/offers.mjs chooses and words them when the site is built.

import { html } from 'lit-html';
import { withOptions } from './address.js';
import { loadLateStyles } from './styles.js';

/**
 * @typedef {object} Offer
 * @property {string} label what it is: `Next story`
 * @property {string} title
 * @property {string} lang of the title
 * @property {string} href from the root of the site
 */

/**
 * @typedef {object} Catalog all offers in one language
 * @property {string} label names them for screen readers
 * @property {Offer} firstLesson for the challenge of the front page
 * @property {{ name: string, title: string, offers: Offer[] }[]} stories with their English titles
 */

/** @returns {Promise<Catalog>} */
export async function loadCatalog() {
  const address = new URL(`./offers-${document.documentElement.lang}.json`, import.meta.url);
  const [response] = await Promise.all([fetch(address), loadLateStyles()]);
  return response.json();
}

/**
 * A link to this page keeps the language and the theme that the address has chosen.
 *
 * @param {Offer} offer
 */
function addressOf({ href }) {
  if (!href.startsWith('?')) return href;
  const query = new URLSearchParams(location.search);
  const appearance = { lang: query.get('lang') ?? undefined, theme: query.get('theme') ?? undefined };
  const { search, hash } = withOptions(new URL(href, location.href), appearance);
  return search + hash;
}

/** @param {Offer} offer */
export const offerLink = (offer) =>
  html`<a href=${addressOf(offer)}><small>${offer.label}</small> <b lang=${offer.lang}>${offer.title}</b></a>`;
