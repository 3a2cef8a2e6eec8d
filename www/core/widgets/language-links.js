// Keeps a visit in its language from page to page.
//
// A link gets `lang` if the next page would otherwise choose another language. Since that needs no storage, it also
// works in a new tab and where the browser remembers nothing, and each entry in the history keeps its own language.

import { LANGUAGES } from '#languages';
import { withOptions } from './address.js';
import { defaultLanguage, rememberLanguage } from './reader-language.js';

/** A link to the same page in another language is written in that language, unlike a link to the English manual. */
const LANGUAGE_LINK = '[hreflang][lang]';

/**
 * Whether a link loads a page of this site, and leaves the language to that page.
 *
 * @param {URL} url
 */
function leavesLanguageOpen({ origin, pathname, search, searchParams, hash }) {
  const isPage = origin === location.origin && /(\/|\.html)$/.test(pathname);
  const onlyScrolls = hash !== '' && pathname === location.pathname && search === location.search;
  const namesLanguage = searchParams.has('lang') || LANGUAGES.includes(pathname.split('/').at(-2) ?? '');
  return isPage && !onlyScrolls && !namesLanguage;
}

/**
 * Also remembers the language that the reader chooses with a link.
 *
 * @param {() => string} currentLanguage gives the tag of this visit
 */
export function keepLanguageInLinks(currentLanguage = () => document.documentElement.lang) {
  const prepareLink = (/** @type {Event} */ { type, target }) => {
    const link = target instanceof Element ? target.closest('a[href]') : null;
    if (!(link instanceof HTMLAnchorElement)) return;
    const isChoice = link.matches(LANGUAGE_LINK);
    const tag = isChoice ? link.hreflang : currentLanguage();
    if (isChoice && type === 'click') rememberLanguage(tag);
    if (tag !== defaultLanguage() && leavesLanguageOpen(new URL(link.href))) {
      link.href = withOptions(link.href, { lang: tag }).href;
    }
  };
  // The middle button, a long press and the context menu open a link without a click.
  for (const type of ['click', 'pointerdown', 'contextmenu']) {
    document.addEventListener(type, prepareLink, { capture: true });
  }
}
