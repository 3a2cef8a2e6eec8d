// The sentences of ../en/narration.js in German, as far as kinds.js does not have them.

import { violationDetail } from './violations.js';

/** @typedef {import('../phrases.js').Values} Values */

const command = (/** @type {Values} */ { verb }) =>
  ({ put: '{key}={value}', get: 'das Lesen von {key}', delete: 'das Löschen von {key}' })[`${verb}`] ??
  'einen leeren Befehl';

const entries = (/** @type {Values} */ { first, last }) =>
  first === last
    ? 'Eintrag {first}'
    : `die Einträge {first} ${Number(last) - Number(first) > 1 ? 'bis' : 'und'} {last}`;

/** A user's protocol keeps its own word. */
const role = (/** @type {Values} */ { leaderRole = 'leader' }) =>
  ({ leader: 'Leader', primary: 'Primary', coordinator: 'Koordinator' })[`${leaderRole}`] ?? '{leaderRole}';

const hasOwnRole = (/** @type {Values} */ { leaderRole = 'leader' }) => leaderRole !== 'leader';

const leads = (/** @type {Values} */ values) => (hasOwnRole(values) ? `ist ${role(values)}` : 'führt');

/** @param {Values} values */
function committed(values) {
  const { content, first, last, joint, isRefused, lacking, verb } = values;
  if (isRefused) return '{who} bestätigt {key}={value}, aber sein Speicher lehnt ab: {key} hat schon einen Wert.';
  if (lacking) return `{who} bestätigt ${entries(values)} ohne Mehrheit.`;
  const request = verb === 'put' ? command(values) : `den Eintrag für ${command(values)}`;
  const what = { command: request, empty: 'den leeren Eintrag', '': 'Eintrag {last}' }[`${content}`];
  if (values.isAlone) return `{who} bestätigt ${what ?? 'die neuen Mitglieder'} ohne andere Server.`;
  const has = joint ? 'Beide Mehrheiten haben' : 'Eine Mehrheit hat';
  const object = first !== last ? entries(values) : content === 'command' && verb === 'put' ? 'den Eintrag' : 'ihn';
  return `${has} ${what ?? 'den Eintrag für die neuen Mitglieder'} gespeichert, also bestätigt {who} ${object}.`;
}

/** @param {Values} values */
function answered({ verb, outcome }) {
  if (outcome === 'exists') return '{who} hört: {key}={value} wurde abgelehnt, {key} hat schon einen Wert.';
  if (outcome === 'missing') return '{who} hört, dass {key} keinen Wert hat.';
  if (outcome === 'found') return '{who} hört, dass {key} den Wert {found} hat.';
  return verb === 'put' ? '{who} hört, dass {key}={value} gespeichert ist.' : '{who} hört, dass {key} gelöscht ist.';
}

/** @param {Values} values */
function burstAnswered(values) {
  const { count, of, stored } = values;
  if (stored === of) return 'Alle {of} wartenden Schreibanfragen sind gespeichert und beantwortet.';
  const words = {
    stored: 'gespeichert',
    deleted: 'gelöscht',
    read: 'gelesen',
    refused: 'abgelehnt',
    unknown: 'ungewiss',
  };
  const outcomes = Object.entries(words).filter(([name]) => values[name]);
  const tally = outcomes.map(([name, word]) => `{${name}} ${word}`).join(', ');
  return `${count === of ? 'Alle' : '{count} von'} {of} wartenden Anfragen sind beantwortet: ${tally}.`;
}

/** @param {Values} values */
function staleRead({ key, found, value }) {
  if (!key)
    return 'Veraltete Antwort: {who} liest den Stand von Eintrag {index}, aber Eintrag {committed} ist schon bestätigt.';
  const answer = found === false ? 'findet keinen Wert' : 'liefert {found}';
  return `Veraltete Antwort: {who} ${answer}, aber {key} ist schon ${value === false ? 'gelöscht' : '{value}'}.`;
}

/** @param {Values} values */
function noMajority({ cause, running, client, hasLeader, leaderRole }) {
  const why = `Nur {running} von {of} Servern ${running === 1 ? 'läuft' : 'laufen'}: keine Mehrheit`;
  const undecided = `wird nichts ${cause === 'role' ? 'entschieden' : 'bestätigt'}`;
  const result = client ? 'muss {client} warten' : hasLeader || leaderRole ? undecided : 'gewinnt niemand eine Wahl';
  return `${cause === 'count' ? why : `Kein Server erreicht eine Mehrheit${cause === 'role' ? ' der Acceptors' : ''}`}, also ${result}.`;
}

