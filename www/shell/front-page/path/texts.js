// The words of the hints and the challenge.

import { defineMessages } from '#messages';

export const pathTexts = defineMessages('front-page-hints', {
  /** Each has room for about 45 Latin letters. */
  hints: {
    crash: 'Crash the leader, and see who takes over',
    restart: '{isTouch, select, true {Tap} other {Click}} {node} to restart it',
    resume: '{isTouch, select, true {Tap} other {Click}} {node} to resume it',
    write: 'Write a value for the leader to copy',
    read: 'Read it back: reads use the log, too',
    split: 'Split the network: only clients get across',
    'write-to-minority': '{isTouch, select, true {Tap} other {Click}} {node} to write to the minority',
    heal: 'Heal the network, and watch the logs',
    play: 'Play on, or {isTouch, select, true {tap} other {click}} any server or message',
  },
  hide: 'Hide hints',
  challenge: {
    question: 'Can you make Raft lose an acknowledged write?',
    answer: 'A bug can lose an acknowledged write. A crash or a split can’t.',
    acknowledged: 'Writes acknowledged to clients: {count}',
    lost: 'Lost: {count}',
    breakIt: {
      label: 'Or cheat',
      title: 'Switch off a rule',
    },
    /** One button, with the title below the label. */
    share: {
      label: 'Share',
      title: 'this run',
    },
  },
});
