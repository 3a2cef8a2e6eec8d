// The words of the front page.

import { defineMessages } from '#messages';

export const frontPageTexts = defineMessages('front-page', {
  /** The first hint, in a small bubble. */
  callout: '{isTouch, select, true {Tap} other {Click}} the leader to crash it',
  line: 'Raft: how five servers agree on one log, even when some fail.',
  picture: 'Five servers hold the same log. Their leader, n3, sends heartbeats to the others.',
  resume: 'Resume your last run',
  title: 'Your run',
});
