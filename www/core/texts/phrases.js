// Translates the sentences that have no kind. They are found by a phrase for all sentences that differ only in names
// and numbers: `'# vote for #.': '# stimmen für #.'`.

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
