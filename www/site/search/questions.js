// Reduces questions and texts to the roots of their words, because a question rarely uses its answer's exact words.

import { wordsOf } from './words.js';

/**
 * One thing that a question mentions.
 *
 * @typedef {object} Concept
 * @property {string} root
 * @property {string[]} synonyms their roots
 * @property {number} weight
 */
/** @typedef {ReturnType<typeof createReader>} Reader */

/** So many words are a sentence rather than keywords, whatever they begin with. */
const SHORTEST_SENTENCE = 5;
/** Fewer words, such as "Why?", name something. */
const SHORTEST_QUESTION = 3;
const LONGEST_PHRASE = 3;
/** The words of "step down" say one thing together. */
const PHRASE_WORD_WEIGHT = 0.65;

/**
 * Lets each word of a phrase stand for what the whole phrase means.
 *
 * @param {Concept[]} concepts
 * @param {string[]} synonyms
 */
function addSynonyms(concepts, synonyms) {
  if (synonyms.length === 0) return;
  for (const concept of concepts) {
    concept.synonyms.push(...synonyms);
    concept.weight = PHRASE_WORD_WEIGHT;
  }
}

/**
 * @param {import('./words.js').Grammar} grammar
 * @param {import('./words.js').Spelling} spelling
 */
export function createReader(grammar, spelling) {
  const questionWords = new Set(wordsOf(grammar.questionWords));
  const stopWords = new Set([...questionWords, ...wordsOf(grammar.fillers), ...wordsOf(grammar.stopWords)]);
  const suffixes = grammar.suffixes.map(([pattern, replacement]) => ({ pattern: new RegExp(pattern), replacement }));
  /** @type {Map<string, string>} */
  const knownRoots = new Map();

  /** @param {string} word */
  function rootOf(word) {
    let root = knownRoots.get(word);
    if (root !== undefined) return root;
    root = spelling.wholeOf(word);
    for (const { pattern, replacement } of suffixes) root = root.replace(pattern, replacement);
    knownRoots.set(word, root);
    return root;
  }

  const productRoots = new Set(wordsOf(grammar.productWords).map(rootOf));
  const groups = grammar.alike.map((group) => group.split(',').map((phrase) => wordsOf(phrase).map(rootOf).join(' ')));
  const synonymsOf = (/** @type {string} */ root) => groups.filter((group) => group.includes(root)).flat();
  const listed = new Set(groups.flat());
  const phraseStarts = new Set([...listed].filter((root) => root.includes(' ')).map((root) => root.split(' ')[0]));

  /**
   * The phrase of the synonyms that begins at this position, such as "cut off".
   *
   * @param {string[]} roots
   * @param {number} at
   */
  function phraseAt(roots, at) {
    if (!phraseStarts.has(roots[at])) return undefined;
    for (let end = at + 2; end <= Math.min(at + LONGEST_PHRASE, roots.length); end += 1) {
      const phrase = roots.slice(at, end).join(' ');
      if (listed.has(phrase)) return phrase;
    }
    return undefined;
  }

  /**
   * The roots of its words and phrases in order, without stop words.
   *
   * @param {string} text
   */
  function rootsOf(text) {
    const words = wordsOf(text);
    const roots = words.map(rootOf);
    /** @type {string[]} */
    const found = [];
    words.forEach((word, at) => {
      const phrase = phraseAt(roots, at);
      if (phrase) found.push(phrase);
      if (stopWords.has(word.toLowerCase())) return;
      found.push(roots[at]);
    });
    return found;
  }

  /**
   * @param {string} question
   * @param {(root: string) => boolean} isKnown
   * @returns {Concept[]}
   */
  function conceptsOf(question, isKnown) {
    // "two-node" is two words, but "pre-vote" is one.
    const isWhole = (/** @type {string} */ word) => isKnown(rootOf(word)) || listed.has(rootOf(word));
    const words = wordsOf(question).flatMap((word) => (isWhole(word) ? word : word.split('-')));
    const roots = words.map(rootOf);
    const concepts = roots.map((root) => ({ root, synonyms: synonymsOf(root), weight: 1 }));
    for (const [at, word] of words.entries()) {
      const phrase = phraseAt(roots, at);
      if (phrase) addSynonyms(concepts.slice(at, at + wordsOf(phrase).length), synonymsOf(phrase));
      // "commit index" may mean `commitIndex`.
      if (at > 0) addSynonyms(concepts.slice(at - 1, at + 1), [rootOf(words[at - 1] + word)].filter(isKnown));
    }
    return concepts.filter(({ root }, at) => !stopWords.has(words[at].toLowerCase()) && roots.indexOf(root) === at);
  }

  /** @param {string} query */
  function isQuestion(query) {
    const words = wordsOf(query);
    if (words.length < SHORTEST_QUESTION) return false;
    return words.length >= SHORTEST_SENTENCE || /[?？]$/.test(query) || questionWords.has(words[0].toLowerCase());
  }

  const isAboutProduct = (/** @type {Concept} */ { root }) => productRoots.has(root) || root.startsWith('--');

  return { rootsOf, conceptsOf, isQuestion, isAboutProduct };
}
