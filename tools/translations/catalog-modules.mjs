// Finds the modules of www/ that declare catalogs, and reads their English.
import { globSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';

/** @import { Catalog } from './define.mjs' */
/** @import { Message } from './po-files.mjs' */

const ROOT = join(import.meta.dirname, '../..');

/** @param {string} path */
export const declaresCatalogs = (path) => readFileSync(path, 'utf8').includes("from '#messages'");

/**
 * @param {string} path
 * @returns {Promise<[exportedAs: string, catalog: Catalog][]>}
 */
export async function importCatalogs(path) {
  // With its time in the URL, the development server gets an edited module again.
  const module = await import(`${pathToFileURL(path).href}?${statSync(path).mtimeMs}`);
  return Object.entries(module).map(([name, { catalog }]) => {
    if (!catalog) throw new Error(`${path} declares a catalog, so it can't also export ${name}`);
    return [name, catalog];
  });
}

/** The modules with English in them, by the name of their catalog. */
export function findCatalogModules() {
  /** @type {Map<string, string>} */
  const paths = new Map();
  for (const file of globSync(['www/**/texts.js', 'www/**/texts/*.js'], { cwd: ROOT })) {
    const path = join(ROOT, file);
    for (const [, name] of readFileSync(path, 'utf8').matchAll(/\bdefineMessages\(\s*'([\w-]+)'/g)) {
      if (paths.has(name)) throw new Error(`both ${paths.get(name)} and ${path} declare the catalog ${name}`);
      paths.set(name, path);
    }
  }
  return paths;
}

/** A doc comment, if there is one, and the indentation and the name of a key. */
const KEY = /^(?: +\/\*\*((?:(?!\*\/)[^])*)\*\/\n)?((?: {2})+)'?([^\s':][^'\n:]*)'?:\s/gm;

/**
 * The doc comments above the keys of a catalog. Prettier's indentation tells how the keys are nested.
 *
 * @param {string} source
 * @returns {Map<string, string>} by the whole key
 */
function readNotes(source) {
  const notes = new Map();
  /** @type {string[]} */
  let path = [];
  for (const [, comment, indentation, name] of source.matchAll(KEY)) {
    path = [...path.slice(0, indentation.length / 2 - 1), name];
    if (comment) notes.set(path.join('.'), comment.replace(/\s*\n\s*\*?\s*/g, ' ').trim());
  }
  return notes;
}

/**
 * The messages of a catalog, with what helps a translator. The comment on a group applies to all its messages.
 *
 * @param {string} name
 * @param {string} path of its module
 * @returns {Promise<Message[]>}
 */
export async function readMessages(name, path) {
  const catalogs = (await importCatalogs(path)).map(([, catalog]) => catalog);
  const messages = catalogs.find((catalog) => catalog.name === name)?.messages() ?? [];
  const notes = readNotes(readFileSync(path, 'utf8'));
  const sources = [relative(ROOT, path).replaceAll('\\', '/')];

  return messages.map((message) => {
    const keys = message.path?.map((_, at, parts) => parts.slice(0, at + 1).join('.')) ?? [];
    const note = keys.flatMap((key) => notes.get(key) ?? []).join('\n');
    return { ...message, note, sources };
  });
}
