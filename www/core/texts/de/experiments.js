// What "Why?" says about its experiments, in German. The results, which `{why}` stands for, are in kinds.js.

import { capitalize } from '../../model/format.js';
import { describeLinks, listed } from './lists.js';
import { rounded } from './times.js';

/** @import { Kinds, Values } from '../phrases.js' */

/** A sentence lists at most so many steps of a repair. */
const MAX_LISTED = 3;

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
  duplicate: 'das Verdoppeln einer Nachricht von {from} an {to}',
  delay: 'das Verzögern einer Nachricht von {from} an {to}',
};

/** The messages that have no name in a protocol. @type {Record<string, [one: string, several: string]>} */
const MESSAGES = {
  request: ['Anfrage', 'Anfragen'],
  answer: ['Antwort', 'Antworten'],
  message: ['Nachricht', 'Nachrichten'],
};

/** @param {Values} values */
function describeDrops({ message = 'message', count }) {
  const [one, several] = MESSAGES[`${message}`] ?? [`${message}-Nachricht`, `${message}-Nachrichten`];
  return `die ${count === 1 ? `verlorene ${one}` : `verlorenen ${several}`} von {from} an {victims}`;
}

/** @param {Values} values */
const describeCrashes = ({ count }) => `${count === 1 ? 'der Absturz' : 'die Abstürze'} von {victims}`;

/** The events that begin a state, which is told with "ab". */
const STATE_EVENTS = ['link-rule-set', 'disk-latency-set'];

/** @type {Kinds} */
const FAULT_NAMES = {
  down: describeCrashes,
  crashes: describeCrashes,
  paused: ({ count }) => `${count === 1 ? 'die Pause' : 'die Pausen'} von {victims}`,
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
  'timeout-forced': ({ count }) =>
    `${count === 1 ? 'der erzwungene Timeout' : 'die erzwungenen Timeouts'} von {victims}`,
  'read-chosen': 'das Lesen von {client} mit `by {read}`',
  'step-taken': (values) =>
    values.action === 'drop' ? describeDrops(values) : (ACTIONS[`${values.action}`] ?? 'der Befehl `{step}`'),
};

/**
 * @param {string} name
 * @param {Values} fault
 */
function withCircumstances(name, { at = '0ms', until = at, event, option, bug, drift, partial }) {
  const what = partial ? `${name} (teilweise behoben)` : name;
  if (rounded(at) !== rounded(until)) return `${what} zwischen ${rounded(at)} und ${rounded(until)}`;
  if (at === '0ms') return what;
  const isState = STATE_EVENTS.includes(`${event}`) || [option, bug, drift].some((value) => value !== undefined);
  return `${what} ${isState ? 'ab' : 'bei'} ${rounded(at)}`;
}

/**
 * The faults that an answer names, as noun phrases in the nominative. A fault that quotes an event is found by the kind
 * of that event. See `joinAlike` in phrases.js for the values `count`, `victims` and `until`.
 *
 * @type {Kinds}
 */
export const faults = Object.fromEntries(
  Object.entries(FAULT_NAMES).map(([kind, name]) => [
    kind,
    (values) => withCircumstances(typeof name === 'string' ? name : `${name(values)}`, values),
  ]),
);

/** @param {Values} values */
function nameOrigins({ origins, originCount, startsWithSustaining, doubtful }) {
  if (originCount === 0) return '';
  const isOne = originCount === 1;
  if (startsWithSustaining) return `Am Anfang ${isOne ? 'stand' : 'standen'} ${listed(origins)}.`;
  if (doubtful) return `${isOne ? 'Eine mögliche Ursache ist' : 'Mögliche Ursachen sind'} ${listed(origins)}.`;
  return `${isOne ? 'Die Ursache ist' : 'Die Ursachen sind'} ${listed(origins)}.`;
}

/** @param {Values} values */
function nameSustaining({ sustaining, sustainingCount, lasts, recurs, doubtful }) {
  if (sustainingCount === 0) return '';
  const isOne = sustainingCount === 1;
  const subject = capitalize(listed(sustaining));
  if (lasts && !doubtful) return `${subject} ${isOne ? 'hält' : 'halten'} diesen Zustand aufrecht.`;
  if (recurs && !doubtful) return `${subject} ${isOne ? 'führte' : 'führten'} erneut dazu.`;
  return `${subject} ${isOne ? 'hat' : 'haben'} diesen Zustand ${doubtful ? 'vielleicht ' : ''}verlängert.`;
}

