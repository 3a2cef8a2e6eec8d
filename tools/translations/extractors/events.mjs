// The sentences about events, their reasons and refusals, from the Rust source.
import { FACTS } from '../../../www/core/texts/event-facts.js';
import { scanSentences } from '../rust-sentences.mjs';

/** @import { Message } from '../po-files.mjs' */
/** @import { Kind } from '../rust-sentences.mjs' */

/** Their text comes from a parser or a user's protocol, or has a translation of its own. */
const UNTRANSLATED = [
  'event.violation',
  'refusal.other',
  'refusal.invalid-step',
  'refusal.invalid-value',
  'refusal.unknown-option',
];

const RESULT_SOURCE = 'src/playground/explain/experiments/';

const NOTES = {
  event: 'Write a whole sentence. English that starts with a verb continues after {who}.',
  why: '{why} is the translated reason, and reason is its kind, or "none".',
  reason: 'A clause for the {why} of an event or a claim, without final punctuation.',
  result: 'The result of an experiment. It follows a condition such as "Without `crash n1`,", and has no full stop.',
  refusal: 'Why a step is not possible. A clause without final punctuation.',
};

/** What the English doesn't show. @type {Record<string, string>} */
const KIND_NOTES = {
  'event.note': 'Only used with a reason, which says what {who} does.',
  'event.link-rule-set': 'rule is latency, loss, duplication or reordering.',
  'event.drift-set': 'drift is a signed percentage, such as +5%.',
  'event.disk-latency-set': 'nodes is a server or "all".',
  'event.option-set': 'nodes is a server or "all". The remark on timers is for the options election and heartbeat.',
  'event.read-answered':
    'how is log or index (a majority confirmed the leader), lease, follower (it has applied its log up to the read ' +
    'index) or local (it asked nobody, so the value may be stale).',
  'event.stepped-down': 'led is true if it was the leader, and false if it was a candidate.',
  'refusal.no-leader': 'No running server is the leader.',
  'refusal.no-follower': 'No running server is a follower.',
  'refusal.no-admin-commands': 'This protocol has no admin commands.',
};

/** The values of its event that a reason can name. @type {Record<string, string[]>} */
const INHERITED = {
  'reason.down': ['to'],
  'reason.entry-missing': ['index'],
  'reason.entry-differs': ['index'],
  'reason.log-empty': ['candidate'],
  'reason.log-older': ['candidate'],
  'reason.log-shorter': ['candidate'],
  'reason.old-term': ['candidate'],
};

/**
 * @param {'event' | 'reason' | 'refusal'} group
 * @param {[string, Kind]} declared
 * @returns {Message}
 */
function messageOf(group, [kind, { english, sources, values: own }]) {
  const key = `${group}.${kind}`;
  const facts = FACTS.filter(({ kinds }) => kinds.includes(kind));
  const hasReason = own.includes('why');
  const isResult = sources.some((source) => source.startsWith(RESULT_SOURCE));

  const values = [
    ...(group === 'event' ? ['who'] : []),
    ...own,
    ...(hasReason ? ['reason'] : []),
    ...(INHERITED[key] ?? []),
    ...facts.flatMap(({ derive }) => Object.keys(derive({}, 'en'))),
  ];
  const notes = [NOTES[isResult ? 'result' : group], hasReason && NOTES.why, KIND_NOTES[key]];
  const note = [...notes, ...facts.map((fact) => fact.note)].filter(Boolean).join('\n');
  return { key, english, values, note, sources };
}

export function extract() {
  const { sentence, reason, refusal } = scanSentences();
  const messages = [
    ...[...sentence].map((declared) => messageOf('event', declared)),
    ...[...reason].map((declared) => messageOf('reason', declared)),
    ...[...refusal].map((declared) => messageOf('refusal', declared)),
  ];
  return messages.filter((message) => !UNTRANSLATED.includes(`${message.key}`));
}
