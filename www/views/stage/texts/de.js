// The words of the table that says what a figure shows (scene-table.js), in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  title: 'Der Cluster nach dieser Szene',
  node: 'Server',
  state: 'Zustand',
  log: 'Log',
  changes: 'Neu in dieser Szene',
  crashed: 'abgestürzt',
  paused: 'angehalten',
  votes: (granted, needed) => `hat ${granted} ${granted === 1 ? 'Stimme' : 'Stimmen'}, braucht ${needed}`,
  votesOf: (granted, voters) => `hat ${granted} von ${voters} Stimmen`,
  copiesOf: (granted, voters) => `weiß von ${granted} der ${voters} Kopien`,
  hidesVerdicts:
    'Bis die Frage beantwortet ist, verrät die Abbildung nicht, was bestätigt ist und wer eine Mehrheit hat.',
  hidesRoles: 'Bis die Frage beantwortet ist, verrät die Abbildung nicht, wer führt und was bestätigt ist.',
  committed: 'bestätigt',
  notCommitted: 'nicht bestätigt',
  refused: 'bestätigt, aber vom Speicher abgelehnt',
  retry: (first) => `eine Wiederholung der Anfrage in Eintrag ${first}`,
  skipped: (first) => `eine Wiederholung der Anfrage in Eintrag ${first}, die nur einmal wirkt`,
  repeated: (first) => `eine Wiederholung der Anfrage in Eintrag ${first}, die ohne Sitzung erneut ausgeführt wird`,
  configuration: (groups) =>
    `nutzt ${groups.map(({ voters, needed }) => voters.join(' ') + (needed ? ` (braucht ${needed})` : '')).join(' → ')}`,
  outside: 'kein Mitglied',
  snapshot: (range) => `Snapshot der Einträge ${range}`,
  incoming: (percent) => `${percent} % eines Snapshots sind angekommen`,
  earlier: (index) => `Einträge bis ${index}`,
  empty: 'leer',
  nothing: 'nichts',
  newNode: 'dieser Server',
  was: (state) => `vorher: ${state}`,
  added: (index, text) => `Eintrag ${index}, ${text}, ist neu`,
  removed: (index, text) => `Eintrag ${index}, ${text}, ist weg`,
  nowCommitted: (index, text) => `Eintrag ${index}, ${text}, ist bestätigt`,
  split: (groups) => `Das Netz ist getrennt: ${groups.map((ids) => ids.join(', ')).join(' | ')}.`,
  waits: (client, request) => `Client ${client} wartet auf eine Antwort auf ${request}.`,
  reads: (client, key) => `Client ${client} wartet auf den Wert von ${key}.`,
  answered: (client, answer) => `Client ${client} hat seine Antwort: ${answer}.`,
  cut: (from, to) => `Die Verbindung von ${from} nach ${to} ist unterbrochen.`,
  group(name, isOld, { voters, granted, needed }) {
    const needs = needed === undefined ? '' : ` und braucht ${needed}`;
    return `Von den ${isOld ? 'alten' : 'neuen'} Wählern (${voters.join(' ')}) hat ${name} ${granted.length}${needs}.`;
  },
  timers: (list) => `So viel ist von den Wahl-Timern übrig: ${list}.`,
};
