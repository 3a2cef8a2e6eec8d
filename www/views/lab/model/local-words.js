// The words of a protocol that many panels show, in the reader's language.

import { roleName } from '../../../core/model/protocol-words.js';
import { nodeProblem } from '../../../core/model/selectors.js';
import { localVocabulary } from '../../../core/model/vocabulary.js';

/** @import { NodeCard } from '../../../core/model/types.js' */
/** @import { App } from '../../../core/session/app.js' */

/** @typedef {App['session']['vocabulary']} Card */
/** @typedef {ReturnType<typeof localVocabulary<Card>>} LocalVocabulary */

/** The log table asks once for each cell. @type {WeakMap<Card, { tag: string, local: LocalVocabulary }>} */
const lastCopies = new WeakMap();

/**
 * The vocabulary of the protocol that runs, for display only.
 *
 * @param {Pick<App, 'session' | 'language'>} app
 */
export function vocabularyOf({ session: { vocabulary }, language: { tag } }) {
  const copy = lastCopies.get(vocabulary);
  if (copy?.tag === tag) return copy.local;
  const local = localVocabulary(vocabulary, tag);
  lastCopies.set(vocabulary, { tag, local });
  return local;
}

/**
 * `crashed` or `follower`.
 *
 * @param {NodeCard} card
 * @param {string} tag
 */
export const roleOrProblem = (card, tag) => nodeProblem(card, tag) || roleName(card.node.role, tag);
