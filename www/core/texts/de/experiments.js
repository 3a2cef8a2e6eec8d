// What "Why?" says about its experiments, in German. The results, which `{why}` stands for, are in kinds.js.

/** @import { Kinds, Values } from '../phrases.js' */

/** A sentence lists at most so many faults, or steps of a repair. */
const MAX_LISTED = 3;

/** @type {Record<string, string>} */
const LEAD_INS = {
  main: 'Die Ursache ist',
  first: 'Eine Ursache ist',
  further: 'Eine weitere ist',
  third: 'Eine dritte ist',
};

/** @type {Record<string, string>} */
const DOUBTFUL_LEAD_INS = {
  main: 'Eine mögliche Ursache ist',
  first: 'Eine mögliche Ursache ist',
  further: 'Eine weitere ist vielleicht',
  third: 'Eine dritte ist vielleicht',
};

/** @type {Record<string, string>} */
const LINK_RULES = {
  latency: 'die Latenz von {value}',
  loss: 'der Verlust von {value} der Nachrichten',
  duplication: 'das Verdoppeln von {value} der Nachrichten',
  reordering: 'das Umordnen von {value} der Nachrichten',
};

/** @type {Record<string, string>} */
const ACTIONS = {
  wipe: 'das Löschen der Platte von {node}',
  restore: 'das Zurückspielen einer Sicherung auf {node}',
  drop: 'der Verlust einer Nachricht von {from} an {to}',
  duplicate: 'das Verdoppeln einer Nachricht von {from} an {to}',
  delay: 'das Verzögern einer Nachricht von {from} an {to}',
};

/** @param {Values} values */
function describeLinks({ links }) {
  if (links === 'all') return 'auf allen Verbindungen';
  const [from, arrow, to] = String(links).split(/(->|--)/);
  return arrow === '->' ? `von ${from} nach ${to}` : `zwischen ${from} und ${to}`;
}

/** The events that begin a state, which is told with "ab". */
const STATE_EVENTS = ['links-cut', 'link-rule-set', 'disk-latency-set'];

/** @type {Kinds} */
const FAULT_NAMES = {
  down: 'der Absturz von {nodes}',
  crashes: 'der Absturz von {node}',
  paused: 'das Anhalten von {nodes}',
  isolated: 'das Abschneiden von {node}',
  partitioned: 'die Teilung des Netzes',
  'links-cut': (values) =>
    values.links === 'all' ? 'der Ausfall aller Verbindungen' : `die getrennte Verbindung ${describeLinks(values)}`,
  'link-rule-set': (values) => `${LINK_RULES[`${values.rule}`]} ${describeLinks(values)}`,
  'disk-latency-set': ({ nodes }) =>
    `die langsame Platte ${nodes === 'all' ? 'jedes Servers' : 'von {nodes}'} ({value} je Schreibvorgang)`,
  'drift-set': 'die Abweichung der Uhr von {node} ({drift})',
  'drift-beyond-bound': 'die Abweichung der Uhr von {node} ({drift}, mehr als `drift_bound` mit {bound} erlaubt)',
  'bug-injected': 'der eingebaute Fehler `{bug}`',
  setting: ({ node }) => `die Einstellung \`{option} = {value}\`${node ? ' von {node}' : ''}`,
  'timeout-forced': 'der erzwungene Timeout von {node}',
  'read-chosen': 'das Lesen von {client} mit `by {read}`',
  'step-taken': ({ action }) => ACTIONS[`${action}`] ?? 'der Befehl `{step}`',
};

/**
 * @param {string} name
 * @param {Values} fault
 */
function withCircumstances(name, { at, event, option, bug, drift, repaired, partial }) {
  if (partial) return `${name} (teilweise behoben)`;
  if (repaired || at === undefined || at === '0ms') return name;
  const isState = STATE_EVENTS.includes(`${event}`) || [option, bug, drift].some((value) => value !== undefined);
  return `${name} ${isState ? 'ab' : 'bei'} ${at}`;
}

/**
 * The faults that an experiment undoes, as noun phrases in the nominative. A fault that quotes an event is found by the
 * kind of that event.
 *
 * @type {Kinds}
 */
export const faults = Object.fromEntries(
  Object.entries(FAULT_NAMES).map(([kind, name]) => [
    kind,
    (values) => withCircumstances(typeof name === 'string' ? name : `${name(values)}`, values),
  ]),
);

/**
 * `Die Ursache ist der Absturz von n1 bei 1s`.
 *
 * @param {Values} values
 */
