// The languages are the folders of www/core/texts/. Node reads them here, as `#languages` (see package.json). A browser
// cannot, so for the page that name leads to a list that tools/bundle/language-files.mjs writes.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isHidden } from './source-files.mjs';

export const LOCALES = join(import.meta.dirname, '../../www/locales');

/**
 * @param {string} texts a folder of www/ with a folder for each language
 * @returns {string[]} their tags, English first
 */
function languagesIn(texts) {
  const entries = readdirSync(new URL(`../../www/${texts}/`, import.meta.url), { withFileTypes: true });
  const tags = entries.filter((entry) => entry.isDirectory() && !isHidden(entry.name)).map(({ name }) => name);
  return ['en', ...tags.filter((tag) => tag !== 'en').sort()];
}

export const LANGUAGES = languagesIn('core/texts');
export const TRANSLATIONS = LANGUAGES.slice(1);
/** A language can have the stage without the course. */
export const COURSE_LANGUAGES = languagesIn('teaching/course/texts');
