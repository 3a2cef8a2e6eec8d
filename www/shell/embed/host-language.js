import { chooseLanguage } from '../../core/texts/choose-language.js';
import { ancestorsOf } from './ancestors.js';

/**
 * The figure's language: that of the text around it if there is a translation, or else English.
 *
 * @param {Element} element
 */
export function languageTag(element) {
  const nearest = [element, ...ancestorsOf(element)].find((each) => each.hasAttribute('lang'));
  return chooseLanguage([nearest?.getAttribute('lang') ?? 'en']);
}
