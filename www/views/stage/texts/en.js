// The words of the table that says what a figure shows (scene-table.js), in English.

export const texts = {
  title: 'The cluster after this scene',
  node: 'Server',
  state: 'State',
  log: 'Log',
  changes: 'New in this scene',
  store: 'Key-value store',
  none: 'none',
  more: (/** @type {number} */ count) => `and ${count} more`,
  applied: (/** @type {string} */ pairs) => `its store now has ${pairs}`,
  deleted: (/** @type {string} */ pairs) => `its store no longer has ${pairs}`,
  readFrom: (/** @type {string} */ name) => `The answer comes from the store of ${name}.`,
  voted: (/** @type {string} */ candidate) => `voted for ${candidate}`,
  nextIndex: (/** @type {string} */ leader, /** @type {number} */ index) => `${leader}’s nextIndex for it is ${index}`,
  crashed: 'crashed',
  paused: 'paused',
  votes: (/** @type {number} */ granted, /** @type {number} */ needed) =>
    `has ${granted} ${granted === 1 ? 'vote' : 'votes'}, needs ${needed}`,
  votesOf: (/** @type {number} */ granted, /** @type {number} */ voters) => `has ${granted} of ${voters} votes`,
  copiesOf: (/** @type {number} */ granted, /** @type {number} */ voters) => `knows of ${granted} of ${voters} copies`,
  hidesVerdicts: 'Until the question is answered, the figure does not say what is committed or who has a majority.',
  hidesRoles: 'Until the question is answered, the figure does not say who leads or what is committed.',
  /** @type {(known: number, held: number, committed: string) => string} */
  behind: (known, held, committed) => `${known}, although its log is ${committed} up to entry ${held}`,
  refused: 'but the store refused it',
  retry: (/** @type {number} */ first) => `a retry of the request in entry ${first}`,
  skipped: (/** @type {number} */ first) => `a retry of the request in entry ${first}, which takes effect only once`,
  repeated: (/** @type {number} */ first) =>
    `a retry of the request in entry ${first}, which runs again without a session`,
  /** @type {(configuration: import('../frame.js').Configuration) => string} */
  configuration: (groups) =>
    `uses ${groups.map(({ voters, needed }) => voters.join(' ') + (needed ? ` (needs ${needed})` : '')).join(' → ')}`,
  outside: 'not a member',
  snapshot: (/** @type {string} */ range) => `snapshot of entries ${range}`,
  incoming: (/** @type {number} */ percent) => `${percent}% of a snapshot has arrived`,
  earlier: (/** @type {number} */ index) => `entries up to ${index}`,
  empty: 'empty',
  nothing: 'nothing',
  newNode: 'this server',
  was: (/** @type {string} */ state) => `before: ${state}`,
  added: (/** @type {number} */ index, /** @type {string} */ text) => `entry ${index}, ${text}, is new`,
  removed: (/** @type {number} */ index, /** @type {string} */ text) => `entry ${index}, ${text}, is gone`,
  /** @type {(index: number, text: string, committed: string) => string} */
  nowCommitted: (index, text, committed) => `entry ${index}, ${text}, is ${committed}`,
  split: (/** @type {string[][]} */ groups) =>
    `The network is split: ${groups.map((ids) => ids.join(', ')).join(' | ')}.`,
  waits: (/** @type {string} */ client, /** @type {string} */ request) =>
    `Client ${client} is waiting for an answer to ${request}.`,
  reads: (/** @type {string} */ client, /** @type {string} */ key) =>
    `Client ${client} is waiting for the value of ${key}.`,
  answered: (/** @type {string} */ client, /** @type {string} */ answer) =>
    `Client ${client} has its answer: ${answer}.`,
  cut: (/** @type {string} */ from, /** @type {string} */ to) => `The link from ${from} to ${to} is cut.`,
  /** @type {(name: string, isOld: boolean, count: import('../frame.js').Count) => string} */
  group(name, isOld, { voters, granted, needed }) {
    const needs = needed === undefined ? '' : ` and needs ${needed}`;
    return `Of the ${isOld ? 'old' : 'new'} voters (${voters.join(' ')}), ${name} has ${granted.length}${needs}.`;
  },
  timers: (/** @type {string} */ list) => `Time left on the election timers: ${list}.`,
  pointing: {
    /** @type {(first: number, last: number, names: string) => string} */
    entries: (first, last, names) =>
      `The scene points at ${first === last ? `entry ${first}` : `entries ${first} to ${last}`} on ${names}.`,
    /** @type {(index: number, tally: string, names: string) => string} */
    copies: (index, tally, names) => `The scene points at the copies of entry ${index}, ${tally}: ${names}.`,
    servers: (/** @type {string} */ names) => `The scene points at ${names}.`,
    stores: (/** @type {string} */ names) => `The scene points at the store of ${names}.`,
    /** @type {(word: string, names: string) => string} */
    commitIndex: (word, names) => `The scene points at the ${word} of ${names}.`,
    /** @type {(word: string, leader: string, indexes: [string, number][]) => string} */
    indexes: (word, leader, indexes) =>
      `The scene points at ${leader}’s ${word}: ${indexes.map(([id, index]) => `${index} for ${id}`).join(', ')}.`,
  },
};
