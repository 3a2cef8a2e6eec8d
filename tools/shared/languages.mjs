// The translations are the directories of www/locales/. Node reads them here, as `#languages` (see package.json). A
// browser cannot, so for the page that name leads to a list that tools/bundle/language-files.mjs writes.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isHidden } from './source-files.mjs';

export const LOCALES = join(import.meta.dirname, '../../www/locales');

export const TRANSLATIONS = readdirSync(LOCALES, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !isHidden(entry.name))
  .map(({ name }) => name)
  .sort();
export const LANGUAGES = ['en', ...TRANSLATIONS];

/**
 * The translation that a built file belongs to, if any. Its tag is the name of a directory, as in `learn/de/`, or the
 * end of the file's name, as in `front-de.json` and `chunks/lab.de-HASH.js`.
 *
 * @param {string} name relative to the built site
 */
export const translationOf = (name) =>
  TRANSLATIONS.find((tag) => new RegExp(`[/-]${tag}(/|\\.js(on)?$)|\\.${tag}-\\w+\\.js$`).test(name));
