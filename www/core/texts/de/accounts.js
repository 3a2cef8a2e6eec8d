// The subjects of "Why?" and how they came about, in German. src/playground/why/wording/ has the English sentences.
//
// The value `protocol` is missing outside of the panel, so a sentence that several protocols share must do without it.

import { rounded } from './times.js';

/** @import { Kinds, Values } from '../phrases.js' */

/** @type {Record<string, string>} */
const LEADER_ROLES = { viewstamped: 'Primary', two_phase_commit: 'Koordinator' };
/** @type {Record<string, string>} */
const EPOCHS = { raft: 'Amtszeit', multi_paxos: 'Ballot', viewstamped: 'View' };
/** What a node starts in order to lead, in the accusative. @type {Record<string, [one: string, several: string]>} */
const ATTEMPTS = {
  raft: ['eine Wahl', 'Wahlen'],
  multi_paxos: ['einen Ballot', 'Ballots'],
  viewstamped: ['einen View-Wechsel', 'View-Wechsel'],
};

const isRaft = (/** @type {Values} */ { protocol }) => protocol === 'raft';
const leaderRole = (/** @type {Values} */ { protocol }) => LEADER_ROLES[`${protocol}`] ?? 'Leader';
const timer = (/** @type {Values} */ values) => (isRaft(values) ? 'Wahl-Timer' : 'Timer');
const slotNoun = (/** @type {Values} */ { protocol }) => (protocol === 'multi_paxos' ? 'Slot' : 'Eintrag');

const nodesIn = (/** @type {Values[string]} */ nodes) => /** @type {string[]} */ (nodes);
const isOne = (/** @type {Values[string]} */ nodes) => nodesIn(nodes).length === 1;
const withVotes = (/** @type {Values} */ { votes }) => `mit ${isOne(votes) ? 'der Stimme' : 'den Stimmen'} von {votes}`;
const times = (/** @type {Values[string]} */ count) => ['einmal', 'zweimal'][Number(count) - 1] ?? `${count}-mal`;

/**
 * `n1, n2 und n4`, for a list that leaves out the node which the sentence is about.
 *
 * @param {Values[string]} nodes
 * @param {Values[string]} node
 */
const listOthers = (nodes, node) => new Intl.ListFormat('de').format(nodesIn(nodes).filter((other) => other !== node));

/**
 * ` in Amtszeit 2`, or nothing if the protocol has no epochs.
 *
 * @param {Values} values
 * @param {Values[string]} epoch
 */
function inEpoch({ protocol }, epoch) {
  const noun = EPOCHS[`${protocol}`];
  return noun && epoch ? ` in ${noun} ${epoch}` : '';
}

/**
 * `3`, `3 und 4`, `3 bis 5`.
 *
 * @param {Values[string]} first
 * @param {Values[string]} last
 */
function range(first, last) {
  if (first === last) return `${first}`;
  return `${first} ${Number(last) - Number(first) === 1 ? 'und' : 'bis'} ${last}`;
}

/** @type {typeof range} */
const entries = (first, last) => `${first === last ? 'Eintrag' : 'die Einträge'} ${range(first, last)}`;

// ---------------------------------------------------------------------------------------------------- leaders

/** @param {Values} values */
function takeover({ node, before, at }) {
  if (node === before) return `hat die Führung verloren und bei ${rounded(at)} zurückgewonnen`;
  return `hat bei ${rounded(at)} die Führung von {before} übernommen`;
}

/** @param {Values} values */
function leads(values) {
  const state = `{node} ist ${leaderRole(values)}${inEpoch(values, values.epoch)}`;
  return values.before ? `${state}: Er ${takeover(values)}.` : `${state}.`;
}

/** @param {Values} values */
function takeovers(values) {
  const { count, since, at } = values;
  if (count === 1) return `{node} ${takeover(values)}.`;
  const period =
    rounded(since) === rounded(at) ? `Bei ${rounded(at)}` : `Zwischen ${rounded(since)} und ${rounded(at)}`;
  return `${period} musste ${times(count)} ein neuer ${leaderRole(values)} ${isRaft(values) ? 'gewählt' : 'gefunden'} werden.`;
}

/** @param {Values} values */
function leaderWithoutMajority(values) {
  const start = `{node} ist noch ${leaderRole(values)}, aber ohne Mehrheit`;
  if (values.command) return `${start} kann er \`{command}\` nicht bestätigen.`;
  if (values.protocol === 'multi_paxos') return `${start} wird kein neuer Befehl gewählt.`;
  return `${start} kann er keine neuen Einträge bestätigen.`;
}

