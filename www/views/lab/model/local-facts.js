// The simulation's short texts that only the Lab shows, in the reader's language. Without a translation they stay English.

import { reword, rewordValue } from '../../../core/model/names.js';
import { labelText } from '../../../core/model/protocol-words.js';
import { joinItems, joinSentences } from '../../../core/model/punctuation.js';
import { tidySpaces } from '../../../core/texts/names.js';
import { translateStoreOutput } from '../../../core/texts/store-output.js';
import { gapText, withPageNames } from '../../../core/texts/violations.js';
import { wordsOf } from '../../stage/frame-words.js';
import { factTexts } from '../texts/facts.js';

/** @import { Fact, Gap, Phrase, ViolationCard } from '../../../core/model/types.js' */

/**
 * @param {'detail' | 'fact'} group whether Rust declares it as a template, or with `fact!`
 * @param {Phrase | undefined} phrase
 * @param {string} tag
 * @returns {string | undefined} undefined if it, or the phrase within it, has no translation
 */
function wordPhrase(group, phrase, tag) {
  const texts = factTexts(tag);
  const message = phrase && texts[`${group}.${phrase.kind}`];
  if (!message) return undefined;

  const values = withPageNames(phrase.values, tag);
  const shown = translateStoreOutput(values, tag);
  const why = phrase.values.why ? texts[`${group}.${phrase.values.why}`]?.(shown) : '';
  return why === undefined ? undefined : tidySpaces(message({ ...shown, why }), tag);
}

/**
 * @param {'detail' | 'fact'} group
 * @param {Phrase[]} phrases
 * @param {string} tag
 * @returns {string[] | undefined} undefined unless there are some, and all have a translation
 */
function wordAll(group, phrases, tag) {
  const texts = phrases.map((phrase) => wordPhrase(group, phrase, tag));
  return texts.length > 0 && texts.every((text) => text !== undefined) ? texts : undefined;
}

/**
 * The value of a field of a server or a message.
 *
 * @param {Fact} fact
 * @param {string} tag
 */
export function fieldValue({ name, value, content, phrases }, tag) {
  const english = rewordValue(value);
  if (name === 'answer') return labelText(english, tag, phrases?.[0]);

  const items = wordAll('detail', phrases ?? [], tag);
  if (items) return joinItems(items, tag);
  const hasLearners = content?.type === 'members' && content.learners.length > 0;
  return (hasLearners && wordsOf(value, content, tag).labels?.[0]) || english;
}

/**
 * What a check has left out, as a whole sentence.
 *
 * @param {Gap} gap
 * @param {string} tag
 */
export const gapNote = (gap, tag) => wordPhrase('detail', gap.phrase, tag) ?? gapText(gap, tag) ?? reword(gap.text);

/**
 * Why the options don't promise linearizability.
 *
 * @param {string} english
 * @param {Phrase | undefined} phrase
 * @param {string} tag
 */
export const excuseText = (english, phrase, tag) => wordPhrase('detail', phrase, tag) ?? english;

/**
 * One of the facts that contradict each other in a violation.
 *
 * @param {ViolationCard['claims'][number]} claim
 * @param {string} tag
 */
export const claimText = ({ value, phrase }, tag) => wordPhrase('fact', phrase, tag) ?? rewordValue(value);

/**
 * Why the answers for a key are not linearizable.
 *
 * @param {Phrase[] | undefined} phrases of its report
 * @param {string} tag
 * @returns {string | undefined} undefined if there is no translation
 */
export function conflictText(phrases, tag) {
  const sentences = wordAll('fact', phrases ?? [], tag);
  return sentences && joinSentences(sentences, tag);
}
