// Words a bug that can be injected.

import { bugTexts } from '../model/texts/bugs.js';

/**
 * One sentence that says what goes wrong.
 *
 * @param {string} name of the bug
 * @param {string} tag of a language
 * @returns {string | undefined} undefined if there is no translation, so that the simulation's English stays
 */
export const bugSentence = (name, tag) => bugTexts(tag)[name]?.();

/**
 * The implementation or the paper that had this bug.
 *
 * @param {{ name: string, seen_in: string }} bug
 * @param {string} tag of a language
 */
export const whereSeen = (bug, tag) => bugTexts(tag)[`${bug.name}.seen_in`]?.() ?? bug.seen_in;
