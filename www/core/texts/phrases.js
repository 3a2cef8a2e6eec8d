// Translates what the simulation says. Events, refusals and claims are found by their kind. Labels and exercises have
// none, so they are found by a phrase for all sentences that differ only in names and numbers:
// `'# vote for #.': '# stimmen für #.'`.

import { nameValues } from './by-kind.js';

/** @typedef {import('../model/types.js').BareClaim} BareClaim */
/** @typedef {import('./by-kind.js').Values} Values */
/** @typedef {import('./by-kind.js').Source} Source */
/**
 * `{term}` stands for a value, `{who}` for the subject, and `{why}` for the text of a reason.
 *
 * @typedef {Record<string, string | ((values: Values) => string | undefined)>} Kinds
 */

/**
 * @param {Source} source
 * @param {Kinds} kinds
 * @param {string} [and] stands before the last node of a set
 * @param {Kinds} [reasons] for `{why}`
 * @returns {string | undefined} undefined if the kind has no translation
 */
export function translateKind(
  { kind, values: own, who = '', nameOf = (id) => id },
  kinds,
  and = ', ',
  reasons = kinds,
) {
  const values = nameValues({ ...own, who }, nameOf);
  const write = (/** @type {Values[string]} */ value) =>
    Array.isArray(value) ? value.join(', ').replace(/, (?=[^,]*$)/, and) : `${value}`;
  /** @type {(text: Kinds[string] | undefined) => string | undefined} */
  const fill = (text) =>
    (typeof text === 'function' ? text(values) : text)?.replace(/\{(\w+)\}/g, (_, name) =>
      name === 'why' ? (fill(reasons[`${values.why}`]) ?? '') : write(values[name]),
    );
  // A sentence can begin with a name such as `acceptor 1`. An ID keeps its small letter.
  return fill(kinds[kind])?.replace(/^[a-z](?=[a-z]+[ :])(?=.*\.$)/, (letter) => letter.toUpperCase());
}

/**
 * Faults that differ only in their victims and their times have the same key, and can share a phrase.
 *
 * @param {BareClaim} fault
 */
function groupKeyOf({ kind, values }) {
  if (kind === 'down' || kind === 'crashes') return 'crash';
  if (kind === 'paused' || kind === 'timeout-forced') return kind;
  return values.action === 'drop' ? `${values.from} ${values.message}` : undefined;
}

/**
 * Joins neighbors that are alike into one fault, with the values `count`, `victims`, and `until` for the last time.
 *
 * @param {BareClaim[]} faults
 * @returns {BareClaim[]}
 */
function joinAlike(faults) {
  /** @type {BareClaim[][]} */
  const groups = [];
  for (const fault of faults) {
    const last = groups.at(-1);
    const key = groupKeyOf(fault);
    if (last && key !== undefined && key === groupKeyOf(last[0])) last.push(fault);
    else groups.push([fault]);
  }
  return groups.map((group) => {
    const [{ kind, values }] = group;
    const victims = new Set(group.map(({ values: { nodes, node, to } }) => String(nodes ?? node ?? to)));
    const until = group[group.length - 1].values.at;
    return { kind, values: { ...values, count: group.length, victims: [...victims].sort(), until } };
  });
}

/**
 * A time or a duration as the simulation writes it, `1.5s`, `250ms` or `80us`, in microseconds.
 *
 * @param {Values[string]} time
 */
export function readMicros(time) {
  const [, amount, unit] = /^([\d.]+)([um]?s)$/.exec(`${time}`) ?? [];
  return Math.round(Number(amount) * ({ s: 1e6, ms: 1e3 }[unit] ?? 1));
}

/**
 * The values by which a translation names the causes that an experiment has found. `origins` are the noun phrases for
 * the faults that have begun the subject, and `sustaining` those for the ones that have only kept it going.
 *
 * @param {NonNullable<BareClaim['experiment']>} experiment
 * @param {Kinds} faultNames
 * @param {string} and
 * @returns {Values}
 */
