// The language of the projector and of the presenter's pages, which is chosen once.

import { ENGLISH, loadLanguage } from '../../core/texts/languages.js';
import { keepLanguageInLinks } from '../../core/widgets/language-links.js';
import { showLoadError } from '../../core/widgets/load-errors.js';
import { readerLanguage } from '../../core/widgets/reader-language.js';

/** Loads the reader's language, and gives it to the page and its links. */
export async function loadPageLanguage() {
  const language = (await loadLanguage(readerLanguage()).catch(() => showLoadError('translation'))) ?? ENGLISH;
  document.documentElement.lang = language.tag;
  keepLanguageInLinks();
  return language;
}
