// Translates what users can have stored or written: stories, lectures and polls. These hold plain English, so it matches
// whole sentences. What it doesn't recognize is the user's own, and stays as it is.

import { joinSentences } from '../../model/punctuation.js';

/** @import { Table } from '../compiled-messages.js' */
/** @import { Values } from '../messages.js' */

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
 * @param {string} tag of a translation
 * @param {(sentence: string) => string | undefined} lookUp the translation of a story's sentence
 * @param {Table} templates the translations of the sentences that the playground generates
 * @returns {(text: string) => string}
 */
export function sentenceTranslator(tag, lookUp, templates) {
  const match = matcherOf(templates);

  return (text) => {
    const whole = lookUp(text) ?? match(text);
    if (whole !== undefined) return whole;

    const sentences = text.replace(/([.?!]) /g, '$1\0').split('\0');
    const translations = sentences.map(match);
    if (translations.every((translation) => translation === undefined)) return text;

    const isComplete = !translations.includes(undefined);
    const parts = sentences.map((sentence, at) => translations[at] ?? sentence);
    return joinSentences(parts, isComplete ? tag : 'en');
  };
}
