// Splits a text into words, and gives all spellings of a word the same form.

/**
 * What the search knows about the reader's language.
 *
 * @typedef {object} Grammar
 * @property {string} fillers words that a question has but its answer need not, separated by white space
 * @property {string} categories words that only say what kind of thing a term is, as in "AppendEntries RPC"
 * @property {string[][]} endings each is a regular expression and its replacement; in turn they make a word singular
 * @property {string} questionWords what a question begins with
 * @property {string} stopWords further fillers, which count only as keywords
 * @property {string[][]} suffixes like `endings`; they reduce a singular to the root that "elected" and "election" share
 * @property {string[]} alike each lists words and phrases that can stand for each other in a question, with commas
 * @property {string} productWords show that a question is about this product rather than about Raft
 */

/** A word, a name such as `pre_vote`, or an option such as `--json`. */
const WORD = /((?:--)?[\p{L}\p{N}]+(?:[-_][\p{L}\p{N}]+)*)/u;
/** In a shorter word, such as "its", what looks like an ending is not one. */
const SHORTEST_PLURAL = 4;

/** Scripts that put no spaces between words. */
const UNSPACED = /([\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]+)/u;
/** Firefox before version 125 has none, and then takes each character for a word. */
const segmenter = 'Segmenter' in Intl ? new Intl.Segmenter('zh', { granularity: 'word' }) : undefined;

/**
 * Cuts a text into its words and what lies between them.
 *
 * @param {string} text
 * @returns {{ text: string, isWord: boolean }[]}
 */
export function piecesOf(text) {
  return text.split(UNSPACED).flatMap((run, runIndex) => {
    const isUnspaced = runIndex % 2 === 1;
    if (!isUnspaced) return run.split(WORD).map((piece, at) => ({ text: piece, isWord: at % 2 === 1 }));
    const words = segmenter ? Array.from(segmenter.segment(run), ({ segment }) => segment) : [...run];
    return words.map((word) => ({ text: word, isWord: true }));
  });
}

/** @param {string} text */
export const wordsOf = (text) => piecesOf(text).flatMap((piece) => (piece.isWord ? piece.text : []));

/** @param {string} word */
const withoutAccents = (word) => word.normalize('NFD').replace(/\p{M}/gu, '').replaceAll('ß', 'ss');

/** @typedef {ReturnType<typeof createSpelling>} Spelling */

/** @param {Grammar} grammar */
export function createSpelling(grammar) {
  const fillers = new Set(wordsOf(grammar.fillers));
  const endings = grammar.endings.map(([pattern, replacement]) => ({ pattern: new RegExp(pattern), replacement }));
  /** @type {Map<string, string[]>} */
  const knownForms = new Map();

  /** @param {string} word */
  function stemOf(word) {
    let stem = withoutAccents(word.toLowerCase());
    for (const { pattern, replacement } of endings) {
      if (stem.length >= SHORTEST_PLURAL) stem = stem.replace(pattern, replacement);
    }
    return stem;
  }

  /**
   * One form for "pre-vote", `pre_vote` and "PreVotes". An option keeps its leading dashes.
   *
   * @param {string} word
   */
  const wholeOf = (word) => stemOf(word.replace(/([^-])[-_]/g, '$1'));

  /** @param {string} word */
  const partsOf = (word) => word.split(/[-_]/).filter(Boolean).map(stemOf);

  /**
   * All forms under which a word is found. The index asks for most words many times.
   *
   * @param {string} word
   */
  function formsOf(word) {
    const forms = knownForms.get(word) ?? [...new Set([wholeOf(word), ...partsOf(word)])];
    knownForms.set(word, forms);
    return forms;
  }

  const categories = new Set(wordsOf(grammar.categories).map(stemOf));
  const isCategory = (/** @type {string} */ word) => categories.has(stemOf(word));
  const isFiller = (/** @type {string} */ word) => fillers.has(word.toLowerCase());

  return { wholeOf, partsOf, formsOf, isFiller, isCategory };
}