function nameCauses({ faults, other_faults: others = [] }, faultNames, and) {
  const timeOf = (/** @type {BareClaim} */ { values }) => readMicros(values.at ?? '0ms');
  const all = [...faults, ...others].sort((one, other) => timeOf(one) - timeOf(other));
  const origins = all.filter(({ values }) => !values.sustains);
  const sustaining = all.filter(({ values }) => values.sustains);
  const name = (/** @type {BareClaim} */ { kind, values }) =>
    translateKind({ kind: `${values.event ?? kind}`, values }, faultNames, and) ?? `\`${values.step}\``;
  return {
    origins: joinAlike(origins).map(name),
    originCount: origins.length,
    sustaining: joinAlike(sustaining).map(name),
    sustainingCount: sustaining.length,
    startsWithSustaining: faults.every(({ values }) => values.sustains),
  };
}

/**
 * A claim that reports an experiment also gets the values of `nameCauses`.
 *
 * @param {BareClaim[]} list
 * @param {{ claims: Kinds, faults?: Kinds, kinds: Kinds, phrases: Phrases }} translation
 * @returns {string | undefined} undefined if one of them has no translation
 */
export function translateClaims(list, { claims, faults: faultNames = {}, kinds, phrases }) {
  const and = phrases['# and #'].replaceAll('#', '');
  /** @param {BareClaim} claim */
  const translate = ({ kind, values, experiment }) => {
    const who = `${values.who ?? ''}`;
    if (kind === 'event') return translateKind({ kind: `${values.event}`, values, who }, kinds);
    const causes = experiment && nameCauses(experiment, faultNames, and);
    return translateKind({ kind, values: { ...values, ...causes }, who }, claims, and, kinds);
  };
  const sentences = list.map(translate);
  return sentences.includes(undefined) ? undefined : sentences.join(' ');
}

/** A command, stored values, and names or numbers, also as a list or a log. After “to” comes no list. */
const VALUES = [
  /`[^`]*`/,
  /[^ ,]+=[^ ,]+(?: [^ ,]+=[^ ,]+)*/,
  / to [nc]?\d+(?![^ ,]*=)/,
  /[nc]?\d+(?:(?:, | and | \| | )[nc]?\d+)*/,
];
const VALUE = new RegExp(VALUES.map(({ source }) => source).join('|'), 'g');

/**
 * `#` stands for the next value, `#2` for the second one. The phrase for `# and #` is used in lists.
 *
 * @typedef {Record<string, string>} Phrases
 */

/**
 * @param {string} sentence
 * @param {Phrases} phrases
 * @returns {string | undefined} undefined if there is no phrase for it
 */
export function translatePhrase(sentence, phrases) {
  /** @type {string[]} */
  const values = [];
  const pattern = sentence.replace(VALUE, (value) => {
    const before = value.startsWith(' to ') ? ' to ' : '';
    values.push(value.slice(before.length));
    return `${before}#`;
  });
  const phrase = phrases[pattern];
  let next = 0;
  return phrase?.replace(/#(\d?)/g, (_, number) => {
    const value = values[number ? Number(number) - 1 : next++];
    return /^[nc]?\d/.test(value) ? value.replace(' and ', phrases['# and #'].replaceAll('#', '')) : value;
  });
}

/**
 * Translates a description such as `n1, leader, term 2`, if there is a phrase for each part.
 *
 * @param {string} text
 * @param {Phrases} phrases
 */
function translateParts(text, phrases) {
  const [, list, end] = /** @type {RegExpExecArray} */ (/^(.*?)(\.?)$/s.exec(text));
  const parts = list.split(', ').map((part) => translatePhrase(part, phrases));
  return parts.every((part) => part !== undefined) ? parts.join(', ') + end : undefined;
}

/**
 * Translates each sentence of a text. Those without a phrase stay as they are.
 *
 * @param {string} text
 * @param {Phrases} phrases
 */
export const translatePhrases = (text, phrases) =>
  text
    .replace(/([.?!]) /g, '$1\0')
    .split('\0')
    .map((sentence) => translatePhrase(sentence, phrases) ?? translateParts(sentence, phrases) ?? sentence)
    .join(' ');
