// The words with which teams play the nodes in a room.

import { defineMessages } from '#messages';

export const teamTexts = defineMessages('room-team', {
  youAre: 'You are {node}.',
  standsIn: '{own} is not asked, so you are {node} for now.',
  arrives: {
    vote: '{from} asks for your vote.',
    append: '{from} sends you {count, plural, =0 {a heartbeat} one {an entry} other {# entries}}.',
    commit: '{from} answers. Can you commit?',
  },
  idle: '{role, select, crashed {You have crashed.} paused {You are paused.} other {Nothing to decide now.}}',
  /** In place of the role of a server. */
  crashed: 'crashed',
  /** In place of the role of a server. */
  paused: 'paused',
  term: 'term {term}',
  voted: 'voted for {node} in term {term}',
  noVote: 'no vote in term {term}',
  /** Above the last entry of a candidate. */
  lastEntry: 'its last entry',
  emptyLog: 'empty log',
  noOp: 'no-op',
  snapshot: 'snapshot',
  /** Between the entries of an AppendEntries and the entry that must precede them. */
  previous: 'after the entry',
  fromStart: 'from the start of the log',
  /** Between the follower that answers and an index. */
  stored: 'has your log up to',
  index: 'index {index}',
  /** Further entries in a message. */
  more: 'and {count} more',
  newVoters: 'matchIndex, new voters',
  oldVoters: 'matchIndex, old voters',
  committed: 'committed',
  notKnownToBeCommitted: 'not known to be committed',
  /** The two buttons of each decision. */
  choices: {
    vote: { yes: 'Grant', no: 'Refuse' },
    append: { yes: 'Accept', no: 'Reject' },
    commit: { yes: 'Commit', no: 'Wait' },
  },
  canChange: 'You can change your mind while the round is open.',
  notSent: 'Your decision has not arrived.',
  showRule: 'Show me the rule',
  newTerm: 'In a new term, votedFor is null again.',
  /** The source of a rule in the Raft paper. */
  source: 'Figure 2, {sections}',
  agrees: 'Raft agrees with you.',
  disagrees: 'Raft decides otherwise.',
  /** Your team: 30 × Grant, 9 × Refuse */
  teamChose: 'Your team: {yesCount} × {yes}, {noCount} × {no}',
  nobodyChose: 'Your team: nobody has decided',
  youAreSkipped: 'Your team was skipped in this round.',
});
