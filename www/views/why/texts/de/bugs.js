// What "Why?" says about an injected bug, in German.

import { capitalize } from '../../../../core/model/format.js';
import { rounded } from '../../../../core/texts/de/times.js';

/** @import { Kinds, Values } from '../../../../core/texts/phrases.js' */

/** The sentences of the catalog, by the name of the bug. @type {Record<string, string>} */
const BUGS = {
  forget_vote: 'Ein Server vergisst beim Neustart seine Stimme und kann so in derselben Amtszeit zweimal abstimmen.',
  ignore_voted_for:
    'Ein Server stimmt für jeden Kandidaten, der fragt, auch wenn er in dieser Amtszeit schon abgestimmt hat.',
  clear_vote:
    'Ein Server vergisst seine Stimme, wenn er vom Leader seiner Amtszeit hört, und kann noch einmal abstimmen.',
  skip_up_to_date: 'Ein Server stimmt für einen Kandidaten, ohne zu prüfen, ob dessen Log aktuell ist.',
  length_only:
    'Ein Server vergleicht nur die Länge der Logs und stimmt so für ein Log, das in einer älteren Amtszeit endet.',
  last_term_only: 'Ein Server vergleicht nur die Amtszeiten der letzten Einträge und stimmt so für ein kürzeres Log.',
  half_quorum: 'Einem Server genügt die Hälfte der Stimmen, sodass zwei Kandidaten dieselbe Amtszeit gewinnen können.',
  count_duplicate_votes: 'Ein Kandidat zählt eine Stimme doppelt, wenn das Netz die Nachricht verdoppelt.',
  count_votes_of_old_term: 'Ein Kandidat zählt Stimmen, die er für eine frühere Amtszeit bekommen hat.',
  higher_term_stay_leader:
    'Ein Leader, der von einer späteren Amtszeit erfährt, übernimmt sie und bleibt ohne Wahl Leader.',
  timer_reset_on_any_rpc:
    'Ein Server setzt seinen Wahl-Timer bei jeder Nachricht zurück, auch wenn er seine Stimme verweigert.',
  pre_vote_answers_dropped:
    'Ein Server ignoriert Pre-Vote-Anfragen einer früheren Amtszeit, sodass der Absender die aktuelle nie erfährt.',
  term_and_vote_apart:
    'Ein Kandidat speichert seine Amtszeit vor seiner Stimme und kann nach einem Absturz dazwischen erneut abstimmen.',
  priority_never_decays:
    'Ein Server lehnt jeden Kandidaten mit niedrigerer Priorität ab, auch wenn kein anderer gewinnen kann.',
  commit_old_term: 'Ein Leader bestätigt einen Eintrag aus einer früheren Amtszeit, sobald eine Mehrheit ihn hat.',
  accept_old_term_appends: 'Ein Follower nimmt Einträge vom Leader einer früheren Amtszeit an.',
  always_truncate: 'Ein Follower löscht vor dem Anhängen alle Einträge nach prevLogIndex, auch ohne Konflikt.',
  never_truncate: 'Ein Follower behält seine Einträge, auch wenn sie dem Log des Leaders widersprechen.',
  skip_prev_log_term: 'Ein Follower prüft nur, ob er bei prevLogIndex einen Eintrag hat, aber nicht dessen Amtszeit.',
  commit_without_minimum:
    'Ein Follower bestätigt bis zum commitIndex des Leaders, auch wenn er dort andere Einträge hat.',
  commit_falls:
    'Ein Follower übernimmt den commitIndex aus jeder Nachricht, auch wenn er kleiner ist als sein eigener.',
  match_is_leader_last: 'Ein Leader nimmt nach jeder erfolgreichen Antwort an, dass der Follower sein ganzes Log hat.',
  ack_own_last:
    'Ein Follower quittiert sein ganzes Log, auch die Einträge, die von denen des Leaders abweichen können.',
  ack_before_fsync:
    'Ein Follower quittiert Einträge, bevor sie auf der Platte sind, sodass ein Absturz sie löschen kann.',
  snapshot_overwrites_newer:
    'Ein Follower, der einen Snapshot bekommt, löscht sein ganzes Log, auch die Einträge nach dem Snapshot.',
  local_read: 'Ein Leader beantwortet Leseanfragen, ohne zu prüfen, ob inzwischen ein anderer Server führt.',
  read_index_before_own_term_commit:
    'Ein neuer Leader liest, bevor er einen Eintrag bestätigt hat, und kann so frühere Schreibanfragen übersehen.',
  read_index_acks_keyed_by_caller:
    'Ein Leader zählt für eine Leseanfrage späte Heartbeat-Antworten, die zu einer früheren gehören.',
  lease_without_drift_bound:
    'Ein Leader nutzt seine Lease einen ganzen Wahl-Timeout lang, obwohl seine Uhr nachgehen kann.',
  no_sessions: 'Ein Server führt eine wiederholte Anfrage noch einmal aus, statt das erste Ergebnis zurückzugeben.',
  one_step_swap:
    'Ein Leader tauscht alle Mitglieder in einem Schritt, sodass alte und neue verschiedene Leader wählen können.',
  single_server_before_own_term:
    'Ein neuer Leader ändert ein Mitglied, bevor er einen Eintrag bestätigt hat, sodass sich Wechsel überlappen können.',
  learners_in_quorum: 'Ein Leader zählt beim Bestätigen die Kopien von Learnern mit, die kein Stimmrecht haben.',
  removed_leader_counts_itself:
    'Ein Leader, der gerade entfernt wird, zählt beim Bestätigen noch seine eigene Kopie mit.',
  late_refusal_confirms_read:
    'Ein wiedergewählter Leader zählt für eine Leseanfrage die Ablehnung einer Nachricht aus seiner früheren Amtszeit.',
  late_ack_after_rejoin:
    'Ein Leader nimmt einen Server wieder auf und zählt eine Quittung aus der Zeit, bevor dessen Platte gelöscht wurde.',
  commit_stops_at_old_term:
    'Ein Leader sucht ab seinem commitIndex aufwärts und gibt beim ersten Eintrag einer früheren Amtszeit auf.',
  filter_on_arrival:
    'Ein Server filtert Duplikate nur beim Empfang und übersieht sie, solange die erste Kopie nicht ausgeführt ist.',
  apply_rejected_put: 'Ein Replikat überschreibt einen Wert mit einem put, das der Leader abgelehnt hat.',
  ignore_phase_1:
    'Ein neuer Leader schlägt eigene Befehle für Slots vor, in denen Acceptors schon andere angenommen haben.',
  forget_promise: 'Ein Acceptor vergisst beim Neustart, für welchen Ballot er seine Zusage gegeben hat.',
  lead_without_quorum:
    'Ein Leader, der keine Mehrheit der Acceptors erreicht, bleibt Leader, sodass kein anderer übernimmt.',
};

