// The simulation's English that only the Lab shows, in the reader's language. Without a translation it stays English.

import { localName, rewordValue } from '../../../core/model/names.js';
import { epochName, labelText } from '../../../core/model/protocol-words.js';
import { entryText } from '../../stage/words.js';
import { factTexts } from '../texts/facts.js';

/**
 * The value of a field of a server or a message.
 *
 * @param {import('../../../core/model/types.js').Fact} fact
 * @param {string} protocol
 * @param {string} tag
 */
export function fieldValue({ name, value }, protocol, tag) {
  const texts = factTexts(tag);
  const [first, second, third] = (value.match(/\bc?\d+/g) ?? []).map((number) => localName(number, tag));
  const message = texts[`word.${value}`] ?? texts[`${protocol}.${name}`] ?? texts[`any.${name}`];
  if (message) return message({ first, second, third });

  const english = rewordValue(value);
  if (name === 'answer') return labelText(english, tag);
  if (name === 'members') return entryText(english, { tag });
  if (name === 'entries') return english.replaceAll('(term ', `(${epochName('term', tag)} `);
  return english;
}

/**
 * Why a guarantee is not checked, or not promised. These are constants without a name, so each is its own key.
 *
 * @param {string} english
 * @param {string} tag
 */
export const checkNote = (english, tag) => factTexts(tag)[`note.${english}`]?.() ?? english;