/** A put or a delete as a subject or an object. */
const write = (/** @type {Values} */ { verb }) => (verb === 'put' ? '{key}={value}' : 'das Löschen von {key}');

/** The same as an entry, after an article. */
const writeEntry = (/** @type {Values} */ { verb }) =>
  verb === 'put' ? 'Eintrag {key}={value}' : 'Eintrag zum Löschen von {key}';

const entry = (/** @type {Values} */ { verb }) => (verb === 'put' ? '{key}={value}' : 'Eintrag {index}');

/** @param {Values} values */
function survived(values) {
  const verdict = `Der ${writeEntry(values)} hat überlebt: {who} hatte ihn und gewann.`;
  if (!values.isRetried) return `${verdict} Ein späterer Eintrag bestätigte ihn mit.`;
  if (!values.isSkipped) return `${verdict} Die Wiederholung des Clients führte ihn erneut aus.`;
  return `${verdict} Die Wiederholung ${values.isCommittedByRetry ? 'bestätigte ihn, wirkte aber' : 'wirkte'} nicht doppelt.`;
}

/** @param {Values} values */
function lost(values) {
  if (values.oldLeader) {
    const retry = values.isRetried ? ' Die Wiederholung bei {who} gelang.' : '';
    return `Ohne Mehrheit hat {oldLeader} den ${writeEntry(values)} weder bestätigt noch zugesagt.${retry}`;
  }
  const verdict = 'aus Amtszeit {oldTerm} ging verloren: {who} gewann ohne ihn.';
  if (values.isRetried) return `Der bestätigte ${writeEntry(values)} ist die Wiederholung. Der ${verdict}`;
  return `Der ${writeEntry(values)} ${verdict} Er war nie bestätigt.`;
}

const commandOrEntry = (/** @type {Values} */ values) => (values.key === false ? 'Eintrag {index}' : command(values));

/** @param {Values} values */
function splitVote({ votes, isTie, winner }) {
  if (winner) return 'Nach geteilten Stimmen in Amtszeit {term} gewinnt {winner} Amtszeit {wonTerm}.';
  const count = `${isTie ? '' : 'höchstens '}{votes} ${votes === 1 ? 'Stimme' : 'Stimmen'}`;
  return `Geteilte Wahl: {nodes} erhalten je ${count}, zu wenig für Amtszeit {term}.`;
}

/** @param {Values} values */
function twoLeaders(values) {
  const { count = 2, who, winner, leaderRole } = values;
  if (hasOwnRole(values)) return `{who} ist jetzt ${role(values)}, aber {old} hält sich noch dafür.`;
  if (leaderRole) return '{who} führt jetzt, aber {old} glaubt noch, selbst zu führen.';
  const latest = winner === who ? '{who} gewinnt Amtszeit {wonTerm}' : '{who} führt jetzt';
  if (count !== 2) return `{count} Leader: ${latest}, aber {old} glauben noch, selbst zu führen.`;
  return `Zwei Leader: ${latest}, aber {old} glaubt noch, selbst zu führen.`;
}

/** @param {Values} values */
function discarded(values) {
  const { verb, others, isCommitted, isRetryCommitted, wasOnMajority } = values;
  const what = verb === 'put' || verb === 'delete' ? writeEntry(values) : 'Eintrag {index}';
  const start = `{who} verwirft den ${isCommitted ? 'bestätigten' : 'unbestätigten'} ${what} aus Amtszeit {oldTerm}`;
  if (others) return `${start} und ${others === 1 ? 'einen weiteren' : '{others} weitere'}.`;
  if (isRetryCommitted) return `${start}. Seine Wiederholung ist bestätigt.`;
  return wasOnMajority ? `${start}, obwohl eine Mehrheit ihn hatte.` : `${start}: Das Log von {leader} weicht ab.`;
}

/**
 * The singular and the plural. `#` stands for the command.
 *
 * @type {Record<string, [string, string]>}
 */
