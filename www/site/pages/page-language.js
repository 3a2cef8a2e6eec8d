// Gives a static page the reader's language. Lessons, Stories and Teach exist once for each language, as `learn/x.html`
// and `learn/de/x.html`. The other pages are English, and translate only their header.

import { withOptions, withoutMarks } from '../../core/widgets/address.js';
import { keepLanguageInLinks } from '../../core/widgets/language-links.js';
import { readerLanguage } from '../../core/widgets/reader-language.js';
import { translateHeader } from '../../core/widgets/translate-header.js';

const root = document.documentElement;

/**
 * The URL of this page in another language.
 *
 * @param {string} tag
 */
function urlIn(tag) {
  const { pathname, search, hash } = new URL(withoutMarks(location.href));
  const toEnglish = root.lang === 'en' ? './' : '../';
  const folder = tag === 'en' ? toEnglish : `${toEnglish}${tag}/`;
  const file = pathname.slice(pathname.lastIndexOf('/') + 1);
  const url = new URL(folder + file + search + hash, location.href);
  // The path of an English page names no language, so only the query keeps it from following the browser.
  return withOptions(url, { lang: tag === 'en' ? tag : undefined });
}

function startTranslatedPage() {
  const tag = readerLanguage(root.lang === 'en' ? undefined : root.lang);
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  // After a choice, Back would otherwise lead to the page that the reader has just left, and seem to do nothing.
  const hasComeBack = navigation?.type === 'back_forward';
  if (tag !== root.lang && !hasComeBack) location.replace(urlIn(tag));
  keepLanguageInLinks();
}

function startEnglishPage() {
  keepLanguageInLinks(readerLanguage);
  document.addEventListener('readystatechange', () => translateHeader(readerLanguage()), { once: true });
}

export function applyLanguage() {
  if (root.hasAttribute('data-translated')) startTranslatedPage();
  else startEnglishPage();
}
