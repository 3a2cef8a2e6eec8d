// index.html is English, so that no visitor downloads another's language. The reader of a translation fetches the few
// parts that show before the modules have loaded; tools/bundle/first-screen.mjs writes them.
//
// first-paint.js and main.js each have a copy of this module, so they share only attributes of the root element.

import { reportMissingTranslation } from '../../core/texts/catalogs.js';

const root = document.documentElement;
const TRANSLATED = 'first-screen-translated';

/** @type {(target: EventTarget, type: string) => Promise<unknown>} */
const nextEvent = (target, type) => new Promise((done) => target.addEventListener(type, done, { once: true }));

export async function translateFirstScreen() {
  if (root.lang === 'en') return;
  root.toggleAttribute('data-translating', true);
  try {
    const response = await fetch(`./first-screen-${root.lang}.json`);
    /** @type {Record<string, string>} HTML by the selector of what it replaces */
    const parts = await response.json();
    if (document.readyState === 'loading') await nextEvent(document, 'readystatechange');
    for (const [selector, html] of Object.entries(parts)) {
      const english = document.querySelector(selector);
      if (english) english.outerHTML = html;
    }
  } catch {
    // Without a network, a remembered language may never have been stored. The page must still open, to offer another.
    root.lang = 'en';
    root.toggleAttribute('data-untranslated', true);
  }
  root.toggleAttribute('data-translating', false);
  root.dispatchEvent(new Event(TRANSLATED));
}

export async function waitForFirstScreen() {
  if (root.hasAttribute('data-translating')) await nextEvent(root, TRANSLATED);
  if (root.hasAttribute('data-untranslated')) reportMissingTranslation();
}
