// Creates or updates the PO files of a language, and reports what is missing or stale. `./build.sh translate` runs it.
//
//   node tools/translate.mjs TAG [CATALOG | lessons/NAME]...
import { mkdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { lessonStatuses, startLesson } from './lessons/lesson-translations.mjs';
import { LOCALES, TRANSLATIONS } from './shared/languages.mjs';
import { loadSimulation } from './shared/simulation.mjs';
import { readArchive, updateArchive } from './translations/archive.mjs';
import { findCatalogModules, readMessages } from './translations/catalog-modules.mjs';
import { mergeEntries } from './translations/merge.mjs';
import { poName, readEntries, writeEntries } from './translations/po-files.mjs';
import { EXTRACTED_CATALOGS, readTemplate, writeTemplates } from './translations/templates.mjs';
import { isTranslated, readTranslations } from './translations/translations.mjs';

/** @import { Message } from './translations/po-files.mjs' */

/** @typedef {{ name: string, translated: number, stale: number, missing: number }} Progress */

const lessonName = (/** @type {{ name: string }} */ { name }) => `lessons/${name}`;

/**
 * @param {string} typed
 * @returns {string} the tag in its standard spelling, as `pt-BR` is for `pt_br`
 */
function readTag(typed) {
  const remedy = 'Use a BCP 47 language tag, such as fr, pt-BR or zh-Hant.';
  const isWellFormed = /^[a-z]{2,3}([-_][a-z]{4})?([-_]([a-z]{2}|\d{3}))?$/i.test(typed);
  const [tag] = isWellFormed ? Intl.PluralRules.supportedLocalesOf(typed.replaceAll('_', '-')) : [];
  if (!tag) throw new Error(`"${typed}" is not a known language. ${remedy}`);
  if (tag === 'en') throw new Error('English is the original, so it has no PO files. Edit it in the source.');

  // `zh` and `zh-CN` are the existing `zh-Hans`, and a second directory would compete with that.
  const maximized = (/** @type {string} */ own) => new Intl.Locale(own).maximize().baseName;
  return TRANSLATIONS.find((own) => maximized(own) === maximized(tag)) ?? tag;
}

/**
 * @param {string} tag
 * @param {string} catalog
 * @param {Message[]} messages
 * @returns {Progress}
 */
function updateCatalog(tag, catalog, messages) {
  const { entries, unused } = mergeEntries(messages, readEntries(tag, catalog));
  writeEntries(tag, catalog, [...entries, ...unused.map((entry) => ({ ...entry, isObsolete: true }))]);

  // If an extractor has overlooked a message, this is the only sign of it.
  const gone = unused.filter(({ isObsolete }) => !isObsolete).map(({ key, english }) => key ?? `"${english}"`);
  if (gone.length > 0) {
    console.log(`${poName(tag, catalog)} keeps these after #~, because their English is gone: ${gone.join(', ')}`);
  }

  const translated = entries.filter(isTranslated).length;
  const missing = entries.filter(({ translation }) => translation === '').length;
  return { name: poName(tag, catalog), translated, missing, stale: entries.length - translated - missing };
}

/** @param {Progress[]} rows */
function printProgress(rows) {
  const sum = (/** @type {'translated' | 'stale' | 'missing'} */ column) =>
    rows.reduce((total, row) => total + row[column], 0);
  const header = { name: '', translated: 'translated', stale: 'stale', missing: 'missing' };
  const total = { name: 'all messages', translated: sum('translated'), stale: sum('stale'), missing: sum('missing') };

  const width = Math.max(...[...rows, total].map(({ name }) => name.length));
  for (const { name, translated, stale, missing } of [header, ...rows, total]) {
    console.log([name.padEnd(width), ...[translated, stale, missing].map((cell) => `${cell}`.padStart(10))].join('  '));
  }
  if (total.stale > 0) console.log('Stale messages are marked "fuzzy". Correct each, and remove that mark.');
}

/**
 * Starts the chosen lessons, and says what to do about those that readers don't get.
 *
 * @param {string} tag
 * @param {string[]} chosen
 */
async function updateLessons(tag, chosen) {
  for (const lesson of await lessonStatuses(tag)) {
    if (lesson.status === 'missing' && chosen.includes(lessonName(lesson))) await startLesson(lesson, tag);
  }

  const lessons = await lessonStatuses(tag);
  const withStatus = (/** @type {string} */ wanted) => lessons.filter(({ status }) => status === wanted);
  console.log(`\n${withStatus('current').length} of ${lessons.length} lessons are translated.`);
  for (const { path, originalPath, checksum } of withStatus('stale')) {
    console.log(`${relative('.', path)} is new or stale. Make it say what ${relative('.', originalPath)} says,`);
    console.log(`  and then put this line into its front matter:  translates: ${checksum}`);
  }
  const [next] = withStatus('missing');
  if (next) console.log(`To start another one, run: ./build.sh translate ${tag} ${lessonName(next)}`);
}

/**
 * @param {string} typedTag
 * @param {string[]} chosen catalogs to update and lessons to start; by default all catalogs
 */
async function main(typedTag, chosen) {
  const tag = readTag(typedTag);
  const modules = findCatalogModules();
  const all = [...modules.keys(), ...EXTRACTED_CATALOGS].sort();
  const known = [...all, ...(await lessonStatuses(tag)).map(lessonName)];
  const unknown = chosen.find((name) => !known.includes(name));
  if (unknown) throw new Error(`there is no catalog or lesson "${unknown}". Choose from: ${known.join(', ')}`);

  await writeTemplates(await loadSimulation('www/pkg/fast/fast_bg.wasm'));
  // The directory is what makes it a language, also if only a lesson is started.
  mkdirSync(join(LOCALES, tag), { recursive: true });
  updateArchive(tag);

  const rows = [];
  const problems = [];
  const catalogs = all.filter((name) => chosen.length === 0 || chosen.includes(name));
  for (const catalog of catalogs) {
    const path = modules.get(catalog);
    const messages = path ? await readMessages(catalog, path) : readTemplate(catalog);
    try {
      rows.push(updateCatalog(tag, catalog, messages));
      readTranslations(tag, catalog, messages);
    } catch (error) {
      problems.push(/** @type {Error} */ (error).message);
    }
  }

  if (rows.length > 0) printProgress(rows);
  await updateLessons(tag, chosen);
  if (problems.length > 0) throw new Error(`the build would fail until you correct this:\n${problems.join('\n')}`);
  // The build checks this file, too.
  readArchive(tag);
}

main(process.argv[2] ?? '', process.argv.slice(3)).catch((error) => {
  console.error(`translate: ${error.message}`);
  process.exitCode = 1;
});
