// Events and refusals of the simulation in German, by the kinds of docs/kinds.md. See `translateKind` in by-kind.js.

import { describeLinks } from './lists.js';
import { reactions } from './reactions.js';
import { rounded } from './times.js';

/** @typedef {import('../phrases.js').Values} Values */

const entries = (/** @type {Values} */ { first, last }) =>
  first === last ? 'Eintrag {first}' : 'die Einträge {first} bis {last}';

/** @param {Values} values */
function link({ links }) {
  const [from, arrow, to] = String(links).split(/(->|--)/);
  return `Die Verbindung ${arrow === '->' ? `von ${from} nach` : `zwischen ${from} und`} ${to}`;
}

/** @param {Values} values */
function vote({ granted, pre }) {
  if (!granted) return '{who} bekommt keine Stimme von {from}: Er hat {votes} von {needed} Stimmen';
  return `{who} ${pre ? 'hätte' : 'hat'} die Stimme von {from}: {votes} von {needed} Stimmen`;
}

/** @type {Record<string, string>} */
const WORDS = {
  latency: 'Die Latenz',
  loss: 'Der Verlust von Nachrichten',
  duplication: 'Das Verdoppeln von Nachrichten',
  reordering: 'Das Umordnen von Nachrichten',
  log: 'Eine Mehrheit hat ihn als Leader anerkannt.',
  index: 'Eine Mehrheit hat ihn als Leader anerkannt.',
  lease: 'Er hat eine Lease.',
  follower: 'Er hat sein Log bis zum Leseindex ausgeführt.',
  local: 'Er hat keinen anderen Server gefragt, also kann der Wert veraltet sein.',
};
const timer = (/** @type {Values} */ values) => (values.timer === 'election' ? 'Wahl-Timer' : 'Timer „{timer}“');
/** @param {Values} values */
const timeout = (values) => (values.why ? '{who} {why}.' : `Der ${timer(values)} von {who} läuft ab.`);
const nodes = (/** @type {Values} */ values) => (values.nodes === 'all' ? 'allen Servern' : '{nodes}');

