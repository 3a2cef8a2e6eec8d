// The words with which teams play the nodes in a room, in English.

import { rulesTexts } from '../../../../views/why/texts.js';

/** Each list of two has the no first. */
export const texts = {
  get rules() {
    return rulesTexts('en');
  },
  youAre: (/** @type {string} */ node) => `You are ${node}.`,
  standsIn: (/** @type {string} */ own, /** @type {string} */ node) =>
    `${own} is not asked, so you are ${node} for now.`,
  /** @type {Record<string, (from: string, count: number) => string>} */
  arrives: {
    vote: (from) => `${from} asks for your vote.`,
    append: (from, count) => `${from} sends you ${['a heartbeat', 'an entry'][count] ?? `${count} entries`}.`,
    commit: (from) => `${from} answers. Can you commit?`,
  },
  /** @type {Record<string, string>} */
  idle: { crashed: 'You have crashed.', paused: 'You are paused.' },
  waits: 'Nothing to decide now.',
  /** @type {Record<string, string>} */
  roles: {},
  term: (/** @type {number} */ term) => `term ${term}`,
  voted: (/** @type {string | undefined} */ node, /** @type {number} */ term) =>
    `${node ? `voted for ${node}` : 'no vote'} in term ${term}`,
  lastEntry: 'its last entry',
  emptyLog: 'empty log',
  previous: 'after the entry',
  fromStart: 'from the start of the log',
  stored: 'has your log up to',
  more: (/** @type {number} */ count) => `and ${count} more`,
  voters: ['new voters', 'old voters'],
  committed: 'committed',
  notKnownToBeCommitted: 'not known to be committed',
  /** @type {Record<string, string[]>} */
  choices: { vote: ['Refuse', 'Grant'], append: ['Reject', 'Accept'], commit: ['Wait', 'Commit'] },
  /** @type {Record<string, string[]>} */
  does: { vote: ['refuses', 'grants'], append: ['rejects', 'accepts'], commit: ['waits', 'commits'] },
  /** @type {Record<string, string>} */
  asks: { vote: 'Grant or refuse?', append: 'Accept or reject?', commit: 'Commit or wait?' },
  decide: 'The teams decide.',
  canChange: 'You can change your mind while the round is open.',
  notSent: 'Your decision has not arrived.',
  showRule: 'Show me the rule',
  newTerm: 'In a new term, votedFor is null again.',
  figure: 'Figure 2',
  whatRaftDoes: 'What Raft does',
  whatHappens: 'What happens',
  agrees: ['Raft decides otherwise.', 'Raft agrees with you.'],
  yourTeam: 'Your team',
  nobody: 'nobody has decided',
  agree: (/** @type {number} */ some, /** @type {number} */ all) => `${some} of ${all} said so`,
  decided: 'decided',
  skip: 'Skip',
  skipped: 'skipped',
  youAreSkipped: 'Your team was skipped in this round.',
};
