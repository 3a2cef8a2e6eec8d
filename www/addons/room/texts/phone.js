// The words of a participant's page.

import { defineMessages } from '#messages';

export const phoneTexts = defineMessages('room-phone', {
  /** For screen readers, the name of the list of languages. */
  language: 'Language',
  enterCode: 'Enter the code from the projector',
  join: 'Join',
  joining: 'Joining…',
  joined: '✓ You are in. This page follows the projector.',
  room: 'Room {code}',
  reload: 'Reload',
  notLoaded: 'Part of this page could not be loaded.',
  stay: 'Keep this page open: when the room ends, you can take its runs home.',
  takeHome: 'Take the runs home',
  poll: {
    chooseOne: 'Tap your answer.',
    chooseAll: 'Tap all that apply.',
    /** The answer that none of the servers or entries applies. */
    none: 'None',
    discuss: 'Discuss it with your neighbors, then vote again.',
    sending: 'Sending…',
    waiting: 'Not sent yet. Your answer will be sent when the connection is back.',
    arrived: '✓ Your answer has arrived. You can still change it.',
    /** The reason is a clause from the catalog room-server. */
    refused: 'Your choice was not counted: {reason}.',
    closed: 'The poll is closed, and your answer counts.',
    late: 'Your answer did not arrive in time.',
    changeLate: 'Your last change did not arrive in time, so the marked answer counts.',
    noAnswer: 'You did not answer.',
  },
  /** The form that writes to the cluster. A command looks like x=1. */
  write: {
    key: 'Key',
    value: 'Value',
    submit: 'Write',
    /** In a small disc on the client that carries the write. It has room for three letters. */
    you: 'you',
    invitation: 'Write one word under a key. Everybody will see both.',
    choose: 'Choose a key and a value. Everybody will see both.',
    problems: {
      empty: '{field, select, key {The key} other {The value}} is missing. Type one word.',
      spaces: '{field, select, key {The key} other {The value}} must be one word. Remove the spaces.',
      hidden: '{field, select, key {The key} other {The value}} contains an invisible character. Type it again.',
      long: '{field, select, key {The key} other {The value}} is too long. The limit is 64 bytes.',
    },
    sending: 'Sending…',
    queued: '{command} is number {place} in the queue.',
    sent: 'You are client {number}, and wait for the answer to {command}.',
    done: '✓ The cluster has answered {command} with OK.',
    notSent: '{command} was not sent, because writing or free text was switched off.',
    noAnswer: '{command} got no answer, so it may or may not be committed.',
    failed: 'The answer to {command}: {answer}',
  },
});