/** @param {Values} values */
function commitStalled(values) {
  const { writing } = values;
  const stalled = `{node} ist ${leaderRole(values)}, hat aber ${slotNoun(values)} {slot} nicht bestätigt`;
  if (nodesIn(writing).length === 0) return `${stalled}.`;
  return `${stalled}, und {writing} ${isOne(writing) ? 'schreibt' : 'schreiben'} noch auf die Platte.`;
}

/** @param {Values} values */
function reachesMinority({ node, reached, voters, joint, at, one_way: isOneWay, protocol }) {
  const isPast = at !== undefined;
  const others = listOthers(reached, node);
  const voter = protocol === 'multi_paxos' ? 'Acceptor' : 'Server mit Stimmrecht';
  const nobody = `keinen ${nodesIn(reached).length > 0 ? 'anderen ' : ''}${voter}`;
  const half = joint ? 'in einer Hälfte seiner gemeinsamen Konfiguration ' : '';
  const where = isOneWay ? `${half}in beiden Richtungen ` : half;
  const reach = `{node} ${isPast ? 'erreichte' : 'erreicht'} ${where}${others ? `nur ${others}` : nobody}`;

  const count = nodesIn(reached).length;
  const total = nodesIn(voters).length;
  const lacking = 2 * count > total ? 'kein Quorum' : 'keine Mehrheit';
  return `${reach}, und ${count} von ${total} ${count === 1 ? 'ist' : 'sind'} ${lacking}.`;
}

/** What was wrong with the target of a transfer. @type {Record<string, string>} */
const TRANSFER_FAILURES = {
  down: 'abgestürzt war',
  paused: 'angehalten war',
  'cut-off': 'von ihm abgeschnitten war',
  lost: 'das TimeoutNow nicht bekam, das ihn zur Wahl auffordert',
  behind: 'nicht alle Einträge quittiert hatte',
  late: 'nicht rechtzeitig übernahm',
};

// ---------------------------------------------------------------------------------------------------- elections

/** @param {Values} values */
function leaderUnheard(values) {
  const { how, count, gap } = values;
  const several = isRaft(values) ? 'Heartbeats' : 'Nachrichten';
  switch (how) {
    case 'crashed':
      return `Nach dem Absturz von {leader} blieben seine ${several} aus.`;
    case 'lost-quorum':
      return '{leader} hörte von keiner Mehrheit und trat zurück.';
    case 'retired':
      return '{leader} bestätigte den Entzug seines eigenen Stimmrechts und trat zurück.';
    case 'paused':
      return `Solange {leader} angehalten war, schickte er keine ${several}.`;
    case 'cut-off':
      return `Die ${several} von {leader} erreichten {nodes} nicht.`;
    case 'removed':
      return `{leader} zählte {nodes} nicht zu den Mitgliedern und schickte ihm keine ${several}.`;
    case 'refused':
      return `{nodes} lehnte die ${several} von {leader} ab, denn er war schon in einer späteren Amtszeit.`;
    case 'lost':
      if (count !== 1) return `{count} ${several} von {leader} an {nodes} gingen verloren.`;
      return `${isRaft(values) ? 'Ein Heartbeat' : 'Eine Nachricht'} von {leader} an {nodes} ging verloren.`;
    case 'delayed':
      return `Die ${several} von {leader} an {nodes} waren zu lange unterwegs.`;
    case 'writing':
      return `Während {leader} auf die Platte schrieb, blieben seine ${isRaft(values) ? 'Heartbeats' : 'Nachrichten'} an {nodes} liegen.`;
    case 'not-yet':
      return `${isRaft(values) ? 'Der erste Heartbeat' : 'Die erste Nachricht'} von {leader} hatte {nodes} noch nicht erreicht.`;
    case 'gap':
      return `{nodes} bekam ${rounded(gap)} lang ${isRaft(values) ? 'keinen Heartbeat' : 'keine Nachricht'} von {leader}.`;
    default:
      return undefined;
  }
}

/** @param {Values} values */
function timedOut(values) {
  const { at, forced, first } = values;
  if (forced) return `Der ${timer(values)} von {node} wurde bei ${rounded(at)} vorzeitig ausgelöst.`;
  return `Der ${timer(values)} von {node} lief bei ${rounded(at)} ${first ? 'als erster ' : ''}ab.`;
}

