// The words of the table that says what a figure shows (scene-table.js), in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  title: 'Der Cluster nach dieser Szene',
  node: 'Server',
  state: 'Zustand',
  log: 'Log',
  changes: 'Neu in dieser Szene',
  store: 'Key-Value-Speicher',
  none: 'keiner',
  more: (count) => `und ${count} mehr`,
  applied: (pairs) => `sein Speicher enthält jetzt ${pairs}`,
  deleted: (pairs) => `sein Speicher enthält ${pairs} nicht mehr`,
  readFrom: (name) => `Die Antwort stammt aus dem Speicher von ${name}.`,
  voted: (candidate) => `hat für ${candidate} gestimmt`,
  nextIndex: (leader, index) => `sein nextIndex bei ${leader} ist ${index}`,
  crashed: 'abgestürzt',
  paused: 'angehalten',
  votes: (granted, needed) => `hat ${granted} ${granted === 1 ? 'Stimme' : 'Stimmen'}, braucht ${needed}`,
  votesOf: (granted, voters) => `hat ${granted} von ${voters} Stimmen`,
  copiesOf: (granted, voters) => `weiß von ${granted} der ${voters} Kopien`,
  hidesVerdicts:
    'Bis die Frage beantwortet ist, verrät die Abbildung nicht, was bestätigt ist und wer eine Mehrheit hat.',
  hidesRoles: 'Bis die Frage beantwortet ist, verrät die Abbildung nicht, wer führt und was bestätigt ist.',
  behind: (known, held, committed) => `${known}, obwohl sein Log bis Eintrag ${held} ${committed} ist`,
  refused: 'aber vom Speicher abgelehnt',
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
  nowCommitted: (index, text, committed) => `Eintrag ${index}, ${text}, ist ${committed}`,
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
  pointing: {
    entries: (first, last, names) =>
      `Die Szene zeigt auf ${first === last ? `Eintrag ${first}` : `die Einträge ${first} bis ${last}`} bei ${names}.`,
    copies: (index, tally, names) => `Die Szene zeigt auf die Kopien von Eintrag ${index}, ${tally}: ${names}.`,
    servers: (names) => `Die Szene zeigt auf ${names}.`,
    stores: (names) => `Die Szene zeigt auf den Speicher von ${names}.`,
    commitIndex: (word, names) => `Die Szene zeigt auf den Wert „${word}“ von ${names}.`,
    indexes: (word, leader, indexes) =>
      `Die Szene zeigt auf den ${word} bei ${leader}: ${indexes.map(([id, index]) => `${index} für ${id}`).join(', ')}.`,
  },
};
