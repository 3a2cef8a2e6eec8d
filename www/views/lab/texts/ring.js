// The ring of servers. Its texts have little room, and one that is too long is cut.

import { defineMessages } from '#messages';

export const ringTexts = defineMessages('lab-ring', {
  label: 'Cluster',
  crashed: 'crashed',
  paused: 'paused',
  pausedAs: 'paused {role}',
  isolated: 'isolated',
  /** Of the voters. */
  count: '{count} of {total}',
  /** {count} is a number of votes, or a sum such as "2 + 3". */
  needs: 'needs {count}',
  contradiction: '{server}; contradiction: {fact}',
  client: {
    noRequest: 'no request yet',
    noAnswer: 'no answer yet',
    busy: 'server is busy',
    attempt: 'attempt {number}',
  },
  partition: '{servers} can reach only {count, plural, =1 {itself} other {each other}}',
  cutBothWays: 'cut between {from} and {to}',
  cutOneWay: 'cut from {from} to {to}',
  /** The two sets of members in a joint configuration. {count}, {before} and {after} are like "2 of 3". */
  members: {
    before: 'before: {needed} of {servers} must agree',
    after: 'after: {needed} of {servers} must agree',
    label: 'both must agree: {before} before, and {after} after',
    both: 'both must agree',
    old: 'old: {count}',
    new: 'new: {count}',
  },
});