/** What follows „n2 hat“ or „n2 und n3 haben“ for each kind of breach. @type {Record<string, string>} */
const ACTS = {
  'forgets-vote': 'beim Neustart die Stimme für {other} vergessen',
  'second-vote': 'in derselben Amtszeit noch einmal abgestimmt, nun für {other}',
  'clears-vote': 'von {other} gehört und dabei die eigene Stimme vergessen',
  'vote-for-shorter-log': 'für {other} gestimmt, dessen Log kürzer war',
  'vote-for-older-log': 'für {other} gestimmt, dessen Log in einer älteren Amtszeit endete',
  'leads-without-majority': 'mit nur der Hälfte der Stimmen die Führung übernommen',
  'counts-vote-twice': 'die Stimme von {other} doppelt gezählt',
  'counts-old-vote': 'die Stimme von {other} aus einer früheren Amtszeit gezählt',
  'stays-leader': 'durch {other} von einer späteren Amtszeit erfahren und weiter geführt',
  'timer-reset': 'den Wahl-Timer zurückgesetzt, ohne für {other} zu stimmen',
  'ignores-pre-vote': 'die Pre-Vote-Anfrage von {other} ignoriert',
  'term-and-vote-apart': 'eine neue Amtszeit und die eigene Stimme getrennt gespeichert',
  'insists-on-priority': '{other} wegen der Priorität abgelehnt, statt nachzugeben',
  'commits-old-term': 'die Kopien von Eintrag {slot} aus einer früheren Amtszeit gezählt und ihn bestätigt',
  'stops-at-old-term': 'bei Eintrag {slot} aus einer früheren Amtszeit aufgehört, statt spätere Einträge zu bestätigen',
  'commits-without-majority': 'Eintrag {slot} ohne Mehrheit bestätigt',
  'counts-learner': 'die Kopie eines Learners mitgezählt und Eintrag {slot} bestätigt',
  'counts-itself': 'ohne Stimmrecht die eigene Kopie mitgezählt und Eintrag {slot} bestätigt',
  'follows-old-leader': 'eine Nachricht von {other} angenommen, dem Leader einer früheren Amtszeit',
  'deletes-without-conflict': 'Eintrag {slot} gelöscht, obwohl er der Nachricht von {other} nicht widersprach',
  'keeps-conflict': 'den eigenen Eintrag {slot} behalten, wo das Log von {other} abwich',
  'skips-term-check': 'übersehen, dass der eigene Eintrag {slot} von dem des Leaders abwich',
  'commits-unchecked': 'Eintrag {slot} bestätigt, ohne ihn mit dem Log des Leaders zu vergleichen',
  'commit-falls': 'die Bestätigung von Eintrag {slot} zurückgenommen',
  'assumes-copy': 'ohne Quittung angenommen, dass {other} Eintrag {slot} hat',
  'acks-unchecked': 'Eintrag {slot} quittiert, ohne ihn mit dem Log von {other} zu vergleichen',
  'acks-before-disk': 'Eintrag {slot} quittiert, bevor er auf der Platte war',
  'snapshot-deletes': 'Eintrag {slot} wegen eines Snapshots gelöscht, der davor endete',
  'local-read': 'eine Leseanfrage beantwortet, ohne eine Mehrheit zu fragen',
  'early-read': 'eine Leseanfrage zugelassen, bevor ein Eintrag der eigenen Amtszeit bestätigt war',
  'late-read-ack': 'für eine Leseanfrage die Antwort auf eine frühere gezählt',
  'late-refusal': 'für eine Leseanfrage eine Ablehnung von {other} gezählt',
  'long-lease': 'um eine Lease für einen ganzen Wahl-Timeout gebeten',
  'no-session':
    'eine Wiederholung als Eintrag {slot} angehängt, ohne dass eine Sitzung die zweite Ausführung verhindert',
  'filter-misses-retry': 'eine Wiederholung als Eintrag {slot} angehängt, bevor die erste Kopie ausgeführt war',
  'one-step-change': 'mehrere Stimmberechtigte in einem Schritt geändert',
  'early-change': 'die Mitglieder geändert, bevor ein Eintrag der eigenen Amtszeit bestätigt war',
  'trusts-old-acks': '{other} wieder aufgenommen und dessen alten Antworten weiter getraut',
  'forgets-promise': 'beim Neustart die eigene Zusage vergessen',
  'ignores-accepted': 'den für Slot {slot} angenommenen Befehl ignoriert',
  'never-steps-down': 'die Führung behalten, ohne eine Mehrheit zu erreichen',
  'applies-rejected-put': 'einen Wert mit dem abgelehnten put in Slot {slot} überschrieben',
};

