// The simulation's English about bugs and guarantees with the names that the page uses, and the titles of runs.

import { capitalize } from '../../core/model/format.js';
import { reword } from '../../core/model/names.js';
import { guaranteeName } from '../../core/texts/violations.js';
import { ruleLabel } from './rules.js';
import { breakTexts } from './texts.js';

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

/**
 * @param {string} invariant
 * @param {string} [tag] of a language
 */
export const brokenTitle = (invariant, tag = 'en') =>
  breakTexts(tag).title.broken({ guarantee: capitalize(guaranteeName(invariant, tag)) });

/**
 * The title of a run with these rules switched off. Empty if there are none.
 *
 * @param {import('./rules.js').Rule[]} rules
 * @param {string} [tag] of a language
 */
export function runTitle(rules, tag = 'en') {
  if (rules.length === 0) return '';
  const { without, quoted, both } = breakTexts(tag).title;
  const labels = rules.map((rule) => quoted({ rule: ruleLabel(rule, tag) }));
  return without({ rules: labels.reduce((first, second) => both({ first, second })) });
}
