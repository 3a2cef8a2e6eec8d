// What the stage can be asked about a moment, and the answers in the reader's language and with the names of the page.

import { eventSentence } from '../model/captions.js';
import { displayName, findLeader } from '../model/selectors.js';
import { pageNamesWithCode } from '../texts/names.js';

/** @import { Answer, View } from '../model/types.js' */
/** @import { Language } from '../texts/languages.js' */
/**
 * `name` stays the same from scene to scene, and `question` is for `explain`.
 *
 * @typedef {{ name: string, question: string, label: string }} Question
 */
/** @typedef {{ text: string, section: string }} Line */

/**
 * The questions about a moment, the most pressing one first.
 *
 * @param {View} view
 * @param {typeof import('./texts/en.js').texts.why} words
 * @param {{ node: string, index: number }} [entry] which the reader has clicked
 * @returns {Question[]}
 */
export function questionsAt(view, words, entry) {
  const { violation, committed, last_slot: last, clients } = view;
  const hasLeader = findLeader(view) !== undefined;
  /** @type {(name: string, question: string, label: string) => Question} */
  const ask = (name, question, label) => ({ name, question, label });
  const leader = ask('leader', 'leader', hasLeader ? words.leader : words.noLeader);
  const open = last > committed ? [ask('open', `entry ${committed + 1}`, words.notCommitted(committed + 1))] : [];
  return [
    ...(entry
      ? [ask('entry', `entry ${entry.node} ${entry.index}`, words.entry(displayName(view, entry.node), entry.index))]
      : []),
    ...(violation ? [ask('violation', 'violation', words.broken)] : []),
    ...(hasLeader ? [...open, leader] : [leader, ...open]),
    ...(committed > 0 ? [ask('committed', `entry ${committed}`, words.committed(committed))] : []),
    ...clients.filter(({ running }) => running).map(({ id }) => ask(id, `client ${id}`, words.waits(id.slice(1)))),
  ];
}

/**
 * A translation tells the event of a violation as the stage does.
 *
 * @param {import('../model/types.js').BareClaim} claim
 */
const sourceOf = (claim) => (claim.values.event === 'violation' ? { ...claim, kind: 'broken' } : [claim]);

/**
 * An answer as its reasons, and the events that led to it. Details such as a reply that changed nothing are left out.
 *
 * @param {Answer} answer
 * @param {Pick<import('../app/session.js').Session, 'view' | 'events'>} session
 * @param {Language} language
 * @returns {{ reasons: Line[], events: (Line & { steps: number })[] }}
 */
export function wordAnswer({ claims, chain }, { view, events }, language) {
  /**
   * @param {string} text
   * @param {import('../model/types.js').BareClaim} claim
   */
  const say = (text, claim) =>
    pageNamesWithCode(language.translate(text, sourceOf(claim)), language).replace(/^[a-z](?!\d|\S*=)/, (first) =>
      first.toUpperCase(),
    );
  /** @param {Answer['chain'][number]} link */
  const tell = ({ steps, event_numbers: [first, last], text, section }) => {
    const all = events.filter(({ number }) => number >= first && number <= last);
    // The session has forgotten the oldest events.
    if (all.length === 0) return { steps, section, text: pageNamesWithCode(text, language) };
    // The reasons name a violation already, so its step is told by what the server did.
    const told = all.filter(({ kind }) => kind !== 'violation');
    const event = told.find(({ weight }) => weight === 'key') ?? told.find(({ weight }) => weight === 'story');
    if (!event) return [];
    const claim = { kind: 'event', values: { ...event.values, event: event.kind, who: event.who ?? '' } };
    const sentence = eventSentence(event, (id) => displayName(view, id));
    return { steps, section: event.section, text: say(`${sentence}.`, claim) };
  };
  return {
    reasons: claims.map((claim) => ({ text: say(claim.text, claim), section: claim.section })),
    events: chain.flatMap(tell),
  };
}