const isOne = (/** @type {Values} */ { nodes }) => /** @type {string[]} */ (nodes).length === 1;

/** @param {Values} values */
function describeAct(values) {
  const { act, nodes, other, since, at, repeated } = values;
  const words = ACTS[`${act}`];
  if (!words) return undefined;
  const when = rounded(since) === rounded(at) ? `bei ${rounded(at)}` : `zwischen ${rounded(since)} und ${rounded(at)}`;
  const opening = `${capitalize(when)} ${isOne(values) ? 'hat' : 'haben'} {nodes}`;
  const isAboutItself = `${nodes}` === other;
  return `${opening} ${repeated ? 'mehrmals ' : ''}${isAboutItself ? words.replace('{other}', 'sich selbst') : words}.`;
}

/** @type {Kinds} */
export const bugClaims = {
  'bug-described': ({ bug }) => BUGS[`${bug}`] && `Der Fehler \`{bug}\`: ${BUGS[`${bug}`]}`,
  'bug-acted': describeAct,
  'bug-lost-entry': (values) =>
    `Danach ${isOne(values) ? 'ist' : 'sind'} {nodes} abgestürzt und ohne Eintrag {slot} neu gestartet.`,
  'bug-won-without-entry': '{node} hat Amtszeit {term} ohne diesen Eintrag gewonnen.',
};
