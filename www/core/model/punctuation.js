// Joins texts with the punctuation of a language. Chinese has commas of its own, and no space between sentences.

import { nameTexts } from './texts/names.js';

/**
 * @param {string[]} sentences each with its final punctuation
 * @param {string} tag of a language
 */
export const joinSentences = (sentences, tag) => joinWith(sentences, nameTexts(tag).join.sentences);

/**
 * `n1, leader, term 2`. For a list with "and", pass an array to a message.
 *
 * @param {string[]} items
 * @param {string} tag of a language
 */
export const joinItems = (items, tag) => joinWith(items, nameTexts(tag).join.items);

/**
 * `n1, n2, n3`. Chinese has a special comma for things of one kind.
 *
 * @param {string[]} names
 * @param {string} tag of a language
 */
export const joinNames = (names, tag) => joinWith(names, nameTexts(tag).join.names);

/**
 * What goes between a label such as `Task:` and its text. A full-width colon brings its own space.
 *
 * @param {string} label
 */
export const spaceAfter = (label) => (label.endsWith('：') ? '' : ' ');

/**
 * @param {string[]} texts
 * @param {(values: { first: string, second: string }) => string} joinTwo
 */
const joinWith = (texts, joinTwo) =>
  texts.length === 0 ? '' : texts.reduce((first, second) => joinTwo({ first, second }));
