// The words of a protocol that a picture shows, in the reader's language. vocabulary.js has the longer texts.
//
// A recording has no vocabulary, so the key of each word is the name that frames and views carry. A word that no
// built-in protocol has stays as it is.

import { protocolWordTexts } from './texts/protocol-words.js';

/** @import { LabelContent } from './types.js' */

/**
 * @param {string} group
 * @returns {(name: string, tag: string) => string}
 */
const wordsOf = (group) => (name, tag) => protocolWordTexts(tag)[`${group}.${name}`]?.() ?? name;

/** For `leader`, `pre-candidate` or `acceptor`. */
export const roleName = wordsOf('role');

/** For `term`, `ballot` or `view`. */
export const epochName = wordsOf('epoch');

/** For one of a view's `commit_words`, such as `uncommitted`, `chosen` or `commitIndex`. */
export const commitWord = wordsOf('commit');

/** For `election` or `heartbeat`, without the word "timer". */
export const timerName = wordsOf('timer');

/**
 * The label of a message, or the answer that a client has got: `vote?`, `ask n2`, `key not found: x`. Commands and
 * values stay as they are.
 *
 * @param {string} label
 * @param {string} tag of a language
 * @param {LabelContent} [content] the `content` of the message, or the `outcome` of the request
 */
export function labelText(label, tag, content) {
  const texts = protocolWordTexts(tag);
  if (content) return texts[`content.${content.type}`]?.(content) ?? label;
  // A redirect is the only label with a value but no content.
  const [, leader] = /^ask (n\d+)$/.exec(label) ?? [];
  return texts[`label.${leader ? 'ask' : label}`]?.({ leader }) ?? label;
}