/** @param {Values} values */
function nameCommitDelay({ origins, originCount, sustaining, sustainingCount, doubtful }) {
  const subject = capitalize(listed([origins, sustaining].flat().map(String)));
  const isOne = Number(originCount) + Number(sustainingCount) === 1;
  return `${subject} ${isOne ? 'hält' : 'halten'} die Bestätigung ${doubtful ? 'vielleicht ' : ''}auf.`;
}

/**
 * One sentence for each group of faults, that of the most useful cause first.
 *
 * @param {Values} values
 */
function nameCauses(values) {
  if (values.delays_commit) return nameCommitDelay(values);
  // A series of events that is over is told in its order.
  const startsWithSustaining = values.startsWithSustaining && (values.lasts || !values.recurs);
  const sentences = [nameOrigins({ ...values, startsWithSustaining }), nameSustaining(values)];
  if (startsWithSustaining) sentences.reverse();
  return sentences.filter(Boolean).join(' ');
}

/** The claim about the first cause names all of them. The others only report their experiments. */
const namesCauses = (/** @type {Values} */ { place }) => place === 'main' || place === 'first';

const stepsOf = (/** @type {Values} */ { steps }) => String(steps).split(', ');
const quoteSteps = (/** @type {Values} */ values) => listed(stepsOf(values).map((step) => `\`${step}\``));

const ifYouUsed = (/** @type {string} */ steps) => `Wenn du jetzt ${steps} ausführen würdest,`;

/**
 * @param {Values} values
 * @param {boolean} isReplay
 */
function reportExperiment(values, isReplay) {
  const { undone, frozen, agreed, schedules } = values;
  const since = undone === undefined ? '' : ` ab ${rounded(undone)}`;
  const laterSteps = frozen ? ' (und ohne `{cutoff_step}` bei {cutoff} und alle späteren Schritte)' : '';
  const steps = quoteSteps(values);
  const change = isReplay ? `Ohne ${steps}${since}${laterSteps}` : ifYouUsed(steps);
  const share = agreed === schedules ? '' : '; das macht in {agreed} von {schedules} Abläufen den Unterschied';
  return `${change} {why}${share}.`;
}

/** @param {Values} values */
function undoneCause(values) {
  if (!namesCauses(values)) return reportExperiment(values, false);
  const causes = nameCauses(values);
  if (stepsOf(values).length > MAX_LISTED) return `${causes} Wenn du das jetzt reparieren würdest, {why}.`;
  const steps = quoteSteps(values);
  const change = values.suffices ? `Es würde genügen, jetzt ${steps} auszuführen: Dann` : ifYouUsed(steps);
  return `${causes} ${change} {why}.`;
}

/** @param {Values} values */
function helpfulOption({ place, replayed }) {
  if (place === 'further')
    return replayed ? '`set {option} {value}` hätte geholfen.' : 'Auch `set {option} {value}` würde helfen.';
  return `Eine Option ${replayed ? 'hätte geholfen' : 'würde helfen'}: Mit \`set {option} {value}\` {why}.`;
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
  'cause-replayed': (values) => (namesCauses(values) ? nameCauses(values) : reportExperiment(values, true)),
  'option-helps': helpfulOption,
  'add-helps': `Es würde helfen, ihn aufzunehmen: ${ifYouUsed('`tell {leader} add {node}`')} {why}.`,
  repair: `${ifYouUsed('`tell {leader} remove {node}` und eine Sekunde später `tell {leader} add {node}`')} {why}.`,
  'write-lost': ({ exists }) =>
    `\`{command}\` von {client} wurde bestätigt, aber wer den Schlüssel jetzt läse, sähe das nicht und fände ${exists ? 'den Wert {outcome}' : 'keinen Wert'}.`,
  passes: ({ agreed, schedules }) =>
    `Wenn du nichts ändern würdest, {why}${agreed === schedules ? '' : ' (in {agreed} von {schedules} Abläufen)'}.`,
  'schedules-agree': (values) => reportExperiment(values, values.omitted === true),
  'no-cause': noCause,
  'budget-spent': 'Nicht alle Experimente haben in das Budget von {steps} Schritten gepasst.',
};
