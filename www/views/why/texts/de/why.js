// The words of the panel "Why?", in German.

import { bugClaims } from './bugs.js';

/** @type {typeof import('../en/why.js').texts} */
export const texts = {
  title: 'Warum?',
  close: '„Warum?“ schließen',
  causes: 'Ursachen',
  rules: 'Regeln',

  question: 'Frage',
  leader: (node) => `Warum ist ${node} Leader?`,
  noLeader: 'Warum gibt es keinen Leader?',
  changes: 'Warum wechselt der Leader?',
  elections: 'Wer kann Leader werden?',
  broken: 'Warum ist die Garantie verletzt?',
  entryName: (index, node, command) => {
    const entry = node ? `Eintrag ${index} von ${node}` : `Eintrag ${index}`;
    return command ? `${command} (${entry})` : entry;
  },
  committed: (entry) => `Warum ist ${entry} bestätigt?`,
  safe: (entry) => `Ist ${entry} sicher?`,
  survived: (entry) => `Hat ${entry} überlebt?`,
  index: 'Eintrag',
  holder: 'von Server',
  anyHolder: 'egal',
  node: (node) => `Warum ist ${node} in diesem Zustand?`,
  refusal: (node) => `Was hat ${node} abgelehnt, und warum?`,
  waits: (client) => `Warum wartet Client ${client}?`,
  answered: (client) => `Warum bekam Client ${client} diese Antwort?`,
  message: 'Warum wurde diese Nachricht geschickt?',
  splitVote: 'Warum sind die Stimmen geteilt?',
  twoLeaders: 'Warum gibt es zwei Leader?',
  cannotCommit: (node) => `Warum kann ${node} nichts bestätigen?`,
  campaigning: (node) => `Warum will ${node} Leader werden?`,
  preVote: (node) => `Warum blieb ${node} in seiner Amtszeit?`,
  behind: (node) => `Warum liegt ${node} zurück?`,
  caughtUp: (node) => `Wie hat ${node} aufgeholt?`,
  lateCopy: (node) => `Warum behielt ${node} seine Einträge?`,
  discarded: (node, index) => `Warum verwarf ${node} Eintrag ${index}?`,
  retrySkipped: 'Warum wurde die Wiederholung übersprungen?',

  waiting: 'Die Antwort folgt am Ende dieser Szene, oder wenn du anhältst.',
  coming: 'Die Antwort folgt …',
  outdated: 'Veraltet. Neue Antwort folgt …',
  outdatedUntilPause: 'Veraltet bis zur nächsten Pause.',
  goBack: 'Zurückkehren',
  withheld: 'Beantworte zuerst die Frage.',
  at: (time, steps) => `Bei ${time}, Ereignis ${steps}:`,
  trueAt: (time, steps) => `Galt bei ${time}, Ereignis ${steps}.`,
  goThere: 'Dorthin',
  claims: bugClaims,
  quotedRules: {
    'An acceptor that has promised a ballot rejects all lower ballots.':
      'Ein Acceptor, der für einen Ballot seine Zusage gegeben hat, lehnt alle niedrigeren Ballots ab.',
    "Acceptors that have promised the higher ballot reject this leader's proposals.":
      'Acceptors, die für den höheren Ballot ihre Zusage gegeben haben, lehnen die Vorschläge dieses Leaders ab.',
    'The command may still be chosen later, because no acceptor forgets what it has accepted.':
      'Der Befehl kann später noch gewählt werden, denn kein Acceptor vergisst, was er angenommen hat.',
    'Another leader may be able to reach a majority of the acceptors.':
      'Vielleicht erreicht ein anderer Leader eine Mehrheit der Acceptors.',
    'All processes apply the commands in slot order, so that their stores stay equal.':
      'Alle Prozesse wenden die Befehle in der Reihenfolge der Slots an, damit ihre Speicher gleich bleiben.',
    "A node rejects messages from an earlier term's leader and replies with its own term.":
      'Ein Server lehnt Nachrichten eines Leaders aus einer früheren Amtszeit ab und antwortet mit seiner eigenen.',
    'A follower accepts new entries only if it has the entry just before them. Otherwise the leader tries earlier entries.':
      'Ein Follower nimmt neue Einträge nur an, wenn er den Eintrag direkt davor hat. Sonst versucht der Leader frühere Einträge.',
    "If a follower's log differs from its leader's log, the follower removes its own entries from there on.":
      'Weicht das Log eines Followers von dem seines Leaders ab, entfernt er seine eigenen Einträge ab dieser Stelle.',
    'A node that hears of a later term becomes a follower.':
      'Ein Server, der von einer späteren Amtszeit hört, wird Follower.',
    'A node follows the leader of its term.': 'Ein Server folgt dem Leader seiner Amtszeit.',
    'A leader limits how much uncommitted data it holds.': 'Ein Leader begrenzt, wie viel Unbestätigtes er hält.',
    'A leader that hears from no majority for an election timeout cannot commit anything, so it steps down.':
      'Ein Leader, der einen Wahl-Timeout lang von keiner Mehrheit hört, kann nichts bestätigen und tritt deshalb zurück.',
    'A leader that has removed itself stops leading once that change is committed.':
      'Ein Leader, der sich selbst entfernt hat, tritt zurück, sobald dieser Wechsel bestätigt ist.',
    'A candidate that has not won when its election timer runs out starts a new election.':
      'Ein Kandidat, der bis zum Ablauf seines Wahl-Timers nicht gewonnen hat, beginnt eine neue Wahl.',
    'With pre-vote, a node starts an election only if a majority says that it would vote for it.':
      'Mit Pre-Vote beginnt ein Server eine Wahl nur, wenn eine Mehrheit sagt, dass sie für ihn stimmen würde.',
    'A leader can hand over leadership: it asks a node to start an election at once, without waiting for its timer.':
      'Ein Leader kann die Führung übergeben: Er bittet einen Server, sofort eine Wahl zu beginnen, ohne auf seinen Timer zu warten.',
    'An operator can tell a node to start an election without waiting for its timer. With pre-vote, it still asks first.':
      'Ein Betreiber kann einen Server anweisen, eine Wahl zu beginnen, ohne auf seinen Timer zu warten. Mit Pre-Vote fragt er trotzdem vorher.',
    'A node refuses requests from earlier terms and replies with its own term.':
      'Ein Server lehnt Anfragen aus früheren Amtszeiten ab und antwortet mit seiner eigenen.',
    'A node votes for only one candidate in a term, so two nodes cannot win the same term.':
      'Ein Server stimmt in einer Amtszeit nur für einen Kandidaten, also können nicht zwei Server dieselbe Amtszeit gewinnen.',
    'A node votes only for a candidate whose log is at least as up to date as its own: its last entry has a later term, or the same term and no lower index. So each new leader has all committed entries.':
      'Ein Server stimmt nur für einen Kandidaten, dessen Log mindestens so aktuell ist wie sein eigenes: Der letzte Eintrag hat eine spätere Amtszeit, oder dieselbe und keinen kleineren Index. So hat jeder neue Leader alle bestätigten Einträge.',
    'A node does not help to replace a leader that it has recently heard from, or may have heard from just before a restart.':
      'Ein Server hilft nicht, einen Leader abzulösen, von dem er gerade gehört hat oder kurz vor einem Neustart gehört haben könnte.',
    'A leader that withholds its vote helps no other node to replace it.':
      'Ein Leader, der seine Stimme zurückhält, hilft keinem anderen Server, ihn abzulösen.',
    'If two logs are equal, the node with the higher priority should lead.':
      'Sind zwei Logs gleich, soll der Server mit der höheren Priorität Leader werden.',
  },
  details: 'Einzelheiten',

  events: 'Was dazu geführt hat',
  event: (steps) => `Ereignis ${steps}`,
  show: 'Zu diesem Moment gehen',

  showMe: 'Vorführen',
  showMeHint: 'Im Labor abspielen, ohne deinen Lauf zu ändern',
  stop: 'Anhalten',
  branch: (name, step, steps) => `Neuer Zweig „${name}“${steps > 0 ? `, Schritt ${step} von ${steps}` : ''}.`,
  leaveBranch: 'Zurück zu meinem Zweig',
  withTerm: (entry, term) => (term ? `${entry} aus Amtszeit ${term}` : entry),
  watch: (entry) => `Achte auf ${entry}.`,
  nowCommitted: (entry) => `Jetzt ist ${entry} bestätigt.`,
  nowReplaced: (entry, leader, term) =>
    `Jetzt ist ${entry} durch den von ${leader}${term ? ` aus Amtszeit ${term}` : ''} ersetzt.`,
  nowDiscarded: (entry, leader) => `Jetzt ist ${entry} verworfen${leader ? `, weil ${leader} ihn nicht hat` : ''}.`,
};
