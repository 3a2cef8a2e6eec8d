// The words in the picture. Room is short, so several come in shorter forms, and the first that fits is drawn.

import { defineMessages } from '#messages';

export const pictureTexts = defineMessages('picture', {
  /** `word` is "term", "ballot" or "view". */
  epoch: '{word} {number}',
  shortEpoch: {
    term: 't{number}',
    ballot: 'b{number}',
    view: 'v{number}',
  },
  /** Below a server, in place of its role. */
  status: {
    crashed: 'crashed',
    crashedShort: 'down',
    paused: 'paused',
    voted: 'voted {candidate}',
    votedShort: 'for {candidate}',
    /** Short for "nextIndex 3". */
    nextIndexShort: 'next {index}',
    /** Short for "matchIndex 3". */
    matchIndexShort: 'match {index}',
  },
  /** Below a server that counts votes. */
  votes: {
    has: '{count, plural, one {# vote} other {# votes}}',
    needs: 'needs {count, plural, one {# vote} other {# votes}}',
    tally: '{count} of {total, plural, one {# vote} other {# votes}}',
  },
  /** Below a leader that counts the copies of an entry. */
  copies: {
    has: '{count, plural, one {# copy} other {# copies}}',
    needs: 'needs {count, plural, one {# copy} other {# copies}}',
    tally: '{count} of {total, plural, one {# copy} other {# copies}}',
  },
  needsShort: 'needs {count}',
  tallyShort: '{count} of {total}',
  /** The two groups of voters during a membership change. */
  voters: {
    old: { long: 'old voters', short: 'old', initial: 'o' },
    new: { long: 'new voters', short: 'new', initial: 'n' },
  },
  /** The configuration that a server uses. */
  configuration: {
    /** The next line names the voters: "n1 n2 n3". */
    first: { long: 'needs {count} of', short: 'needs {count}', withoutCount: 'uses' },
    /** The next line names the new voters of a joint configuration. */
    second: { long: 'and {count} of', short: 'and {count}', withoutCount: 'and' },
    both: 'uses old + new',
    bothShort: 'old + new',
    voters: '{count} voters',
  },
  entry: {
    /** An entry whose command is unknown. */
    any: 'entry',
    several: '{count} entries',
    noOp: 'no-op',
    noOpShort: 'no-op',
    /** A command, beside others such as x=1. */
    delete: 'delete {key}',
    deleteShort: 'del {key}',
    /** A joint configuration. */
    joint: 'joint',
    configuration: 'config',
    configurationShort: 'cfg',
    members: 'members {names}',
    learners: '{count, plural, one {learner} other {learners}} {names}',
    /** The store has refused the entry's command. */
    refused: 'refused',
    refusedCommand: '{command} refused',
    /** An earlier entry has the same request. */
    retry: 'retry',
    skipped: 'retry, no effect',
    skippedShort: 'no effect',
    repeated: 'retry, runs again',
    repeatedShort: 'runs again',
  },
  snapshot: { long: 'snapshot', short: 'snap.', initial: 's' },
  /** Follows a server's commitIndex while its log has more committed entries: "0 of 3". */
  ofCommitted: 'of {total}',
  store: {
    name: 'store',
    empty: 'empty',
    keys: '{count, plural, one {{count} key} other {{count} keys}}',
    moreKeys: '{count, plural, one {{count} more key} other {{count} more keys}}',
    moreKeysShort: '{count} more',
  },
  /** Beside a client. `pair` is a key with its value: "x=1". */
  client: {
    read: 'read {pair}',
    readFrom: 'read {pair} from {server}',
    notFound: 'not found',
    /** `answer` is "x=1 refused". */
    keyExists: '{answer}: key exists',
  },
  /** A tag on the copies of an entry. */
  holders: {
    servers: 'on {count} of {total} servers',
    acceptors: 'on {count} of {total} acceptors',
  },
  /** The same tag where it is far from the entry. */
  entryHolders: {
    servers: 'entry {index} is on {count} of {total} servers',
    acceptors: 'entry {index} is on {count} of {total} acceptors',
  },
  /** Replaces the legend until a question is answered. */
  commitsHidden: 'commits hidden',
  /** `committed` is the protocol's word, such as "committed" or "chosen". */
  whyBehind: {
    long: 'A server applies an entry to its store only after it learns that the entry is {committed}.',
    short: 'Servers apply only what they know is {committed}.',
  },
  /** Gray labels on the front page. */
  hints: {
    log: 'log',
    timer: 'election timer',
    timerShort: 'timer',
    heartbeat: 'heartbeat',
  },
  /** The name of an entry for screen readers. */
  entryOf: '{server}: entry {index}',
});
