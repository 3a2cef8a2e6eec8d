// Writes the steps and the times of an answer as the rest of the page does. The simulation writes them as scripts do.

import { formatDuration, formatMoment } from '../../core/model/format.js';
import { displayName } from '../../core/model/selectors.js';
import { readMicros } from '../../core/texts/phrases.js';
import { stepTexts } from './texts/steps.js';

/** @import { BareClaim, StepParts, View } from '../../core/model/types.js' */
/** @import { Session } from '../../core/session/session.js' */
/** @import { Language } from '../../core/texts/languages.js' */
/** @typedef {Omit<BareClaim, 'kind'>} Source the claim or the event that a sentence tells */

/**
 * @param {View} view
 * @param {Language} language
 * @returns {View}
 */
export const withTranslatedNames = (view, { translate }) => ({
  ...view,
  nodes: view.nodes.map((card) => ({ ...card, name: translate(card.name) })),
});

// ---------------------------------------------------------------------------------------------------- times

/** The values that are a moment of the run. */
const MOMENTS = ['at', 'since', 'until', 'due', 'before', 'stored', 'read_at', 'cutoff', 'undone', 'time'];
/** The durations that equal a moment of the same claim if they have begun with the run. */
const WAITS = ['took', 'after', 'waited', 'gap'];

/** A time or a range. The first two alternatives skip the user's values, as in `x=5s` and `"5s"`. */
const TIME = /=\S+|"[^"]*"|\b(\d+(?:\.\d+)?[um]?s)(?:\.\.([\d.]+[um]?s))?\b/g;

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
 * The key of a step's label, and its arguments. An argument that is an array lists nodes.
 *
 * @param {StepParts} step
 * @param {string} mainTimer
 * @returns {[string, (string | string[])[]]}
 */
function splitStep({ verb, arguments: words, command, groups }, mainTimer) {
  if (REQUESTS.includes(verb)) return ['request', [words[0]]];
  if (verb === 'timeout') return [verb, [words[0], words[1] ?? mainTimer]];
  if (groups) return [verb, groups];
  if (!command) return [verb, words];

  const [node, , ...targets] = words.filter((word) => word !== 'stay');
  const split = targets.includes('learners') ? targets.indexOf('learners') : targets.length;
  return [`tell ${command}`, [node, targets.slice(0, split), targets.slice(split + 1)]];
}

/**
 * A step in the words of the button that takes it: `Heal link between n1 and n3`.
 *
 * @param {string} text as a script writes it
 * @param {Session} session
 * @param {Language} language
 * @returns {string | undefined} undefined if the text is no step
 */
export function labelOfStep(text, { wasm, vocabulary, view }, language) {
  const step = wasm.read_step(text, vocabulary.protocol);
  if (!step) return undefined;
  const words = stepTexts(language.tag);
  const nameOf = (/** @type {string} */ id) => language.translate(displayName(view, id));
  const wordArgument = (/** @type {string | string[]} */ argument) => {
    if (Array.isArray(argument)) return argument.map(nameOf).join(', ');
    if (argument === 'all') return '';
    const [, from, arrow, to] = LINK.exec(argument) ?? [];
    if (arrow) return words.link(nameOf(from), nameOf(to), arrow === '->');
    return /^[nc]\d+$/.test(argument) ? nameOf(argument) : wordTimes(argument, { values: {} });
  };
  const [key, parts] = splitStep(step, vocabulary.main_timer ?? '');
  return words.labels[key]?.(...parts.map(wordArgument));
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
  return wordTimes(withLabels, source);
}
