// The words with which teams play the nodes in a room, in German.

import { rulesTexts } from '../../../../views/why/texts.js';

/** @type {typeof import('../en/team.js').texts} */
export const texts = {
  get rules() {
    return rulesTexts('de');
  },
  youAre: (node) => `Du bist ${node}.`,
  standsIn: (own, node) => `${own} ist nicht gefragt, darum bist du jetzt ${node}.`,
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
  notKnownToBeCommitted: 'nicht als bestätigt bekannt',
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