/** @type {import('../phrases.js').Kinds} */
export const kinds = {
  ...reactions,

  // Machines.
  crashed: ({ lost }) =>
    lost
      ? `{who} stürzt ab. ${lost === 1 ? 'Ein Eintrag war' : '{lost} Einträge waren'} noch nicht auf der Platte und ${lost === 1 ? 'ist' : 'sind'} verloren.`
      : '{who} stürzt ab. Er behält nur, was auf seiner Platte steht.',
  'write-torn': '{who} stürzt ab, während er auf seine Platte schreibt.',
  panicked: 'Das Programm von {who} bricht ab: {text}',
  restarted: ({ why }) => `{who} startet neu${why ? ' und {why}' : ', mit den Daten auf seiner Platte'}.`,
  started: '{who} startet mit einer leeren Platte.',
  paused: '{who} ist angehalten.',
  resumed: '{who} läuft weiter.',
  'disk-wiped': 'Die Platte von {who} wird gelöscht: Alle seine Daten sind verloren.',
  'disk-backed-up': 'Die Platte von {who} wird gesichert.',
  'disk-restored': '{who} bekommt die Sicherung von {time} zurück: Neuere Daten sind verloren.',
  'disk-latency-set': (values) => `Das Schreiben dauert bei ${nodes(values)} jetzt {value}.`,
  'drift-set': 'Die Uhr von {node} weicht jetzt um {drift} ab.',
  'option-set': (values) =>
    `Die Option \`{option}\` ist bei ${nodes(values)} jetzt {value}${
      values.option === 'election' || values.option === 'heartbeat'
        ? '; ein Timer, der schon läuft, behält seine Zeit'
        : ''
    }.`,
  'seed-set': 'Zufallszahlen kommen ab jetzt aus dem Seed {seed}.',
  'timer-fired': timeout,
  'timer-triggered': (values) =>
    values.timer === 'heartbeat' && !values.why ? '{who} schickt allen einen Heartbeat.' : timeout(values),
  'timers-aligned': 'Alle Timer laufen gleichzeitig ab, wenn sich vorher kein Leader meldet.',
  'timers-spread': 'Die Timer laufen nacheinander ab, wenn sich vorher kein Leader meldet.',
  'admin-command-received': '{who} bekommt den Befehl `{command}`.',
  'admin-command-refused': '{who} lehnt den Befehl ab.',

  // The network.
  partitioned: ({ groups }) =>
    `Das Netz ist getrennt: {groups}${String(groups).includes('|') ? '' : ' | alle anderen'}.`,
  isolated: '{node} ist von allen anderen Servern abgeschnitten.',
  'links-cut': (values) =>
    values.links === 'all' ? 'Alle Verbindungen sind getrennt.' : `${link(values)} ist getrennt.`,
  'links-healed': (values) => `${values.links === 'all' ? 'Das Netz' : link(values)} funktioniert wieder.`,
  'link-rule-set': (values) => `${WORDS[`${values.rule}`]} ist ${describeLinks(values)} jetzt {value}.`,
  'message-received': ({ why }) => `{who} bekommt {message} von {from}${why ? ' und {why}' : ''}.`,
  'message-held': '{who} ist angehalten und liest die Nachricht von {from} erst später.',
  'message-delayed': 'Die Nachricht von {from} an {to} kommt {by} später an.',
  'message-duplicated': 'Die Nachricht von {from} an {to} wird verdoppelt.',
  'message-lost': '{message} von {from} an {to} geht verloren{why}.',
  random: '',
  manual: '',
  cut: ', denn die Verbindung war getrennt',
  down: ', denn {to} ist abgestürzt',
  'invalid-message': '{who} ignoriert eine ungültige Nachricht von {from}.',

  // The results of experiments. Each follows a condition, such as „Ohne `crash n1`“, so its verb comes first.
  'answered-later': 'bekäme {client} {after} später seine Antwort',
  'answered-at': ({ at, succeeds }) =>
    `hätte {client} bei ${rounded(at)} ${succeeds ? 'eine erfolgreiche Antwort' : 'seine Antwort'} bekommen`,
  'answered-promptly': 'hätte {client} seine Antwort nach {took} bekommen',
  'answered-sooner': 'hätte {client} nur {took} gewartet',
  'read-fresh': ({ exists }) =>
    `hätte {client} mit \`{command}\` ${exists ? 'den Wert {outcome}' : 'keinen Wert'} gefunden`,
  'write-answered': 'wäre eine neue Schreibanfrage von {client} {after} später beantwortet',
  'catches-up-later': ({ after }) => `würde {node} ${after === '0ms' ? 'sofort' : '{after} später'} aufholen`,
  'catches-up-at': ({ at }) => `hätte {node} ab ${rounded(at)} Schritt gehalten`,
  'takes-lead': ({ after, fixed }) => {
    const when = after === '0ms' ? 'sofort' : '{after} später';
    return `wäre {node} ${when} ${fixed ? 'wieder im Dienst' : 'stabiler Leader'}`;
  },
  'keeps-lead': 'wäre {node} {after} später noch Leader',
  'leads-throughout': ({ since, at }) =>
    `wäre {node} von ${rounded(since)} bis mindestens ${rounded(at)} Leader gewesen`,
  'leads-at': ({ at }) => `wäre {node} bei ${rounded(at)} Leader gewesen`,
  'leads-alone': ({ at, replayed }) =>
    `wäre ${replayed ? 'bei' : 'ab'} ${rounded(at)} nur {node} Leader${replayed ? ' gewesen' : ''}`,
  'follows-from': ({ node, leader, at, replayed }) => {
    if (replayed) return `wäre {node} bei ${rounded(at)} ${node === leader ? 'Leader gewesen' : 'dem Leader gefolgt'}`;
    return `würde {node} ab ${rounded(at)} ${node === leader ? 'führen' : 'dem Leader folgen'}`;
  },
  'committed-at': ({ at }) => `wäre der Eintrag bei ${rounded(at)} bestätigt`,
  'nothing-broken': 'wäre bis {at} keine Garantie verletzt worden',

  // Elections.
  'election-started': '{who} bittet in Amtszeit {term} um Stimmen{why}.',
  'pre-vote-started': '{who} fragt, wer in Amtszeit {term} für ihn stimmen würde{why}.',
  timeout: ', denn sein Wahl-Timer ist abgelaufen',
  retry: ', denn er hat bisher von keinem Sieger gehört',
  operator: '',
  'pre-vote-won': ', denn eine Mehrheit würde für ihn stimmen',
  transfer: ', denn {leader} bittet ihn zu übernehmen',
  'pre-vote-granted': '{who} würde in Amtszeit {term} für {candidate} stimmen.',
  'vote-granted': '{who} stimmt in Amtszeit {term} für {candidate}.',
  'vote-refused': ({ pre }) =>
    `{who} ${pre ? 'würde nicht für {candidate} stimmen' : 'stimmt nicht für {candidate}'}: {why}.`,
  'log-empty': 'Das Log von {candidate} ist leer',
  'log-shorter': 'Das Log von {candidate} ist kürzer als sein eigenes',
  'log-older': 'Das Log von {candidate} endet in Amtszeit {term}, sein eigenes in Amtszeit {own_term}',
  'already-voted': ({ who, other }) =>
    `Er hat in dieser Amtszeit schon für ${who === other ? 'sich selbst' : '{other}'} gestimmt`,
  'old-term': '{candidate} hat in Amtszeit {term} gefragt, die vorbei ist',
  'leader-heard': ({ started }) =>
    started
      ? 'Er ist gerade erst gestartet und hält seine Stimme einen Wahl-Timeout lang zurück, falls er vor einem Absturz eine Lease gestützt hat'
      : 'Er hat gerade noch einen Leader gehört',
  'is-leader': 'Er ist selbst Leader',
  'lower-priority': 'Seine eigene Priorität ist höher',
  'vote-counted': (values) => `${vote(values)}, die er braucht.`,
  'joint-vote-counted': (values) => `${vote(values)} der neuen Mitglieder, {old_votes} von {old_needed} der alten.`,
  elected: '{who} ist Leader der Amtszeit {term}, mit {votes} von {of} Stimmen.',
  'election-lost': ({ pre }) =>
    pre
      ? '{who} bleibt in seiner Amtszeit: Zu wenige Server würden für ihn stimmen.'
      : '{who} gibt die Wahl auf: In Amtszeit {term} kann er nicht gewinnen.',
  'stepped-down': ({ led }) =>
    `{who} ist nicht mehr ${led ? 'Leader' : 'Kandidat'}, denn {from} ist schon in Amtszeit {new}.`,
  'quorum-lost': '{who} ist nicht mehr Leader, denn er hat zu lange nichts von einer Mehrheit gehört.',
  'leader-recognized': '{who} folgt {leader}, dem Leader der Amtszeit {term}.',
  'leader-forgotten': '{who} vergisst seinen Leader.',
  'transfer-started': '{who} beginnt, die Führung an {target} zu übergeben.',
  'timeout-now-sent': '{who} bittet {target}, sofort eine Wahl zu beginnen.',
  'transfer-aborted': '{who} bleibt Leader, denn er hat nicht rechtzeitig gehört, dass {target} übernommen hat.',

  // Requests.
  'traffic-set': ({ on }) => `Die Clients schicken jetzt ${on ? 'zufällige' : 'keine zufälligen'} Anfragen.`,
  'request-sent': ({ attempt }) =>
    `{who} schickt \`{request}\` an {to}${attempt === 1 ? '' : ', beim {attempt}. Versuch'}.`,
  'request-timed-out': '{who} bekommt von {node} keine Antwort und versucht es noch einmal.',
  'request-answered': '{who} bekommt eine Antwort: {command} → {outcome}.',
  'request-expired': '{who} bekommt eine Antwort: {command} → session expired.',
  'request-failed': '{who} bekommt eine Antwort: {command} → consensus failed.',
  'request-redirected': '{who} wird von {node} an {leader} verwiesen.',
  'request-rejected': '{who} wird von {node} abgewiesen, denn dort ist kein aktiver Leader bekannt.',
  'request-throttled': '{who} wird von {node} abgewiesen, denn das ist überlastet.',
  'redirect-sent': '{who} verweist einen Client an seinen Leader {leader}.',
  'redirect-failed': '{who} kennt keinen Leader, an den er einen Client verweisen könnte.',
  'request-forwarded': '{who} leitet `{command}` an seinen Leader {leader} weiter.',
  'request-held': '{who} hält `{command}` zurück, bis {target} übernommen hat.',
  busy: '{who} lehnt eine Anfrage ab, denn er hat {bytes} Bytes in seinem Log noch nicht bestätigt.',
  'read-round-started': '{who} fragt die anderen Server, ob er noch Leader ist, um einen Wert zu lesen.',
  'read-delayed': '{who} beantwortet `{command}` erst, wenn ein Eintrag seiner Amtszeit bestätigt ist.',
  'read-index-requested': '{who} fragt {leader} nach dem Leseindex für `{command}`.',
  'read-answered': ({ how, unconfirmed }) =>
    `{who}: {result} bei Eintrag {index}. ${unconfirmed ? 'Wegen eines Fehlers hat er nicht geprüft, ob er noch Leader ist.' : WORDS[`${how}`]}`,
  'lease-expired': '{who} verliert seine Lease, denn keine Mehrheit hat sie rechtzeitig erneuert.',

  // Entries, members and snapshots.
  'entry-proposed': '{who} hängt `{command}` als Eintrag {index} an sein Log an.',
  'entries-stored': (values) => `{who} speichert ${entries(values)} von {leader}.`,
  'entries-removed': (values) => `{who} entfernt ${entries(values)}, denn das Log des Leaders {leader} weicht dort ab.`,
  'log-mismatch': '{who} kann die Einträge von {from} nicht anhängen: {why}.',
  'entry-missing': 'Eintrag {index} fehlt',
  'entry-differs': 'Sein eigener Eintrag {index} ist aus Amtszeit {term}',
  'stale-append': '{who} lehnt die Nachricht von {from} ab: Amtszeit {term} ist vorbei.',
  'next-index-lowered': '{who} geht für {peer} zurück zu Eintrag {next}, denn die Logs stimmen nicht überein.',
  'entries-resent': '{who} schickt {peer} die Einträge ab {next} noch einmal, denn er hat keine Antwort darauf.',
  'entries-committed': (values) =>
    `{who} bestätigt ${entries(values)}, denn ${values.joint ? 'beide Mehrheiten haben' : 'eine Mehrheit hat'} ${values.first === values.last ? 'ihn' : 'sie'}.`,
  'commit-learned': '{who} erfährt, dass das Log bis Eintrag {last} bestätigt ist.',
  'entry-applied': '{who} führt Eintrag {index} aus: {result}.',
  'noop-applied': '{who} führt einen leeren Eintrag aus.',
  'entry-skipped': '{who} überspringt Eintrag {index}, denn {why}.',
  duplicate: 'er hat diese Anfrage schon ausgeführt: {result}',
  superseded: 'der Client hat seitdem eine neuere Anfrage geschickt',
  'session-expired': 'die Sitzung des Clients ist abgelaufen',
  'torn-write-found': '{who} findet einen halb geschriebenen Eintrag: Sein Log ist bis Eintrag {last} heil.',
  'joint-change-started': 'Ab Eintrag {index} braucht {who} eine Mehrheit von {old} und eine von {new}.',
  'members-changed': '{who} ändert in Eintrag {index} die Mitglieder: {members}.',
  'members-applied': '{who} führt Eintrag {index} aus: Die Mitglieder sind {members}.',
  'leader-retired': '{who} ist nicht mehr Leader, denn er hat kein Stimmrecht mehr.',
  'member-removed': '{who} ist kein Mitglied mehr, denn Eintrag {index} entfernt ihn.',
  'snapshot-taken': '{who} macht einen Snapshot bis Eintrag {index}.',
  'snapshot-sent': '{who} schickt {to} seinen Snapshot bis Eintrag {index}.',
  'snapshot-part-received': '{who} hat {received} von {total} Bytes des Snapshots von {from}.',
  'snapshot-installed': '{who} übernimmt den Snapshot von {from} bis Eintrag {index}.',

  // Multi-Paxos.
  'prepare-sent': '{who} schickt in Phase 1 Prepare({ballot}) an {acceptors} Acceptors.',
  'ballot-promised': '{who} gibt sein Versprechen für Ballot {ballot}.',
  'ballot-rejected': '{who} lehnt Ballot {ballot} ab, denn er hat schon {promised} versprochen.',
  'ballot-won': '{who} führt mit Ballot {ballot}, denn er hat {promises} von {of} Versprechen.',
  'ballot-abandoned': '{who} gibt Ballot {ballot} auf, denn er hört von keiner Mehrheit der Acceptors.',
  'ballot-preempted': '{who} gibt sein Ballot auf, denn {higher} ist höher.',
  'slot-proposed': '{who} schlägt in Phase 2 `{command}` für Slot {slot} vor.',
  'slot-accepted': '{who} nimmt den Vorschlag für Slot {slot} an.',
  'slot-chosen': ({ command }) =>
    `{who} weiß, dass Slot {slot} entschieden ist: {accepted} von {of} haben ${command ? '`{command}` in Ballot {ballot} ' : ''}angenommen.`,
  'slot-failed': '{who} gibt `{command}` auf: Er hat rechtzeitig nur {accepted} von {needed} nötigen Zusagen.',
  'slot-waiting': '{who} kennt den Befehl von Slot {slot}, wartet aber auf Slot {missing}.',
  'slots-requested': '{who} fragt nach den Befehlen ab Slot {first}.',
  'slot-applied': '{who} führt Slot {slot} aus: {result}.',

  // Refusals.
  'already-down': '{node} ist schon abgestürzt',
  'already-running': '{node} läuft schon',
  'node-down': '{node} ist abgestürzt',
  'node-paused': '{node} ist angehalten',
  'not-paused': '{node} ist nicht angehalten',
  'all-running': 'alle Server laufen',
  'timer-not-running': (values) => `bei {node} läuft kein ${timer(values)}`,
  'no-pending-write': '{node} schreibt gerade nichts',
  'not-next-node': '{node} kann nicht der nächste Server sein',
  'no-leader': 'kein Server ist Leader',
  'unknown-message': 'die Nachricht {id} ist nicht mehr unterwegs',
  'already-arrived': 'die Nachricht {id} ist angekommen und wartet auf {node}',
  'too-many-copies': 'diese Nachricht hat schon zu viele Kopien',
  'not-leader': '{node} ist nicht Leader',
  'already-leader': '{node} ist schon Leader',
  'not-follower': '{node} ist Leader',
  'no-leader-known': '{node} kennt keinen Leader',
  'bound-by-lease': ({ started }) =>
    `{node} ${started ? 'ist gerade erst gestartet und hat davor vielleicht' : 'hat gerade noch'} seinen Leader gehört, der eine Lease haben kann`,
  'nothing-to-compact': '{node} hat nichts Neues ausgeführt',
  'transfer-pending': '{node} übergibt gerade an {target}',
  'no-commit-in-term': '{node} hat noch keinen Eintrag aus Amtszeit {term} bestätigt',
  'change-pending': 'die Änderung in Eintrag {index} ist noch nicht bestätigt',
  'still-joint': 'die letzte Änderung ist noch nicht abgeschlossen',
  'not-joint': 'gerade ändert sich nichts',
  'not-member': '{node} ist kein Mitglied',
  'not-voter': '{node} hat kein Stimmrecht',
  'already-voter': '{node} hat schon Stimmrecht',
  'already-learner': '{node} ist schon Learner',
  'no-voter-left': 'dann hätte kein Server mehr Stimmrecht',
};
