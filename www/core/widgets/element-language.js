import { chooseLanguage } from '../texts/choose-language.js';

/**
 * The language in which to add something to an element. Figures in one document can differ in it.
 *
 * @param {Element} element
 * @returns {string} its tag
 */
export function languageAt(element) {
  const marked = element.closest('[lang]');
  if (marked) return chooseLanguage([marked.getAttribute('lang') ?? '']);
  const { host } = /** @type {Partial<ShadowRoot>} */ (element.getRootNode());
  return host ? languageAt(host) : 'en';
}
