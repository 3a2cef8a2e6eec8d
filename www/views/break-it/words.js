// The simulation's sentences about bugs and guarantees, with the names that the page uses.

import { capitalize, readableName } from '../../core/model/format.js';
import { reword } from '../../core/model/names.js';

/** @param {string} text */
export const inPageWords = (text) =>
  reword(text)
    .replace(/\bprocess(es)?\b/g, (_, plural) => (plural ? 'servers' : 'server'))
    .replace(/`([^`]*)`/g, '$1');

/**
 * The ID of a server keeps its small letter.
 *
 * @param {string} text
 */
export const asSentence = (text) =>
  inPageWords(text)
    .replace(/^(?!n\d)./, capitalize)
    .replace(/\.?$/, '.');

/**
 * A sentence that continues another one.
 *
 * @param {string} sentence
 */
export const asClause = (sentence) => inPageWords(sentence).replace(/^./, (letter) => letter.toLowerCase());

/** @param {string} invariant */
export const brokenTitle = (invariant) => `“${capitalize(readableName(invariant))}” is broken`;

/**
 * The title of a run with these rules switched off.
 *
 * @param {import('./rules.js').Rule[]} rules
 */
export const runTitle = (rules) =>
  rules.length === 0 ? '' : `Without ${rules.map(({ rule }) => `“${rule}”`).join(' and ')}`;
