// The times and the steps of the diagram in words.

import { eventSentence } from '../../core/model/captions.js';
import { commandLabel } from '../../core/model/commands.js';
import { localName, reword } from '../../core/model/names.js';
import { labelText, messageKindName } from '../../core/model/protocol-words.js';
import { joinSentences } from '../../core/model/punctuation.js';
import { displayName } from '../../core/model/selectors.js';
import { tidySpaces } from '../../core/texts/names.js';
import { mainEventOf, wordEvent } from './event-words.js';
import { diagramTexts } from './texts.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('../../core/model/types.js').EventLine} EventLine */
/** @typedef {Pick<import('../../core/texts/languages.js').Language, 'tag' | 'translate'>} Language */

/** The weights of events, the most important first. */
const WEIGHTS = ['key', 'story', 'detail'];

/**
 * `250 ms`, and `61.25 s` with as many digits as it needs.
 *
 * @param {number} micros
 */
export const formatTime = (micros) =>
  micros < 1e6 ? `${Number((micros / 1e3).toFixed(1))} ms` : `${Number((micros / 1e6).toFixed(4))} s`;

/**
 * The sentence about the event that matters most in a step.
 *
 * @param {Session} session
 * @param {EventLine} weightiest of the step's events
 * @param {EventLine[]} events
 * @param {Language} language
 */
function tellMainEvent(session, weightiest, events, language) {
  if (!('isReal' in session)) return wordEvent(session, mainEventOf(session, weightiest, events), language);
  // No simulation can replay real processes. Their events already have the English of their scenes.
  const nameOf = (/** @type {string} */ id) => displayName(session.view, id);
  const sentence = reword(eventSentence(weightiest, nameOf)).replaceAll('`', '');
  return sentence.endsWith('.') ? sentence : `${sentence}.`;
}

/**
 * @param {import('./step-graph.js').Arrow['message']} message
 * @param {(id: string) => string} nameOf
 * @param {string} tag of a language
 */
function tellArrival({ from, to, kind, shape, label, content, phrase }, nameOf, tag) {
  const words = diagramTexts(tag).step;
  const ends = { who: nameOf(to), from: nameOf(from) };
  const concernsClient = shape === 'tag' && label;
  if (!concernsClient) return words.receives({ ...ends, kind: messageKindName(kind, tag) });
  return words.receivesRequest({ ...ends, label: commandLabel(content) ?? labelText(label, tag, phrase) });
}

/**
 * What arrives or fires, and the most important thing that follows from it.
 *
 * @param {import('./step-graph.js').Step} step
 * @param {Session} session
 * @param {Language} language
 */
export function describeStep({ number, at, who, events, arrow }, session, language) {
  const { tag } = language;
  const words = diagramTexts(tag).step;
  const [main] = [...events].sort((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
  const nameOf = (/** @type {string} */ id) => localName(displayName(session.view, id), tag);
  /** @type {string[]} */
  const sentences = [];
  // What a client gets is in its own event.
  const hasOwnEvent = main && arrow?.message.to.startsWith('c');
  if (arrow && !arrow.loss && !hasOwnEvent) sentences.push(tellArrival(arrow.message, nameOf, tag));
  if (main && main.kind !== 'message-received') sentences.push(tellMainEvent(session, main, events, language));
  if (sentences.length === 0) {
    if (who[0]?.startsWith('n')) sentences.push(words.writes({ who: nameOf(who[0]) }));
    else sentences.push(number === 0 ? words.first : words.other({ number }));
  }
  return tidySpaces(words.whole({ time: formatTime(at), sentences: joinSentences(sentences, tag) }), tag);
}
