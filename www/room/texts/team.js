// The words with which teams play the nodes in a room. Those of the rules are in rules.js.

import { texts as germanRules } from '../../rules/texts/de.js';
import { texts as englishRules } from '../../rules/texts/en.js';

/** Each list of two has the no first. */
const english = {
  rules: englishRules,
  youAre: (/** @type {string} */ node) => `You are ${node}.`,
  standsIn: (/** @type {string} */ own, /** @type {string} */ node) => `${own} is out, so you are ${node} for now.`,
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

/** @type {typeof english} */
const german = {
  rules: germanRules,
  youAre: (node) => `Du bist ${node}.`,
  standsIn: (own, node) => `${own} fällt aus, darum bist du jetzt ${node}.`,
  arrives: {
    vote: (from) => `${from} bittet um deine Stimme.`,
    append: (from, count) =>
      `${from} schickt dir ${['einen Heartbeat', 'einen Eintrag'][count] ?? `${count} Einträge`}.`,
    commit: (from) => `${from} antwortet. Kannst du bestätigen?`,
  },
  idle: { crashed: 'Du bist abgestürzt.', paused: 'Du bist angehalten.' },
  waits: 'Gerade nichts zu entscheiden.',
  roles: {
    ...{ leader: 'Leader', follower: 'Follower', candidate: 'Kandidat', 'pre-candidate': 'Kandidat vor der Wahl' },
    ...{ learner: 'Learner', outsider: 'kein Mitglied', crashed: 'abgestürzt', paused: 'angehalten' },
  },
  term: (term) => `Amtszeit ${term}`,
  voted: (node, term) => `${node ? `Stimme für ${node}` : 'keine Stimme'} in Amtszeit ${term}`,
  lastEntry: 'sein letzter Eintrag',
  emptyLog: 'leeres Log',
  previous: 'nach dem Eintrag',
  fromStart: 'vom Anfang des Logs',
  stored: 'hat dein Log bis',
  more: (count) => `und noch ${count}`,
  voters: ['neue Wähler', 'alte Wähler'],
  committed: 'bestätigt',
  choices: { vote: ['Ablehnen', 'Zustimmen'], append: ['Ablehnen', 'Annehmen'], commit: ['Warten', 'Bestätigen'] },
  does: { vote: ['lehnt ab', 'stimmt zu'], append: ['lehnt ab', 'nimmt an'], commit: ['wartet', 'bestätigt'] },
  asks: { vote: 'Zustimmen oder ablehnen?', append: 'Annehmen oder ablehnen?', commit: 'Bestätigen oder warten?' },
  decide: 'Die Teams entscheiden.',
  canChange: 'Solange die Runde läuft, kannst du wechseln.',
  notSent: 'Deine Entscheidung ist nicht angekommen.',
  showRule: 'Zeig mir die Regel',
  newTerm: 'In einer neuen Amtszeit ist votedFor wieder null.',
  figure: 'Abbildung 2',
  whatRaftDoes: 'Was Raft tut',
  whatHappens: 'Was geschieht',
  agrees: ['Raft entscheidet anders.', 'Raft entscheidet wie du.'],
  yourTeam: 'Dein Team',
  nobody: 'ohne Antwort',
  agree: (some, all) => `wie ${some} von ${all}`,
  decided: 'entschieden',
  skip: 'Auslassen',
  skipped: 'ausgelassen',
  youAreSkipped: 'Dein Team wurde in dieser Runde ausgelassen.',
};

/** @typedef {typeof english} TeamTexts */

/** @param {{ tag: string }} language */
export const teamTexts = ({ tag }) => (tag === 'de' ? german : english);
