// Loads the translations of catalogs in the browser. messages.d.ts says how to declare one.
//
// English is part of the script that uses it, whereas a translation loads only for a reader of that language. Drawing
// cannot wait, so whoever loads a script later also waits for its translations, with `withTexts`.

import { openMessages } from './compiled-messages.js';

/** @import { CompiledMessages, Table } from './compiled-messages.js' */

/** The translations that this page shows. Its figures can differ in their language. @type {Set<string>} */
const tagsInUse = new Set();
/** One for each catalog whose script has loaded. @type {((tag: string) => Promise<void>)[]} */
const loaders = [];
let hasMissingTranslation = false;
/** @type {Set<() => void>} */
const missingTranslationListeners = new Set();

/**
 * @param {() => void} listener called if a translation fails to load, and at once if that has happened
 * @returns {() => void} removes the listener
 */
export function onMissingTranslation(listener) {
  if (hasMissingTranslation) listener();
  missingTranslationListeners.add(listener);
  return () => missingTranslationListeners.delete(listener);
}

export function reportMissingTranslation() {
  hasMissingTranslation = true;
  for (const listener of missingTranslationListeners) listener();
}

/**
 * The build calls this in place of `defineMessages` and `defineExtracted`.
 *
 * @param {CompiledMessages} compiledEnglish
 * @param {Record<string, (() => Promise<{ default: CompiledMessages }>) | undefined>} importers by language tag
 * @returns {(tag: string) => Table}
 */
export function registerCatalog(compiledEnglish, importers) {
  const english = openMessages(compiledEnglish, 'en');
  /** @type {Map<string, Table>} */
  const translations = new Map();

  loaders.push(async (tag) => {
    if (translations.has(tag)) return;
    try {
      const translation = await importers[tag]?.();
      if (translation) translations.set(tag, openMessages(translation.default, tag, english));
    } catch {
      // Everything still works in English.
      reportMissingTranslation();
    }
  });
  return (tag) => translations.get(tag) ?? english;
}

/**
 * Waits for the translations of all scripts that have loaded. Write `.then(withTexts)` after an `import()`.
 *
 * @template T
 * @param {T} result
 */
export async function withTexts(result) {
  await Promise.all([...tagsInUse].flatMap((tag) => loaders.map((load) => load(tag))));
  return result;
}

/**
 * From now on, catalogs load this translation, too.
 *
 * @param {string} tag one of `LANGUAGES`
 */
export function useTranslation(tag) {
  tagsInUse.add(tag);
  return withTexts(undefined);
}
