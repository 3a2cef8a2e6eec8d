// The words of a protocol that many panels show, in the reader's language.

import { roleName } from '../../../core/model/protocol-words.js';
import { nodeProblem } from '../../../core/model/selectors.js';
import { localVocabulary } from '../../../core/model/vocabulary.js';

/** @import { NodeCard } from '../../../core/model/types.js' */
/** @import { App } from '../../../core/session/app.js' */

/**
 * The vocabulary of the protocol that runs, for display only.
 *
 * @param {Pick<App, 'session' | 'language'>} app
 */
export const vocabularyOf = ({ session, language }) => localVocabulary(session.vocabulary, language.tag);

/**
 * `crashed` or `follower`.
 *
 * @param {NodeCard} card
 * @param {string} tag
 */
export const roleOrProblem = (card, tag) => nodeProblem(card, tag) || roleName(card.node.role, tag);
