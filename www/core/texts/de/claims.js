// The claims that answers and the reasons of questions consist of, in German, by the kinds of docs/kinds.md. See
// `translateClaims` in phrases.js.
//
// All protocols share some kinds. Their sentences do without "Amtszeit", which only Raft has.

import { accountClaims } from './accounts.js';
import { experimentClaims } from './experiments.js';
import { listed } from './lists.js';
import { protocolClaims } from './protocol-claims.js';
import { rounded } from './times.js';
import { GUARANTEES, violationDetail } from './violations.js';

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

/** A candidate cannot tell which of its requests a refusal answers. */
const REFUSED = 'Dagegen, auf diese oder eine frühere Anfrage';

const COPIES = ['keine', 'eine', 'zwei', 'drei', 'vier', 'fünf', 'sechs', 'sieben', 'acht', 'neun'];

/**
 * A poll that an earlier release stored has none of the three flags, so their defaults claim the least.
 *
 * @param {Values} values
 */
function missingCopies({ node, voters, have, needed, exact = false, all_count: allCount = false, inherited = true }) {
  const scope = allCount ? '' : 'Für diese Mehrheit zählen {voters}. ';
  const ofThese = allCount ? '' : 'von diesen ';
  const required = needed === 1 ? 'ist eine Kopie' : `sind ${COPIES[Number(needed)] ?? needed} Kopien`;
  if (exact) {
    const holders = count(have) === 0 ? 'keiner' : 'nur {have}';
    return `${scope}Eintrag {slot} ${count(have) > 1 ? 'haben' : 'hat'} ${ofThese}${holders}, nötig ${required}.`;
  }

  const followers = /** @type {string[]} */ (have).filter((other) => other !== node);
  const heard = followers.length === 0 ? 'noch kein Follower' : `nur ${listed(followers)}`;
  const when = inherited ? 'In dieser Amtszeit' : 'Bisher';
  let own = 'und seine eigene zählt nicht';
  if (followers.length < count(have)) own = 'seine eigene mitgezählt';
  else if (/** @type {string[]} */ (voters).includes(`${node}`)) own = 'und seine eigene ist noch nicht auf der Platte';
  const verb = followers.length > 1 ? 'haben' : 'hat';
  return `${scope}${when} ${verb} ${ofThese}${heard} dem Leader {node} Eintrag {slot} quittiert. Nötig ${required}, ${own}.`;
}

/**
 * Why a vote was granted, by how the candidate's log compares with the voter's.
 *
 * @type {Record<string, string>}
 */
const VOTE_REASONS = {
  behind: ', obwohl sein eigenes Log aktueller ist',
  equal: ', dessen Log so aktuell ist wie sein eigenes',
  'own-empty': ': Sein eigenes Log ist leer',
  longer: ': Beide Logs enden in derselben Amtszeit, und das von {candidate} ist länger',
  later: ': Das Log von {candidate} endet in einer späteren Amtszeit als sein eigenes',
};

/**
 * Why the voters accept the log of a future's winner.
 *
 * @param {Values} values
 */
function winnersLog(values) {
  /** @type {(name: string, one: string, several: string) => string[]} */
  const compare = (name, one, several) => {
    if (count(values[name]) === 0) return [];
    return [count(values[name]) > 1 ? `die Logs von {${name}} ${several}` : `das Log von {${name}} ${one}`];
  };
  const ahead = [
    ...compare('later', 'endet in einer späteren', 'enden in einer späteren'),
    ...compare('longer', 'endet in derselben und ist länger', 'enden in derselben und sind länger'),
  ];
  const behind = [
    ...compare('earlier', 'endet in einer früheren', 'enden in einer früheren'),
    ...compare('same', 'endet in derselben und ist nicht länger', 'enden in derselben und sind nicht länger'),
    ...compare('empty', 'ist leer', 'sind leer'),
  ];
  const isEmpty = Number(values.last_term) === 0;
  const start = 'Bei der Wahl für Amtszeit {epoch} gilt das Log von {node}';
  const own = isEmpty ? 'Es ist leer' : 'Es endet in Amtszeit {last_term}';
  if (ahead.length === 0) return `${start} als aktuell: ${own}, und ${behind.join(', und ')}.`;
  const contrast = isEmpty ? compare('later', 'nicht', 'nicht') : ahead;
  return `${start} nur wegen eines Fehlers als aktuell: ${own}, aber ${contrast.join(', und ')}.`;
}

/** Only a future with an election has the value `restarted`. */
const restartedNodes = (/** @type {Values} */ { restarted }) => /** @type {string[]} */ (restarted ?? []);

/** `nach einem Neustart `, if the node that leads in a future is the only one to restart for it. */
function afterRestart(/** @type {Values} */ values) {
  const restartsAlone = restartedNodes(values).join() === values.node;
  return values.restarts || restartsAlone ? 'nach einem Neustart ' : '';
}

