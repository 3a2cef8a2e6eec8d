// The times and the steps of the diagram in words.

import { eventSentence } from '../../core/model/captions.js';
import { commandLabel } from '../../core/model/commands.js';
import { reword } from '../../core/model/names.js';
import { displayName } from '../../core/model/selectors.js';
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
  // No simulation can replay real processes. Their events already have the words of their scenes.
  const nameOf = (/** @type {string} */ id) => displayName(session.view, id);
  return language.translate(reword(eventSentence(weightiest, nameOf))).replaceAll('`', '');
}

/**
 * What arrives or fires, and the most important thing that follows from it.
 *
 * @param {import('./step-graph.js').Step} step
 * @param {Session} session
 * @param {Language} language
 */
export function describeStep({ number, at, who, events, arrow }, session, language) {
  const words = diagramTexts(language.tag);
  const nameOf = (/** @type {string} */ id) => displayName(session.view, id);
  const [main] = [...events].sort((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
  /** @type {string[]} */
  const parts = [];
  if (arrow && !arrow.loss) {
    const { from, to, kind, shape, label, content } = arrow.message;
    // What a client gets is in its own event.
    const what = shape === 'tag' && label ? `“${commandLabel(content) ?? label}”` : kind;
    if (!main || !to.startsWith('c')) parts.push(words.receives(nameOf(to), what, nameOf(from)));
  }
  if (main && main.kind !== 'message-received') parts.push(tellMainEvent(session, main, events, language));
  if (parts.length === 0) parts.push(who[0]?.startsWith('n') ? words.writes(nameOf(who[0])) : words.step(number));
  return `${formatTime(at)}: ${parts.map((part) => part.replace(/\.$/, '')).join('. ')}.`;
}
