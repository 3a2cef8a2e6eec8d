// The words of the hints and the challenge, in English.

/** @typedef {(hint: { isTouch: boolean, node: string }) => string} HintWords */

const click = (/** @type {boolean} */ isTouch) => (isTouch ? 'Tap' : 'Click');

export const texts = {
  /** @type {Record<Exclude<import('../path.js').DueHint['kind'], 'challenge'>, HintWords>} */
  hints: {
    crash: () => 'Crash the leader, and see who takes over',
    restart: ({ isTouch, node }) => `${click(isTouch)} ${node} to restart it`,
    resume: ({ isTouch, node }) => `${click(isTouch)} ${node} to resume it`,
    write: () => 'Write a value for the leader to copy',
    read: () => 'Read it back: reads use the log, too',
    split: () => 'Split the network: only clients get across',
    'write-to-minority': ({ isTouch, node }) => `${click(isTouch)} ${node} to write to the minority`,
    heal: () => 'Heal the network, and watch the logs',
    play: ({ isTouch }) => `Play on, or ${click(isTouch).toLowerCase()} any server or message`,
  },
  hide: 'Hide hints',
  challenge: {
    question: 'Can you make Raft lose an acknowledged write?',
    answer: 'A bug can lose an acknowledged write. A crash or a split can’t.',
    acknowledged: (/** @type {number} */ count) => `Writes acknowledged to clients: ${count}`,
    lost: (/** @type {number} */ count) => `Lost: ${count}`,
    breakIt: { label: 'Or cheat', title: 'Switch off a rule' },
    share: { label: 'Share', title: 'this run' },
  },
};
