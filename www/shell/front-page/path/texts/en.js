// The words of the hints and the challenge, in English.

/** @typedef {(hint: { isTouch: boolean, node: string }) => string} HintWords */

const click = (/** @type {boolean} */ isTouch) => (isTouch ? 'Tap' : 'Click');

export const texts = {
  /** @type {Record<Exclude<import('../path.js').DueHint['kind'], 'challenge'>, HintWords>} */
  hints: {
    crash: () => 'Crash the leader, and see who takes over',
    restart: ({ isTouch, node }) => `${click(isTouch)} ${node} to restart it`,
    resume: ({ isTouch, node }) => `${click(isTouch)} ${node} to resume it`,
    write: () => 'Write a value, and watch the logs',
    read: () => 'Now read it back',
    split: () => 'Split the network to cut the leader off',
    'write-to-minority': ({ isTouch, node }) => `${click(isTouch)} ${node} to write to the minority`,
    heal: () => 'Heal the network, and watch the logs',
    play: ({ isTouch }) => `Play on, or ${click(isTouch).toLowerCase()} any server or message`,
  },
  hide: 'Hide hints',
  challenge: {
    question: 'Can you make Raft lose an acknowledged write?',
    acknowledged: (/** @type {number} */ count) => `Acknowledged writes: ${count}`,
    lost: (/** @type {number} */ count) => `Lost: ${count}`,
    breakIt: { label: 'No luck?', title: 'Switch off a rule' },
    share: { label: 'Share', title: 'this lost write' },
  },
};
