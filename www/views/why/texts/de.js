// The words of the panel "The rules", in German. The names of variables and messages are those of the paper.

/**
 * @param {number} first
 * @param {number} last
 */
const entries = (first, last) => (first === last ? `Eintrag ${first}` : `die Einträge ${first} bis ${last}`);

/** @type {typeof import('./en.js').texts} */
export const texts = {
  title: 'Die Regeln',
  source: 'nach Abbildung 2 des Raft-Papers',
  close: 'Regeln schließen',
  earlier: 'vorher',
  hidden: 'Die Regeln leuchten wieder auf, sobald die Frage beantwortet ist.',
  noRule: 'Die nächste Regel, die greift, leuchtet hier auf.',
  notRaft: 'Das sind die Regeln von Raft. Hier läuft ein anderes Protokoll, darum leuchtet keine.',
  beyond: 'Nicht in Abbildung 2',
  deviates: 'Das verletzt die Regel: Eine Option oder ein eingebauter Fehler hat sie geändert.',
  fired: 'greift',
  checked: 'geprüft',
  figure: 'Abbildung 2',

  sections: {
    all: 'Jeder Server',
    follower: 'Follower',
    requestVote: 'RequestVote',
    candidate: 'Kandidaten',
    appendEntries: 'AppendEntries',
    leader: 'Leader',
    state: 'Zustand',
  },

  rules: {
    apply:
      'Solange commitIndex größer als lastApplied ist, wende ich den nächsten Eintrag auf meine Zustandsmaschine an.',
    newerTerm:
      'Hat eine Anfrage oder Antwort eine neuere Amtszeit, übernehme ich sie als currentTerm und werde Follower.',
    respond: 'Ich beantworte die Anfragen von Kandidaten und Leadern.',
    followerTimeout:
      'Läuft mein Wahl-Timer ab, bevor der aktuelle Leader AppendEntries schickt oder ich eine Stimme vergebe, werde ich Kandidat.',
    voteTerm: 'Ist die Amtszeit älter als meine, lehne ich ab.',
    vote: 'Ich stimme zu, wenn votedFor null oder dieser Kandidat ist und sein Log mindestens so aktuell ist wie meines: Es endet in einer späteren Amtszeit, oder in derselben und ist nicht kürzer.',
    startElection:
      'Ich beginne eine Wahl: currentTerm um eins erhöhen, für mich stimmen, den Timer neu starten, RequestVote an alle anderen.',
    countVotes: 'Wählt mich in dieser Amtszeit eine Mehrheit, bin ich Leader.',
    leaderFound: 'Schickt ein neuer Leader AppendEntries, folge ich ihm.',
    candidateTimeout: 'Läuft mein Timer ab, beginne ich eine neue Wahl.',
    appendTerm: 'Ist die Amtszeit älter als meine, lehne ich ab.',
    previousEntry: 'Ich lehne ab, wenn mir der Eintrag vor den neuen fehlt oder er eine andere Amtszeit hat.',
    conflict: 'Hat ein Eintrag eine andere Amtszeit als der neue an seinem Index, lösche ich ihn und alle danach.',
    append: 'Ich hänge die Einträge an, die mir fehlen.',
    followCommit: 'Ich erhöhe commitIndex auf leaderCommit, höchstens bis zum letzten Eintrag dieser Nachricht.',
    heartbeat: 'Nach der Wahl und in Pausen sende ich Heartbeats.',
    command: 'Befehle hänge ich an; ich antworte nach dem Anwenden.',
    sendEntries: 'Jedem Follower sende ich alles ab seinem nextIndex.',
    accepted:
      'Antworten aus älteren Amtszeiten ignoriere ich. Nimmt er in meiner an, passe ich nextIndex und matchIndex an.',
    rejected: 'Passt sein Log nicht: nextIndex senken, neu senden.',
    commit:
      'Ich bestätige die Einträge bis zu einem neuen Index N, wenn eine Mehrheit matchIndex ≥ N hat und log[N] aus currentTerm stammt.',
  },

  state: [
    [
      'Auf der Platte, bevor ich antworte',
      [
        ['currentTerm', 'die neueste Amtszeit, die ich kenne; anfangs 0'],
        ['votedFor', 'wer in dieser Amtszeit meine Stimme hat, oder null'],
        ['log[]', 'Befehle, jeder mit der Amtszeit, in der ein Leader ihn bekam; der erste Index ist 1'],
      ],
    ],
    [
      'Im Arbeitsspeicher, anfangs 0',
      [
        ['commitIndex', 'der letzte Eintrag, von dem ich weiß, dass er bestätigt ist'],
        ['lastApplied', 'der letzte Eintrag, den ich ausgeführt habe'],
      ],
    ],
    [
      'Im Arbeitsspeicher des Leaders, nach jeder Wahl neu',
      [
        ['nextIndex[]', 'der nächste Eintrag für jeden Server; anfangs der nach meinem letzten'],
        ['matchIndex[]', 'der letzte Eintrag, den jeder Server sicher hat; anfangs 0'],
      ],
    ],
  ],

  words: {
    of: (some, all) => `${some} von ${all}`,
    and: ' und ',
    needs: (count) => `nötig: ${count}`,
    votes: 'Stimmen:',
    mine: 'meine',
    drop: 'lösche',
    answer: 'Antwort',
    lastIndex: 'letzter Index',
    missing: (_index, last) => `mein Log endet bei *${last}*`,
    compacted: (index) => `Eintrag *${index}* ist in meinem Snapshot`,
    start: () => 'der Anfang jedes Logs',
    noEntries: 'keine gesendet',
    noneNew: (sent) => `${sent}: nichts angehängt`,
    noneDropped: 'nichts gelöscht',
  },

  said: {
    apply: (node, index) => `${node} führt die Einträge bis ${index} aus.`,
    newerTerm: (node, term, follows) => `${node} wechselt als ${follows ? 'Follower' : 'Leader'} in Amtszeit ${term}.`,
    termAccepted: (node, term) => `${node} nimmt eine Anfrage aus Amtszeit ${term} an.`,
    termRefused: (node, term, own) => `${node} ist in Amtszeit ${own} und lehnt eine Anfrage aus Amtszeit ${term} ab.`,
    vote: {
      granted: (node, from) => `${node} stimmt für ${from}.`,
      taken: (node, from, voted) => `${node} lehnt ${from} ab: In dieser Amtszeit hat er für ${voted} gestimmt.`,
      behind: (node, from) => `${node} lehnt ${from} ab, denn dessen Log ist weniger aktuell.`,
      refused: (node, from) => `${node} lehnt ${from} ab.`,
    },
    previousEntry: {
      passed: (node) => `${node} nimmt die Nachricht des Leaders an.`,
      missing: (node, index) => `${node} lehnt ab: Er hat keinen Eintrag ${index}.`,
      differs: (node, index, own, term) =>
        `${node} lehnt ab: Sein Eintrag ${index} ist aus Amtszeit ${own}, nicht ${term}.`,
    },
    conflict: (node, index) => `${node} ersetzt seine Einträge ab ${index} durch die des Leaders.`,
    append: (node, first, last) => `${node} hängt ${entries(first, last)} an.`,
    followCommit: (node, before, after) => `${node} setzt seinen commitIndex von ${before} auf ${after}.`,
    followerTimeout: (node) => `Der Wahl-Timer von ${node} läuft ab, also wird er Kandidat.`,
    startElection: (node, term) => `${node} beginnt eine Wahl für Amtszeit ${term}.`,
    counts: (node, votes) => `${node} hat ${votes} Stimmen, und das reicht nicht.`,
    wins: (node, votes) => `${node} hat ${votes} Stimmen und wird Leader.`,
    leaderFound: (node, from) => `${node} gibt seine Wahl auf und folgt ${from}.`,
    candidateTimeout: (node, term) =>
      `${node} hat Amtszeit ${term} nicht rechtzeitig gewonnen und versucht die nächste.`,
    heartbeat: (node) => `${node} sendet Heartbeats, damit niemand eine Wahl beginnt.`,
    command: (node, first, last) => `${node} hängt für einen Client ${entries(first, last)} an.`,
    sendEntries: (node, first, last, to) => `${node} sendet ${entries(first, last)} an ${to}.`,
    accepted: (node, from, index) => `${node} erfährt, dass ${from} die Einträge bis ${index} hat.`,
    knownBefore: (node, from) => `${from} hat angenommen; von weiteren Einträgen erfährt ${node} dadurch nicht.`,
    rejected: (node, from, next) => `${from} hat abgelehnt, also versucht ${node} es ab Eintrag ${next}.`,
    outdated: (node, from) => `${node} übergeht eine veraltete Ablehnung von ${from}.`,
    commit: {
      done: (node, index, stored) =>
        `${node} bestätigt die Einträge bis ${index}, denn dieser liegt auf ${stored} Servern.`,
      oldTerm: (node, index) =>
        `Eine Mehrheit hat Eintrag ${index}, doch er ist aus einer früheren Amtszeit: ${node} muss warten.`,
      stuck: (node, index) =>
        `Eine Mehrheit hat Eintrag ${index} aus der aktuellen Amtszeit, doch ${node} bestätigt ihn nicht.`,
      waits: (node, index, stored) =>
        `Soweit ${node} weiß, liegt Eintrag ${index} auf ${stored} Servern. Das reicht nicht.`,
    },
  },

  notes: {
    bug: 'Dieser Server hat einen eingebauten Fehler. Er kann Regeln verletzen, ohne dass diese Werte es zeigen.',
    noop: 'Ein neuer Leader hängt zuerst einen leeren Eintrag seiner Amtszeit an (§8).',
    preVote:
      'Mit Pre-Vote fragt ein Server, ob er gewinnen könnte, bevor er seine Amtszeit erhöht (Dissertation, §9.6).',
    voteWithheld: 'Wer von einem arbeitenden Leader weiß, lehnt Kandidaten ab, ohne ihre Amtszeit zu übernehmen (§6).',
    askAgain: 'Ein Kandidat wiederholt seine Anfrage bei allen, die nicht geantwortet haben (§5.1).',
    electionLost: 'Ein Kandidat, der keine Mehrheit mehr bekommen kann, wird sofort Follower.',
    resend: 'Der Leader hält frühere Einträge für verloren und beginnt wieder nach matchIndex.',
    snapshot: 'Ein Snapshot ersetzt ausgeführte Einträge, auch bei einem Follower, dem sie fehlen (§7).',
    read: 'Dieser Lesezugriff braucht keinen Eintrag im Log (§8).',
    redirect:
      'Wer nicht Leader ist, reicht die Anfrage weiter (Dissertation, §6.2) oder schickt den Client zu einem anderen (§8).',
    checkQuorum: 'Ein Leader, der von keiner Mehrheit hört, tritt zurück (Dissertation, §6.2).',
    transfer:
      'Der Leader übergibt die Führung, darum wartet dieser Server nicht auf seinen Timer (Dissertation, §3.10).',
    members: 'Die Mitglieder ändern sich durch Einträge im Log, und entfernte Server können übergangen werden (§6).',
    operator: 'Ein Administrator hat diesem Server einen Befehl gegeben.',
    invalid: 'Der Server weist eine Nachricht zurück, die kein korrekter Server sendet.',
    joint: 'Während sich die Mitglieder ändern, braucht es eine Mehrheit der neuen und eine der alten (§6).',
    compacted: 'Einträge in einem Snapshot sind bestätigt und passen darum zu jedem Leader (§7).',
    neverLower: 'Das Minimum liegt unter commitIndex, und der sinkt nie.',
    heartbeat:
      'Heartbeats gehen in festen Abständen ab und können fehlende Einträge tragen. Passen die Logs, beginnt ein leerer nach matchIndex.',
    pipeline: 'Der Leader hat nextIndex schon beim Senden der Einträge erhöht (Dissertation, §10.2.2).',
    jumps: 'Der Leader springt gleich dorthin, wo die Logs laut der Ablehnung passen können (§5.3).',
  },
};
