// The words of the front page, in English.

export const texts = {
  /** The first hint. The others load later, from ../path/. */
  callout: (/** @type {boolean} */ isTouch) => `${isTouch ? 'Tap' : 'Click'} the leader to crash it`,
  line: 'Raft: how five servers agree on one log, even when some fail.',
  picture: 'Five servers hold the same log. Their leader, n3, sends heartbeats to the others.',
  resume: 'Resume your last run',
  title: 'Your run',
};
