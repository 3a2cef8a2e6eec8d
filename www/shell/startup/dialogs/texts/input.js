// The words of the dialogs "Type logs" and "Choose a key".

import { defineMessages } from '#messages';

export const inputTexts = defineMessages('input-dialogs', {
  logs: {
    title: 'Type logs',
    label: 'One line per server, with the term of each entry',
    hint: 'Type `n1: 1 1 2 4`, or paste a table or lists. Write `-` for an empty log.',
    remarks: {
      empty: 'The current logs are all empty.',
      notRaft: 'This is an example, because the current cluster doesn’t run Raft.',
      snapshot: 'This is an example, because a snapshot has replaced part of the current logs.',
      tooLong: 'This is an example, because the current logs are too long to show here.',
    },
    /** Before a message of the parser. `lines` is "2, 5", and `count` says how many those are. */
    severities: {
      error: 'Error in {count, plural, one {line} other {lines}} {lines}:',
      warning: 'Warning for {count, plural, one {line} other {lines}} {lines}:',
      note: '{count, plural, one {Line} other {Lines}} {lines}:',
    },
    grid: {
      count: 'Read as {servers, plural, one {# server} other {# servers}}',
      index: 'index',
      empty: 'empty log',
      more: 'and {entries} more',
    },
    verdicts: {
      reachable: 'Raft can reach these logs.',
      unreachable: 'Raft cannot reach these logs.',
      undecided: 'It is undecided whether Raft can reach these logs: the search found no history, and no proof either.',
    },
    useCurrent: 'Use the current logs',
    resumed: 'This is the text that you typed last.',
    /** In the list of drafts, a text without any lines. */
    emptyDraft: 'Empty',
    history: 'How could this happen?',
    start: 'Start',
    startAnyway: 'Start anyway',
    effect: 'Starting replaces the current run with a paused Raft cluster that has no leader and knows of no commit.',
  },
  request: {
    title: 'Choose a key',
    operation: 'Request',
    operations: {
      put: 'Write',
      get: 'Read',
      delete: 'Delete',
    },
    key: 'Key',
    value: 'Value',
    send: 'Send',
    taken:
      'This store never overwrites, so it will refuse another value for {key}. Delete {key} first, or use a free key such as {free}.',
    keyIsNoWord: 'Type one word as the key, such as `color`.',
    valueIsNoWord: 'Type one word as the value, such as `red`.',
    tooLong: 'Type a shorter word: a key or a value can have up to {bytes} bytes.',
  },
});
