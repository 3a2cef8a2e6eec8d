// The claims that answers and the reasons of questions consist of, in German, by the kinds of docs/kinds.md. See
// `translateClaims` in phrases.js.
//
// All protocols share some kinds. Their sentences do without "Amtszeit", which only Raft has.

/** @typedef {import('../phrases.js').Values} Values */

/** @param {Values[string]} nodes */
const count = (nodes) => /** @type {string[]} */ (nodes).length;
const are = (/** @type {Values} */ { nodes }) => (count(nodes) > 1 ? '{nodes} sind' : '{nodes} ist');

/**
 * `noch keiner`, `nur n1`, with the verb for one or for several.
 *
 * @param {Values[string]} nodes
 * @param {string} name
 * @param {string} one
 * @param {string} several
 */
const only = (nodes, name, one, several) =>
  count(nodes) === 0 ? `${one} keiner` : `${count(nodes) > 1 ? several : one} nur {${name}}`;

/**
 * `Dafür: n1. `, or nothing for no nodes.
 *
 * @param {Values} values
 * @param {Record<string, string>} labels by the name of the value
 */
const groups = (values, labels) =>
  Object.entries(labels)
    .map(([name, label]) => (count(values[name]) > 0 ? ` ${label}: {${name}}.` : ''))
    .join('');

const share = (/** @type {Values} */ { loss }) => (loss === '100%' ? 'jede Nachricht' : '{loss} der Nachrichten');
const links = (/** @type {Values} */ { nodes }) => (count(nodes) > 1 ? 'Die Verbindungen' : 'Die Verbindung');
const times = (/** @type {Values} */ values) => (values.count === 1 ? 'eine Wahl' : '{count} Wahlen');

/**
 * The faults that an experiment has undone, each with its time if it is a step of the run.
 *
 * @param {Values} values
 */
function causes(values) {
  const [faults, moments] = /** @type {string[][]} */ ([values.faults, values.times]);
  return faults.map((text, index) => (moments[index] ? `Bei ${moments[index]}: ${text}` : text)).join(' ');
}

/**
 * The result of an experiment, and how many schedules agree.
 *
 * @param {Values} values
 */
function result({ failing, schedules }) {
  const rest = Number(schedules) - Number(failing);
  const anyway = rest === 0 ? '' : `; ${rest} ${rest === 1 ? 'endet' : 'enden'} auch so gut`;
  return `{why} ({agreed} von {schedules} Abläufen${anyway}${failing === 1 ? ', es kann also Zufall sein' : ''}).`;
}

/** Why a node began elections. @type {Record<string, string>} */
const CHALLENGES = {
  removed: ', obwohl der Leader ihm das Stimmrecht entzogen hatte',
  told: ', weil ihn jemand dazu aufgefordert hat',
  'cut-off': ', während die Verbindung vom Leader zu ihm getrennt war',
  'leader-paused': ', während der Leader angehalten war',
  unheard: ', obwohl ein anderer Leader war, denn von diesem hat er nicht rechtzeitig gehört',
};

/** @type {Record<string, string>} */
const ROLES = {
  leader: 'Leader',
  follower: 'Follower',
  candidate: 'Kandidat',
  'pre-candidate': 'Kandidat vor der Wahl',
  learner: 'Learner',
  outsider: 'kein Mitglied',
};

