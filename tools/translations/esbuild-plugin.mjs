// Replaces each module that declares catalogs with their compiled English. Each translation becomes a chunk of its own,
// named CATALOG.TAG-HASH.js.
import { join } from 'node:path';
import { TRANSLATIONS } from '../shared/languages.mjs';
import { declaresCatalogs, importCatalogs } from './catalog-modules.mjs';
import { compileCatalog } from './define.mjs';
import { readTranslations } from './translations.mjs';

/** @import { Catalog } from './define.mjs' */

const RUNTIME = join(import.meta.dirname, '../../www/core/texts/catalogs.js');
const INLINE_RUNTIME = join(import.meta.dirname, '../../www/core/texts/compiled-messages.js');

/**
 * @param {import('esbuild').PluginBuild} context
 * @param {string} imports what the code needs
 * @param {(catalog: Catalog) => string} codeOf
 */
function replaceCatalogs(context, imports, codeOf) {
  context.onLoad({ filter: /[/\\]texts([/\\][\w-]+)?\.js$/, namespace: 'file' }, async ({ path }) => {
    if (!declaresCatalogs(path)) return undefined;
    const lines = (await importCatalogs(path)).map(([name, catalog]) => `export const ${name} = ${codeOf(catalog)};`);
    return { contents: [imports, ...lines].join('\n') };
  });
}

/**
 * For a classic script, which can't load chunks. Each catalog has this language inline, and returns it for any tag.
 * It has English only for the messages that lack a translation.
 *
 * @param {string} tag
 * @returns {import('esbuild').Plugin}
 */
export const inlineCatalogs = (tag) => ({
  name: 'inline-catalogs',
  setup(context) {
    replaceCatalogs(context, `import { openMessages } from ${JSON.stringify(INLINE_RUNTIME)};`, (catalog) => {
      const all = catalog.messages();
      const translated = tag === 'en' ? [] : readTranslations(tag, catalog.name, all).map(({ message }) => message);
      const messages = () => all.filter((message) => !translated.includes(message));
      let code = `openMessages(${compileCatalog({ ...catalog, messages }, 'en')}, 'en')`;
      if (translated.length > 0) code = `openMessages(${compileCatalog(catalog, tag)}, '${tag}', ${code})`;
      return `((texts) => () => texts)(${code})`;
    });
  },
});

/**
 * @param {(catalog: string, key: string) => boolean} isShown whether the bundle needs a message's translations
 * @returns {import('esbuild').Plugin}
 */
export const compileOnly = (isShown) => ({
  name: 'compile-catalogs',
  setup(context) {
    // Without chunks, every reader would download every language. Such a script is English, or uses `inlineCatalogs`.
    const tags = context.initialOptions.splitting ? TRANSLATIONS : [];
    /** The code of each translation, by its import specifier. @type {Map<string, string>} */
    const translations = new Map();

    const codeOf = (/** @type {Catalog} */ catalog) => {
      const importers = [];
      const messages = () => catalog.messages().filter(({ key = '' }) => isShown(catalog.name, key));
      for (const tag of tags) {
        const code = compileCatalog({ ...catalog, messages }, tag);
        if (code === undefined) continue;
        const specifier = `locales/${tag}/${catalog.name}.${tag}.po`;
        translations.set(specifier, `export default ${code};`);
        importers.push(`'${tag}': () => import('${specifier}')`);
      }
      return `registerCatalog(${compileCatalog(catalog, 'en')}, { ${importers.join(', ')} })`;
    };

    replaceCatalogs(context, `import { registerCatalog } from ${JSON.stringify(RUNTIME)};`, codeOf);
    context.onResolve({ filter: /^locales\/.*\.po$/ }, ({ path }) => ({ path, namespace: 'translation' }));
    context.onLoad({ filter: /.*/, namespace: 'translation' }, ({ path }) => ({ contents: translations.get(path) }));
  },
});

export const compileCatalogs = compileOnly(() => true);
