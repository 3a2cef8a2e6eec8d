// The words of a protocol that a picture shows, in the reader's language. vocabulary.js has the longer texts.
//
// A recording has no vocabulary, so the key of each word is the name that frames and views carry. A word that no
// built-in protocol has stays as it is.

import { nameTexts } from './texts/names.js';
import { protocolWordTexts } from './texts/protocol-words.js';

/** @import { Phrase } from './types.js' */

/**
 * @param {string} group
 * @returns {(name: string, tag: string) => string}
 */
const wordsOf = (group) => (name, tag) => protocolWordTexts(tag)[`${group}.${name}`]?.() ?? name;

/**
 * For `leader`, `pre-candidate` or `acceptor`, and for the role that `markJoiningNodes` adds.
 *
 * @param {string} name
 * @param {string} tag of a language
 */
export const roleName = (name, tag) => (name === 'joining' ? nameTexts(tag).joining : wordsOf('role')(name, tag));

/** For `term`, `ballot` or `view`. */
export const epochName = wordsOf('epoch');

/** For the `slot` of a vocabulary: `index`. */
export const slotName = wordsOf('slot');

/** For the `kind` of a message: `request`. Names from a paper, such as `AppendEntries`, stay. */
export const messageKindName = wordsOf('message');

/** For the `committed` of a vocabulary, or one of a view's `commit_words`: `uncommitted`, `commitIndex`. */
export const commitWord = wordsOf('commit');

/** For `election` or `heartbeat`, without the word "timer". */
export const timerName = wordsOf('timer');

/**
 * The label of a message, or the answer that a client has got: `vote?`, `ask n2`, `key not found: x`. Commands and
 * values stay as they are.
 *
 * @param {string} label
 * @param {string} tag of a language
 * @param {Phrase | undefined} phrase of the message or the request
 */
export const labelText = (label, tag, phrase) =>
  (phrase && protocolWordTexts(tag)[`label.${phrase.kind}`]?.(phrase.values)) ?? label;
