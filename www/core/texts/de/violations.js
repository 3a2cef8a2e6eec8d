// What the guarantees say, and how a run can contradict them, in German.

/** By the name of the invariant. @type {Record<string, string>} */
export const GUARANTEES = {
  'election-safety': 'In jeder Amtszeit gibt es höchstens einen Leader.',
  'leader-append-only': 'Ein Leader ändert oder löscht nie Einträge in seinem eigenen Log.',
  'vote-once': 'Ein Server stimmt in jeder Amtszeit für höchstens einen Kandidaten, auch nach einem Absturz.',
  'leader-completeness': 'Ein Leader hat alle Einträge, die in früheren Amtszeiten bestätigt wurden.',
  'log-matching': 'Zwei Logs, die an einer Stelle einen Eintrag derselben Amtszeit haben, sind bis dorthin gleich.',
  'state-machine-safety': 'Keine zwei Server führen an derselben Stelle des Logs verschiedene Einträge aus.',
  'term-monotone': 'Die Amtszeit eines Servers sinkt nie, auch nicht von einem Eintrag zum nächsten.',
  order: 'Ein Server führt jeden Eintrag einmal aus, der Reihe nach und erst, wenn er bestätigt ist.',
  'own-term-commit': 'Ein Leader erhöht seinen commitIndex nur auf einen Eintrag seiner Amtszeit.',
  'committed-on-quorum': 'Jeden bestätigten Eintrag hat eine Mehrheit auf der Platte, bei Joint Consensus beide.',
  'durable-before-send': 'Ein Server schickt nur, was nach einem Absturz noch auf seiner Platte steht.',
  progress: 'Was ein Leader über einen Follower weiß, gilt für dessen Platte.',
  'one-change': 'Höchstens ein Wechsel der Mitglieder ist unbestätigt.',
  'fresh-reads': 'Eine Leseanfrage liefert alles, was vor ihrem Beginn bestätigt war.',
  'exactly-once': 'Keine Anfrage wird zweimal ausgeführt.',
  linearizability: 'Ein einzelner Server hätte alle Antworten geben können, jede zwischen Anfrage und Antwort.',
  'one-value-per-slot': 'Keine zwei Prozesse erfahren für denselben Slot verschiedene Befehle.',
  'promises-kept': 'Ein Acceptor hält sein Versprechen, auch nach einem Absturz.',
  'same-outcomes': 'Ein Befehl hat bei jedem Prozess dasselbe Ergebnis.',
  'in-order': 'Ein Prozess führt jeden Slot einmal aus, der Reihe nach.',
  'chosen-on-quorum': 'Jeden gewählten Befehl hat eine Mehrheit der Acceptors auf der Platte.',
  agreement: 'Keine zwei Server bestätigen an derselben Stelle des Logs verschiedene Anfragen.',
  'one-leader': 'In jeder View oder Epoche gibt es höchstens einen Leader.',
  'no-panic': 'Das Programm eines Servers darf nicht abbrechen.',
};

/**
 * A protocol reports a violation as a sentence without a kind, so it is found by its English, with the names of the
 * page. `#` stands for a value, and the values have the same order in both languages. The first pattern that fits wins.
 *
 * @type {Record<string, string>}
 */
