// Translates what the simulation says. Events, refusals and claims are found by their kind. Labels and exercises have
// none, so they are found by a phrase for all sentences that differ only in names and numbers:
// `'# vote for #.': '# stimmen für #.'`.

/** @typedef {Record<string, string | number | boolean | string[]>} Values */
/**
 * `{term}` stands for a value, `{who}` for the subject, and `{why}` for the text of a reason.
 *
 * @typedef {Record<string, string | ((values: Values) => string | undefined)>} Kinds
 */
/**
 * An event or a refusal.
 *
 * @typedef {{ kind: string, values?: Values, who?: string, nameOf?: (id: string) => string }} Source
 */

/** A value that consists of nodes: `n1`, `n1 n2 | n3`, `n1->n3`. */
const NODES = /^[nc]\d+(?:[ |>-]+[nc]\d+)*$/;
/** These are the user's own words, even if they look like a node. */
const STORED = ['key', 'value', 'found'];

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
  /** @type {Values} */
  const values = { ...own, who };
  for (const [name, value] of Object.entries(values))
    if (typeof value === 'string' && NODES.test(value) && !STORED.includes(name))
      values[name] = value.replace(/[nc]\d+/g, nameOf);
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
 * A claim that reports an experiment gets the names of its faults as the value `faults`.
 *
 * @param {import('../model/types.js').BareClaim[]} list
 * @param {{ claims: Kinds, faults?: Kinds, kinds: Kinds, phrases: Phrases }} translation
 * @returns {string | undefined} undefined if one of them has no translation
 */
export function translateClaims(list, { claims, faults: faultNames = {}, kinds, phrases }) {
  const and = phrases['# and #'].replaceAll('#', '');
  /** @param {(typeof list)[number]} fault */
  const nameFault = ({ kind, values }) =>
    translateKind({ kind: `${values.event ?? kind}`, values }, faultNames) ?? `\`${values.step}\``;
  /** @param {(typeof list)[number]} claim */
  const translate = ({ kind, values, experiment }) => {
    const who = `${values.who ?? ''}`;
    if (kind === 'event') return translateKind({ kind: `${values.event}`, values, who }, kinds);
    const undone = experiment?.faults ?? [];
    const faults = undone.map(nameFault);
    return translateKind({ kind, values: { ...values, faults }, who }, claims, and, kinds);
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
