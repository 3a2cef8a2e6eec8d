// The words of the front page, in English.

export const texts = {
  /** What the cluster offers. */
  callouts: {
    crash: (/** @type {boolean} */ isTouch) => `${isTouch ? 'Tap' : 'Click'} the leader to crash it`,
    restart: (/** @type {boolean} */ isTouch, /** @type {string} */ node) =>
      `${isTouch ? 'Tap' : 'Click'} ${node} to restart it`,
  },
  line: 'Raft: how five servers agree on one log, even when some fail.',
  picture: 'Five servers hold the same log. Their leader, n3, sends heartbeats to the others.',
  message: (/** @type {boolean} */ isTouch) =>
    `Pause, then ${isTouch ? 'tap' : 'click'} a message to drop or delay it.`,
  drag: () => 'Drag a server away to cut it off.',
  resume: 'Resume your last run',
  title: 'Your run',
};
