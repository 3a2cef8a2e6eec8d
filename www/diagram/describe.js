// The times and the steps of the diagram in words.

import { eventSentence } from '../model/captions.js';
import { commandLabel } from '../model/commands.js';
import { reword } from '../model/names.js';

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
 * What arrives or fires, and the most important thing that follows from it.
 *
 * @param {import('./history.js').Step} step
 * @param {(id: string) => string} nameOf
 * @param {import('./texts.js').Words} words
 * @param {import('../texts/languages.js').Language['translate']} translate
 */
export function describeStep({ number, at, who, events, arrow }, nameOf, words, translate) {
  const [main] = [...events].sort((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
  /** @type {string[]} */
  const parts = [];
  if (arrow && !arrow.loss) {
    const { from, to, kind, shape, label, content } = arrow.message;
    // What a client gets is in its own event.
    const what = shape === 'tag' && label ? `“${commandLabel(content) ?? label}”` : kind;
    if (!main || !to.startsWith('c')) parts.push(words.receives(nameOf(to), what, nameOf(from)));
  }
  if (main && main.kind !== 'message-received')
    parts.push(translate(reword(eventSentence(main, nameOf)), { ...main, nameOf }));
  if (parts.length === 0) parts.push(who[0]?.startsWith('n') ? words.writes(nameOf(who[0])) : words.step(number));
  return `${formatTime(at)}: ${parts.map((part) => part.replace(/\.$/, '').replaceAll('`', '')).join('. ')}.`;
}
