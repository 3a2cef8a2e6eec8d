// The words in stored texts that are no sentences.

import { defineMessages } from '#messages';

export const storedTexts = defineMessages('stored', {
  /** The name of a branch until the user renames it. `step` is in the syntax of scripts. */
  branch: { first: 'first run', step: '{step} at {time}', empty: 'from {time}' },
  citation: {
    /** The titles in references such as "Raft Figure 2" and "dissertation §4.2". */
    figure: 'Figure {number}',
    dissertation: 'dissertation',
    /** The paper that defines linearizability. */
    herlihyAndWing: 'Herlihy and Wing 1990',
    /** These stand in place of a reference, below a guarantee. */
    anyProtocol: 'any protocol',
    stateMachineSafety: 'state machine safety',
    electionSafety: 'election safety',
    /** In place of a reference, after a step that no paper allows. */
    unsafe: 'unsafe',
  },
});
