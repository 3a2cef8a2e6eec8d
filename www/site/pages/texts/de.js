// The words of the pages Stories and Teach and of the front page, in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  language: 'Deutsch',
  scenes: (count) => `${count} Szenen`,
  unnarrated: 'ohne Erzähltext',
  cards: {
    election: ['Wahl des Leaders', 'Drei von fünf Stimmen genügen.'],
    replication: ['Replikation', 'Ein Schreibzugriff, Schritt für Schritt.'],
    leader_crash: ['Leader stürzt ab', 'Ein neuer kommt, nichts geht verloren.'],
    partition: ['Getrenntes Netz', 'Zwei Leader, nur einer hat die Mehrheit.'],
    split_vote: ['Patt bei der Wahl', 'Zufällige Wartezeiten lösen es auf.'],
    no_quorum: ['Keine Mehrheit', 'Drei von fünf fallen aus, der Client wartet.'],
    log_repair: ['Logs reparieren', 'Der Leader ersetzt abweichende Einträge.'],
    figure_8_overwritten: ['Figure 8', 'Ein Eintrag geht trotz Mehrheit verloren.'],
    any_log_wins: ['Jedes Log gewinnt', 'Ohne eine Regel gehen Daten verloren.'],
    stale_read: ['Veraltete Antwort', 'Ein alter Leader hat einen alten Wert.'],
    install_snapshot: ['Snapshot', 'Ein Follower liegt zu weit zurück.'],
    joint_election: ['Joint Consensus', 'Neue Mitglieder brauchen zwei Mehrheiten.'],
  },
  themes: {
    'Why consensus': 'Wozu Konsens?',
    Elections: 'Wahlen',
    Replication: 'Replikation',
    'Partitions and availability': 'Partitionen und Verfügbarkeit',
    Safety: 'Sicherheit',
    'Clients and reads': 'Clients und Lesezugriffe',
    Snapshots: 'Platten und Snapshots',
    'Membership changes': 'Wechselnde Mitglieder',
    'Multi-Paxos': 'Multi-Paxos',
    'Other protocols': 'Andere Protokolle',
    'Key-value store': 'Key-Value-Store',
    'More on elections': 'Wahlen',
    'More on replication': 'Replikation',
    'More on clients and reads': 'Clients und Lesezugriffe',
    'More on disks and snapshots': 'Platten und Snapshots',
    'More on membership changes': 'Wechselnde Mitglieder',
  },
  record: 'Geschichte aufnehmen',
  stories: {
    description: (count) =>
      `${count} kurze Läufe von Raft und anderen Protokollen: Wahlen, Partitionen, Figure 8, Snapshots und wechselnde Mitglieder.`,
    resume: 'Letzten Lauf fortsetzen',
    open: 'Datei öffnen',
    first: 'Fang hier an',
    firstText: 'Raft ist neu für dich? Sieh dir diese vier der Reihe nach an.',
    next: 'Zum Vertiefen',
    byTheme: (count) => `${count} weitere erzählte Geschichten`,
    unnarrated: (count) => `${count} Geschichten ohne Erzähltext`,
    unnarratedText:
      'Sonderfälle und Optionen echter Systeme. Jede beginnt mit einer englischen Beschreibung, danach sagt der Simulator, was geschieht.',
    more: (count) => `${count} weitere`,
  },
  offers: {
    label: 'Wie geht es weiter?',
    nextStory: 'Nächste Geschichte',
    lesson: (number, minutes) => `Lektion ${number} · ${minutes} Min.`,
    breakIt: 'Schalte eine Regel von Raft ab',
    allStories: 'Wähle eine andere',
  },
  teach: {
    description:
      'Vorlesungen für den Beamer, eigene Geschichten, ein Live-Raum für den Hörsaal, Tests für Moodle und Canvas und ein Programmierpraktikum.',
    lectures: 'Eine Vorlesung halten',
    presenting:
      'Du drückst für jede Szene eine Taste, und ein zweites Fenster zeigt deine Notizen. Fragt jemand „Was wäre, wenn?“, lässt du einfach einen Server abstürzen.',
    stories: (count) => `${count} Geschichten`,
    start: 'Vorlesung starten',
    own: 'Deine eigene Vorlesung',
    ownText: 'Wähle und ordne die Geschichten, lass Szenen weg und schreibe eigene Sätze und Notizen.',
    prepare: 'Vorlesung vorbereiten',
    manual: 'Anleitung',
    recorder: 'Selbst erzählen',
    recorderText:
      'Alles, was du mit dem Cluster tust, wird eine Szene mit einem Satz dazu. Gib die Geschichte als Link weiter oder nimm sie in eine Vorlesung auf.',
    room: 'Einen Live-Raum öffnen',
    roomText:
      'Der Hörsaal scannt einen Code, beantwortet deine Fragen auf dem Handy und spielt die Server. Der Raum läuft auf deinem eigenen Rechner.',
    roomStart: 'Raum einrichten',
    install: 'Programm installieren',
    exercises: 'Aufgaben verteilen',
    exercisesText: (kinds, levels) =>
      `Es gibt ${kinds} Arten in ${levels} Stufen, und jede Antwort ist begründet. Aufgaben und Lektionen lassen sich mit oder ohne Lösungen drucken.`,
    exercisesStart: 'Auswählen und drucken',
    course: 'Mit den Lektionen lehren',
    coursework: 'Hausaufgaben stellen',
    courseworkText:
      'Zwischen den Vorlesungen lesen die Studierenden eine Lektion, schreiben einen benoteten Test oder bauen einen replizierten Speicher.',
    lessons: 'Lektionen',
    lessonsText: (count) =>
      `In den ${count} Lektionen sagen die Studierenden voraus, wie eine Abbildung weitergeht. Eine Prüfung zeigt ihnen, was sie gelernt haben.`,
    lessonsStart: 'Zu den Lektionen',
    quizzes: 'Tests für Moodle und Canvas',
    quizzesText:
      'Ein Befehl exportiert viele Varianten jeder Aufgabe, auf Englisch. Dein Kurs zieht für jede Person eine und bewertet sie.',
    quizzesStart: 'Test exportieren',
    lab: 'Ein Programmierpraktikum',
    labText: (parts) =>
      `Die Studierenden bauen in ${parts} Stufen einen replizierten Speicher in Rust. Schlägt ein Test fehl, können sie den Lauf ansehen. Die Anleitung ist auf Englisch.`,
    labStart: 'Praktikum austeilen',
  },
  front: {
    stories: 'Kurze Läufe, ein Satz pro Szene. Du kannst jederzeit eingreifen.',
    all: (count) => `Alle ${count} Geschichten`,
    failed: 'Der Rest dieser Seite ließ sich nicht laden. Lade sie neu.',
    experimentsText: 'Oder stelle solche Fälle selbst nach, oben im Cluster.',
    experiments: '16 Experimente (auf Englisch)',
    learn: 'Raft lernen',
    learnText: (count) =>
      `${count} Lektionen und eine Prüfung führen von einem einzelnen Server bis zu Snapshots, wechselnden Mitgliedern und Paxos.`,
    lesson: (number, section) => `Lektion ${number} · Raft-Paper, ${section}`,
    firstLesson: 'Lektion 1 beginnen',
    lessons: 'Alle Lektionen',
    teach: 'Raft lehren',
    teachText:
      'Zeige eine fertige Vorlesung oder eine eigene Geschichte, während der Hörsaal auf dem Handy deine Fragen beantwortet.',
    teachMore: 'Mehr für die Lehre',
    test: 'Dein Raft testen',
    testText:
      'Der Tester prüft dein Raft, in jeder Sprache, und nennt die Regel, die es bricht. Oder öffne eine Historie aus Jepsen oder Porcupine und sieh die Anfragen, die einander widersprechen.',
    notLinearizable: 'Nicht linearisierbar',
    conflict: (count) =>
      `Keine Reihenfolge dieser ${count} Anfragen erklärt ihre Antworten, was auch immer die übrigen taten.`,
    testGuide: 'Eigenes Raft testen',
    check: 'Historie prüfen',
    run: 'Selbst ausführen',
    runText: 'Derselbe Rust-Code ist diese Seite, eine Bibliothek und ein Programm mit Fuzzer und Model Checker.',
    needs: 'Diese Befehle brauchen Rust, Node und bash.',
    needsClone: 'Führe diese Befehle in einem Klon des Quellcodes aus. Sie brauchen Rust, Node und bash.',
    otherWays: 'Andere Wege zur Installation',
    copy: 'Kopieren',
    copied: 'Kopiert.',
    selected: 'Markiert: Kopiere es jetzt.',
  },
  outdated:
    'Die Website hat sich geändert, daher laden Teile dieser Seite vielleicht nicht. Schließe die anderen Tabs der Website und lade neu, um die neue Version zu erhalten.',
  footer: { source: 'Quellcode', or: 'oder', changelog: 'Änderungen', theme: 'Hell oder dunkel' },
};