const PAYLOADS = {
  copy: ['Die Kopie von #', 'Die Kopien von #'],
  request: ['Die Anfrage # von {from}', 'Die Anfragen # von {from}'],
  command: ['Die Nachricht # von {from}', 'Die Nachrichten # von {from}'],
  'no-op': ['Die Kopie des No-ops', 'Die Kopien des No-ops'],
  members: ['Die Kopie der Mitgliederänderung', 'Die Kopien der Mitgliederänderung'],
  entries: ['Die Nachricht mit Einträgen von {from}', 'Die Nachrichten mit Einträgen von {from}'],
  heartbeat: ['Der Heartbeat von {from}', 'Die Heartbeats von {from}'],
  acknowledgment: ['Die Quittung von {from}', 'Die Quittungen von {from}'],
  refusal: ['Die Ablehnung von {from}', 'Die Ablehnungen von {from}'],
  'vote-request': ['Die Stimmanfrage von {from}', 'Die Stimmanfragen von {from}'],
  'pre-vote-request': ['Die Pre-Vote-Anfrage von {from}', 'Die Pre-Vote-Anfragen von {from}'],
  vote: ['Die Stimme von {from}', 'Die Stimmen von {from}'],
  'pre-vote': ['Die Pre-Vote-Zusage von {from}', 'Die Pre-Vote-Zusagen von {from}'],
  snapshot: ['Die Snapshot-Nachricht von {from}', 'Die Snapshot-Nachrichten von {from}'],
  answer: ['Die Antwort von {from}', 'Die Antworten von {from}'],
};

/** @type {Record<string, [string, string]>} */
const FATES = {
  lost: ['geht verloren', 'gehen verloren'],
  duplicated: ['wird verdoppelt', 'werden verdoppelt'],
  delayed: ['kommt {by} später an', 'kommen {by} später an'],
};

/** @param {Values} values */
function payload(values) {
  const number = values.count === 1 ? 0 : 1;
  const content = { put: '{key}={value}', get: '„{key} lesen“' }[`${values.verb}`] ?? '„{key} löschen“';
  const subject = PAYLOADS[`${values.cargo}`][number].replace('#', content);
  if (values.fate === 'delivered') return `${subject} erreicht {to}.`;
  const preposition = ['copy', 'no-op', 'members', 'vote'].includes(`${values.cargo}`) ? 'für' : 'an';
  return `${subject} ${preposition} {to} ${FATES[`${values.fate}`][number]}.`;
}

