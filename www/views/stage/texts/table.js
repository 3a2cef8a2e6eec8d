// The words of the table that tells screen readers what a figure shows (scene-table.js).

import { defineMessages } from '#messages';

export const tableTexts = defineMessages('scene-table', {
  title: 'The cluster after this scene',
  node: 'Server',
  state: 'State',
  log: 'Log',
  changes: 'New in this scene',
  store: 'Key-value store',
  /** Joins two parts of a cell that have commas of their own. */
  clauses: '{first}; {second}',
  /** The server has no store, or no commitIndex. */
  none: 'none',
  more: 'and {count} more',
  applied: 'its store now has {pairs}',
  deleted: 'its store no longer has {pairs}',
  readFrom: 'The answer comes from the store of {name}.',
  voted: 'voted for {candidate}',
  nextIndex: '{leader}’s nextIndex for it is {index}',
  crashed: 'crashed',
  paused: 'paused',
  votes: 'has {granted, plural, one {# vote} other {# votes}}, needs {needed}',
  votesOf: 'has {granted} of {voters} votes',
  copiesOf: 'knows of {granted} of {voters} copies',
  hidesVerdicts: 'Until the question is answered, the figure does not say what is committed or who has a majority.',
  hidesRoles: 'Until the question is answered, the figure does not say who leads or what is committed.',
  /** `known` is the server's commitIndex, and `committed` the protocol's word, such as "committed" or "chosen". */
  behind: '{known}, although its log is {committed} up to entry {held}',
  refused: 'but the store refused it',
  retry: 'a retry of the request in entry {first}',
  skipped: 'a retry of the request in entry {first}, which takes effect only once',
  repeated: 'a retry of the request in entry {first}, which runs again without a session',
  /** `groups` is "n1 n2 n3 (needs 2)", or two of those. */
  configuration: 'uses {groups}',
  quorum: '{voters} (needs {needed})',
  outside: 'not a member',
  snapshot: 'snapshot of entries {range}',
  incoming: '{percent}% of a snapshot has arrived',
  earlier: 'entries up to {index}',
  empty: 'empty',
  nothing: 'nothing',
  newNode: 'this server',
  was: 'before: {state}',
  added: 'entry {index}, {text}, is new',
  removed: 'entry {index}, {text}, is gone',
  nowCommitted: 'entry {index}, {text}, is {committed}',
  split: 'The network is split: {groups}.',
  waits: 'Client {client} is waiting for an answer to {request}.',
  reads: 'Client {client} is waiting for the value of {key}.',
  answered: 'Client {client} has its answer: {answer}.',
  cut: 'The link from {from} to {to} is cut.',
  group: 'Of the {isOld, select, true {old} other {new}} voters ({voters}), {name} has {granted}.',
  groupWithQuorum:
    'Of the {isOld, select, true {old} other {new}} voters ({voters}), {name} has {granted} and needs {needed}.',
  timers: 'Time left on the election timers: {timers}.',
  pointing: {
    entry: 'The scene points at entry {first} on {names}.',
    entries: 'The scene points at entries {first} to {last} on {names}.',
    /** `tally` is "on 3 of 5 servers". */
    copies: 'The scene points at the copies of entry {index}, {tally}: {names}.',
    servers: 'The scene points at {names}.',
    stores: 'The scene points at the store of {names}.',
    /** `word` is the protocol's name for the commitIndex. */
    commitIndex: 'The scene points at the {word} of {names}.',
    /** `word` is nextIndex or matchIndex. */
    indexes: 'The scene points at {leader}’s {word}: {indexes}.',
    index: '{index} for {follower}',
  },
});
