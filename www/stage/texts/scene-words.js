// The words of the table that says what a figure shows. They load with it, see stage/scene-table.js.

const english = {
  title: 'The cluster after this scene',
  node: 'Server',
  state: 'State',
  log: 'Log',
  changes: 'New in this scene',
  crashed: 'crashed',
  paused: 'paused',
  votes: (/** @type {number} */ granted, /** @type {number} */ needed) => `has ${granted} votes, needs ${needed}`,
  committed: 'committed',
  notCommitted: 'not committed',
  refused: 'committed, but the store refused it',
  outside: 'not a member',
  snapshot: (/** @type {string} */ range) => `snapshot of entries ${range}`,
  incoming: (/** @type {number} */ percent) => `${percent}% of a snapshot has arrived`,
  empty: 'empty',
  nothing: 'nothing',
  newNode: 'this server',
  was: (/** @type {string} */ state) => `before: ${state}`,
  added: (/** @type {number} */ index, /** @type {string} */ text) => `entry ${index}, ${text}, is new`,
  removed: (/** @type {number} */ index, /** @type {string} */ text) => `entry ${index}, ${text}, is gone`,
  nowCommitted: (/** @type {number} */ index, /** @type {string} */ text) => `entry ${index}, ${text}, is committed`,
  split: (/** @type {string[][]} */ groups) =>
    `The network is split: ${groups.map((ids) => ids.join(', ')).join(' | ')}.`,
  waits: (/** @type {string} */ client, /** @type {string} */ request) =>
    request.endsWith('=?')
      ? `Client ${client} waits for the value of ${request.slice(0, -2)}.`
      : `Client ${client} waits for an answer to ${request}.`,
  answered: (/** @type {string} */ client, /** @type {string} */ answer) =>
    `Client ${client} has its answer: ${answer}.`,
  cut: (/** @type {string} */ from, /** @type {string} */ to) => `The link from ${from} to ${to} is cut.`,
  /** @type {(name: string, isOld: boolean, count: { voters: string[], granted: string[], needed: number }) => string} */
  group: (name, isOld, { voters, granted, needed }) =>
    `Of the ${isOld ? 'old' : 'new'} voters (${voters.join(', ')}), ${name} has ${granted.length} and needs ${needed}.`,
  timers: (/** @type {string} */ list) => `What is left of the election timers: ${list}.`,
};

/** @type {typeof english} */
const german = {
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
  waits: (client, request) =>
    request.endsWith('=?')
      ? `Client ${client} wartet auf den Wert von ${request.slice(0, -2)}.`
      : `Client ${client} wartet auf eine Antwort auf ${request}.`,
  answered: (client, answer) => `Client ${client} hat seine Antwort: ${answer}.`,
  cut: (from, to) => `Die Verbindung von ${from} nach ${to} ist unterbrochen.`,
  group: (name, isOld, { voters, granted, needed }) =>
    `Von den ${isOld ? 'alten' : 'neuen'} Wählern (${voters.join(', ')}) hat ${name} ${granted.length} und braucht ${needed}.`,
  timers: (list) => `So viel ist von den Wahl-Timern übrig: ${list}.`,
};

/** By the tag of the language. @type {Record<string, typeof english>} */
export const sceneWords = { en: english, de: german };