/** @type {Record<string, string | ((values: Values) => string)>} */
const BREACHES = {
  'forgets-vote': ({ isOwn }) =>
    `{who} startet ohne seine Stimme für ${isOwn ? 'sich selbst' : '{other}'} neu. Sie muss einen Absturz überstehen.`,
  'second-vote': '{who} stimmt in Amtszeit {term} noch einmal ab, nun für {other}. Er hat nur eine Stimme.',
  'clears-vote': '{who} hört von {other} und vergisst seine Stimme. Sie gilt für die ganze Amtszeit.',
  'vote-for-shorter-log': '{who} stimmt für {other}, dessen Log kürzer ist als seines. Er müsste ablehnen.',
  'vote-for-older-log': '{who} stimmt für {other}, dessen Log in einer älteren Amtszeit endet. Er müsste ablehnen.',
  'leads-without-majority': '{who} führt Amtszeit {term} mit zu wenigen Stimmen. Er braucht mehr als die Hälfte.',
  'counts-vote-twice': ({ wins }) =>
    `{who} zählt die Stimme von {other} doppelt${wins ? ' und gewinnt' : ''}. Jeder Server zählt nur einmal.`,
  'counts-old-vote': ({ wins }) =>
    `{who} zählt eine alte Stimme von {other}${wins ? ' und gewinnt' : ''}. Nur Stimmen aus Amtszeit {term} zählen.`,
  'stays-leader': '{who} hört von Amtszeit {term} und führt weiter. Er müsste zurücktreten.',
  'timer-reset': '{who} setzt seinen Wahl-Timer zurück, ohne für {other} zu stimmen. Der Timer müsste weiterlaufen.',
  'ignores-pre-vote': '{who} ignoriert die Pre-Vote-Anfrage von {other}. Er müsste mit seiner Amtszeit antworten.',
  'term-and-vote-apart':
    '{who} speichert erst Amtszeit {term}, später seine Stimme. Beides muss vor seinen Anfragen geschehen.',
  'insists-on-priority':
    '{who} lehnt {other} wieder wegen der Priorität ab. Nach zwei Ablehnungen müsste er nachgeben.',
  'commits-old-term': (values) =>
    `{who} bestätigt ${entry(values)} aus einer alten Amtszeit. Erst muss ein Eintrag aus Amtszeit {term} bestätigt sein.`,
  'stops-at-old-term': (values) =>
    `{who} bricht die Commit-Schleife ab, weil ${entry(values)} aus einer alten Amtszeit ist. Er müsste bis Amtszeit {term} weitersuchen.`,
  'commits-without-majority': (values) =>
    `{who} bestätigt ${entry(values)} mit zu wenigen Kopien. Er braucht mehr als die Hälfte.`,
  'counts-learner': (values) =>
    `{who} zählt einen Learner mit und bestätigt ${entry(values)}. Nur Stimmberechtigte zählen.`,
  'counts-itself': (values) =>
    `{who} zählt sich selbst mit und bestätigt ${entry(values)}. Er hat kein Stimmrecht mehr.`,
  'follows-old-leader': '{who} folgt {other}, dem Leader einer vergangenen Amtszeit. Er müsste ablehnen.',
  'deletes-without-conflict': (values) =>
    `{who} löscht ${entry(values)} wegen einer späten Nachricht. Nur Konflikte darf er löschen.`,
  'keeps-conflict': (values) =>
    `{who} behält ${entry(values)}, wo das Log von {other} abweicht. Er müsste den Eintrag löschen.`,
  'skips-term-check': '{who} übersieht, dass sein Eintrag {index} von dem des Leaders abweicht. Er müsste ablehnen.',
  'commits-unchecked': (values) =>
    `{who} bestätigt ${entry(values)} ungeprüft. Der Eintrag muss erst zum Log des Leaders passen.`,
  'commit-falls': (values) => `{who} nimmt die Bestätigung von ${entry(values)} zurück. Sie ist aber endgültig.`,
  'assumes-copy': (values) => `{who} nimmt an, dass {other} ${entry(values)} hat. Nur quittierte Kopien zählen.`,
  'acks-unchecked': (values) =>
    `{who} quittiert ${entry(values)} ungeprüft. Der Eintrag muss erst zum Log des Leaders passen.`,
  'acks-before-disk': (values) =>
    `{who} quittiert ${entry(values)}, bevor der Eintrag auf der Platte ist. Er müsste warten.`,
  'snapshot-deletes': (values) =>
    `{who} löscht ${entry(values)} wegen eines Snapshots. Spätere Einträge müssen bleiben.`,
  'local-read': '{who} beantwortet eine Leseanfrage sofort. Er müsste erst prüfen, ob er noch führt.',
  'early-read': '{who} liest, bevor in Amtszeit {term} ein Eintrag bestätigt ist. Er müsste darauf warten.',
  'late-read-ack': '{who} zählt für eine Leseanfrage die Antwort auf eine frühere. Nur neue Antworten zählen.',
  'late-refusal':
    '{who} zählt für eine Leseanfrage eine Ablehnung von {other}. Sie kann aus einer alten Amtszeit sein.',
  'long-lease': '{who} bittet um eine Lease für ein ganzes Wahl-Timeout. Er müsste ungenaue Uhren einrechnen.',
  'no-session': (values) => `{who} hängt ${entry(values)} als neue Anfrage an. Er müsste die Wiederholung erkennen.`,
  'filter-misses-retry': (values) =>
    `{who} hält ${entry(values)} für neu, da die erste Kopie noch nicht ausgeführt ist. Er müsste beim Ausführen filtern.`,
  'one-step-change': '{who} ändert mehrere Stimmberechtigte in einem Schritt. Dafür braucht es Joint Consensus.',
  'early-change': '{who} ändert die Mitglieder, bevor in Amtszeit {term} ein Eintrag bestätigt ist. Er müsste warten.',
  'trusts-old-acks': '{who} nimmt {other} wieder auf und traut noch dessen alten Antworten. Er müsste sie ignorieren.',
  'forgets-promise': '{who} startet ohne sein Versprechen neu. Es muss einen Absturz überstehen.',
  'ignores-accepted': '{who} führt und ignoriert den für Slot {index} angenommenen Befehl. Er müsste ihn vorschlagen.',
  'never-steps-down': '{who} erreicht keine Mehrheit, führt aber weiter. Er müsste aufgeben.',
  'applies-rejected-put': (values) => `{who} überschreibt einen Wert mit ${entry(values)}. Er müsste das ablehnen.`,
};

