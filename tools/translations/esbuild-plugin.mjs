// Replaces each module that declares catalogs with their compiled English. Each translation becomes a chunk of its own,
// named CATALOG.TAG-HASH.js.
import { join } from 'node:path';
import { TRANSLATIONS } from '../shared/languages.mjs';
import { declaresCatalogs, importCatalogs } from './catalog-modules.mjs';
import { compileCatalog } from './define.mjs';

/** @import { Catalog } from './define.mjs' */

const RUNTIME = join(import.meta.dirname, '../../www/core/texts/catalogs.js');

/**
 * @param {string[]} tags the translations that the bundle can load
 * @returns {import('esbuild').Plugin}
 */
export const compileCatalogs = (tags = TRANSLATIONS) => ({
  name: 'compile-catalogs',
  setup(context) {
    /** The code of each translation, by its import specifier. @type {Map<string, string>} */
    const translations = new Map();

    const codeOf = (/** @type {Catalog} */ catalog) => {
      const importers = [];
      for (const tag of tags) {
        const code = compileCatalog(catalog, tag);
        if (code === undefined) continue;
        const specifier = `locales/${tag}/${catalog.name}.${tag}.po`;
        translations.set(specifier, `export default ${code};`);
        importers.push(`'${tag}': () => import('${specifier}')`);
      }
      return `registerCatalog(${compileCatalog(catalog, 'en')}, { ${importers.join(', ')} })`;
    };

    context.onLoad({ filter: /[/\\]texts([/\\][\w-]+)?\.js$/, namespace: 'file' }, async ({ path }) => {
      if (!declaresCatalogs(path)) return undefined;
      const lines = [`import { registerCatalog } from ${JSON.stringify(RUNTIME)};`];
      for (const [name, catalog] of await importCatalogs(path))
        lines.push(`export const ${name} = ${codeOf(catalog)};`);
      return { contents: lines.join('\n') };
    });

    context.onResolve({ filter: /^locales\/.*\.po$/ }, ({ path }) => ({ path, namespace: 'translation' }));
    context.onLoad({ filter: /.*/, namespace: 'translation' }, ({ path }) => ({ contents: translations.get(path) }));
  },
});