/** `, sobald n1 neu gestartet ist`, if voters restart for a future. */
function onceVotersRestart(/** @type {Values} */ values) {
  const nodes = restartedNodes(values);
  if (nodes.every((node) => node === values.node)) return '';
  return `, sobald {restarted} neu gestartet ${nodes.length > 1 ? 'sind' : 'ist'}`;
}

const share = (/** @type {Values} */ { loss }) => (loss === '100%' ? 'jede Nachricht' : '{loss} der Nachrichten');
const links = (/** @type {Values} */ { nodes }) => (count(nodes) > 1 ? 'Die Verbindungen' : 'Die Verbindung');

/** @type {Record<string, string>} */
const ROLES = {
  leader: 'Leader',
  follower: 'Follower',
  candidate: 'Kandidat',
  'pre-candidate': 'Kandidat vor der Wahl',
  learner: 'Learner',
  outsider: 'kein Mitglied',
};

/** By protocol and role. @type {Record<string, string>} */
const OTHER_ROLES = {
  'viewstamped primary': '{node} ist in View {epoch} Primary.',
  'viewstamped backup': '{node} ist in View {epoch} Backup.',
  'two_phase_commit coordinator': '{node} ist der Koordinator.',
  'single_server server': 'Der Server läuft.',
};

/** In Multi-Paxos, the name of a process says what it is. @type {Record<string, string>} */
const PAXOS_ACTIVITIES = {
  leader: 'führt',
  preparing: 'sammelt Zusagen',
  waiting: 'wartet',
  acceptor: 'läuft',
  replica: 'läuft',
};