/** @type {import('../phrases.js').Kinds} */
export const claims = {
  // Experiments, and the faults that they undo.
  'cause-undone': (values) =>
    `${causes(values)} Nach \`${String(values.steps).replaceAll(', ', '`, `')}\` ${result(values)}`,
  'cause-replayed': (values) => `${causes(values)} In einer Wiederholung ohne das ${result(values)}`,
  'option-helps': (values) =>
    `Die Option \`{option}\` hilft: ${values.replayed ? 'In einer Wiederholung mit' : 'Nach'} \`set {option} {value}\` ${result(values)}`,
  repair: (values) =>
    `Eine Reparatur hilft: Nach \`tell {leader} remove {node}\` und, eine Sekunde später, \`tell {leader} add {node}\` ${result(values)}`,
  passes: ({ agreed }) =>
    `In einer Kopie, die unverändert weiterläuft, {why} ({agreed} von {schedules} Abläufen ${agreed === 1 ? 'endet' : 'enden'} gut).`,
  persists: 'In einer Kopie, die unverändert weiterläuft, {why} ({failing} von {schedules} Abläufen).',
  'no-cause': ({ tried }) =>
    `Es wurde keine Ursache gefunden: ${
      [
        'Es gibt keine Störung und keine ungewöhnliche Einstellung, die sich zurücknehmen ließe.',
        'Die eine Störung oder ungewöhnliche Einstellung zurückzunehmen hilft nicht.',
      ][Number(tried)] ??
      '{tried} Störungen und ungewöhnliche Einstellungen zurückzunehmen hilft nicht, weder einzeln noch zusammen.'
    }`,
  'budget-spent': 'Die Experimente wurden nach {steps} Schritten beendet, bevor alle versucht waren.',
  crashes: '{node} stürzt ab.',
  'timeout-forced': ({ timer }) =>
    `Der ${timer === 'election' ? 'Wahl-Timer' : 'Timer „{timer}“'} von {node} wird zum Ablaufen gebracht.`,
  'bug-injected': 'Der Fehler `{bug}` ist eingebaut.',
  setting: ({ node }) => `${node ? '{node}' : 'Der Cluster'} hat die Einstellung \`{option} = {value}\`.`,
  'drift-beyond-bound': 'Die Uhr von {node} weicht um {drift} ab, mehr als `drift_bound` mit {bound} erlaubt.',
  'step-taken': 'Der Schritt `{step}` wird ausgeführt.',
  'read-chosen': '{client} liest mit `by {read}`.',

  // Nodes and links.
  down: (values) => `${are(values)} abgestürzt.`,
  paused: (values) => `${are(values)} angehalten.`,
  'cut-off': (values) => `${are(values)} von {node} abgeschnitten.`,
  'links-cut': '{node} erreicht {nodes} nicht.',
  'incoming-links-cut': (values) =>
    `${links(values)} von {nodes} nach {node} ${count(values.nodes) > 1 ? 'sind' : 'ist'} getrennt.`,
  'cannot-hear': '{node} kann an {nodes} senden, hört aber nichts von dort, denn die Gegenrichtung ist getrennt.',
  'cannot-send': '{node} kann von {nodes} empfangen, aber nichts dorthin senden, denn diese Richtung ist getrennt.',
  'link-lossy': (values) => `Die Verbindung von {from} nach {to} verliert ${share(values)}.`,
  'links-lossy': (values) =>
    `${links(values)} von {node} nach {nodes} ${count(values.nodes) > 1 ? 'verlieren' : 'verliert'} ${share(values)}.`,
  'network-lossy': (values) => `Alle Verbindungen zwischen den Servern verlieren ${share(values)}.`,
  'link-cut': 'Die Verbindung von {from} nach {to} ist getrennt.',
  writing: ({ nodes }) => `{nodes} ${count(nodes) > 1 ? 'schreiben' : 'schreibt'} noch auf die Platte.`,
  role: ({ role, epoch }) =>
    ROLES[`${role}`] && /^\d+$/.test(`${epoch}`) ? `{node} ist in Amtszeit {epoch} ${ROLES[`${role}`]}.` : undefined,
  follows: 'Er hält {leader} für den Leader.',
  'snapshot-in-transit':
    '{leader} schickt {node} einen Snapshot, denn die Einträge, die als Nächstes an der Reihe wären, stehen nicht mehr in seinem Log. {node} hat {received} von {total} Bytes bestätigt.',
  'snapshots-only':
    'Seit {since} hat {node} {count} Snapshots installiert und weder dazwischen noch danach einen Eintrag gespeichert.',
  'no-refusal': '{node} hat nichts abgelehnt.',
  'message-sent': ({ message }) =>
    message
      ? 'Bei {at} hat {from} {message} an {to} geschickt.'
      : 'Bei {at} wurde eine Nachricht von {from} an {to} verdoppelt.',
  'message-content': 'Sie enthält, was der Absender beim Abschicken wusste: {content}.',
  'message-arrived': 'Sie kam bei {at} an.',
  'not-member': 'Im Log des Leaders {leader} ist {node} kein Mitglied.',
  'members-changing': ({ agreed }) =>
    agreed === false
      ? 'Im Log von {node} wechseln die Mitglieder von {old} zu {new}. Bis dahin braucht {node} eine Mehrheit der alten und eine der neuen.'
      : 'Die Mitglieder wechseln von {old} zu {new}. Bis dahin braucht jede Entscheidung eine Mehrheit der alten und eine der neuen.',
  'change-not-committed':
    'Ein Wechsel der Mitglieder ist nicht bestätigt. Die Regel dafür, wessen Stimmen zählen, ist deshalb bei {nodes} ({voters}) eine andere als bei {node} ({own}).',

  // Elections.
  leads: '{node} ist Leader.',
  'later-epoch': '{node} ist schon weiter als der Leader {leader} und folgt ihm deshalb nicht.',
  'other-leader': 'Auch {node} hält sich noch für den Leader, aber {leader} wurde später gewählt.',
  voted: ({ node, candidate }) => `{node} stimmt für ${node === candidate ? 'sich selbst' : '{candidate}'}.`,
  tally: (values) => `Stimmrecht haben {voters}.${groups(values, { granted: 'Bisher dafür', refused: 'Dagegen' })}`,
  campaigning: (values) =>
    `{node} ${values.pre ? 'fragt gerade, ob er Amtszeit {term} gewinnen würde' : 'bittet gerade in Amtszeit {term} um Stimmen'}.${groups(
      values,
      { granted: 'Dafür', refused: 'Dagegen', silent: 'Noch ohne Antwort' },
    )}`,
  'would-support': ({ votes }) =>
    count(votes) === 0
      ? '{node} braucht keinen anderen Server.'
      : `Mit ${count(votes) > 1 ? 'den Stimmen' : 'der Stimme'} von {votes} hätte {node} eine Mehrheit.`,
  // With `later`, the reason does not hold yet.
  'would-refuse': ({ event, later, promised }) => {
    if (event === 'vote-refused')
      return `{who} würde nicht für {node} stimmen${later ? ', aus einem Grund, der erst bis dahin entsteht' : ': {why}'}.`;
    return promised ? `{who} würde einen Ballot unter ${promised} ablehnen.` : '{who} würde {node} nicht unterstützen.';
  },
  'would-be-beaten': '{rival} würde vorher Leader werden.',
  'starts-no-election': '{node} beginnt in seiner Rolle keine Wahl.',
  'leader-without-majority': ({ joint }) =>
    `{node} erreicht keine Mehrheit${joint ? ' von {voters}, die er während des Wechsels der Mitglieder braucht' : ''}.`,
  'entries-under-way':
    'Es sind noch Einträge unterwegs, und diese Antwort probiert nur eine Reihenfolge der Nachrichten.',
  'votes-unheard': ({ nodes }) =>
    `{nodes} ${count(nodes) > 1 ? 'haben' : 'hat'} in Amtszeit {term} für {node} gestimmt, und jede Stimme startet den Wahl-Timer des Wählers neu.`,
  'no-leader': 'Kein Server ist Leader.',
  'last-elected': 'Zuletzt wurde {node} gewählt.',
  'next-timeout': 'Als nächster läuft ein Timer von {node} ab, bei {due}.',
  'rival-candidates': '{nodes} konkurrieren um die Stimmen der Amtszeit {term}, und jeder Server hat darin nur eine.',
  'elections-counted': 'Bis {until} begonnene Wahlen: {started}. Davon gewonnen: {won}.',
  'no-elections': ({ since }) =>
    since === undefined ? 'Kein Server hat eine Wahl gemeldet.' : 'Seit {since} hat keine Wahl begonnen oder geendet.',
  'leaders-gone': ({ crashed }) =>
    `{count}-mal ${crashed ? 'ist ein Leader abgestürzt' : 'ist ein Leader ohne Mehrheit zurückgetreten'}, zuerst bei {since}.`,
  'most-elections': '{node} allein hat {count} davon begonnen und keine gewonnen.',
  challenges: (values) => `{node} hat ${times(values)} begonnen${CHALLENGES[`${values.why}`]}.`,
  'messages-lost': (values) =>
    `In dieser Zeit hat das Netz zufällig ${values.count === 1 ? 'eine Nachricht' : '{count} Nachrichten'} verloren.`,
  preparing: ({ have }) => `{node} bittet um Zusagen für Ballot {ballot}. Er braucht {needed} und hat ${count(have)}.`,
  'no-candidate': 'Gerade bittet kein Server um Stimmen. Jeder wartet auf einen Leader, bis sein Timer abläuft.',
  'no-voter-runs': 'Kein laufender Server hat Stimmrecht, also bittet keiner um Stimmen.',
  'voters-down': ({ running }) =>
    `Ein Leader braucht eine Mehrheit, also {needed} Stimmen von {voters}. Aber es ${only(running, 'running', 'läuft', 'laufen')}.`,
  'no-majority-reachable':
    'Kein Server erreicht eine Mehrheit. Am nächsten kommt ihr {node}: Von {voters} erreicht er {reached}.',
  'log-too-old': ({ newer }) =>
    `{node} erreicht eine Mehrheit, aber {newer} ${count(newer) > 1 ? 'haben ein aktuelleres Log und stimmen' : 'hat ein aktuelleres Log und stimmt'} nicht für ihn.`,
  'removed-but-campaigning': ({ nodes }) =>
    `Nach dem aktuellsten Log ${count(nodes) > 1 ? 'haben {nodes} kein Stimmrecht, beginnen' : 'hat {nodes} kein Stimmrecht, beginnt'} aber noch Wahlen.`,
  'election-duration': 'Bei {node} dauert eine Wahl {total}.',
  'timeout-too-short':
    'Das ist länger als der Wahl-Timeout ({timeout}), also beginnt ein Kandidat die nächste Wahl, bevor die Stimmen ankommen.',
  'timeout-tight': 'Das liegt nicht sicher unter dem Wahl-Timeout ({timeout}).',
  'heartbeat-too-rare':
    'Ein Leader schickt nur alle {heartbeat} einen Heartbeat, zu selten für einen Wahl-Timeout von {timeout}.',
  'timeouts-too-similar':
    'Die Wahl-Timeouts ({timeout}) liegen weniger weit auseinander, als eine Bitte um eine Stimme unterwegs ist.',

  // Entries.
  committed: 'Eintrag {slot} ist bestätigt.',
  'not-committed': 'Eintrag {slot} von {node}, `{command}`, ist nicht bestätigt.',
  superseded:
    'Eintrag {slot} von {node}, `{command}`, ist nicht bestätigt: An seiner Stelle ist ein anderer bestätigt.',
  'differs-from-committed':
    'Bis Eintrag {slot}, `{command}`, weicht das Log von {node} von etwas ab, das bestätigt wurde.',
  'never-committed': 'Dieser wird dort also nie bestätigt.',
  'never-overwritten': 'Er wird nie überschrieben, solange die Platten ihre Daten behalten.',
  'can-be-overwritten': ({ votes, crashes, restarts }) => {
    const condition = count(crashes) > 0 ? ', wenn ein Absturz von {crashes} dem Schreiben zuvorkommt' : '';
    // Only a node that does not lead yet and needs no votes has this value.
    if (restarts !== undefined)
      return `Er kann noch verworfen werden${condition}: {node} kann ${restarts ? 'nach einem Neustart ' : ''}ohne ihn weitermachen.`;
    const winner = `kann ohne ihn mit ${count(votes) > 1 ? 'den Stimmen' : 'der Stimme'} von {votes} gewinnen`;
    return `Er kann noch überschrieben werden${condition}: {node} ${count(votes) > 0 ? winner : 'ist Leader und hat ihn nicht'}.`;
  },
  'can-be-committed': ({ votes, restarts }) =>
    `{node} kann ihn ${restarts ? 'nach einem Neustart ' : ''}noch bestätigen${count(votes) > 0 ? ', wenn {votes} ihn zum Leader ' + (count(votes) > 1 ? 'wählen' : 'wählt') : ''}.`,
  'other-entry': ({ nodes }) =>
    `{nodes} ${count(nodes) > 1 ? 'haben' : 'hat'} einen anderen Eintrag {slot}: \`{command}\`.`,
  progress: 'Für {node} speichert {leader} nextIndex {next} und matchIndex {matched}.',
  'nothing-proposed': '{node} ist Leader mit Ballot {ballot} und hat für Slot {slot} nichts vorgeschlagen.',
  'slot-taken':
    '{node} hat `{command}` für Slot {slot} vorgeschlagen, aber erfahren, dass eine andere Anfrage gewählt wurde.',
  'chosen-unlearned':
    '`{command}` ist für Slot {slot} gewählt, denn eine Mehrheit hat es mit Ballot {ballot} angenommen: {nodes}. Aber kein laufender Prozess hat das erfahren.',
  'not-refilled': '{leader} glaubt noch, dass {node} das Log bis Eintrag {matched} hat, denn matchIndex wächst nur.',
  'slot-missing':
    '{node} kennt den Befehl für Slot {slot}, aber nicht den für Slot {missing}, der vorher ausgeführt wird.',
  'no-overwrite-found': 'Die Suche fand keinen Ablauf, der ihn überschreibt. Eine Garantie ist das nicht.',
  'commit-unknown': 'Kein laufender Server weiß das, denn alle, die es wussten, sind seitdem abgestürzt.',
  'commit-index': ({ knows }) =>
    `Der commitIndex von {node} ist {index}, also weiß er${knows ? '' : ' nicht'}, dass Eintrag {slot} bestätigt ist.`,
  lost: 'Aber er ist verloren: Kein Server hat ihn mehr.',
  'no-entry': 'Kein Server hat Eintrag {slot}.',
  'lacks-entry': '{node} hat Eintrag {slot} nicht.',
  'only-leaders-commit': 'Nur ein Leader bestätigt Einträge, und kein Server ist Leader.',
  'leader-lacks-entry': '{node}, der Leader der Amtszeit {term}, hat keinen Eintrag {slot}.',
  'leader-has-other-entry':
    '{node}, der Leader der Amtszeit {term}, hat einen anderen Eintrag {slot}, aus Amtszeit {entry_term}.',
  'copies-missing': ({ have }) =>
    `Eintrag {slot} muss auf {needed} der Platten von {voters} stehen, also auf einer Mehrheit. Soweit der Leader {node} weiß, ${only(have, 'have', 'hat ihn von diesen', 'haben ihn von diesen')}.`,
  'entry-of-earlier-term': ({ majority }) =>
    `${majority ? 'Eine Mehrheit hat Eintrag {slot}, aber er ist' : 'Außerdem ist Eintrag {slot}'} aus Amtszeit {entry_term}, und ein Leader zählt nur Kopien aus seiner eigenen. {node} bestätigt ihn also nur zusammen mit einem Eintrag aus Amtszeit {term}.`,
  'leader-not-flushed': '{node} hat Eintrag {slot} noch nicht auf seiner Platte und zählt sich deshalb nicht mit.',
  'accepts-missing': ({ have }) =>
    `Der Leader mit Ballot {ballot} schlägt \`{command}\` für Slot {slot} vor. Das müssen {needed} Acceptors annehmen, eine Mehrheit. Er weiß es bisher von ${['keinem', 'einem'][count(have)] ?? count(have)}.`,

  // Requests.
  'no-request': '{client} hat noch keine Anfrage geschickt.',
  answered: 'Anfrage {seq} von {client} ist beantwortet.',
  waiting: '{client} wartet seit {since} auf die Antwort auf `{command}`.',
  'in-log': '{node} hat die Anfrage als Eintrag {slot}.',
  applied: 'Sie ist Eintrag {slot}, den {node} bei {at} ausgeführt hat.',
  queued: ({ last }) => `{node} hat die Anfrage${last === undefined ? '' : ' hinter Eintrag {last}'} eingereiht.`,
  dropped: '{node} hat die Anfrage bekommen und verworfen.',
  unanswered: ({ logged }) =>
    `{node} hat die Anfrage bei {at} bekommen und nicht geantwortet${logged ? '' : ', und kein laufender Server hat sie im Log'}.`,
  'refusal-ignored':
    '{client} hat die Ablehnung von {node} ignoriert, denn er hat {asked} gefragt und wartet auf diesen Server.',
  'back-pressure':
    '{node} hat hinter seinem commitIndex Einträge mit {bytes} Bytes und lehnt Anfragen ab, mit denen es mehr als {limit} würden (`uncommitted_bytes`).',
  'applied-twice':
    'Genau diese Anfrage war schon als Eintrag {slot} ausgeführt worden, mit dem Ergebnis {outcome}, und lief nun noch einmal.',
  'outcome-forgotten':
    'Die Anfrage war als Eintrag {slot} ausgeführt worden, mit dem Ergebnis {outcome}. Dieses Ergebnis wurde verworfen, als die Sitzung ablief, und die Wiederholung wurde nicht ausgeführt.',
  'outcome-unknown':
    'Das heißt nur, dass der Server nicht mehr wartet, und nicht, dass der Befehl ohne Wirkung bleibt.',
  'read-from-store':
    '{node} hat bei {at} aus seinem eigenen Speicher geantwortet, der alles bis Eintrag {slot} enthielt.',
  'last-change': ({ own }) =>
    `Davor wurde \`{key}\` zuletzt von ${own ? 'genau dieser Anfrage geändert, ' : 'diesem Befehl geändert: '}\`{command}\`, Eintrag {slot}.`,
  'no-change': 'Kein früherer Befehl hat `{key}` geändert.',
  'no-sessions': 'Mit `sessions = false` erkennt ein Server eine Anfrage nicht wieder, die er schon ausgeführt hat.',
  'read-by-lease':
    '{node} hat aufgrund seiner Lease geantwortet, ohne die anderen Server zu fragen, ob er noch Leader ist.',
  'answer-broke-guarantee': 'Diese Antwort hat die Garantie {invariant} verletzt.',
  'in-flight': '{message} von {from} an {to} ist unterwegs und soll bei {due} ankommen.',
  'message-held': '{to} hat {message} von {from} noch nicht gelesen.',
  'message-lost': 'Die Nachricht von {from} an {to} ging bei {at} verloren.',
  abandoned: '{node} hatte bis {at} nicht geantwortet, und auch seitdem nicht.',
  'answer-ignored': '{client} hat eine Antwort von {node} ignoriert, denn sie galt nicht seinem letzten Versuch.',
  throttled: '{node} hat den letzten Versuch abgewiesen, denn er war überlastet.',
  'turned-away': 'Der Server, den er zuletzt gefragt hat, war nicht Leader.',
  retry: 'Der nächste Versuch ist bei {due} fällig.',
  'held-for-transfer': '{node} hält die Anfrage zurück, denn er übergibt gerade die Führung an {target}.',
  'read-behind': '{node} antwortet, sobald er Eintrag {index} ausgeführt hat, den Leseindex. Er ist bei {applied}.',
  'read-index-missing': '{node} hat einen Leader nach dem Leseindex gefragt und noch keinen bekommen.',
  'read-needs-commit': '{node} beantwortet das Lesen erst, wenn er einen Eintrag aus Amtszeit {term} bestätigt hat.',
  'read-unconfirmed': ({ have }) =>
    `Bevor {node} antwortet, müssen {needed} von {voters} anerkennen, dass er noch Leader ist. Bisher ${only(have, 'have', 'hat das', 'haben das')} getan.`,

  // Guarantees and their assumptions.
  violation: 'Die Garantie {invariant} ist seit {at} verletzt.',
  'data-lost': ({ wiped }) =>
    `Bei {at} wurde die Platte von {node} ${wiped ? 'gelöscht: Alle seine' : 'aus einer Sicherung wiederhergestellt: Neuere'} Daten sind verloren.`,
  'cluster-forced': 'Bei {at} wurde {node} gezwungen, ohne Wahl einen neuen Cluster zu beginnen.',
  'unsafe-option': 'In diesem Lauf galt die Einstellung `{option} = {value}`.',
  'impossible-start': 'Dieser Lauf beginnt in einem Zustand, den das Protokoll nicht erreicht.',
  unexamined: 'Ereignisse vor {before} werden nicht untersucht.',
  'no-guarantee': 'Die Garantien des Protokolls gelten für diesen Lauf also nicht.',
};
