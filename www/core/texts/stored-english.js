// Translates what users can have stored or written: stories, lectures and polls. These hold plain English, so it matches
// whole sentences. What it doesn't recognize is the user's own, and stays as it is.

import { archives } from '../../pkg/archives.js';
import { joinSentences } from '../model/punctuation.js';
import { openMessages } from './compiled-messages.js';
import { generatedTexts } from './generated.js';
import { storyTexts } from './stories.js';

/** @import { Table } from './compiled-messages.js' */
/** @import { Values } from './messages.js' */

/** Nodes, numbers or ballots: one, a list or a log. */
const ITEM = String.raw`[nc]?\d+(?:\.\d+)?`;
const ITEMS = `${ITEM}(?:(?:, | and | )${ITEM})*`;

/**
 * What a placeholder can stand for. That is little, so that a user's "The leader restarts." fits no template.
 *
 * @param {string} name
 */
function patternOfValue(name) {
  if (name.endsWith('word')) return '[a-zA-Z-]+';
  return name === 'command' ? '[^`]*' : ITEMS;
}

/** @param {string} template such as `{leader} restarts.` */
function patternOf(template) {
  const escaped = template.replace(/\.$/, '').replace(/[.*+?^$()|[\]\\]/g, '\\$&');
  const names = new Set();
  const source = escaped.replace(/\{(\w+)\}/g, (_, name) => {
    if (names.has(name)) return `\\k<${name}>`;
    names.add(name);
    return `(?<${name}>${patternOfValue(name)})`;
  });
  return new RegExp(`^${source}\\.?$`);
}

/**
 * Makes an array of each list, so that the translation can join it in its own way.
 *
 * @param {Record<string, string>} found
 * @returns {Values}
 */
function valuesOf(found) {
  /** @type {Values} */
  const values = { ...found };
  for (const [name, value] of Object.entries(found)) {
    if (name !== 'command') values[name] = value.split(/, | and /);
  }
  return values;
}

/**
 * @param {Table} messages by their English template
 * @returns {(sentence: string) => string | undefined}
 */
function matcherOf(messages) {
  const templates = Object.entries(messages).map(([template, message]) => ({ pattern: patternOf(template), message }));
  return (sentence) => {
    for (const { pattern, message } of templates) {
      const found = pattern.exec(sentence);
      if (found) return typeof message === 'function' ? message(valuesOf(found.groups ?? {})) : `${message}`;
    }
    return undefined;
  };
}

/**
 * The catalogs must have loaded.
 *
 * @param {string} tag of a translation
 * @param {Awaited<ReturnType<typeof loadArchive>>} archive
 * @returns {(text: string) => string}
 */
export function storedEnglishTranslator(tag, archive) {
  const stories = /** @type {Record<string, string | undefined>} */ (storyTexts(tag));
  const formerTemplates = archive && openMessages(archive.templates, tag);
  const match = matcherOf(/** @type {Table} */ ({ ...formerTemplates, ...generatedTexts(tag) }));

  return (text) => {
    const whole = stories[text] ?? archive?.formerSentences.get(text) ?? match(text);
    if (whole !== undefined) return whole;

    const sentences = text.replace(/([.?!]) /g, '$1\0').split('\0');
    const translations = sentences.map(match);
    if (translations.every((translation) => translation === undefined)) return text;

    const isComplete = !translations.includes(undefined);
    const parts = sentences.map((sentence, at) => translations[at] ?? sentence);
    return joinSentences(parts, isComplete ? tag : 'en');
  };
}

/**
 * What recognizes the wording of earlier releases.
 *
 * @param {string} tag of a translation
 */
export const loadArchive = async (tag) => archives[tag]?.();
