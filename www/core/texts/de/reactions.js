// What a server does about a message, a timer or its restart, in German. Each continues after the name of the server,
// as the `{why}` of an event in kinds.js.

/** @typedef {import('../phrases.js').Values} Values */

const IGNORES = 'ignoriert die Nachricht';
const extent = (/** @type {Values} */ { entries }) => (entries ? 'bei Eintrag {entries} endet' : 'leer ist');

/** @param {Values[string]} nodes separated by spaces */
const listed = (nodes) => `${nodes}`.replaceAll(' ', ', ').replace(/, (?=[^,]*$)/, ' und ');

/** @type {import('../phrases.js').Kinds} */
export const reactions = {
  'already-counted': `${IGNORES}: Er hat diese Antwort schon gezählt`,
  'request-known': 'ignoriert die Anfrage, denn er hat sie schon',
  'nothing-acknowledged': 'erfährt von keinem Eintrag, den der Absender hat',
  'already-acknowledged': 'erfährt von keinem weiteren Eintrag: Eintrag {acknowledged} wurde schon quittiert',
  'entries-known': 'speichert nichts: Er hat Eintrag {last} schon',

  // Raft.
  'term-passed': `${IGNORES}: Sie ist aus Amtszeit {term}, die vorbei ist`,
  'sender-removed': `${IGNORES}: Der Absender ist kein Mitglied, also zählt seine Amtszeit nicht`,
  'before-rejoin': `${IGNORES}: Sie stammt aus der Zeit, bevor der Absender wieder aufgenommen wurde`,
  'not-leading': `${IGNORES}: Er ist nicht Leader`,
  'already-leading': `${IGNORES}: Er ist schon Leader`,
  'not-candidate': `${IGNORES}: Er ist kein Kandidat`,
  'earlier-election': `${IGNORES}: Sie beantwortet eine frühere Bitte um Stimmen`,
  'may-not-campaign': `${IGNORES}: Er hat kein Stimmrecht`,
  'not-its-leader': `${IGNORES}: Er folgt dem Absender nicht`,
  'read-not-waiting': `${IGNORES}: Diese Leseanfrage wartet hier nicht mehr`,
  'rejection-outdated': 'ignoriert die Ablehnung, die einem früheren Versuch gilt',
  'snapshot-outdated': 'ignoriert den Snapshot bis Eintrag {index}: Er hat schon Eintrag {applied} ausgeführt',
  'part-unexpected':
    'ignoriert diesen Teil des Snapshots: Der Teil beginnt bei Byte {offset}, und der nächste muss bei {received} beginnen',
  'part-already-sent': 'hat den verlangten Teil schon geschickt',
  'snapshot-not-sent': 'schickt keinen weiteren Teil: Er überträgt diesen Snapshot nicht mehr',

  // Multi-Paxos.
  'ballot-over': `${IGNORES}: Er benutzt Ballot {ballot} nicht mehr`,
  'ballot-known': `${IGNORES}: Er kennt Ballot {ballot} schon`,
  'phase-1-won': `${IGNORES}: Eine Mehrheit hat Ballot {ballot} schon versprochen`,
  'slot-known': `${IGNORES}: Er weiß schon, dass Slot {slot} entschieden ist`,

  // Viewstamped Replication.
  'primary-silent': 'wartet nicht länger auf seinen Primary {primary} und beginnt den Wechsel zu View {view}',
  'majority-silent': 'hört von keiner Mehrheit mehr und beginnt den Wechsel zu View {view}',
  'view-change-stalled': 'wartet nicht länger auf den Beginn der vorigen View und beginnt den Wechsel zu View {view}',
  'view-change-joined': 'schließt sich dem Wechsel an: Er schickt sein Log an {primary}, den Primary von View {view}',
  'logs-collected': 'hat {logs} der {needed} Logs, die er für den Beginn von View {view} braucht',
  'view-built': (values) =>
    `baut View {view} aus den Logs von ${listed(values.nodes)}, von denen das aktuellste ${extent(values)}`,
  'view-entered': (values) => `tritt als Backup in View {view} ein, mit dem Log des Primary, das ${extent(values)}`,
  'view-missed': 'bittet um das Log von View {view}, deren Beginn er verpasst hat',
  'log-sent': 'schickt ihm das Log von View {view}',
  'log-extended': 'speichert das Log bis Eintrag {last}',
  'entries-after-gap': 'ignoriert die Einträge: Vor ihnen fehlt ihm Eintrag {missing}',
  'not-primary': `${IGNORES}: Er ist nicht Primary von View {view}`,
  'view-passed': `${IGNORES}: Sie ist aus View {view}, und er ist schon in View {own}`,
  'view-begun': `${IGNORES}: View {view} hat schon begonnen`,
  'view-change-known': `${IGNORES}: Er nimmt am Wechsel zu View {view} schon teil`,

  // Two-phase commit.
  'votes-to-commit': 'stimmt dafür, Transaktion {transaction}, `{command}`, zu bestätigen',
  'transaction-votes': 'hat {votes} der {needed} Stimmen, die Transaktion {transaction} braucht',
  'transaction-decided': ({ commits }) =>
    commits ? 'bestätigt Transaktion {transaction}, `{command}`' : 'bricht Transaktion {transaction}, `{command}`, ab',
  'deadline-missed': ({ missing }) =>
    `bricht \`{command}\` ab: Die Frist von Transaktion {transaction} endet ohne Stimme von ${listed(missing)}`,
  'undecided-at-crash':
    'bricht Transaktion {transaction}, `{command}`, ab: Auf seiner Platte steht keine Entscheidung, sie zu bestätigen',
  'decision-repeated': 'hat keine offene Transaktion und teilt den anderen noch einmal mit, was bestätigt ist',
  'nothing-to-decide': 'hat nichts zu bestätigen oder abzubrechen: Er wartet auf keine Entscheidung',
  'transaction-closed': `${IGNORES}: Transaktion {transaction} ist vorbei`,
  'transaction-known': `${IGNORES}: Er kennt Transaktion {transaction} schon`,
  'transaction-outdated': `${IGNORES}: Sie gilt Transaktion {transaction}, und seitdem hat Transaktion {last} begonnen`,

  // The eventually consistent store.
  'writes-sent': 'schickt den anderen seinen letzten Schreibzugriff auf jeden Schlüssel',
  'writes-merged': ({ more }) =>
    `übernimmt \`{command}\`${more === 1 ? ' und einen weiteren Schreibzugriff' : more ? ' und {more} weitere Schreibzugriffe' : ''}`,
  'no-newer-write': `${IGNORES}: Keiner dieser Schreibzugriffe ist neuer als seine eigenen`,
};
