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
  votes: (granted, needed) => `hat ${granted} Stimmen, braucht ${needed}`,
  committed: 'bestätigt',
  notCommitted: 'nicht bestätigt',
  refused: 'bestätigt, aber vom Speicher abgelehnt',
  outside: 'kein Mitglied',
  snapshot: (range) => `Snapshot der Einträge ${range}`,
  incoming: (percent) => `${percent} % eines Snapshots sind angekommen`,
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
  group: (name, isOld, { voters, granted, needed }) =>
    `Von den ${isOld ? 'alten' : 'neuen'} Wählern (${voters.join(', ')}) hat ${name} ${granted.length} und braucht ${needed}.`,
  timers: (list) => `So viel ist von den Wahl-Timern übrig: ${list}.`,
};