function nameCause(values) {
  const names = /** @type {string[]} */ (values.faults);
  const leadIn = (values.doubtful ? DOUBTFUL_LEAD_INS : LEAD_INS)[`${values.place}`];
  if (names.length > MAX_LISTED) return `${leadIn} eine Reihe von ${names.length} Störungen, zuerst ${names[0]}`;
  return `${leadIn} ${names.join(' und dazu ')}`;
}

/** @param {Values} values */
const quoteSteps = ({ steps }) => `\`${String(steps).replaceAll(', ', '`, `')}\``;

/** @param {Values} values */
function undoneCause(values) {
  const cause = nameCause(values);
  const isShort = String(values.steps).split(', ').length <= MAX_LISTED;
  const isFirst = values.place === 'main' || values.place === 'first';
  if (!isFirst) return isShort ? `${cause}; ${quoteSteps(values)} behebt das.` : `${cause}.`;
  return `${cause}: Nach ${isShort ? quoteSteps(values) : 'der Reparatur'} {why}.`;
}

/** @param {Values} values */
function replayedCause(values) {
  const cause = nameCause(values);
  if (values.place !== 'main') return `${cause}.`;
  const replay = values.undone
    ? 'In einer Wiederholung, die ab {undone} ohne das auskommt,'
    : 'In einer Wiederholung ohne das';
  const doubt = values.doubtful
    ? ', aber das kann Zufall sein, denn es hilft nur in {agreed} von {schedules} Abläufen'
    : '';
  return `${cause}: ${replay} {why}${doubt}.`;
}

/** @param {Values} values */
function helpfulOption({ place, replayed }) {
  if (place === 'further')
    return `${replayed ? 'In einer Wiederholung hilft' : 'Es hilft'} auch \`set {option} {value}\`.`;
  return `Eine Option hilft: ${replayed ? 'In einer Wiederholung mit' : 'Nach'} \`set {option} {value}\` {why}.`;
}

/** @param {Values} values */
function agreement(values) {
  const change = values.omitted ? `Auf ${quoteSteps(values)} zu verzichten` : `${quoteSteps(values)} auszuführen`;
  const rest = Number(values.schedules) - Number(values.failing);
  const anyway = rest === 0 ? '' : ` (${rest} ${rest === 1 ? 'endet' : 'enden'} auch so gut)`;
  return `${change} hilft in {agreed} von {schedules} Abläufen${anyway}${values.why ? '; in einem davon {why}' : ''}.`;
}

/** @param {Values} values */
function noCause({ tried, since }) {
  if (since) return 'Seit {since} wurde keine Ursache gefunden, und weiter reichen die Wiederholungen nicht zurück.';
  if (tried === 0) {
    return 'Es wurde keine Ursache gefunden: Es gibt keine Störung und keine ungewöhnliche Einstellung, die sich zurücknehmen ließe.';
  }
  if (tried === 1) {
    return 'Das Zurücknehmen der einzigen Störung oder ungewöhnlichen Einstellung hat keine Ursache gezeigt.';
  }
  return 'Unter {tried} Störungen und ungewöhnlichen Einstellungen wurde keine Ursache gefunden.';
}

/** @type {Kinds} */
export const experimentClaims = {
  'cause-undone': undoneCause,
  'cause-replayed': replayedCause,
  'option-helps': helpfulOption,
  'add-helps': 'Es hilft, ihn aufzunehmen: Nach `tell {leader} add {node}` {why}.',
  repair:
    'Eine Reparatur hilft: Nach `tell {leader} remove {node}` und, eine Sekunde später, `tell {leader} add {node}` {why}.',
  'write-lost': ({ exists }) =>
    `Wer den Schlüssel jetzt läse, sähe diese Änderung aber nicht und fände ${exists ? 'den Wert {outcome}' : 'keinen Wert'}.`,
  passes: ({ agreed }) =>
    `In einer Kopie, die unverändert weiterläuft, {why} ({agreed} von {schedules} Abläufen ${agreed === 1 ? 'endet' : 'enden'} gut).`,
  persists: ({ failing, schedules }) =>
    `In einer Kopie, die unverändert weiterläuft, {why}${failing === schedules ? '' : ' ({failing} von {schedules} Abläufen)'}.`,
  'schedules-agree': agreement,
  'no-cause': noCause,
  'budget-spent': 'Nicht alle Experimente haben in das Budget von {steps} Schritten gepasst.',
};
