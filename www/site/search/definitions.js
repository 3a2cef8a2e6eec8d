// Recognizes a query that asks for the meaning of terms, such as "What is a term" or "matchIndex nextIndex".

import MiniSearch from 'minisearch';
import { wordsOf } from './words.js';

/** @typedef {import('./engine.js').Entry} Entry */

/** "Raft term" asks for the same as "term". */
const SUBJECT = 'raft';
/** Fewer letters begin too many terms, and resemble too many. */
const SHORTEST_GUESS = 3;

/**
 * How many letters of a word may be wrong. Two that are swapped count as two.
 *
 * @param {string} word
 */
export function typosIn({ length }) {
  if (length <= 3) return 0;
  return length <= 5 ? 1 : 2;
}

export class Definitions {
  /** The entries that define each name. @type {Map<string, Entry[]>} */
  #byKey = new Map();
  #similarKeys = new MiniSearch({ fields: ['id'], tokenize: (key) => [key] });
  #spelling;

  /**
   * @param {Entry[]} entries those that define the same name keep this order
   * @param {import('./words.js').Spelling} spelling
   */
  constructor(entries, spelling) {
    this.#spelling = spelling;
    for (const entry of entries) {
      const keys = new Set(entry.defines?.map((name) => this.#keyOf(wordsOf(name))));
      for (const key of keys) this.#byKey.set(key, [...(this.#byKey.get(key) ?? []), entry]);
    }
    this.#similarKeys.addAll([...this.#byKey.keys()].map((id) => ({ id })));
  }

  /**
   * One key for "commit index" and `commitIndex`.
   *
   * @param {string[]} words
   */
  #keyOf(words) {
    return this.#spelling.wholeOf(words.join(''));
  }

  /**
   * The longest name at the beginning of these words.
   *
   * @param {string[]} words
   */
  #firstName(words) {
    for (let length = words.length; length > 0; length -= 1) {
      const entries = this.#byKey.get(this.#keyOf(words.slice(0, length)));
      if (entries) return { entries, length };
    }
    return undefined;
  }

  /**
   * @param {string[]} words of a query
   * @returns {Entry[][]} for each term, what defines it; nothing if the query is about more than terms
   */
  named(words) {
    const terms = [];
    let rest = words;
    while (rest.length > 0) {
      const name = this.#firstName(rest);
      const maySkip = this.#spelling.isFiller(rest[0]) || this.#spelling.isCategory(rest[0]);
      if (!name && !maySkip) return [];
      if (name) terms.push({ entries: name.entries, isSubject: this.#keyOf(rest.slice(0, name.length)) === SUBJECT });
      rest = rest.slice(name?.length ?? 1);
    }
    const others = terms.filter(({ isSubject }) => !isSubject);
    return (others.length > 0 ? others : terms).map(({ entries }) => entries);
  }

  /**
   * @param {string[]} words an unfinished or misspelled name
   * @returns {Entry[]} what defines the most similar one
   */
  guess(words) {
    const key = this.#keyOf(words);
    if (key.length < SHORTEST_GUESS) return [];
    const [best] = this.#similarKeys.search(key, { prefix: true, fuzzy: typosIn });
    return this.#byKey.get(best?.id) ?? [];
  }
}
