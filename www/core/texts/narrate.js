// Words a caption: chooses the variant of its kind in narration.js, and derives the placeholders that Rust doesn't send.

import { messageKindName, roleName } from '../model/protocol-words.js';
import { joinItems, joinSentences } from '../model/punctuation.js';
import { narrationTexts } from './narration.js';
import { localValues } from './by-kind.js';
import { guaranteeName, wordViolation } from './violations.js';

/** @import { Table } from './compiled-messages.js' */
/** @import { Source, Values } from './by-kind.js' */

/**
 * Whether an answer to a candidate is a real vote that fits into “2 of the 3 votes”.
 *
 * @param {Values} values
 */
function isVoteNeeded({ granted, pre, votes, needed, old_votes: oldVotes = 0, old_needed: oldNeeded = 0 }) {
  return Boolean(granted) && !pre && votes <= needed && oldVotes <= oldNeeded;
}

/**
 * The kinds whose caption fits only some of their events. The others keep the sentence of the simulation.
 *
 * @type {Record<string, ((values: Values) => boolean) | undefined>}
 */
const CONDITIONS = {
  crashed: ({ lost }) => !lost,
  'links-healed': ({ links }) => links === 'all',
  'vote-counted': isVoteNeeded,
  'joint-vote-counted': isVoteNeeded,
  'entry-skipped': ({ why }) => why === 'duplicate',
};

/** Raft's captions have no `leaderRole`. @param {Values} values */
const hasOwnRole = ({ leaderRole = 'leader' }) => leaderRole !== 'leader';

/** @param {Values} values */
const byRole = (values) => (hasOwnRole(values) ? 'ownRole' : 'leader');

/** @param {Values} values */
const mismatch = ({ why }) => (why === 'entry-differs' ? 'differs' : 'missing');

/**
 * For each kind that has several messages, the key of the one that fits.
 *
 * @type {Record<string, (values: Values, nameOf: (id: string) => string) => Values[string]>}
 */
const VARIANTS = {
  'timer-triggered': ({ why }) => (why ? 'unnamed' : 'named'),
  cargo: ({ fate }) => fate,
  broken: ({ text }) => (text ? 'detailed' : 'named'),
  'election-started': ({ why }) => why,
  won: ({ isAlone }) => (isAlone ? 'alone' : 'elected'),
  'client-asks': ({ verb }) => verb,
  'request-rejected': ({ node }, nameOf) => (nameOf(`${node}`).startsWith('leader') ? 'inactive' : 'unknown'),
  'log-mismatch': mismatch,
  'follows-but-rejects': mismatch,
  'split-vote': ({ winner }) => (winner ? 'resolved' : 'open'),
  'uncommitted-on-majority': ({ winner }) => (winner ? 'afterElection' : 'oldTerm'),
  'stale-read': ({ key }) => (key ? 'value' : 'entry'),
  'won-without-write': ({ isUnknownToVoters }) => (isUnknownToVoters ? 'unknown' : 'uncommitted'),
  'write-ruled-out': ({ isRetry }) => (isRetry ? 'retried' : 'replaced'),
  'needs-all-votes': ({ hasRequest }) => (hasRequest ? 'waiting' : 'idle'),
  'coordinator-absent': ({ blocked }) => (blocked ? 'blocking' : 'idle'),
  'no-majority': ({ cause }) => (cause === 'count' || cause === 'role' ? cause : 'network'),
  'nobody-leads': byRole,
  'turned-away': byRole,

  split({ sides }) {
    if (sides === 2) return 'two';
    return Number(sides) > 2 ? 'many' : 'none';
  },
  'vote-refused'({ isOwn, started, why }) {
    if (isOwn) return 'own';
    return started ? 'started' : why;
  },
  committed({ isRefused, lacking, isAlone, first, last }) {
    if (isRefused) return 'refused';
    if (lacking) return 'withoutMajority';
    if (isAlone) return 'alone';
    return first === last ? 'one' : 'several';
  },
  answered({ outcome, verb }) {
    if (outcome === 'exists' || outcome === 'missing' || outcome === 'found') return outcome;
    return verb === 'put' ? 'stored' : 'deleted';
  },
  'burst-answered'({ stored, count, of }) {
    if (stored === of) return 'stored';
    return count === of ? 'all' : 'some';
  },
  uncommitted({ lacking, isJoint }) {
    if (!lacking) return 'onMajority';
    return isJoint ? 'joint' : 'onMinority';
  },
  'two-lead'(values) {
    const { leaderRole, count = 2 } = values;
    if (leaderRole) return hasOwnRole(values) ? 'ownRole' : 'active';
    return count === 2 ? 'two' : 'more';
  },
  'write-removed'({ others, isRetryCommitted, wasOnMajority }) {
    if (others) return 'withOthers';
    if (isRetryCommitted) return 'retried';
    return wasOnMajority ? 'onMajority' : 'differs';
  },
  'write-survived'({ isRetried, isSkipped }) {
    if (!isRetried) return 'withoutRetry';
    return isSkipped ? 'retrySkipped' : 'appliedTwice';
  },
  'write-lost'({ oldLeader, isRetried }) {
    if (oldLeader) return 'cutOff';
    return isRetried ? 'retried' : 'withoutRetry';
  },
  'new-members'({ learners, isAgreed }) {
    if (learners) return 'withLearners';
    return isAgreed ? 'agreed' : 'direct';
  },
};

