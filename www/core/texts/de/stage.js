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
