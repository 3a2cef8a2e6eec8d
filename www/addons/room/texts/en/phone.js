// The words of a participant's page, in English.

/** @typedef {(what: string) => string} About */

export const texts = {
  enterCode: 'Enter the code from the projector',
  join: 'Join',
  joining: 'Joining…',
  joined: '✓ You are in. This page follows the projector.',
  room: (/** @type {string} */ code) => `Room ${code}`,
  reload: 'Reload',
  notLoaded: 'Part of this page could not be loaded.',
  stay: 'Keep this page open: when the room ends, you can take its runs home.',
  takeHome: 'Take the runs home',
  poll: {
    chooseOne: 'Tap your answer.',
    chooseAll: 'Tap all that apply.',
    none: 'None',
    discuss: 'Discuss it with your neighbors, then vote again.',
    sending: 'Sending…',
    waiting: 'Not sent yet. Your answer will be sent when the connection is back.',
    arrived: '✓ Your answer has arrived. You can still change it.',
    /** @type {About} */ refused: (why) => `Your choice was not counted: ${why}.`,
    closed: 'The poll is closed, and your answer counts.',
    late: 'Your answer did not arrive in time.',
    changeLate: 'Your last change did not arrive in time, so the marked answer counts.',
    noAnswer: 'You did not answer.',
  },
  write: {
    key: 'Key',
    value: 'Value',
    the: { key: 'The key', value: 'The value' },
    submit: 'Write',
    you: 'you',
    invitation: 'Write one word under a key. Everybody will see both.',
    choose: 'Choose a key and a value. Everybody will see both.',
    /** @type {Record<'empty' | 'spaces' | 'hidden' | 'long', About>} */
    problems: {
      empty: (field) => `${field} is missing. Type one word.`,
      spaces: (field) => `${field} must be one word. Remove the spaces.`,
      hidden: (field) => `${field} contains an invisible character. Type it again.`,
      long: (field) => `${field} is too long. The limit is 64 bytes.`,
    },
    sending: 'Sending…',
    queued: (/** @type {string} */ what, /** @type {number} */ place) => `${what} is number ${place} in the queue.`,
    sent: (/** @type {string} */ what, /** @type {string} */ client) =>
      `You are client ${client}, and wait for the answer to ${what}.`,
    /** @type {About} */ done: (what) => `✓ The cluster has answered ${what} with OK.`,
    /** @type {About} */ notSent: (what) => `${what} was not sent, because writing or free text was switched off.`,
    /** @type {About} */ noAnswer: (what) => `${what} got no answer, so it may or may not be committed.`,
    failed: (/** @type {string} */ what, /** @type {string} */ answer) => `The answer to ${what}: ${answer}`,
  },
};
