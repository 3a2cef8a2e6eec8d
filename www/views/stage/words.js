// Puts the picture's words into the reader's language. A frame is the same for all readers, so its words are English.

import { epochName, labelText } from '../../core/model/protocol-words.js';
import { pictureTexts } from './texts/picture.js';

/** @import { Pen } from './text.js' */

/** @param {Pick<Pen, 'tag'>} pen */
export const textsOf = ({ tag = 'en' }) => pictureTexts(tag);

/**
 * The wordings of an epoch: `term 2` and `t2`. None if there is no epoch.
 *
 * @param {{ text: string } | undefined} epoch
 * @param {Pen} pen
 */
export function epochTexts(epoch, { epochWord, tag = 'en' }) {
  if (!epoch?.text) return [];
  const number = epoch.text;
  const texts = pictureTexts(tag);
  const word = epochName(epochWord, tag);
  /** @type {Record<string, (typeof texts.shortEpoch)['term'] | undefined>} */
  const shortForms = texts.shortEpoch;
  return [texts.epoch({ word, number }), shortForms[epochWord]?.({ number }) ?? `${word.charAt(0)}${number}`];
}

/**
 * A text or a label that frame-words.js has made for an entry. Writes and reads have no words.
 *
 * @param {string} text
 * @param {Pick<Pen, 'tag'>} pen
 */
export function entryText(text, pen) {
  const { entry, store } = textsOf(pen);
  switch (text) {
    case 'no-op':
      return entry.noOp;
    case 'joint':
      return entry.joint;
    case 'config':
      return entry.configuration;
    case 'cfg':
      return entry.configurationShort;
    default:
      return text
        .replace(/^delete (\S+)$/, (_, key) => entry.delete({ key }))
        .replace(/^del (\S+)$/, (_, key) => entry.deleteShort({ key }))
        .replace(/^(\d+) keys$/, (_, count) => store.keys({ count: Number(count) }))
        .replace(/\blearners? (n\d[n\d ]*)$/, (_, names) => entry.learners({ names, count: names.split(' ').length }))
        .replace(/^members (n\d.*)/, (_, names) => entry.members({ names }));
  }
}

/**
 * The label of a message, or why a request has failed. The store's answers get their labels from frame-words.js, and
 * all others from the protocol.
 *
 * @param {string} label
 * @param {Pick<Pen, 'tag'>} pen
 */
export function messageText(label, { tag = 'en' }) {
  if (label === 'refused') return pictureTexts(tag).entry.refused;
  if (label === 'not found') return pictureTexts(tag).client.notFound;
  return labelText(entryText(label, { tag }), tag);
}

/**
 * The answer that a client has got: `x=1`, or `x=1 refused`.
 *
 * @param {{ answer: string, failure?: string }} client
 * @param {Pick<Pen, 'tag'>} pen
 */
export function answerText({ answer, failure }, pen) {
  if (!failure) return entryText(answer, pen);
  const request = answer.slice(0, -failure.length).trimEnd();
  return `${entryText(request, pen)} ${messageText(failure, pen)}`;
}