/** What cannot go on without a majority. @param {Values} values */
function blockedResult({ client, hasLeader, leaderRole }) {
  if (client) return 'client';
  return hasLeader || leaderRole ? 'commit' : 'election';
}

/** What a committed entry holds. @param {Values} values */
function contentOf({ content, verb }) {
  if (content === 'command' && verb === 'put') return 'put';
  return content || 'entry';
}

/**
 * What the messages select by. A value that is missing is `false`, but a user's value can be the text `false`.
 *
 * @param {Values} values
 */
const deriveFlags = (values) => ({
  hasFrom: Boolean(values.from),
  hasTo: Boolean(values.to),
  hasClient: Boolean(values.client),
  hasNeeded: Boolean(values.needed),
  hasOwnRole: hasOwnRole(values),
  hasActiveLeader: values.leaderRole === 'leader',
  isRaft: !values.leaderRole,
  isWinner: values.winner === values.who,
  isMissing: values.found === false,
  isDeleted: values.value === false,
  isFor: ['copy', 'no-op', 'members', 'vote'].includes(`${values.cargo}`),
  result: blockedResult(values),
  content: contentOf(values),
});

/**
 * The noun phrases that many captions contain.
 *
 * @param {Values} values
 * @param {string} tag
 */
function wordParts({ verb, key, value, index, first, last, leaderRole }, tag) {
  const { parts } = narrationTexts(tag);
  const what = parts.command({ verb, key, value });
  const plainRole = roleName(`${leaderRole ?? 'leader'}`, tag);
  return {
    what,
    entry: verb === 'put' ? what : parts.entry({ index }),
    item: key === false ? parts.entry({ index }) : what,
    entries: parts.entries({ first, last, length: Number(last) - Number(first) + 1 }),
    plainRole,
    role: leaderRole === 'leader' ? parts.activeLeader : plainRole,
  };
}

/** For a key that comes with the data. @param {object} messages */
const byKey = (messages) => /** @type {Table} */ (messages);

/**
 * @param {Table[string] | undefined} message
 * @param {Values} values
 * @returns {string | undefined} undefined if it is missing, or a group of messages
 */
function format(message, values) {
  if (typeof message === 'function') return message(values);
  return typeof message === 'string' ? message : undefined;
}

/**
 * The phrases that only one kind contains.
 *
 * @param {string} kind
 * @param {Values} values
 * @param {string} tag
 * @returns {Values}
 */
function wordOwnParts(kind, values, tag) {
  const { payloads, tally } = narrationTexts(tag);
  switch (kind) {
    case 'cargo':
      return { messages: format(byKey(payloads)[`${values.cargo}`], values) ?? '' };
    case 'message-received':
      return { message: messageKindName(`${values.message}`, tag) };
    case 'broken':
      return { text: wordViolation(values, tag), guarantee: guaranteeName(`${values.invariant}`, tag) };
    case 'burst-answered': {
      const outcomes = Object.entries(tally).filter(([outcome]) => values[outcome]);
      const items = outcomes.map(([outcome, message]) => message({ count: values[outcome] }));
      return { tally: joinItems(items, tag) };
    }
    default:
      return {};
  }
}

/**
 * @param {string} kind
 * @param {string} variant for a kind that has several messages
 * @param {string} tag
 * @returns {Table[string] | undefined} undefined for an untranslated one, too: the event may have a translation
 */
function findMessage(kind, variant, tag) {
  const findIn = (/** @type {string} */ language) => {
    const found = byKey(narrationTexts(language))[kind];
    return typeof found === 'object' ? found[variant] : found;
  };
  const message = findIn(tag);
  return tag !== 'en' && message === findIn('en') ? undefined : message;
}

/**
 * @param {Source} caption
 * @param {string} tag of a language
 * @returns {string | undefined} undefined if that language has no caption for it. Commands keep their backticks.
 */
export function narrate(caption, tag) {
  const { kind, nameOf = (id) => id } = caption;
  const facts = { ...caption.values, who: caption.who ?? '' };
  const texts = narrationTexts(tag);
  if (CONDITIONS[kind]?.(facts) === false) return undefined;
  const message = findMessage(kind, `${VARIANTS[kind]?.(facts, nameOf)}`, tag);
  if (message === undefined) return undefined;

  const named = localValues(caption, tag);
  const values = { ...named, ...deriveFlags(facts), ...wordParts(named, tag), ...wordOwnParts(kind, named, tag) };
  const sentence = format(message, values);
  if (sentence === undefined) return undefined;

  if (kind.startsWith('bug-')) return texts.bug({ act: sentence, isFatal: named.isFatal });
  if (kind === 'answered' && named.queued) {
    return joinSentences([sentence, texts.moreWaiting({ queued: named.queued })], tag);
  }
  return sentence;
}
