// The words of a room's projector and of its presenter's window.

import { defineMessages } from '#messages';

export const screenTexts = defineMessages('room-screen', {
  /** How many students are in the room. */
  joined: '{count} joined',
  scan: 'Scan the code, or type the address',
  isClosed: 'Nobody new can join now.',
  onlyHere: 'Phones cannot reach this address. Start the room server with {option}.',
  homeLater: 'Once the room has ended, you can take the run home.',
  home: 'Take the run home',
  watches: 'This screen is view-only. To control the room, open the link from:\nraft-playground steer --link',
  noCode: 'This URL has no room code.',
  allRooms: 'All rooms',
  /** Follows the number of students who chose a server, where there is room above it. */
  ofYou: 'of you',
  answered: '{count} of {all} answered',
  /** So many students gave the answer "None". */
  choseNone: '{count} chose none',
  hasQuestion: 'This scene has a question',
  queued: '{count, plural, =0 {Write a key on your phone} one {# write waits} other {# writes wait}}',
  waits: 'Waiting for the forward key',
  close: 'Close the question',
  resolve: 'Show what Raft does',
  writes: 'Students write keys',
  freeText: 'Students may type any word',
  teams: 'Students play the servers',
  plays: 'Scenes play by themselves',
  admits: 'New students can join',
  /** Saves a spreadsheet of the answers to all polls. */
  results: 'Save the counts',
  stop: 'End the room…',
  stopNow: 'End the room',
  stopWarning:
    'You cannot reopen a room after it ends, but everyone can take its run home. On a remote control, forward ends it and back cancels.',
  /** Keep "crash n3", which is script syntax. */
  step: 'Step, such as crash n3',
  send: 'Send',
  /** Teams of students play the servers, and decide about a message. */
  round: {
    asks: {
      vote: 'Grant or refuse?',
      append: 'Accept or reject?',
      commit: 'Commit or wait?',
    },
    decide: 'The teams decide.',
    /** Follows "12 of 40", the members of a team who have decided. */
    decided: 'decided',
    skip: 'Skip',
    skipNode: 'Skip: {node}',
    skipped: 'skipped',
    whatRaftDoes: 'What Raft does',
    whatHappens: 'What happens',
    does: {
      vote: '{node} {yes, select, true {grants} other {refuses}}',
      append: '{node} {yes, select, true {accepts} other {rejects}}',
      commit: '{node} {yes, select, true {commits} other {waits}}',
    },
    /** So many members of its team have decided as the server does. */
    agree: '{some} of {all} said so',
    nobody: 'nobody has decided',
  },
});
