// The English that doesn't live in JavaScript. Each file in extractors/ finds the messages of one catalog, in Rust
// source, in the built simulation or in the stories. They are kept in www/pkg/templates/, where gettext would have its
// POT files, because Node must be able to read them without waiting.
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @import { Message } from './po-files.mjs' */

/** @typedef {(wasm: any) => Message[] | Promise<Message[]>} Extractor gets the package of the workers */

const TEMPLATES = join(import.meta.dirname, '../../www/pkg/templates');

export const EXTRACTED_CATALOGS = readdirSync(join(import.meta.dirname, 'extractors'))
  .filter((name) => /^\w[\w-]*\.mjs$/.test(name))
  .map((name) => name.replace('.mjs', ''));

/**
 * @param {string} catalog
 * @param {any} wasm
 */
async function extractCatalog(catalog, wasm) {
  /** @type {{ extract: Extractor }} */
  const { extract } = await import(`./extractors/${catalog}.mjs`);
  try {
    return await extract(wasm);
  } catch (cause) {
    // Whoever gets this error has usually edited other code, and doesn't know that an extractor reads it.
    const problem = /** @type {Error} */ (cause).message;
    const remedy = `If you have moved or renamed code, adapt tools/translations/extractors/${catalog}.mjs to it.`;
    throw new Error(`cannot extract the English of the catalog ${catalog}: ${problem}\n${remedy}`, { cause });
  }
}

/** @param {any} wasm the package of the workers */
export async function writeTemplates(wasm) {
  mkdirSync(TEMPLATES, { recursive: true });
  for (const catalog of EXTRACTED_CATALOGS) {
    const path = join(TEMPLATES, `${catalog}.json`);
    // A test may be reading the file while another one builds the page.
    writeFileSync(`${path}.${process.pid}`, JSON.stringify(await extractCatalog(catalog, wasm)));
    renameSync(`${path}.${process.pid}`, path);
  }
}

/**
 * @param {string} catalog
 * @returns {Message[]}
 */
export function readTemplate(catalog) {
  const path = join(TEMPLATES, `${catalog}.json`);
  if (!existsSync(path)) throw new Error(`${path} is missing: run ./build.sh build first`);
  return JSON.parse(readFileSync(path, 'utf8'));
}
