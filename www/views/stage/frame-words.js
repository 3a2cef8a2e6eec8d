// The short texts on entries, messages and clients, made from what Rust says they contain.

import { commandLabel } from '../../core/model/commands.js';
import { splitNames } from '../../core/model/name-lines.js';

/** @typedef {import('../../core/model/types.js').LabelContent} LabelContent */

/**
 * The text of an entry, a message or a request, with shorter wordings if it is long.
 *
 * @param {string} text as the protocol writes it
 * @param {LabelContent} [content] what it stands for
 * @returns {{ text: string, labels?: string[], lines?: string[] }}
 */
export function wordsOf(text, content) {
  switch (content?.type) {
    case 'noop':
      return { text: 'no-op' };
    case 'delete':
      return { text, labels: [text, `del ${content.key}`, `−${content.key}`] };
    case 'members':
      return configurationWords(content);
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
 * The wordings of a configuration entry. The longest names every server: `n1 n2 n3`, `n1 n2, learner n3`, or `n1 n2 →
 * n2 n3` if it is joint. The shorter ones only say what it is, since abbreviated names would be a second notation to
 * learn.
 *
 * @param {Extract<LabelContent, { type: 'members' }>} members
 */
function configurationWords({ old_voters: oldVoters, voters, learners }) {
  const isJoint = oldVoters.length > 0;
  const parts = isJoint ? [`${oldVoters.join(' ')} →`] : [];
  if (learners.length === 0) parts.push(voters.join(' '));
  else parts.push(`${voters.join(' ')},`, `${learners.length === 1 ? 'learner' : 'learners'} ${learners.join(' ')}`);

  const whole = parts.join(' ');
  return {
    text: `members ${whole}`,
    labels: isJoint ? [whole, 'joint'] : [whole, 'config', 'cfg'],
    lines: parts.length > 1 ? [parts[0], parts.slice(1).join(' ')] : splitNames(voters, 2),
  };
}