/** The general rules, by protocol and name. Those under `any` hold for all. @type {Record<string, Record<string, string>>} */
const MECHANISMS = {
  any: {
    retry: 'Ein Client, der keine Antwort bekommt, wartet seinen Timeout ab und schickt die Anfrage dann noch einmal.',
    repetition: 'Eine Anfrage, die zweimal ankommt, wird zweimal ausgeführt, wenn die Server sie nicht wiedererkennen.',
    'stable-storage': 'Ein bestätigter Schreibzugriff ist nur sicher, solange die Platten ihre Daten behalten.',
  },
  raft: {
    election: 'Ein Kandidat wird erst Leader, wenn eine Mehrheit in derselben Amtszeit für ihn gestimmt hat.',
    timeout: 'Ein Follower beginnt eine Wahl, wenn er einen Wahl-Timeout lang von keinem Leader gehört hat.',
    'later-epoch':
      'Ein Follower, der keine Heartbeats bekommt, beginnt eine Wahl in einer späteren Amtszeit, und das kann den Leader absetzen.',
    'heartbeat-interval':
      'Ein Follower beginnt eine Wahl, wenn sein Timer abläuft, bevor der nächste Heartbeat ankommt.',
    'removed-leader': 'Ein Leader, der kein Stimmrecht mehr hat, tritt zurück, sobald diese Änderung bestätigt ist.',
    'stale-heartbeats':
      'Ein Server lehnt Heartbeats aus einer früheren Amtszeit ab, also setzen sie seinen Wahl-Timer nicht zurück.',
    'removed-node':
      'Ein Server, der von seiner Entfernung nichts weiß, bekommt keine Heartbeats mehr und versucht deshalb immer wieder, gewählt zu werden.',
    'check-quorum':
      'Mit `check_quorum` tritt ein Leader zurück, wenn er einen Wahl-Timeout lang von keiner Mehrheit hört.',
    transfer:
      'Um die Führung zu übergeben, bringt ein Leader seinen Nachfolger auf den neuesten Stand und lässt ihn dann eine Wahl beginnen.',
    'transfer-timeout':
      'Ein Leader gibt eine Übergabe nach einem Wahl-Timeout auf, aber die spätere Amtszeit des Nachfolgers kann ihn trotzdem absetzen.',
    'transfer-hold': 'Während ein Leader die Führung übergibt, nimmt er keine Anfragen in sein Log auf.',
    'stale-leader': 'Ein Leader weiß nicht, dass er abgelöst wurde, bis er von der späteren Amtszeit erfährt.',
    commit: 'Ein Leader bestätigt einen Eintrag erst, wenn eine Mehrheit ihn auf die Platte geschrieben hat.',
    'own-epoch': 'Ein Leader bestätigt Einträge früherer Amtszeiten nur zusammen mit einem aus seiner eigenen.',
    replication: 'Ein Server erfährt nur vom Leader, welche Einträge es gibt und welche bestätigt sind.',
    replies: 'Ein Leader braucht die Antworten eines Followers, um zu wissen, was er ihm als Nächstes schickt.',
    'write-before-reply': 'Ein Follower quittiert Einträge erst, wenn er sie auf die Platte geschrieben hat.',
    members: 'Ein Server, der kein Mitglied ist, bekommt das Log des Leaders nicht auf Dauer.',
    snapshot:
      'Ein Follower, dem Einträge fehlen, die der Leader nicht mehr im Log hat, braucht erst einen ganzen Snapshot.',
    'snapshot-loop':
      'Kürzt der Leader sein Log weiter, während er einen Snapshot schickt, braucht der Follower noch einen.',
    'needs-leader':
      'Zum Schreiben und für aktuelle Leseergebnisse braucht es einen Leader, also versucht es ein Client so lange, bis er einen findet.',
    'back-pressure':
      'Mit `uncommitted_bytes` bremst ein Leader die Clients: Er lehnt Anfragen ab, solange zu viel unbestätigt ist.',
    'read-index':
      'Ein Leader beantwortet eine Leseanfrage erst, wenn eine Mehrheit anerkannt hat, dass er noch Leader ist.',
    'follower-read':
      'Ein Follower beantwortet eine Leseanfrage erst, wenn er den Leseindex des Leaders kennt und erreicht hat.',
    lease:
      'Ein Leader mit einer Lease beantwortet eine Leseanfrage allein: Eine Mehrheit hat ihm vor Kurzem geantwortet, also nimmt er an, dass vor dem Ablauf der Lease kein anderer gewählt wird.',
    'local-read': 'Eine lokale Leseanfrage liefert die eigene Kopie des Servers, ohne zu prüfen, ob sie aktuell ist.',
    'stable-storage': 'Raft nimmt an, dass ein Server behält, was er auf die Platte geschrieben hat.',
    'forced-cluster':
      'Ein erzwungener Cluster beginnt mit einem einzigen Server und nur mit dessen Log. Die anderen können noch einen zweiten Cluster bilden.',
    'keeps-lead': 'Raft selbst hat keine Regel, nach der ein solcher Leader zurücktritt; `check_quorum` ergänzt eine.',
    'two-leaders':
      'Der alte Leader hat noch nicht von der späteren Amtszeit erfahren. Das Log ist trotzdem sicher, denn eine Mehrheit hat in dieser Amtszeit abgestimmt und lehnt seine neuen Einträge ab.',
    'split-vote':
      'Jeder Server stimmt je Amtszeit nur einmal ab, also braucht es eine neue Wahl, in der zufällige Timeouts ein Patt unwahrscheinlich machen.',
    'pre-vote':
      'Mit `pre_vote` erhöht ein Server seine Amtszeit nur, wenn eine Mehrheit für ihn stimmen würde. Ein aussichtsloser Versuch setzt also keinen Leader ab.',
    persistence:
      'Ein Server speichert seine Amtszeit, seine Stimme und sein Log auf der Platte, aber nicht seinen commitIndex.',
    resend: 'Ein Leader schickt Einträge so lange erneut, bis seine Follower sie quittieren.',
    conflict:
      'Ein Follower entfernt Einträge nur, wenn sie denen des Leaders widersprechen: gleicher Index, aber andere Amtszeit.',
    learner:
      'Ein Learner bekommt das Log, beginnt aber keine Wahl und zählt für keine Mehrheit, bis er ein Stimmrecht erhält.',
    'withheld-votes':
      'Mit `withhold_votes` stimmt ein Server, der gerade von seinem Leader gehört hat oder neu gestartet ist, nicht ab und übernimmt auch nicht die Amtszeit des Kandidaten.',
    'log-repair':
      'Nach einer Ablehnung geht ein Leader bis dorthin zurück, wo beide Logs übereinstimmen, und schickt alles ab dieser Stelle.',
  },
  multi_paxos: {
    election:
      'Ein Prozess wird erst Leader, wenn eine Mehrheit der Acceptors ihm für seinen Ballot ihre Zusage gegeben hat.',
    timeout: 'Ein Prozess, der nicht Leader ist, versucht einen höheren Ballot, wenn sein Timer abläuft.',
    'later-epoch':
      'Acceptors, die für einen höheren Ballot ihre Zusage gegeben haben, lehnen die Vorschläge des früheren Leaders ab.',
    commit: 'Ein Befehl ist erst gewählt, wenn eine Mehrheit der Acceptors ihn angenommen hat.',
    replication: 'Ein Prozess erfährt die gewählten Befehle von einem Leader.',
    'needs-leader': 'Nur ein Leader schlägt Befehle vor, also versucht es ein Client so lange, bis er einen findet.',
  },
  viewstamped: {
    election: 'Eine neue View beginnt erst, wenn ihr Primary die Logs einer Mehrheit hat.',
    timeout: 'Ein Backup, das nicht rechtzeitig vom Primary hört, beginnt die nächste View.',
    'later-epoch':
      'Ein Backup, das keinen Primary hört, beginnt immer spätere Views, und selbst ein intakter Primary verlässt seine View, sobald er von einer späteren erfährt.',
    commit: 'Der Primary bestätigt einen Eintrag erst, wenn eine Mehrheit ihn hat.',
    replication: 'Ein Backup erfährt vom Primary, welche Einträge es gibt und welche bestätigt sind.',
    'needs-leader': 'Anfragen laufen über den Primary, also versucht es ein Client so lange, bis er einen findet.',
  },
  two_phase_commit: {
    election: 'Nur der Koordinator entscheidet, und kein anderer Server springt für ihn ein.',
    'needs-leader': 'Nur der Koordinator entscheidet, und kein anderer Server springt für ihn ein.',
    commit:
      'Der Koordinator bestätigt eine Anfrage erst, wenn jeder Server dafür gestimmt und seine Stimme auf die Platte geschrieben hat.',
    replication: 'Ein Server erfährt nur vom Koordinator, wie eine Anfrage ausgegangen ist.',
  },
  eventual: {
    election: 'Dieses Protokoll braucht keinen Leader, denn jeder Server antwortet aus seiner eigenen Kopie.',
    'own-copies':
      'Jeder Server antwortet aus seiner eigenen Kopie, und beim Abgleich gewinnt der Schreibzugriff mit dem höchsten Zeitstempel.',
  },
};