/**
 * @param {(typeof BREACHES)[string]} words
 * @returns {(values: Values) => string}
 */
const breach = (words) => (values) =>
  `Fehler: ${typeof words === 'string' ? words : words(values)}${values.isFatal ? ' Das verletzt eine Garantie.' : ''}`;

/** @type {import('../phrases.js').Kinds} */
export const narration = {
  'leader-crashed': (values) => `Der ${role(values)} {who} stürzt ab.`,
  'several-crashed': '{nodes} stürzen ab.',
  'several-restarted': '{nodes} starten neu, mit den Daten auf ihren Platten.',
  'several-started': 'Die neuen Server {nodes} starten mit leeren Platten.',
  'several-resumed': '{nodes} laufen weiter.',
  split: ({ sides }) =>
    sides === 2
      ? 'Das Netz trennt {few} von {rest}.'
      : Number(sides) > 2
        ? 'Das Netz zerfällt in {sides} Teile.'
        : 'Alle Server erreichen einander.',
  'client-disconnected': '{who} ist getrennt, also erreicht keine Wiederholung einen Server.',
  'client-reconnected': '{who} ist wieder verbunden.',
  'several-links-cut': 'Die Verbindungen {links} sind getrennt.',
  'several-links-healed': 'Die Verbindungen {links} funktionieren wieder.',
  lost: ({ count, from, to }) =>
    `${count === 1 ? 'Eine Nachricht' : '{count} Nachrichten'}${from ? ' von {from}' : ''}${to ? ' an {to}' : ''} ${count === 1 ? 'geht' : 'gehen'} verloren.`,
  cargo: payload,
  'heartbeats-sent': ({ count }) => `{who} schickt ${count === 1 ? 'einen Heartbeat' : 'eine Runde Heartbeats'}.`,
  'asks-again': '{who} hat keine Antwort von {nodes} und fragt noch einmal.',
  'disk-written': '{who} schließt einen Schreibvorgang auf seiner Platte ab.',
  later: 'Das wirkt sich erst später aus.',
  'not-linearizable': 'Nicht linearisierbar: Keine Reihenfolge der Anfragen erklärt alle Antworten.',
  broken: (values) =>
    `Die Garantie „${String(values.invariant).replaceAll('-', ' ')}“ ist verletzt${violationDetail(values)}.`,
  'leads-without-write': (values) =>
    `Eine Garantie ist verletzt: {who} führt Amtszeit {term} ohne den bestätigten ${writeEntry(values)}.`,
  ...Object.fromEntries(Object.entries(BREACHES).map(([act, words]) => [`bug-${act}`, breach(words)])),

  'pre-vote-won': ', denn genug Server würden für ihn stimmen',
  'asks-too': 'Auch {who} bittet in Amtszeit {term} um Stimmen.',
  'several-ask': '{nodes} bitten im selben Moment um Stimmen.',
  'asks-in-vain': '{who} versucht vergeblich, eine Mehrheit zu gewinnen.',
  won: ({ isAlone, isJoint }) =>
    isAlone
      ? '{who} braucht keinen anderen Server und ist Leader der Amtszeit {term}.'
      : `${isJoint ? 'Beide Mehrheiten stimmen' : 'Eine Mehrheit stimmt'} für {who}: Er ist Leader der Amtszeit {term}.`,

  'client-asks': ({ verb }) =>
    ({ put: '{who} bittet {to}, {key}={value} zu speichern.', get: '{who} fragt {to} nach dem Wert von {key}.' })[
      `${verb}`
    ] ?? '{who} bittet {to}, {key} zu löschen.',
  appended: (values) => `{who} hängt ${command(values)} an sein Log an.`,
  committed,
  answered: (values) =>
    answered(values) +
    (['', ' Eine weitere Anfrage wartet.'][Number(values.queued)] ?? ' {queued} weitere Anfragen warten.'),
  'burst-answered': burstAnswered,
  queued: (values) => `{who} sendet eine Anfrage nach der anderen, also muss ${command(values)} warten.`,
  'turned-away': (values) =>
    `{node} weiß nicht, wer ${hasOwnRole(values) ? `${role(values)} ist` : 'führt'}, und weist {who} ab.`,
  'request-expired': '{who} hört, dass seine Sitzung abgelaufen ist.',
  'request-failed': '{who} hört, dass ein Server nicht mehr auf die Entscheidung über `{command}` wartet.',
  uncommitted: ({ lacking, isJoint }) => {
    if (!lacking) return 'Eine Mehrheit hat Eintrag {last}, aber {leader} hat ihn nicht bestätigt.';
    return isJoint
      ? 'Für Eintrag {last} fehlt noch eine Mehrheit von {lacking}.'
      : 'Nur {holders} haben Eintrag {last}, also ist er nicht bestätigt.';
  },
  'caught-up': (values) => `{who} holt auf: Er kopiert ${entries(values)} von {leader}.`,
  duplicate: 'er hat diese Anfrage schon ausgeführt',
  'joint-change-started': '{who} braucht jetzt zwei Mehrheiten: von {old} und von {new}.',
  'new-members': ({ isAgreed, learners, needed }) =>
    learners
      ? '{who} ändert die Mitglieder: {voters} mit Stimmrecht, {learners} ohne.'
      : isAgreed
        ? 'Beide Mehrheiten stimmen zu, also braucht {who} nur noch eine: von {voters}.'
        : `{who} ändert die Mitglieder zu {voters}${needed ? ': Die Mehrheit liegt bei {needed}' : ''}.`,
  proposed: (values) => `{who} schlägt ${command(values)} für Slot {slot} vor.`,
  'slot-failed': '{who} wartet nicht länger auf eine Mehrheit, aber `{command}` kann noch entschieden werden.',
  'slot-applied': '{who} führt Slot {slot} aus.',

  'split-vote': splitVote,
  'two-lead': twoLeaders,
  'cannot-commit': (values) =>
    `{who} erreicht nur {count} von {of} Servern und kann ${commandOrEntry(values)}${values.isRetry ? ' samt Wiederholung' : ''} nicht bestätigen.`,
  'uncommitted-on-majority': (values) =>
    values.winner
      ? `{winner} gewinnt Amtszeit {wonTerm}. Eine Mehrheit hat ${commandOrEntry(values)} aus Amtszeit {oldTerm}, aber unbestätigt.`
      : `Eine Mehrheit hat ${commandOrEntry(values)}, aber unbestätigt: Der Eintrag ist aus der alten Amtszeit {oldTerm}.`,
  'write-removed': discarded,
  'follows-but-rejects': ({ why }) =>
    `{who} folgt {from}, lehnt aber sein AppendEntries ab: Eintrag {index} ${why === 'entry-differs' ? 'weicht ab' : 'fehlt ihm'}.`,
  'log-repaired': (values) =>
    `{who} ${values.hasRejected ? 'lehnt ein AppendEntries ab' : 'holt auf'}: {leader} repariert sein Log und ergänzt ${entries(values)}.`,
  'retry-skipped': (values) => `{who} erkennt die Wiederholung und führt ${command(values)} nicht zweimal aus.`,
  'late-copy': 'Eine späte Kopie erreicht {who} und ändert nichts: Seine späteren Einträge bleiben.',
  'commit-index-lost': ({ count }) =>
    count === 1
      ? '{nodes} startet neu. Sein Log hat überlebt, sein Commit-Index nicht.'
      : '{nodes} starten neu. Ihre Logs haben überlebt, der Commit-Index nicht.',
  'leads-without-commit-index':
    '{who} führt mit vollständigem Log, aber sein Commit-Index bleibt {index}, bis jemand schreibt.',
  deposed: 'Die höhere Amtszeit {new} von {from} setzt den intakten Leader {who} ab.',
  'pre-vote-kept-term':
    '{who} folgt wieder {leader}. Dank Pre-Vote blieb er in Amtszeit {term} und setzt niemanden ab.',
  'stale-read': staleRead,

  'leader-crashed-early': (values) => `Der Leader {who} stürzt ab, bevor ${write(values)} bestätigt ist.`,
  'leader-isolated-early': (values) => `Der Leader {node} wird abgeschnitten, bevor ${write(values)} bestätigt ist.`,
  'won-with-write': (values) =>
    `{who} gewinnt Amtszeit {term} und hat den ${writeEntry(values)}, der also bleibt, noch unbestätigt.`,
  'won-without-write': (values) =>
    `{who} gewinnt Amtszeit {term} ohne ${write(values)}${values.isUnknownToVoters ? ', denn auch seinen Wählern fehlt der Eintrag' : ', das nie bestätigt war'}.`,
  'retry-appended': (values) =>
    `Der Client sendet ${command(values)} erneut, und {who} hängt es ${values.hasOriginal ? 'als Wiederholung' : 'als neuen Eintrag'} an.`,
  'write-committed-late': (values) =>
    `{who} bestätigt einen Eintrag seiner Amtszeit {term} und damit auch ${write(values)} aus Amtszeit {oldTerm}.`,
  'write-ruled-out': (values) =>
    values.isRetry
      ? `{who} bestätigt den wiederholten ${writeEntry(values)}. Der erste Versuch wird nie bestätigt.`
      : `{who} bestätigt einen Eintrag aus Amtszeit {term}: Der unbestätigte ${writeEntry(values)} ist nun verloren.`,
  'write-survived': survived,
  'write-lost': lost,

  'needs-all-votes': ({ hasRequest }) =>
    hasRequest
      ? 'Der Koordinator {who} muss auf die Stimmen aller Server warten, erreicht aber {nodes} nicht.'
      : 'Der Koordinator {who} erreicht {nodes} nicht, braucht zum Schreiben aber die Stimmen aller Server.',
  'aborted-without-vote': (values) =>
    `{coordinator} wartete vergeblich auf eine Stimme und brach ${command(values)} ab. Ohne Antwort versucht {who} es erneut.`,
  'coordinator-absent': ({ isPaused, blocked }) =>
    `Der Koordinator {who} ist ${isPaused ? 'angehalten' : 'ausgefallen'}` +
    (blocked
      ? '. Ohne seine Entscheidung geht es für {blocked} weder vor noch zurück.'
      : ', und kein Server kann ihn ersetzen.'),
  'view-change-open': 'Ein View-Wechsel läuft: View {view} hat noch keinen Primary.',

  'none-runs': ({ client }) => `Kein Server läuft, also ${client ? 'muss {client} warten' : 'geschieht nichts'}.`,
  'no-majority': noMajority,
  'client-waits': '{who} wartet noch auf seine Antwort.',
  'nobody-leads': (values) =>
    `Im Moment ${hasOwnRole(values) ? `ist kein Server ${role(values)}` : 'führt kein Server'}${values.client ? ', und {client} wartet noch' : ''}.`,
  'election-due': 'Die Server müssen einen Leader wählen.',
  'stores-equal': 'Alle laufenden Server haben dieselben Werte.',
  'stores-differ': 'Die Server haben verschiedene Werte.',
  believes: (values) =>
    hasOwnRole(values) ? `{who} hält sich noch für den ${role(values)}.` : '{who} glaubt noch zu führen.',
  'leads-minority': (values) =>
    `{who} ${hasOwnRole(values) ? `ist noch ${role(values)}` : 'führt noch'}, erreicht aber keine Mehrheit.`,
  'leads-despite': ({ isInVain, leaderRole }) =>
    `{who} führt, und {seeker} bittet${isInVain ? ' vergeblich' : ''} um ${leaderRole ? 'Versprechen' : 'Stimmen'}.`,
  'leads-enough': (values) => `{who} ist ${role(values)} mit {count} von {of} Servern: Das ist noch eine Mehrheit.`,
  'leads-equal': (values) => `{who} ${leads(values)}, und alle Logs sind gleich.`,
  'leads-all': (values) => `{who} ${leads(values)} und erreicht alle anderen Server.`,
  'leads-some': (values) => `{who} ${leads(values)} und erreicht {count} der anderen Server.`,
  'leads-members': '{who} führt und erreicht alle anderen Mitglieder.',
  'runs-alone': '{who} läuft und wartet auf Anfragen.',
};
