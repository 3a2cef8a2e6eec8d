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
export const COURSE_LANGUAGES = ['en', 'de'];
