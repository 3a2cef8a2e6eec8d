// The short texts on entries, messages and clients, made from what Rust says they contain.

import { commandLabel } from '../../core/model/commands.js';
import { splitNames } from '../../core/model/name-lines.js';
import { pictureTexts } from './texts/picture.js';

/** @typedef {import('../../core/model/types.js').LabelContent} LabelContent */
/** @typedef {import('../../core/model/types.js').Phrase} Phrase */

/**
 * What a text in a frame stands for, so that it can be translated. A text without words has neither field.
 *
 * @typedef {{ content?: LabelContent, phrase?: Phrase }} Meaning
 */

/** The text of an entry without a command. It is so frequent that it has no `content`, and serves as its own key. */
export const NO_OP = 'no-op';

/** @type {LabelContent['type'][]} */
const WITH_WORDS = ['delete', 'members', 'key_exists', 'key_not_found'];

/**
 * @param {LabelContent | undefined} content
 * @param {Phrase} [phrase]
 * @returns {Meaning}
 */
export function meaningOf(content, phrase) {
  if (content) return WITH_WORDS.includes(content.type) ? { content } : {};
  return phrase ? { phrase } : {};
}

/**
 * The text of an entry, a message or a request, with shorter wordings if it is long.
 *
 * @param {string} text as the protocol writes it
 * @param {LabelContent} [content] what it stands for
 * @param {string} [tag] of a language
 * @returns {{ text: string, labels?: string[], lines?: string[] }}
 */
export function wordsOf(text, content, tag = 'en') {
  const { entry, client } = pictureTexts(tag);
  switch (content?.type) {
    case 'noop':
      return { text: NO_OP };
    case 'delete': {
      const { key } = content;
      const whole = entry.delete({ key });
      return { text: whole, labels: [whole, entry.deleteShort({ key }), `−${key}`] };
    }
    case 'members':
      return configurationWords(content, tag);
    case 'entries':
      return { text: `+${content.count}` };
    case 'snapshot':
      return { text, labels: [`1–${content.index}`] };
    case 'key_exists':
      return { text: entry.refused };
    case 'key_not_found':
      return { text: client.notFound };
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
 * @param {string} tag
 */
function configurationWords({ old_voters: oldVoters, voters, learners }, tag) {
  const { entry } = pictureTexts(tag);
  const isJoint = oldVoters.length > 0;
  const parts = isJoint ? [`${oldVoters.join(' ')} →`] : [];
  if (learners.length === 0) parts.push(voters.join(' '));
  else parts.push(`${voters.join(' ')},`, entry.learners({ names: learners.join(' '), count: learners.length }));

  const whole = parts.join(' ');
  return {
    text: entry.members({ names: whole }),
    labels: isJoint ? [whole, entry.joint] : [whole, entry.configuration, entry.configurationShort],
    lines: parts.length > 1 ? [parts[0], parts.slice(1).join(' ')] : splitNames(voters, 2),
  };
}
