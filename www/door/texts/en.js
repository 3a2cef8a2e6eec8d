// The words of the front door, in English.

/** A pair is for wide screens and for narrow ones. */
export const texts = {
  /** What the cluster offers. */
  callouts: {
    crash: (/** @type {boolean} */ isTouch) => `${isTouch ? 'Tap' : 'Click'} the leader to crash it`,
    restart: (/** @type {boolean} */ isTouch, /** @type {string} */ node) =>
      `${isTouch ? 'Tap' : 'Click'} ${node} to restart it`,
  },
  line: 'How five servers agree on one log, even when some fail.',
  picture: 'Five servers hold the same log. Their leader, n3, sends heartbeats to the others.',
  pages: 'Parts of Raft Playground',
  lecture: 'Lecture',
  drag: 'Drag a server away to cut it off.',
  crash: ['Crash the leader', 'Crash'],
  write: ['Write a value', 'Write'],
  split: ['Split the network', 'Split'],
  heal: ['Heal the network', 'Heal'],
  again: 'Start over',
};
