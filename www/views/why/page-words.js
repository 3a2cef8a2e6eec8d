// Writes the steps and the times of an answer as the rest of the page does. The simulation writes them as scripts do.

import { capitalize, formatDuration, formatMoment } from '../../core/model/format.js';
import { localName } from '../../core/model/names.js';
import { joinNames } from '../../core/model/punctuation.js';
import { displayName } from '../../core/model/selectors.js';
import { tidySpaces } from '../../core/texts/names.js';
import { readMicros } from '../../core/texts/times.js';
import { whyTexts } from './texts/why.js';

/** @import { BareClaim, StepParts, View } from '../../core/model/types.js' */
/** @import { Session } from '../../core/session/session.js' */
/** @import { Language } from '../../core/texts/languages.js' */
/** @import { Values } from '../../core/texts/messages.js' */
/** @typedef {Omit<BareClaim, 'kind'>} Source the claim or the event that a sentence tells */

/**
 * @param {View} view
 * @param {Language} language
 * @returns {View}
 */
export const withTranslatedNames = (view, { tag }) => ({
  ...view,
  nodes: view.nodes.map((card) => ({ ...card, name: localName(card.name, tag) })),
});

// ---------------------------------------------------------------------------------------------------- times

/** The values that are a moment of the run. */
const MOMENTS = ['at', 'since', 'until', 'due', 'before', 'stored', 'read_at', 'cutoff', 'undone', 'time'];
/** The durations that equal a moment of the same claim if they have begun with the run. */
const WAITS = ['took', 'after', 'waited', 'gap'];

/**
 * A time or a range. The first two alternatives skip the user's values, as in `x=5s` and `"5s"`. In
 * Chinese, a value ends at a punctuation mark, which no space follows.
 */
const TIME = /=[^\s，。：；、（）]+|"[^"]*"|\b(\d+(?:\.\d+)?[um]?s)(?:\.\.([\d.]+[um]?s))?\b/g;

/**
 * The exact time, in microseconds, of one of these values that a sentence has written exactly or rounded.
 *
 * @param {number} written in microseconds
 * @param {string[]} names
 * @param {Source} source
 */
function findTime(written, names, { values, experiment }) {
  const claims = [{ values }, ...(experiment?.faults ?? []), ...(experiment?.other_faults ?? [])];
  const times = claims.flatMap((claim) => names.map((name) => readMicros(claim.values[name])));
  return times.find((time) => time === written) ?? times.find((time) => Math.round(time / 1000) * 1000 === written);
}

/**
 * The sentences round their times and have no mark for a moment, so the values tell moments from durations.
 *
 * @param {string} text
 * @param {Source} source
 */
const wordTimes = (text, source) =>
  text.replace(TIME, (whole, time, upperBound) => {
    if (!time || userWordsOf(source).includes(time)) return whole;
    const micros = readMicros(time);
    if (upperBound) return `${formatDuration(micros)}–${formatDuration(readMicros(upperBound))}`;
    const moment = findTime(micros, MOMENTS, source);
    const isMoment = moment !== undefined && findTime(micros, WAITS, source) === undefined;
    return isMoment ? formatMoment(moment) : formatDuration(micros);
  });

/**
 * The keys and values of the requests in a sentence. They can look like a time or a step.
 *
 * @param {Source} source
 */
