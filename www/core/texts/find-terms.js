// Finds the terms of a glossary in a text of any script.

/** @typedef {{ name: string, forms: string, meaning: string }} Term */
/**
 * `forms` and `exceptions` are lists with commas, as a translator writes them.
 *
 * @typedef {{ terms: Record<string, Term>, exceptions: string }} Glossary
 */
/** @typedef {{ text: string, term?: Term }} Part */

/** Chinese and Japanese put no spaces between words, so a term can begin or end at each of their characters. */
const LETTER = /(?![\u3040-\u30ff\u3400-\u9fff])\p{L}/u;

/** @param {string} list */
const itemsOf = (list) => list.split(/[,，、]/).flatMap((item) => item.trim() || []);

/** @type {WeakMap<Glossary, Map<string, Part[]>>} */
const indexes = new WeakMap();

/**
 * The forms and the exceptions by their first letter in lowercase. The longest come first, so that `stale leader`
 * wins over `stale`, and an exception precedes a form of the same length.
 *
 * @param {Glossary} glossary
 */
function indexOf(glossary) {
  const known = indexes.get(glossary);
  if (known) return known;

  const exceptions = itemsOf(glossary.exceptions).map((text) => ({ text }));
  const forms = Object.values(glossary.terms).flatMap((term) => itemsOf(term.forms).map((text) => ({ text, term })));
  /** @type {Map<string, Part[]>} */
  const index = new Map();
  for (const form of [...exceptions, ...forms].sort((a, b) => b.text.length - a.text.length)) {
    const initial = form.text[0].toLowerCase();
    index.set(initial, [...(index.get(initial) ?? []), form]);
  }
  indexes.set(glossary, index);
  return index;
}

/**
 * Splits a text into the whole words that are terms, and what lies between them.
 *
 * @param {string} text
 * @param {Glossary} glossary
 * @param {string} [joiners] what belongs to a word besides letters
 * @returns {Part[]}
 */
export function splitAtTerms(text, glossary, joiners = '') {
  const index = indexOf(glossary);
  const isOfWord = (character = ' ') => LETTER.test(character) || joiners.includes(character);
  const isInsideWord = (/** @type {number} */ at) => isOfWord(text[at - 1]) && isOfWord(text[at]);
  const isFormAt = (/** @type {number} */ at, /** @type {string} */ form) => {
    const word = text.slice(at, at + form.length);
    return [word, word.toLowerCase()].includes(form) && !isInsideWord(at) && !isInsideWord(at + form.length);
  };

  const parts = [];
  let rest = 0;
  let at = 0;
  while (at < text.length) {
    const form = index.get(text[at].toLowerCase())?.find((candidate) => isFormAt(at, candidate.text));
    const end = at + (form?.text.length ?? 1);
    if (form?.term) {
      parts.push({ text: text.slice(rest, at) }, { text: text.slice(at, end), term: form.term });
      rest = end;
    }
    at = end;
  }
  return [...parts, { text: text.slice(rest) }];
}
