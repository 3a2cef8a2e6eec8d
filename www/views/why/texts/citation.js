// The link to a paper. The Lab and "Break it" show it without the rest of "Why?".

import { defineMessages } from '#messages';

export const citationTexts = defineMessages('citation', {
  opensPaper: 'Opens the paper in a new tab',
  /** The titles in references such as "Raft Figure 2" and "dissertation §4.2". */
  figure: 'Figure {number}',
  dissertation: 'dissertation',
  /** The paper that defines linearizability. */
  herlihyAndWing: 'Herlihy and Wing 1990',
  /** These stand in place of a reference, below a guarantee. */
  anyProtocol: 'any protocol',
  stateMachineSafety: 'state machine safety',
  electionSafety: 'election safety',
});
