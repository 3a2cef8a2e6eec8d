// The short texts on entries, messages and clients, made from what Rust says they contain.

import { commandLabel } from '../../core/model/commands.js';
import { abbreviateNodes } from '../../core/model/membership.js';

/** @typedef {import('../../core/model/types.js').LabelContent} LabelContent */

/**
 * The text of an entry, a message or a request, with shorter wordings if it is long.
 *
 * @param {string} text as the protocol writes it
 * @param {LabelContent} [content] what it stands for
 * @returns {{ text: string, labels?: string[] }}
 */
export function wordsOf(text, content) {
  switch (content?.type) {
    case 'noop':
      return { text: 'no-op' };
    case 'delete':
      return { text, labels: [text, `del ${content.key}`, `−${content.key}`] };
    case 'members':
      return { text, labels: memberLabels(content) };
    case 'entries':
      return { text: `+${content.count}` };
    case 'snapshot':
      return { text, labels: [`1–${content.index}`] };
    case 'key_exists':
      return { text: 'refused' };
    case 'key_not_found':
      return { text: 'not found' };
    default:
      return { text: commandLabel(content) ?? text };
  }
}

/**
 * Wordings of a configuration entry, from long to short.
 *
 * @param {Extract<LabelContent, { type: 'members' }>} members
 */
function memberLabels({ old_voters: oldVoters, voters, learners }) {
  const after = abbreviateNodes(voters);
  const isJoint = oldVoters.length > 0;
  if (isJoint) {
    const before = abbreviateNodes(oldVoters);
    const numbersOnly = `${before}→${after}`.replaceAll('n', '').replaceAll(' ', ',');
    return [`${before} → ${after}`, `${before}→${after}`, numbersOnly, 'joint'];
  }
  if (learners.length === 0) return [`voters ${after}`, after, 'config', 'cfg'];
  const learnerList = `${learners.length === 1 ? 'learner' : 'learners'} ${learners.join(' ')}`;
  return [`${after}, ${learnerList}`, learnerList, 'config', 'cfg'];
}
