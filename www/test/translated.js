// A change of the English must never fail a test for lack of a translation. So a test that relies on the wording of a
// translation, or on its completeness, names the catalogs that it needs, and rests until translators have caught up.

import { findCatalogModules, readMessages } from '../../tools/translations/catalog-modules.mjs';
import { readTemplate } from '../../tools/translations/templates.mjs';
import { readTranslations } from '../../tools/translations/translations.mjs';

/** The catalogs that word what happens in a live cluster. */
export const CAPTIONS = ['narration', 'events', 'names', 'protocol-words', 'violations'];
/** Those that word claims, as in the reasons of a quiz. */
export const CLAIMS = [...CAPTIONS, 'claims'];
/** Those that word whole answers of "Why?". */
export const ANSWERS = [...CLAIMS, 'experiments', 'bugs', 'why', 'stage'];

const declared = new Map();
for (const [catalog, path] of findCatalogModules()) declared.set(catalog, await readMessages(catalog, path));

const completeness = new Map();

function isComplete(tag, catalog) {
  return completeness.getOrInsertComputed(`${tag}/${catalog}`, () => {
    const messages = declared.get(catalog) ?? readTemplate(catalog);
    return tag === 'en' || readTranslations(tag, catalog, messages).length === messages.length;
  });
}

/** Why a test that needs these catalogs in this language can't run, or undefined if it can. */
export function reasonToSkip(tag, ...catalogs) {
  const files = catalogs.filter((catalog) => !isComplete(tag, catalog)).map((catalog) => `${tag}/${catalog}.po`);
  return files.length > 0 ? `messages are missing or stale in ${files.join(', ')}` : undefined;
}

/** Whether none of these catalogs has a missing or stale message in this language. */
export const isTranslated = (tag, ...catalogs) => reasonToSkip(tag, ...catalogs) === undefined;

/** The options of a unit test that is only about a translation. */
export const needs = (tag, ...catalogs) => ({ skip: reasonToSkip(tag, ...catalogs) });
