// Creates or updates the PO files of a language, and reports what is missing or stale. `./build.sh translate` runs it.
//
//   node tools/translations/translate.mjs TAG [CATALOG...]
import { loadSimulation } from '../shared/simulation.mjs';
import { updateArchive } from './archive.mjs';
import { findCatalogModules, readMessages } from './catalog-modules.mjs';
import { mergeEntries } from './merge.mjs';
import { poName, readEntries, writeEntries } from './po-files.mjs';
import { EXTRACTED_CATALOGS, readTemplate, writeTemplates } from './templates.mjs';
import { isTranslated, readTranslations } from './translations.mjs';

/** @import { Entry, Message } from './po-files.mjs' */

/**
 * @param {string} tag
 * @param {string} catalog
 * @param {Message[]} messages
 */
function updateCatalog(tag, catalog, messages) {
  const { updated } = mergeEntries(messages, readEntries(tag, catalog));
  writeEntries(tag, catalog, updated);
  const stale = updated.filter(({ flags }) => flags.includes('fuzzy')).length;
  const translated = updated.filter(isTranslated).length;
  console.log(
    `${poName(tag, catalog)}: ${translated} translated, ${stale} stale, ${updated.length - translated - stale} missing`,
  );
  readTranslations(tag, catalog, messages);
}

const [tag, ...chosen] = process.argv.slice(2);
const modules = findCatalogModules();
const catalogs = chosen.length > 0 ? chosen : [...modules.keys(), ...EXTRACTED_CATALOGS].sort();
await writeTemplates(
  await loadSimulation('www/pkg/fast/fast_bg.wasm'),
  EXTRACTED_CATALOGS.filter((name) => [...catalogs, 'stories', 'generated'].includes(name)),
);
updateArchive(tag);
for (const catalog of catalogs) {
  const path = modules.get(catalog);
  updateCatalog(tag, catalog, path ? await readMessages(catalog, path) : readTemplate(catalog));
}
