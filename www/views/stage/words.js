// Puts the picture's words into the reader's language. A frame is the same for all readers, so its words are English.

import { epochName, labelText } from '../../core/model/protocol-words.js';
import { NO_OP, wordsOf } from './frame-words.js';
import { pictureTexts } from './texts/picture.js';

/** @import { FrameClient } from './frame.js' */
/** @import { Meaning } from './frame-words.js' */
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
 * The wordings of an entry, a message or a request of a frame.
 *
 * @param {{ text: string, labels?: string[], lines?: string[] } & Meaning} item
 * @param {Pick<Pen, 'tag'>} pen
 * @returns {{ text: string, labels: string[], lines?: string[] }} `labels` has at least the text
 */
export function localWords(item, { tag = 'en' }) {
  const { text, labels, lines } = item.content ? wordsOf(item.text, item.content, tag) : item;
  const local = text === NO_OP ? pictureTexts(tag).entry.noOp : labelText(text, tag, item.phrase);
  return { text: local, labels: labels ?? [local], lines };
}

/**
 * @param {Pick<FrameClient, 'request' | 'content'>} client
 * @param {Pick<Pen, 'tag'>} pen
 */
export const requestText = ({ request = '', content }, pen) => localWords({ text: request, content }, pen).text;

/**
 * @param {Pick<FrameClient, 'failure' | 'cause'>} client
 * @param {Pick<Pen, 'tag'>} pen
 */
export const failureText = ({ failure = '', cause }, pen) => localWords({ text: failure, ...cause }, pen).text;

/**
 * The answer that a client has got: `x=1`, or `x=1 refused`.
 *
 * @param {FrameClient} client
 * @param {Pick<Pen, 'tag'>} pen
 */
export function answerText(client, pen) {
  const { answer = '', content, failure, cause } = client;
  if (!failure) return content ? requestText(client, pen) : answer;

  const subject = cause?.content?.type === 'key_not_found' ? cause.content.key : requestText(client, pen);
  return `${subject} ${failureText(client, pen)}`;
}