const CONTRADICTIONS = {
  // Raft.
  '# and # both lead term #': '# und # führen beide Amtszeit #',
  '# leads term #, but # led it before': '# führt Amtszeit #, aber # hat sie schon geführt',
  '# leads term #, but has changed or deleted some of its first # entries':
    '# führt Amtszeit #, hat aber einige seiner ersten # Einträge geändert oder gelöscht',
  '# and another server both have entry # of term #, but different entries before it':
    '# und ein anderer Server haben beide Eintrag # aus Amtszeit #, aber davor verschiedene Einträge',
  '# leads term # without the committed entries up to #': '# führt Amtszeit # ohne die bestätigten Einträge bis #',
  '# commits entry # in term #, but #, the leader of term #, does not have it':
    '# bestätigt Eintrag # in Amtszeit #, aber #, der Leader der Amtszeit #, hat ihn nicht',
  '# and another server have applied different entries up to #':
    '# und ein anderer Server haben bis # verschiedene Einträge ausgeführt',
  '# and another server have committed different entries up to #':
    '# und ein anderer Server haben bis # verschiedene Einträge bestätigt',
  '# applies request # of # at entry #, but request # was applied at entry #':
    '# führt Anfrage # von # als Eintrag # aus, aber Anfrage # wurde als Eintrag # ausgeführt',
  '# votes for # in term #, but has already voted for #': '# stimmt für # in Amtszeit #, hat aber schon für # gestimmt',
  "the term on #'s disk falls from # to #": 'Die Amtszeit auf der Platte von # sinkt von # auf #',
  '# is in term #, but its disk is in term # and its last entry is of term #':
    '# ist in Amtszeit #, aber seine Platte ist in Amtszeit # und sein letzter Eintrag aus Amtszeit #',
  "#'s entry # is of term #, but the entry before it is of term #":
    'Bei # ist Eintrag # aus Amtszeit #, aber der Eintrag davor aus Amtszeit #',
  '# has commitIndex # and lastApplied #: less than before':
    '# hat commitIndex # und lastApplied #, weniger als vorher',
  "#'s indexes are out of order: compacted #, snapshot #, applied #, commitIndex #, last #":
    'Bei # stimmt die Reihenfolge nicht: gekürzt bis #, Snapshot #, ausgeführt #, commitIndex #, letzter Eintrag #',
  '# applies entry # after entry #': '# führt Eintrag # nach Eintrag # aus',
  '# leads term #, but commits entry # of term #': '# führt Amtszeit #, bestätigt aber Eintrag # aus Amtszeit #',
  '# commits entry # without a majority of “#” (on disk at: #)':
    '# bestätigt Eintrag # ohne eine Mehrheit von „#“ (auf der Platte bei: #)',
  '# sends # a message that does not match its disk: #':
    '# schickt # eine Nachricht, die nicht zu seiner Platte passt: #',
  '# has an impossible matchIndex # for #: nextIndex is #, and the last entry is #':
    '# hat den unmöglichen matchIndex # für #: nextIndex ist #, und der letzte Eintrag ist #',
  '# believes that # has its entries up to #, but # does not have them on disk':
    '# glaubt, dass # seine Einträge bis # hat, aber # hat sie nicht auf der Platte',
  '# uses the members “#” of entry #, but this entry has other members':
    '# nutzt die Mitglieder „#“ aus Eintrag #, aber dieser Eintrag hat andere Mitglieder',
  '# is leader with more than one membership change after the last committed entry #':
    '# ist Leader mit mehr als einem Wechsel der Mitglieder nach dem letzten bestätigten Eintrag #',
  '# answers # of # as of entry #, but entry # was committed before # asked':
    '# beantwortet # von # mit dem Stand von Eintrag #, aber Eintrag # war bestätigt, bevor # fragte',

  // Multi-Paxos.
  '# and another process learn different commands for slot #':
    '# und ein anderer Prozess erfahren für Slot # verschiedene Befehle',
  'the result of slot # is “#” at #, but another process has a different result':
    'Slot # hat das Ergebnis „#“ bei #, aber bei einem anderen Prozess ein anderes',
  '# applies slot # after slot #': '# führt Slot # nach Slot # aus',
  '# has promised #, but its promise is now only #': '# hat # versprochen, aber sein Versprechen ist jetzt nur #',
  '# learns a command for slot # that only # of # acceptors have on disk':
    '# erfährt für Slot # einen Befehl, den nur # von # Acceptors auf der Platte haben',

  // The other protocols, and the checks that all of them share.
  '# has committed entry #, but has lost it or never had it: the length of its log is #':
    '# hat Eintrag # bestätigt, ihn aber verloren oder nie gehabt: Sein Log hat die Länge #',
  '# commits # as entry #, but another request was committed there':
    '# bestätigt # als Eintrag #, aber dort wurde eine andere Anfrage bestätigt',
  '# commits # as entry #, but # was committed there': '# bestätigt # als Eintrag #, aber dort wurde # bestätigt',
  '# leads view #, but # led it before': '# führt View #, aber # hat sie schon geführt',
  '# leads # #, but # led it before': '# führt # #, aber # hat sie schon geführt',
  '# gets # for #, but no order of all requests for # explains this answer together with the earlier ones':
    '# bekommt # für #, aber keine Reihenfolge aller Anfragen für # erklärt diese Antwort zusammen mit den früheren',
  '# panics: #': 'Das Programm von # bricht ab: #',
};

/** @param {string} english a key of `CONTRADICTIONS` */
const patternOf = (english) => new RegExp(`^${english.replace(/[()]/g, '\\$&').replaceAll('#', '(.*?)')}$`);

/**
 * `: n1 und n3 führen beide Amtszeit 1`, for a sentence that has the value `text`. One without a translation stays in
 * English, which tells more than leaving it out.
 *
 * @param {import('../phrases.js').Values} values
 */
export function violationDetail({ text }) {
  if (!text) return '';
  for (const [english, german] of Object.entries(CONTRADICTIONS)) {
    const found = patternOf(english).exec(`${text}`)?.slice(1);
    if (found) return `: ${german.replaceAll('#', () => `${found.shift()}`)}`;
  }
  return `: ${text}`;
}