function userWordsOf({ values: { key, command, request, outcome, result } }) {
  return [key, command, request, outcome, result].join(' ').split(/[ "]/);
}

// ---------------------------------------------------------------------------------------------------- steps

/** A link, or the ID of a message: `n1--n2`, `n1->c2#7`. */
const LINK = /^([nc]\d+)(->|--)([nc]\d+)/;
/** The verbs that make a client send a request. */
const REQUESTS = ['put', 'get', 'delete', 'wake'];

/**
 * The names of a step's arguments in its label, unless it has only a `node`.
 *
 * @type {Record<string, string[]>}
 */
const ARGUMENTS = {
  timeout: ['node', 'timer'],
  drift: ['node', 'drift'],
  disk: ['node', 'time'],
  set: ['option', 'value', 'node'],
  cut: ['link'],
  heal: ['link'],
  latency: ['link', 'time'],
  loss: ['link', 'share'],
  duplication: ['link', 'share'],
  reordering: ['link', 'share'],
  deliver: ['link'],
  drop: ['link'],
  duplicate: ['link'],
  delay: ['link', 'time'],
  traffic: ['state'],
  until: ['time'],
};

/**
 * The key of a step's label, and its values.
 *
 * @param {StepParts} step
 * @param {string} mainTimer
 * @param {(argument: string) => string} word puts a node, a link or a time into words
 * @param {string} tag of a language
 * @returns {[string, Values]}
 */
function splitStep({ verb, arguments: parts, command, groups }, mainTimer, word, tag) {
  const list = (/** @type {string[]} */ nodes) => joinNames(nodes.map(word), tag);
  if (REQUESTS.includes(verb)) return ['request', { client: word(parts[0]) }];
  if (groups) return [verb, { groups: groups.map(list).join(' | ') }];
  if (!command) {
    const names = ARGUMENTS[verb] ?? ['node'];
    const values = Object.fromEntries(names.map((name, at) => [name, word(parts[at] ?? '')]));
    // A step that names no link or node, such as `heal`, is about all of them.
    const isAll = ['', 'all'].includes(values.link ?? values.node);
    return [verb, { ...values, timer: values.timer || mainTimer, isAll, isNormal: values.drift === '0%' }];
  }

  const [node, , ...targets] = parts.filter((part) => part !== 'stay');
  const split = targets.includes('learners') ? targets.indexOf('learners') : targets.length;
  const voters = list(targets.slice(0, split));
  const learners = list(targets.slice(split + 1));
  const key = `tell${command.split('-').map(capitalize).join('')}`;
  return [key, { node: word(node), target: voters, voters, learners, hasLearners: learners !== '' }];
}

/**
 * A step in the words of the button that takes it: `Heal link between n1 and n3`.
 *
 * @param {string} text as a script writes it
 * @param {Session} session
 * @param {Language} language
 * @returns {string | undefined} undefined if the text is no step
 */
export function labelOfStep(text, { wasm, vocabulary, view }, { tag }) {
  const step = wasm.read_step(text, vocabulary.protocol);
  if (!step) return undefined;
  const { link, steps } = whyTexts(tag);
  const nameOf = (/** @type {string} */ id) => localName(displayName(view, id), tag);
  const wordArgument = (/** @type {string} */ argument) => {
    const [, from, arrow, to] = LINK.exec(argument) ?? [];
    if (arrow) return (arrow === '->' ? link.oneWay : link.bothWays)({ from: nameOf(from), to: nameOf(to) });
    return /^[nc]\d+$/.test(argument) ? nameOf(argument) : wordTimes(argument, { values: {} });
  };
  const [key, values] = splitStep(step, vocabulary.main_timer ?? '', wordArgument, tag);
  const label = /** @type {Record<string, string | Function | undefined>} */ (steps)[key];
  return typeof label === 'function' ? tidySpaces(label(values), tag) : label;
}

/**
 * @param {string} text a sentence in this language, with its steps in backticks
 * @param {Source} source
 * @param {Session} session
 * @param {Language} language
 */
export function wordStepsAndTimes(text, source, session, language) {
  const { event, who, command } = source.values;
  const [open, close] = language.texts.quotes;
  // An event has quotation marks already, and quotes an operator's command without its receiver.
  const withLabels = text.replace(
    new RegExp(`\`([^\`]*)\`|${open}([^${close}]*)${close}`, 'g'),
    (whole, code, quoted) => {
      const words = code ?? quoted;
      const isCommand = event === 'admin-command-received' && words === command;
      if (!isCommand && userWordsOf(source).includes(words)) return whole;
      const label = labelOfStep(isCommand ? `tell ${who} ${command}` : words, session, language);
      return label ? `${open}${label}${close}` : whole;
    },
  );
  return tidySpaces(wordTimes(withLabels, source), language.tag);
}
