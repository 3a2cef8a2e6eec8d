// `#messages` in Node, for tests and for the pages that the build writes. A catalog compiles a language when it is first
// asked for, so nothing has to be loaded in advance. www/core/texts/messages.d.ts has the contract.
import { openMessages } from '../../www/core/texts/compiled-messages.js';
import { compileMessages } from './compile.mjs';
import { readTemplate } from './templates.mjs';
import { readTranslations } from './translations.mjs';

/** @import { Table } from '../../www/core/texts/compiled-messages.js' */
/** @import { Messages } from '../../www/core/texts/messages.js' */
/** @import { Message } from './po-files.mjs' */

/**
 * @typedef {object} Catalog
 * @property {string} name
 * @property {() => Message[]} messages
 * @property {boolean} isExtracted then its English is not compiled, because it arrives with the data
 */

/**
 * @param {Catalog} catalog
 * @param {string} tag
 * @returns {string | undefined} undefined if that language has no translations for it
 */
export function compileCatalog({ name, messages, isExtracted }, tag) {
  if (tag === 'en') {
    const english = isExtracted ? [] : messages().map((message) => ({ message, text: message.english }));
    return compileMessages(english, tag);
  }
  const translations = readTranslations(tag, name, messages());
  return translations.length > 0 ? compileMessages(translations, tag) : undefined;
}

/** @param {Catalog} catalog */
function define(catalog) {
  /** @type {Map<string, Table>} */
  const tables = new Map();

  /** @type {(tag: string) => Table} */
  const open = (tag) => {
    const code = compileCatalog(catalog, tag);
    const fallback = tag === 'en' ? undefined : textsIn('en');
    return code === undefined ? textsIn('en') : openMessages(new Function(`return ${code}`)(), tag, fallback);
  };
  const textsIn = (/** @type {string} */ tag) => tables.getOrInsertComputed(tag, open);
  return Object.assign(textsIn, { catalog });
}

/**
 * @param {Messages} group
 * @param {string[]} parents
 * @returns {Message[]}
 */
function flatten(group, parents = []) {
  return Object.entries(group).flatMap(([name, english]) => {
    const path = [...parents, name];
    return typeof english === 'string' ? [{ key: path.join('.'), path, english }] : flatten(english, path);
  });
}

/**
 * @param {string} name
 * @param {Messages} english
 */
export const defineMessages = (name, english) => define({ name, messages: () => flatten(english), isExtracted: false });

/** @param {string} name */
export const defineExtracted = (name) => define({ name, messages: () => readTemplate(name), isExtracted: true });