/** @param {Values} values */
function whyTermsLost({ how, nodes, refusers }) {
  switch (how) {
    case 'no-majority':
      return `{nodes} ${isOne(nodes) ? 'hörte' : 'hörten'} von keiner Mehrheit`;
    case 'split':
      return 'Die Stimmen verteilten sich auf {nodes}, sodass keiner eine Mehrheit hatte';
    case 'old-log': {
      const logs = isOne(nodes) ? 'dessen Log veraltet war' : 'deren Logs veraltet waren';
      return `{refusers} ${isOne(refusers) ? 'stimmte' : 'stimmten'} nicht für {nodes}, ${logs}`;
    }
    default:
      return `{nodes} ${isOne(nodes) ? 'bekam' : 'bekamen'} nicht rechtzeitig genug Stimmen`;
  }
}

/** @param {Values} values */
function termsLost(values) {
  const { first, last, open } = values;
  const [singular, plural] = open ? ['hat', 'haben'] : ['hatte', 'hatten'];
  const terms = first === last ? `Amtszeit {first} ${singular}` : `Die Amtszeiten ${range(first, last)} ${plural}`;
  return `${terms} keinen Sieger: ${whyTermsLost(values)}.`;
}

/** @param {Values} values */
function hasVotes({ node, votes }) {
  const others = listOthers(votes, node);
  return `{node} hat ${others ? `seine eigene Stimme und die von ${others}` : 'nur seine eigene Stimme'}, braucht aber {needed}.`;
}

/** @param {Values} values */
function challenger(values) {
  const { count, since, protocol } = values;
  const [one, several] = ATTEMPTS[`${protocol}`] ?? ATTEMPTS.raft;
  const attempts =
    count === 1 ? `bei ${rounded(since)} ${one}` : `seit ${rounded(since)} vergeblich {count} ${several}`;
  return `{node} hat ${attempts} begonnen, obwohl {leader} ${leaderRole(values)} ist.`;
}

// ---------------------------------------------------------------------------------------------------- entries

/** @param {Values} values */
function heldByMinority({ nodes, voters, at }) {
  const [one, several] = at === undefined ? ['hat', 'haben'] : ['hatte', 'hatten'];
  const doAllVote = nodesIn(nodes).every((node) => nodesIn(voters).includes(node));
  const ofWhom = doAllVote ? `der ${nodesIn(voters).length} Server mit Stimmrecht` : 'von {voters}';
  return `Nur {nodes} ${isOne(nodes) ? one : several} Eintrag {slot}, aber zum Bestätigen braucht es {needed} ${ofWhom}.`;
}

/** @param {Values} values */
function committedBy({ slot, last, nodes, inherited, own_term: isOwnTerm = true, at }) {
  const start = `{leader} bestätigte ihn bei ${rounded(at)}`;
  const onDisk = `auf der Platte ${isOne(nodes) ? 'hatte' : 'hatten'}`;
  if (slot === last) return `${start}, als {nodes} ihn ${onDisk}.`;
  return `${start} zusammen mit Eintrag {last}${inherited && isOwnTerm ? ' aus seiner eigenen Amtszeit' : ''}, den {nodes} ${onDisk}.`;
}

/** @param {Values} values */
function behind(values) {
  const { count, stored, committed, up } = values;
  if (Number(stored) >= Number(committed))
    return '{node} hat alle bestätigten Einträge, aber sein commitIndex ist erst {known} statt {committed}.';
  if (isRaft(values)) {
    const first = Number(stored) + 1;
    const lacking = first === committed ? 'fehlt der bestätigte Eintrag' : 'fehlen die bestätigten Einträge';
    return `{node} ${up ? 'liegt zurück: Ihm' : 'ist abgestürzt, und ihm'} ${lacking} ${range(first, committed)}.`;
  }
  if (up)
    return `{node} liegt zurück: Der Cluster hat bis ${slotNoun(values)} {committed} bestätigt, aber er kennt erst {known} davon.`;
  return `{node} ist abgestürzt und hat mindestens ${count === 1 ? 'eine Bestätigung' : '{count} Bestätigungen'} verpasst.`;
}

/** How a node missed a commit. @type {Record<string, string>} */
const ABSENCES = { down: 'abgestürzt', paused: 'angehalten', 'cut-off': 'von ihm abgeschnitten' };

// ---------------------------------------------------------------------------------------------------- requests

/** What a node did to an attempt that failed. @type {Record<string, string>} */
const FAILURES = {
  'timed-out': 'nicht rechtzeitig antwortete',
  throttled: 'überlastet war',
  rejected: 'keinen Leader kannte',
};

/** @param {Values} values */
function appended({ count, waiting }) {
  const where = count === 1 ? 'als Eintrag {first} an sein Log' : `${times(count)} an sein Log`;
  const first = count === 1 ? '' : ', zuerst als Eintrag {first}';
  if (waiting) return `{node} hat die Anfrage ${where} angehängt${first}.`;
  return `{node} hängte die Anfrage ${where} an${first}, konnte sie aber damals nicht bestätigen.`;
}