/** The messages that have no name in a protocol. @type {Record<string, string>} */
const MESSAGES = { request: 'Die Anfrage', answer: 'Die Antwort', message: 'Die Nachricht' };

/** @type {import('../phrases.js').Kinds} */
export const claims = {
  ...accountClaims,
  ...experimentClaims,
  ...protocolClaims,

  mechanism: ({ name, protocol }) => MECHANISMS[`${protocol}`]?.[`${name}`] ?? MECHANISMS.any[`${name}`],

  // Nodes and links.
  down: (values) => `${are(values)} abgestürzt.`,
  paused: (values) => `${are(values)} angehalten.`,
  'cut-off': (values) => `${are(values)} von {node} abgeschnitten.`,
  'cannot-hear': '{node} kann an {nodes} senden, hört aber nichts von dort, denn die Gegenrichtung ist getrennt.',
  'cannot-send': '{node} kann von {nodes} empfangen, aber nichts dorthin senden, denn diese Richtung ist getrennt.',
  'link-lossy': (values) => `Die Verbindung von {from} nach {to} verliert ${share(values)}.`,
  'links-lossy': (values) =>
    `${links(values)} von {node} nach {nodes} ${count(values.nodes) > 1 ? 'verlieren' : 'verliert'} ${share(values)}.`,
  'network-lossy': (values) => `Alle Verbindungen zwischen den Servern verlieren ${share(values)}.`,
  'link-slow': 'Eine Nachricht von {from} an {to} braucht {latency}.',
  'disk-slow': 'Ein Schreibvorgang auf der Platte von {node} dauert {write}.',
  'link-cut': 'Die Verbindung von {from} nach {to} ist getrennt.',
  writing: ({ nodes }) => `{nodes} ${count(nodes) > 1 ? 'schreiben' : 'schreibt'} noch auf die Platte.`,
  role: ({ role, epoch, protocol, awaits_view: awaitsView }) => {
    if (awaitsView) return '{node} wartet auf den Beginn von View {epoch}.';
    if (protocol === 'multi_paxos') return `{node} ${PAXOS_ACTIVITIES[`${role}`]}${epoch ? ' in Ballot {epoch}' : ''}.`;
    if (ROLES[`${role}`] && /^\d+$/.test(`${epoch}`)) return `{node} ist in Amtszeit {epoch} ${ROLES[`${role}`]}.`;
    return OTHER_ROLES[`${protocol} ${role}`];
  },
  follows: '{node} hält {leader} für den Leader.',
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
  'later-epoch': '{node} ist schon weiter als der Leader {leader} und folgt ihm deshalb nicht.',
  voted: ({ node, candidate, logs }) =>
    node === candidate
      ? '{node} stimmt für sich selbst.'
      : `{node} stimmt für {candidate}${VOTE_REASONS[`${logs}`] ?? ''}.`,
  'committed-along':
    '{leader} hat genug Kopien von Eintrag {last}, um ihn zu bestätigen, und damit sind auch alle früheren bestätigt.',
  tally: (values) => `Stimmrecht haben {voters}.${groups(values, { granted: 'Bisher dafür', refused: REFUSED })}`,
  campaigning: (values) =>
    `{node} ${values.pre ? 'fragt gerade, ob er Amtszeit {term} gewinnen würde' : 'bittet gerade in Amtszeit {term} um Stimmen'}.${groups(
      values,
      { granted: 'Dafür', refused: REFUSED, silent: 'Noch ohne Antwort' },
    )}`,
  'can-lead': ({ nodes }) => {
    if (count(nodes) === 0) return 'So wie es steht, kann kein Server Leader werden.';
    return `Mit diesen Logs ${count(nodes) > 1 ? 'können' : 'kann nur'} {nodes} Leader werden.`;
  },
  'could-lead': ({ nodes }) =>
    `Wenn alle Server liefen und verbunden wären, ${count(nodes) > 1 ? 'könnten' : 'könnte'} {nodes} Leader werden.`,
  'possible-votes': ({ nodes, votes, wins }) => {
    const can = count(nodes) > 1 ? 'können jeweils' : 'kann';
    const ballots = `${wins ? '' : 'nur '}die ${count(votes) > 1 ? 'Stimmen' : 'Stimme'}`;
    return `{nodes} ${can} ${ballots} von {votes} bekommen, also ${wins ? 'eine' : 'keine'} Mehrheit.`;
  },
  'up-to-date-rule':
    'Ein Server stimmt nur für ein Log, das mindestens so aktuell ist wie seines: Zuerst zählt die letzte Amtszeit, dann die Länge.',
  'would-win': ({ lossy, slow }) => {
    const withoutLoss = lossy ? 'keine Nachricht verloren ginge und ' : '';
    return `{node} würde eine Wahl${slow ? '' : ' jetzt'} gewinnen, wenn ${withoutLoss}kein Timer vorher abliefe.`;
  },
  'would-lose': '{node} würde eine Wahl jetzt nicht gewinnen.',
  'term-skipped':
    'Dabei kandidiert {node} für Amtszeit {term}, denn die Logs zeigen, dass Amtszeit {used} schon einen Leader hatte.',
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
  'entries-under-way':
    'Es sind noch Einträge unterwegs, und diese Antwort probiert nur eine Reihenfolge der Nachrichten.',
  'votes-unheard': ({ nodes }) =>
    `{nodes} ${count(nodes) > 1 ? 'haben' : 'hat'} in Amtszeit {term} für {node} gestimmt, und jede Stimme startet den Wahl-Timer des Wählers neu.`,
  'rival-candidates': '{nodes} konkurrieren um die Stimmen der Amtszeit {term}, und jeder Server hat darin nur eine.',
  'elections-counted': 'Bis {until} begonnene Wahlen: {started}. Davon gewonnen: {won}.',
  'no-elections': ({ since }) =>
    since === undefined ? 'Kein Server hat eine Wahl gemeldet.' : 'Seit {since} hat keine Wahl begonnen oder geendet.',
  preparing: ({ have }) => `{node} bittet um Zusagen für Ballot {ballot}. Er braucht {needed} und hat ${count(have)}.`,
  'no-candidate': 'Gerade bittet kein Server um Stimmen. Jeder wartet auf einen Leader, bis sein Timer abläuft.',
  'no-voter-runs': 'Kein laufender Server hat Stimmrecht, also bittet keiner um Stimmen.',
  'voters-down': ({ voters, running }) =>
    count(voters) === 1
      ? 'Ein Leader braucht die Stimme von {voters}, aber dieser Server läuft nicht.'
      : `Ein Leader braucht eine Mehrheit, also {needed} Stimmen von {voters}, aber von diesen ${only(running, 'running', 'läuft', 'laufen')}.`,
  'learners-running': ({ nodes }) =>
    `{nodes} ${count(nodes) > 1 ? 'sind Learner und stimmen' : 'ist Learner und stimmt'} nicht mit ab.`,
  'no-majority-reachable': ({ node, reached }) => {
    const isAlone = /** @type {string[]} */ (reached).every((other) => other === node);
    const reach = isAlone
      ? 'etwa erreicht keinen anderen, der abstimmt'
      : 'kommt ihr am nächsten und erreicht nur {reached}';
    return `Ein Leader braucht eine Mehrheit von {voters}, aber kein Server erreicht eine: {node} ${reach}.`;
  },
  'log-too-old': ({ newer }) =>
    `{node} erreicht eine Mehrheit, aber {newer} ${count(newer) > 1 ? 'haben ein aktuelleres Log und stimmen' : 'hat ein aktuelleres Log und stimmt'} nicht für ihn.`,
  'removed-but-campaigning': ({ nodes }) =>
    `Nach dem aktuellsten Log ${count(nodes) > 1 ? 'haben {nodes} kein Stimmrecht, versuchen' : 'hat {nodes} kein Stimmrecht, versucht'} aber noch, gewählt zu werden.`,
  'election-duration': 'Bei {node} dauert eine Wahl {total}.',
  'timeout-too-short':
    'Das ist länger als der Wahl-Timeout ({timeout}), also beginnt ein Kandidat die nächste Wahl, bevor die Stimmen ankommen.',
  'timeout-tight': 'Das liegt nicht sicher unter dem Wahl-Timeout ({timeout}).',
  'votes-too-late': 'Der Timer von {node} liefe ab, bevor die Stimmen ankommen.',
  'clocks-drift': 'Die Uhrendrift verändert die Timeouts von {nodes}.',
  'heartbeat-too-rare':
    'Ein Leader schickt nur alle {heartbeat} einen Heartbeat, zu selten für einen Wahl-Timeout von {timeout}.',
  'timeouts-too-similar':
    'Die Wahl-Timeouts ({timeout}) liegen weniger weit auseinander, als eine Bitte um eine Stimme unterwegs ist.',

  // Entries.
  committed: ({ replacement }) =>
    replacement ? 'An seiner Stelle ist ein anderer Eintrag {slot} bestätigt.' : 'Eintrag {slot} ist bestätigt.',
  'not-committed': ({ safe, given }) => {
    const state = given && safe !== false ? 'nicht als bestätigt bekannt' : 'nicht bestätigt';
    const verdict = safe ? ', aber sicher' : ' und nicht sicher';
    return `Eintrag {slot} von {node}, \`{command}\`, ist ${state}${safe === undefined ? '' : verdict}.`;
  },
  safe: ({ nodes, everywhere }) => {
    const condition = 'solange die Platten ihre Daten behalten';
    if (everywhere) return `Jeder Server hat ihn, also auch jeder künftige Leader, ${condition}.`;
    const guards =
      count(nodes) > 1 ? 'einer von {nodes}, deren Logs aktueller sind' : '{nodes}, dessen Log aktueller ist';
    return `Ohne ihn gewinnt kein Server eine neue Wahl, ${condition}: Zu jeder Mehrheit gehört ${guards} als jedes Log ohne ihn.`;
  },
  superseded:
    'Eintrag {slot} von {node}, `{command}`, ist nicht bestätigt: An seiner Stelle ist ein anderer bestätigt.',
  'differs-from-committed':
    'Bis Eintrag {slot}, `{command}`, weicht das Log von {node} von etwas ab, das bestätigt wurde.',
  'never-committed': 'Der Eintrag von {node} wird also nie bestätigt.',
  'kept-while-down': '{node} hat diesen Eintrag noch auf der Platte und behält ihn, solange er nicht läuft.',
  'never-overwritten': 'Eintrag {slot} wird nie überschrieben, solange die Platten ihre Daten behalten.',
  'can-be-overwritten': (values) => {
    const { votes, crashes, restarts, interim } = values;
    let condition = '';
    if (count(crashes) > 0) condition = ', wenn ein Absturz von {crashes} dem Schreiben zuvorkommt';
    else if (interim) condition = ', wenn zuerst {interim} Leader wird und nur einen Teil seines Logs sendet';
    // Only a node that does not lead yet and needs no votes has this value.
    if (restarts !== undefined)
      return `Er kann noch verworfen werden${condition}: {node} kann ${afterRestart(values)}ohne ihn weitermachen.`;
    const winner = `kann ${afterRestart(values)}ohne ihn mit ${count(votes) > 1 ? 'den Stimmen' : 'der Stimme'} von {votes} gewinnen${onceVotersRestart(values)}`;
    return `Er kann noch überschrieben werden${condition}: {node} ${count(votes) > 0 ? winner : 'ist Leader und hat ihn nicht'}.`;
  },
  'winners-log': winnersLog,
  'electable-holders': ({ nodes, winners, tried }) => {
    const [one, several] = tried ? ['würde', 'würden'] : ['kann', 'können'];
    if (count(winners) === 0) return `Zurzeit ${one} kein Server eine Wahl gewinnen, ob mit oder ohne diesen Eintrag.`;
    if (count(nodes) === 0)
      return `Kein Server, der jetzt eine Wahl gewinnen ${one}, hat Eintrag {slot} von {holder}. Das allein beweist nicht, dass er verloren ist, denn wer gewinnen kann, kann sich ändern.`;
    const hasAndCan = count(nodes) > 1 ? `haben ihn und ${several}` : `hat ihn und ${one}`;
    return `Der Eintrag kann auch erhalten bleiben: {nodes} ${hasAndCan} jetzt eine Wahl gewinnen.`;
  },
  'can-be-committed': ({ votes, ...values }) =>
    `{node} kann ihn ${afterRestart(values)}noch bestätigen${count(votes) > 0 ? ', wenn {votes} ihn zum Leader ' + (count(votes) > 1 ? 'wählen' : 'wählt') : ''}${onceVotersRestart(values)}.`,
  'other-entry': ({ nodes, term }) =>
    `{nodes} ${count(nodes) > 1 ? 'haben' : 'hat'} einen anderen Eintrag {slot}: \`{command}\`${term ? ' aus Amtszeit {term}' : ''}.`,
  progress: 'Für {node} speichert {leader} nextIndex {next} und matchIndex {matched}.',
  'nothing-proposed': '{node} ist Leader mit Ballot {ballot} und hat für Slot {slot} nichts vorgeschlagen.',
  'slot-taken':
    '{node} hat `{command}` für Slot {slot} vorgeschlagen, aber erfahren, dass eine andere Anfrage gewählt wurde.',
  'chosen-unlearned':
    '`{command}` ist für Slot {slot} gewählt, denn eine Mehrheit hat es mit Ballot {ballot} angenommen: {nodes}. Aber kein laufender Prozess hat das erfahren.',
  'not-refilled': '{leader} glaubt noch, dass {node} das Log bis Eintrag {matched} hat, denn matchIndex wächst nur.',
  'slot-missing':
    '{node} kennt den Befehl für Slot {slot}, aber nicht den für Slot {missing}, der vorher ausgeführt wird.',
  'no-overwrite-found': 'Die Suche fand keinen Ablauf, der ihn überschreibt, probiert aber nicht jeden aus.',
  'commit-unknown': 'Kein laufender Server weiß, dass er bestätigt ist.',
  'commit-index': ({ knows }) =>
    `Der commitIndex von {node} ist {index}, also weiß er${knows ? '' : ' nicht'}, dass Eintrag {slot} bestätigt ist.`,
  replaced: ({ first }) =>
    `Aber er wurde ersetzt: ${first ? 'Zuerst wurde `{first}` bestätigt, und ' : ''}{node} hat einen anderen Eintrag {slot}, \`{command}\`.`,
  lost: 'Aber er ist verloren: Kein Server hat ihn mehr.',
  'no-entry': 'Kein Server hat Eintrag {slot}.',
  'lacks-entry': '{node} hat Eintrag {slot} nicht.',
  'only-leaders-commit': 'Nur ein Leader bestätigt Einträge, und kein Server ist Leader.',
  'leader-lacks-entry': '{node}, der Leader der Amtszeit {term}, hat keinen Eintrag {slot}.',
  'leader-has-other-entry':
    '{node}, der Leader der Amtszeit {term}, hat einen anderen Eintrag {slot}, aus Amtszeit {entry_term}.',
  'copies-missing': missingCopies,
  'entry-of-earlier-term': ({ majority }) =>
    `${majority ? 'Eine Mehrheit hat Eintrag {slot}, aber er ist' : 'Außerdem ist Eintrag {slot}'} aus Amtszeit {entry_term}, und ein Leader zählt nur Kopien aus seiner eigenen. {node} bestätigt ihn also nur zusammen mit einem Eintrag aus Amtszeit {term}.`,
  'commit-loop-stuck':
    'Wegen eines eingebauten Fehlers bestätigt {node} nichts: Seine Commit-Schleife bricht bei Eintrag {slot} aus der früheren Amtszeit {entry_term} ab.',
  'leader-not-flushed': '{node} hat Eintrag {slot} noch nicht auf seiner Platte und zählt sich deshalb nicht mit.',
  'accepts-missing': ({ have }) =>
    `Der Leader mit Ballot {ballot} schlägt \`{command}\` für Slot {slot} vor. Das müssen {needed} Acceptors annehmen, eine Mehrheit. Er weiß es bisher von ${['keinem', 'einem'][count(have)] ?? count(have)}.`,

  // Requests.
  'no-request': '{client} hat noch keine Anfrage geschickt.',
  answered: 'Anfrage {seq} von {client} ist beantwortet.',
  waiting: ({ since, attempts }) => {
    const sent = attempts === 2 ? 'zweimal' : '{attempts}-mal';
    const again = Number(attempts) > 1 ? ` und hat die Anfrage ${sent} geschickt` : '';
    return `{client} wartet seit ${rounded(since)} auf die Antwort auf \`{command}\`${again}.`;
  },
  'in-log': '{node} hat die Anfrage als Eintrag {slot}.',
  applied: 'Die Anfrage ist Eintrag {slot}, den {node} bei {at} ausgeführt hat.',
  queued: ({ last }) => `{node} hat die Anfrage${last === undefined ? '' : ' hinter Eintrag {last}'} eingereiht.`,
  dropped: '{node} hat die Anfrage bekommen und verworfen.',
  unanswered: ({ logged }) =>
    `{node} hat die Anfrage bei {at} bekommen und nicht geantwortet${logged ? '' : ', und kein laufender Server hat sie im Log'}.`,
  'refusal-ignored':
    '{client} hat die Ablehnung von {node} ignoriert, denn er hat {asked} gefragt und wartet auf diesen Server.',
  'back-pressure':
    '{node} hat hinter seinem commitIndex Einträge mit {bytes} Bytes und lehnt Anfragen ab, mit denen es mehr als {limit} würden (`uncommitted_bytes`).',
  'applied-twice':
    '`{command}` von {client} wurde zweimal ausgeführt: erst als Eintrag {slot}, mit dem Ergebnis {outcome}, und noch einmal als Eintrag {again}.',
  'outcome-forgotten':
    'Die Anfrage war als Eintrag {slot} ausgeführt worden, mit dem Ergebnis {outcome}. Dieses Ergebnis wurde verworfen, als die Sitzung ablief, und die Wiederholung wurde nicht ausgeführt.',
  'outcome-unknown':
    'Das heißt nur, dass der Server nicht mehr wartet, und nicht, dass der Befehl ohne Wirkung bleibt.',
  'read-from-store':
    '{node} hat bei {at} aus seinem eigenen Speicher geantwortet, der alles bis Eintrag {slot} enthielt.',
  'last-change': ({ own }) =>
    `Davor wurde \`{key}\` zuletzt von ${own ? 'genau dieser Anfrage geändert, ' : 'diesem Befehl geändert: '}\`{command}\`, Eintrag {slot}.`,
  'no-change': 'Kein früherer Befehl hat `{key}` geändert.',
  'lease-unused':
    'Eine Lease braucht `withhold_votes = true`. Sonst beantwortet ein Leader eine Leseanfrage erst, wenn eine Mehrheit anerkannt hat, dass er noch Leader ist.',
  'no-sessions': 'Mit `sessions = false` erkennt ein Server eine Anfrage nicht wieder, die er schon ausgeführt hat.',
  'read-by-lease':
    '{node} hat aufgrund seiner Lease geantwortet, ohne die anderen Server zu fragen, ob er noch Leader ist.',
  'answer-broke-guarantee': (values) =>
    `Die Antwort an {client} hat die Garantie {invariant} verletzt${violationDetail(values)}.`,
  'in-flight': '{message} von {from} an {to} ist unterwegs und soll bei {due} ankommen.',
  'message-held': '{to} hat {message} von {from} noch nicht gelesen.',
  'message-slow': ({ message, took }) =>
    `${MESSAGES[`${message}`] ?? '{message}'} von {from} an {to} war ${rounded(took)} unterwegs.`,
  'message-lost': ({ message, at }) => {
    const what = MESSAGES[`${message}`];
    return `${what ?? '{message}'} von {from} an {to} ging bei ${rounded(at)} verloren.`;
  },
  abandoned: '{node} hatte bis {at} nicht geantwortet, und auch seitdem nicht.',
  'answer-ignored': '{client} hat eine Antwort von {node} ignoriert, denn sie galt nicht seinem letzten Versuch.',
  throttled: '{node} hat den letzten Versuch abgewiesen, denn er war überlastet.',
  'turned-away': 'Der Server, den {client} zuletzt gefragt hat, war nicht Leader.',
  retry: ({ due }) => `Wenn vorher keine Antwort kommt, versucht {client} es bei ${rounded(due)} wieder.`,
  'held-for-transfer': '{node} hält die Anfrage zurück, denn er übergibt gerade die Führung an {target}.',
  'read-behind': '{node} antwortet, sobald er Eintrag {index} ausgeführt hat, den Leseindex. Er ist bei {applied}.',
  'read-index-missing': '{node} hat einen Leader nach dem Leseindex gefragt und noch keinen bekommen.',
  'read-needs-commit':
    '{node} beantwortet die Leseanfrage erst, wenn er einen Eintrag aus Amtszeit {term} bestätigt hat.',
  'read-unconfirmed': ({ have }) =>
    `Bevor {node} antwortet, müssen {needed} von {voters} anerkennen, dass er noch Leader ist. Bisher ${only(have, 'have', 'hat das', 'haben das')} getan.`,

  // The ideas that Raft lacks.
  adopted: ({ nodes }) =>
    `In Phase 1 erfuhr {leader}, dass {nodes} \`{command}\` für Slot {slot} angenommen ${count(nodes) > 1 ? 'hatten' : 'hatte'}. Das konnte schon gewählt sein, also schlug er denselben Befehl vor.`,
  'nothing-to-adopt': ({ nodes }) =>
    `In Phase 1 erfuhr {leader}, dass {nodes} für Slot {slot} nichts angenommen ${count(nodes) > 1 ? 'hatten' : 'hatte'}. Also war noch kein Befehl gewählt, und er durfte \`{command}\` vorschlagen.`,
  dueling: '{nodes} duellieren sich: Seit {since} musste {count}-mal einer von ihnen einem höheren Ballot weichen.',
  turn: 'Die Server sind reihum Primary, und View {view} fällt an {node}.',
  blocked: ({ nodes }) =>
    count(nodes) > 1
      ? '{nodes} haben für `{command}` gestimmt und sind blockiert: Ohne die Entscheidung des Koordinators dürfen sie weder bestätigen noch abbrechen.'
      : '{nodes} hat für `{command}` gestimmt und ist blockiert: Ohne die Entscheidung des Koordinators darf er weder bestätigen noch abbrechen.',
  aborted: ({ restarted }) =>
    `Bei {at} brach der Koordinator \`{command}\` ab, denn ${restarted ? 'er war vor der Entscheidung abgestürzt' : 'eine Stimme fehlte noch'}.`,
  'write-wins': ({ counter, rival_counter: rival }) =>
    `\`{command}\`, an {node} geschickt, gewinnt gegen \`{rival}\`: ${counter === rival ? 'Der Zähler ist gleich und die Servernummer höher' : 'Der Zähler ist höher, {counter} gegen {rival_counter}'}.`,

  // Guarantees and their assumptions.
  violation: (values) => `Die Garantie {invariant} ist seit {at} verletzt${violationDetail(values)}.`,
  guarantee: ({ invariant }) => GUARANTEES[`${invariant}`],
  'data-lost': ({ wiped }) =>
    `Bei {at} wurde die Platte von {node} ${wiped ? 'gelöscht: Alle seine' : 'aus einer Sicherung wiederhergestellt: Neuere'} Daten sind verloren.`,
  'cluster-forced': 'Bei {at} wurde {node} gezwungen, ohne Wahl einen neuen Cluster zu beginnen.',
  'unsafe-option': 'In diesem Lauf galt die Einstellung `{option} = {value}`.',
  'impossible-start': 'Dieser Lauf beginnt in einem Zustand, den das Protokoll nicht erreicht.',
  unexamined: 'Ereignisse vor {before} werden nicht untersucht; um sie zu sehen, frag nach einem früheren Zeitpunkt.',
  'not-checked': 'Die Garantie {invariant} wird in diesem Lauf nicht vollständig geprüft.',
  'no-guarantee': 'Die Garantien des Protokolls gelten für diesen Lauf nicht.',
};
