// The texts of the stage in German: `?lang=de`, or `<raft-playground lang="de">`.
//
// stories/ has the sentences of the stories, and live.js what a live cluster says.

/** @type {Partial<typeof import('../en/stage.js').texts>} */
export const texts = {
  back: 'Zurück',
  next: 'Weiter',
  play: 'Abspielen',
  pause: 'Pause',
  event: 'Ereignis',
  eventBack: 'Ein Ereignis zurück',
  eventForward: 'Ein Ereignis weiter',
  speed: 'Tempo',
  more: 'Mehr',
  sceneOf: (number, total) => (total ? `${number} von ${total}` : `Szene ${number}`),
  figure: 'Der Cluster',
  rules: 'Regeln',
  wait: 'Einen Moment …',
  tryIt: 'Selbst ausprobieren',
  tryHint: 'Server abstürzen lassen, das Netz trennen, Werte schreiben',
  task: {
    title: 'Aufgabe:',
    solved: '✓ Gelöst:',
    solution: 'Lösung',
    shown: 'Lösung:',
    start: 'Aufgabe beginnen',
    hint: 'Tipp',
    undo: 'Rückgängig',
    restart: 'Noch einmal',
    stuck: 'Sackgasse? Drücke „Rückgängig“ oder „Noch einmal“.',
    used: (step, used, max) => `${step}: ${used} von ${max}`,
    steps: {
      steps: 'Schritte',
      crash: 'Abstürze',
      timeout: 'Wahl-Timer',
      put: 'Schreibzugriffe',
      tell: 'Admin-Befehle',
      compact: 'Snapshots',
      restart: 'Neustarts',
      heal: 'Reparaturen',
      partition: 'Partitionen',
      isolate: 'Isolierungen',
    },
  },
  quotes: '„“',
  time: {
    run: 'Zeit starten',
    held: 'Die Zeit steht still.',
    busy: (scenes) => `Nach ${scenes} Szenen ist noch keine Ruhe.`,
    slow: (seconds) => `Seit ${seconds} Sekunden geht es nicht voran.`,
  },
  quiz: {
    yes: 'Ja',
    no: 'Nein',
    check: 'Prüfen',
    right: 'Richtig.',
    wrong: 'Nicht ganz.',
    missed: 'Das gehört auch dazu.',
  },
  things: {
    crash: ['Leader-Absturz', 'Absturz'],
    restart: ['Alle neu starten', 'Neustart'],
    write: ['Wert schreiben', 'Schreiben'],
    read: ['Wert lesen', 'Lesen'],
    split: ['Netz trennen', 'Trennen'],
    heal: ['Netz reparieren', 'Verbinden'],
  },
};

/** By the English name. @type {Record<string, (typeof import('../en/stage.js').glossary)[number]>} */
export const glossary = {
  term: [
    /Amtszeit(?:en)?/,
    'In einer Amtszeit gibt es höchstens einen Leader. Mit jeder Wahl beginnt eine neue.',
    'Amtszeit',
  ],
  quorum: [
    /Quorum|Quoren/,
    'Ein Quorum sind genug Server, um zu entscheiden. In Raft ist das mehr als die Hälfte.',
    'Quorum',
  ],
  majority: [
    /Mehrheit(?:en)?/,
    'Eine Mehrheit ist mehr als die Hälfte aller Server. Zwei Mehrheiten haben immer einen Server gemeinsam.',
    'Mehrheit',
  ],
  committed: [
    /bestätig(?:t|te|ten|ter|en)/,
    'Ein bestätigter Eintrag ist endgültig. In Raft hat ihn eine Mehrheit, und kein späterer Leader kann ihn entfernen.',
    'bestätigt',
  ],
  leader: [/Leaders?/, 'Der Leader nimmt alle Schreibzugriffe an und schickt sie den anderen Servern.', 'Leader'],
  follower: [/Followers?/, 'Ein Follower kopiert, was der Leader schickt.', 'Follower'],
  candidate: [/Kandidat(?:en)?/, 'Ein Kandidat bittet die anderen um ihre Stimmen, um Leader zu werden.', 'Kandidat'],
  vote: [
    /Stimmen?/,
    'In Raft hat jeder Server eine Stimme pro Amtszeit. Ein Kandidat braucht eine Mehrheit.',
    'Stimme',
  ],
  log: [
    /Logs?/,
    'Ein Log listet die Schreibzugriffe der Reihe nach auf. Jeder Server hat sein eigenes, und der Leader gleicht sie an.',
    'Log',
  ],
  entry: [/Eintr(?:ags?|ägen?)/, 'Ein Eintrag ist ein Element des Logs, meist ein Schreibzugriff.', 'Eintrag'],
  heartbeat: [/Heartbeats?/, 'Ein Heartbeat ist eine leere Nachricht, die sagt: Der Leader ist noch da.', 'Heartbeat'],
  partition: [
    /Partition(?:en)?|Netz/,
    'Bei einer Partition ist das Netz getrennt: Die Server auf einer Seite erreichen die auf der anderen nicht.',
    'Partition',
  ],
  election: [
    /Wahl(?:en)?|wähl(?:en|t)|gewählt/,
    'In einer Wahl stimmen die Server über einen neuen Leader ab.',
    'Wahl',
  ],
  stale: [
    /veraltete?/,
    'Eine veraltete Antwort übergeht einen Schreibzugriff, der abgeschlossen war, bevor das Lesen begann.',
    'veraltet',
  ],
  node: [/Knoten/, 'Ein Knoten ist ein Server des Clusters.', 'Knoten'],
  client: [/Clients?/, 'Ein Client ist ein Programm, das Daten liest und schreibt.', 'Client'],
  crash: [
    /Absturz|Abstürze|abstürzen|abgestürzt/,
    'Ein abgestürzter Server tut nichts. Startet er neu, hat er noch, was auf seiner Platte steht.',
    'Absturz',
  ],
};