/** @type {Kinds} */
export const accountClaims = {
  // Leaders.
  leads,
  takeovers,
  'earlier-takeover': (values) => `Davor gab es schon einen Wechsel: {node} ${takeover(values)}.`,
  'transfer-failed': ({ at, how }) =>
    `{leader} sollte an {target} übergeben, gab das aber bei ${rounded(at)} auf, weil {target} ${TRANSFER_FAILURES[`${how}`]}.`,
  'heartbeats-heard': 'Seit der Wahl von {leader} haben seine Heartbeats jeden Timeout bei {nodes} verhindert.',
  'members-in-force':
    'Sobald {leader} Eintrag {slot} anhängte, lag das Stimmrecht bei {voters}, und für eine Mehrheit braucht es {needed} davon.',
  'no-leader': (values) =>
    values.since === undefined
      ? `Kein Server ist ${leaderRole(values)}.`
      : `Seit ${rounded(values.since)} ist kein Server ${leaderRole(values)}.`,
  'other-leader': (values) =>
    `{leader} führt${inEpoch(values, values.latest)}, aber {node} glaubt noch,${inEpoch(values, values.epoch) || ' selbst'} zu führen.`,
  'leader-paused': (values) =>
    `{node} ist noch ${leaderRole(values)}, aber angehalten, also ${isRaft(values) ? 'schickt er keine Heartbeats und bestätigt' : 'sendet und beantwortet er'} nichts.`,
  'leader-without-majority': leaderWithoutMajority,
  'commit-stalled': commitStalled,
  'commits-forgotten':
    '{node} ist Leader und hat die bestätigten Einträge bis {committed} noch, aber seit seinem Neustart ist sein commitIndex {index}.',
  'reaches-minority': reachesMinority,
  'majority-regained': ({ at }) =>
    `{node} hatte keinen Kontakt zu {absent} und daher bis \`{step}\` bei ${rounded(at)} keine Mehrheit.`,
  'reaches-majority': ({ node, reached, voters }) =>
    `{node} hat den Kontakt zu {unreached} verloren, erreicht aber noch ${listOthers(reached, node)}, und ${nodesIn(reached).length} von ${nodesIn(voters).length} sind eine Mehrheit.`,

  // Elections.
  'leader-unheard': leaderUnheard,
  'timed-out': timedOut,
  'timer-running': ({ due }) => `Der eigene Wahl-Timer von {node} läuft noch bis ${rounded(due)}.`,
  'next-timeout': (values) => `Als nächster läuft der ${timer(values)} von {node} ab, bei ${rounded(values.due)}.`,
  deposed: ({ reconnected }) =>
    `${reconnected ? 'Als beide wieder verbunden waren, erfuhr {leader}' : '{leader} erfuhr'} durch {from} von der späteren Amtszeit {term} und trat zurück.`,
  'won-votes': ({ supporters }) =>
    `{node} gewann Amtszeit {term} mit ${isOne(supporters) ? 'der Stimme' : 'den Stimmen'} von {supporters} (${nodesIn(supporters).length} von {of}).`,
  'terms-lost': termsLost,
  'tie-broken': ({ at }) =>
    `Zufällige Timeouts lösten das Patt auf: Der Timer von {node} lief bei ${rounded(at)} als erster wieder ab.`,
  'votes-split': 'Die Stimmen der Amtszeit {term} verteilen sich auf {nodes}, also gewinnt sie keiner.',
  'has-votes': hasVotes,
  challenger,
  'pre-votes-only': ({ count, since }) =>
    `Seit ${rounded(since)} hat {node} ${times(count)} gefragt, wer für ihn stimmen würde, aber keine Wahl begonnen.`,

  // Entries.
  'held-by-minority': heldByMinority,
  'sent-after-write': ({ waited }) =>
    `{leader} schrieb Eintrag {slot} erst auf die eigene Platte und schickte ihn ${rounded(waited)} später weiter.`,
  'held-by-majority': 'Eine Mehrheit hatte Eintrag {slot} aus Amtszeit {term}: {nodes}.',
  'copies-lost': ({ nodes }) =>
    `Als {leader} Eintrag {slot} anhängte, ${isOne(nodes) ? 'ging sein' : 'gingen seine'} AppendEntries an {nodes} verloren.`,
  discarded:
    '{node} hat seinen Eintrag {slot}, `{command}` aus Amtszeit {term}, verworfen, denn das Log seines Leaders {leader} weicht dort ab.',
  'won-regarding-entry': (values) =>
    `{node} hatte diesen Eintrag${values.has ? '' : ' nicht'} und gewann Amtszeit {term} ${withVotes(values)}${values.later ? ', denn sein Log endete in einer späteren Amtszeit' : ''}.`,
  'committed-by': committedBy,
  'deciding-reply': ({ stored, at }) =>
    `Für eine Mehrheit musste {leader} auf {node} warten, der Eintrag {slot} bei ${rounded(stored)} bekam und dessen Quittung bei ${rounded(at)} ankam.`,
  'vote-forgotten': ({ at }) => `Nach seinem Neustart bei ${rounded(at)} wusste {node} nichts mehr von dieser Stimme.`,
  'failed-entry':
    'In Amtszeit {term} hängte {node} an Index {slot} `{command}` an, aber dieser Eintrag wurde nicht bestätigt.',
  'no-own-entry':
    'Wegen `noop = false` hat {node} zu Beginn von Amtszeit {term} kein No-op angehängt. Seitdem kam auch keine Anfrage in sein Log.',
  'commit-withheld': ({ matched }) =>
    `{leader} hat von {node} keine Quittung für Eintrag ${Number(matched) + 1}, also erhöhen seine Heartbeats dessen commitIndex nicht.`,
  'committed-again': ({ last }) =>
    `{leader} hatte seinen commitIndex bei einem Absturz verloren und hat deshalb mit diesem Eintrag auch ${entries(1, last)} noch einmal bestätigt und ausgeführt.`,
  behind,
  'missed-commit': (values) =>
    `Als {leader} bei ${rounded(values.at)} ${slotNoun(values)} {slot} bestätigte, war {node} ${ABSENCES[`${values.how}`]}.`,
  'turn-missed': ({ how }) =>
    `View {epoch} kam nicht zustande, denn ihr Primary {node} war ${how === 'cut-off' ? 'ohne Kontakt zu einer Mehrheit' : ABSENCES[`${how}`]}.`,
  'caught-up': ({ first, last, at }) =>
    `{node} hat aufgeholt: Ihm ${first === last ? 'fehlte' : 'fehlten'} ${entries(first, last)}, und {leader} hat ${first === last ? 'ihn' : 'sie'} bis ${rounded(at)} nachgeliefert.`,
  'late-copy': ({ at }) =>
    `Bei ${rounded(at)} erreichte ein verspätetes AppendEntries von {from} den Follower {node}, der dessen Einträge schon hatte und sein Log bis Eintrag {last} behielt.`,

  // Requests.
  appended,
  'answered-late': ({ attempts, took }) => {
    const again = Number(attempts) > 1 ? ' und {attempts} Versuchen' : '';
    return `{client} bekam die Antwort auf \`{command}\` erst nach ${rounded(took)}${again}.`;
  },
  'waited-for-commit': (values) =>
    `Die Anfrage wartete ${rounded(values.waited)} darauf, als ${slotNoun(values)} {slot} bestätigt zu werden.`,
  'waited-for-leader': (values) => `Davon war ${rounded(values.waited)} lang kein Server ${leaderRole(values)}.`,
  'waited-for-node': ({ waited }) => `Davon war {node} ${rounded(waited)} lang abgestürzt.`,
  'waited-for-transfer': ({ waited }) => `{node} hielt die Anfrage ${rounded(waited)} lang zurück.`,
  'attempt-failed': ({ at, how }) => `Bei ${rounded(at)} scheiterte ein Versuch, weil {node} ${FAILURES[`${how}`]}.`,
  'retry-committed':
    '{client} schickte `{command}` noch einmal, und diese Wiederholung wurde als Eintrag {slot} bestätigt.',
  'retry-skipped': ({ resent }) =>
    `${resent ? 'Die Wiederholung' : 'Eine zweite Kopie'} von \`{command}\` wurde als Eintrag {slot} angehängt, aber nicht noch einmal ausgeführt: Die Sitzung von {client} hatte noch das Ergebnis von Eintrag {first}.`,
  'stale-read': ({ at }) =>
    `{client} bekam eine veraltete Antwort: Sein \`{command}\` sah \`{write}\` nicht, das bei ${rounded(at)} bestätigt worden war.`,
  'write-missed': ({ at }) =>
    `\`{command}\` wurde bei ${rounded(at)} bestätigt, aber ein späteres \`{read}\` von {reader} sah es nicht.`,
  'copy-outdated': ({ replaced }) =>
    `{node} ${replaced ? 'war als Leader abgelöst, ohne es zu wissen, und ' : ''}antwortete aus seiner eigenen Kopie. Sie endete bei Eintrag {applied}, aber der Schreibzugriff ist Eintrag {slot}.`,
};
