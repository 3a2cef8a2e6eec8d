// The rows of the table that lists the messages of a request.

import { formatMoment } from '../../core/model/format.js';
import { localName, rewordValue } from '../../core/model/names.js';
import { labelText, messageKindName } from '../../core/model/protocol-words.js';
import { joinItems } from '../../core/model/punctuation.js';
import { factName } from '../../core/model/vocabulary.js';
import { fieldValue } from '../../views/lab/model/local-facts.js';
import { serverText } from './server-text.js';
import { steerTexts } from './texts/steer.js';

/** @import { MessageContent, RequestMessage } from './protocol.js' */

/**
 * @param {MessageContent} content
 * @param {string} tag of a translation
 */
function translateContent({ kind, isDuplicate, label, fields, phrases }, tag) {
  const fieldTexts = fields.map(
    ([name, value], at) => `${factName(name, tag)} ${fieldValue({ name, value, phrases: phrases[at] }, tag)}`,
  );
  const details = label === undefined ? joinItems(fieldTexts, tag) : labelText(rewordValue(label), tag, phrases[0][0]);
  return steerTexts(tag).message({ kind: messageKindName(kind, tag), isDuplicate, details });
}

/**
 * When a message was sent, its link, what it says, and its fate.
 *
 * @param {RequestMessage} message
 * @param {string} tag of a language
 */
export function messageCells({ at, from, to, text, textKind, content, fate, fateKind }, tag) {
  const isNote = from === '';
  if (isNote) return ['', '', serverText(textKind, tag) ?? text, ''];
  return [
    formatMoment(at),
    `${localName(from, tag)} → ${localName(to, tag)}`,
    content && tag !== 'en' ? translateContent(content, tag) : rewordValue(text),
    serverText(fateKind, tag) ?? fate,
  ];
}
