// Checks ICU messages and compiles them into JavaScript, which www/core/texts/compiled-messages.js opens.
import MessageFormat from '@messageformat/core';
import { parse } from '@messageformat/parser';

/** @import { Token } from '@messageformat/parser' */
/** @import { Message } from './po-files.mjs' */

/** @typedef {{ message: Message, text: string }} Wording a message in one language */

const HTML_TAG = /<[a-z/!]/i;

/** @type {Map<string, MessageFormat>} */
const compilers = new Map();

/** @param {string} tag */
const compilerFor = (tag) => compilers.getOrInsertComputed(tag, () => new MessageFormat(tag));

/**
 * @typedef {object} Placeholders
 * @property {Set<string>} used all names, including those that only select a branch
 * @property {Set<string>} printed those whose value can appear in the text
 */

/**
 * @param {string} text an ICU message
 * @returns {Placeholders}
 */
function placeholdersOf(text) {
  /** @type {Placeholders} */
  const found = { used: new Set(), printed: new Set() };

  /** @type {(tokens: Token[], count?: string) => void} */
  const visit = (tokens, count) => {
    for (const token of tokens) {
      if (token.type === 'content') continue;
      if (token.type === 'function' || token.type === 'selectordinal') {
        throw new Error(`{${token.arg}, …} has an unsupported type. Use {name}, plural or select.`);
      }
      const name = token.type === 'octothorpe' ? `${count}` : token.arg;
      found.used.add(name);
      if (!('cases' in token)) found.printed.add(name);
      else for (const branch of token.cases) visit(branch.tokens, token.type === 'plural' ? name : count);
    }
  };
  visit(parse(text));
  return found;
}

/**
 * @param {Wording} translation
 * @param {string} tag
 * @throws {Error} if it is no valid ICU message, or its placeholders are wrong
 */
export function checkTranslation({ message, text }, tag) {
  // Some pages are written from their messages as they are.
  if (HTML_TAG.test(text) && !HTML_TAG.test(message.english)) throw new Error('a translation cannot add HTML.');
  if (message.isPlain) return;
  const own = placeholdersOf(text);
  // This finds plural forms that the language doesn't have, and a missing `other`.
  compilerFor(tag).compile(text);

  const english = message.values ? { used: message.values, printed: [] } : placeholdersOf(message.english);
  const known = [...english.used].flatMap((name) => [name, `${name}_count`, name.replace(/_count$/, '')]);
  const unknown = [...own.used].find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const choices = [...english.used].map((name) => `{${name}}`).join(', ');
    throw new Error(`{${unknown}} is no placeholder of this message, which has ${choices || 'none'}.`);
  }

  const missing = [...english.printed].find((name) => !own.used.has(name));
  if (missing !== undefined) {
    const hint = text.includes("'{") ? " In ICU, ' before { starts a quotation, so write ’ instead." : '';
    throw new Error(`{${missing}} is missing.${hint}`);
  }
}

/**
 * @param {Wording} wording
 * @param {string} tag
 */
function codeOf({ message, text }, tag) {
  if (message.isPlain) return JSON.stringify(text);
  const format = compilerFor(tag).compile(text);
  const isFunction = message.values !== undefined || message.english.includes('{');
  return isFunction ? String(format) : JSON.stringify(format({}));
}

/** @typedef {Map<string, string | Tree>} Tree */

/** @type {(tree: Tree) => string} */
function codeOfTree(tree) {
  const properties = [...tree].map(
    ([key, value]) => `${JSON.stringify(key)}: ${typeof value === 'string' ? value : codeOfTree(value)}`,
  );
  return `{${properties.join(',\n')}}`;
}

/**
 * @param {Wording[]} wordings
 * @param {string} tag of their language
 * @returns {string} an expression of the type `CompiledMessages`
 */
export function compileMessages(wordings, tag) {
  /** @type {Tree} */
  const root = new Map();
  for (const wording of wordings) {
    const { english, key = english, path = [key] } = wording.message;
    let group = root;
    for (const name of path.slice(0, -1)) group = /** @type {Tree} */ (group.getOrInsert(name, new Map()));
    try {
      group.set(path[path.length - 1], codeOf(wording, tag));
    } catch (error) {
      throw new Error(`cannot compile the message ${key}: ${/** @type {Error} */ (error).message}`, { cause: error });
    }
  }

  // The library names the function that chooses a plural form after the language.
  const [{ id: categoryOf }] = compilerFor(tag).resolvedOptions().plurals;
  return `(plural, select, number, ${categoryOf}) => (${codeOfTree(root)})`;
}
