// The language of the projector and of the presenter's pages, which is chosen once.

import { chooseLanguage } from '../../core/texts/choose-language.js';
import { ENGLISH, loadLanguage } from '../../core/texts/languages.js';
import { showLoadError } from '../../core/widgets/load-errors.js';

/** Loads what the address or else the browser asks for, and marks the page with it. */
export async function loadPageLanguage() {
  const tag = chooseLanguage([new URLSearchParams(location.search).get('lang') ?? '', ...navigator.languages]);
  const language = (await loadLanguage(tag).catch(() => showLoadError('translation'))) ?? ENGLISH;
  document.documentElement.lang = language.tag;
  return language;
}
