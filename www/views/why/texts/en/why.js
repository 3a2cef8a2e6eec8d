// The words of the panel "Why?".

export const texts = {
  title: 'Why?',
  close: 'Close “Why?”',
  causes: 'Causes',
  rules: 'Rules',

  question: 'Question',
  leader: (/** @type {string} */ node) => `Why does ${node} lead?`,
  noLeader: 'Why is there no leader?',
  changes: 'Why does the leader change?',
  elections: 'Who can become leader?',
  broken: 'Why is the guarantee broken?',
  /** @type {(index: number, node?: string, command?: string) => string} */
  entryName: (index, node, command) => {
    const entry = node ? `${node}’s entry ${index}` : `entry ${index}`;
    return command ? `${command} (${entry})` : entry;
  },
  committed: (/** @type {string} */ entry) => `Why is ${entry} committed?`,
  safe: (/** @type {string} */ entry) => `Is ${entry} safe?`,
  survived: (/** @type {string} */ entry) => `Did ${entry} survive?`,
  index: 'Entry',
  holder: 'of server',
  anyHolder: 'any',
  node: (/** @type {string} */ node) => `Why is ${node} in this state?`,
  refusal: (/** @type {string} */ node) => `What did ${node} refuse, and why?`,
  waits: (/** @type {string} */ client) => `Why is client ${client} waiting?`,
  answered: (/** @type {string} */ client) => `Why did client ${client} get this answer?`,
  message: 'Why was this message sent?',
  splitVote: 'Why are the votes split?',
  twoLeaders: 'Why are there two leaders?',
  cannotCommit: (/** @type {string} */ node) => `Why can’t ${node} commit?`,
  campaigning: (/** @type {string} */ node) => `Why is ${node} trying to lead?`,
  preVote: (/** @type {string} */ node) => `Why did ${node} keep its term?`,
  behind: (/** @type {string} */ node) => `Why is ${node} behind?`,
  caughtUp: (/** @type {string} */ node) => `How did ${node} catch up?`,
  lateCopy: (/** @type {string} */ node) => `Why did ${node} keep its entries?`,
  discarded: (/** @type {string} */ node, /** @type {number} */ index) => `Why did ${node} discard entry ${index}?`,
  retrySkipped: 'Why was the retry skipped?',

  waiting: 'The answer follows at the end of this scene, or when you pause.',
  coming: 'The answer is coming…',
  /** These two share one line with `goBack`, even on a phone. A second line would shift the answer. */
  outdated: 'Outdated. New answer coming…',
  outdatedUntilPause: 'Outdated until the next pause.',
  goBack: 'Return',
  withheld: 'Answer the question first.',
  at: (/** @type {string} */ time, /** @type {number} */ steps) => `At ${time}, event ${steps}:`,
  trueAt: (/** @type {string} */ time, /** @type {number} */ steps) => `True at ${time}, event ${steps}.`,
  goThere: 'Go there',
  /** A translation has the rules that answers quote, by their English text. @type {Record<string, string>} */
  quotedRules: {},
  /** It also has the claims that no other view shows. @type {import('../../../../core/texts/phrases.js').Kinds} */
  claims: {},
  details: 'Details',

  events: 'What led to this',
  event: (/** @type {number} */ steps) => `event ${steps}`,
  show: 'Go to this moment',

  showMe: 'Show me',
  showMeHint: 'Play this in the Lab, without changing your run',
  stop: 'Stop',
  /** @type {(name: string, step: number, steps: number) => string} */
  branch: (name, step, steps) => `New branch “${name}”${steps > 0 ? `, step ${step} of ${steps}` : ''}.`,
  leaveBranch: 'Back to my branch',
  /** @type {(entry: string, term?: string) => string} */
  withTerm: (entry, term) => (term ? `${entry} from term ${term}` : entry),
  watch: (/** @type {string} */ entry) => `Watch ${entry}.`,
  nowCommitted: (/** @type {string} */ entry) => `Now ${entry} is committed.`,
  /** @type {(entry: string, leader: string, term?: string) => string} */
  nowReplaced: (entry, leader, term) => `Now ${entry} is replaced by ${leader}’s${term ? `, from term ${term}` : ''}.`,
  /** @type {(entry: string, leader?: string) => string} */
  nowDiscarded: (entry, leader) => `Now ${entry} is discarded${leader ? `, because ${leader} does not have it` : ''}.`,
};
