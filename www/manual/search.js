// Finds the sections of the manual that match a query, each with the passage that shows why.

import MiniSearch from 'minisearch';

/**
 * @typedef {{ href: string, page: string, heading: string, text: string }} Section `text` has a line for each paragraph
 *   or row
 * @typedef {Section & { passage: { text: string, isMatch: boolean }[] }} Result
 */

/** A word, a name such as `pre_vote`, or an option such as `--json`. */
const WORD = /((?:--)?[\p{L}\p{N}]+(?:[-_][\p{L}\p{N}]+)*)/u;
/** A question has these, but the section that answers it need not. */
const FILLERS = new Set('a an and are can do does for how i in is it my of on the to what with'.split(' '));
/** These pages mention nearly everything, but explain it to few readers. */
const FOR_FEW = /^(CHANGELOG|upgrading|ARCHITECTURE|CONTRIBUTING)\./;
/** Characters of a passage, and of those, how many come before the first match. */
const PASSAGE = 110;
const LEAD = 30;

/** @param {string} text */
const wordsOf = (text) => text.split(WORD).filter((_, at) => at % 2 === 1);
/**
 * One spelling for "pre-vote", `pre_vote` and "PreVote".
 *
 * @param {string} word
 */
const wholeOf = (word) => word.toLowerCase().replace(/([^-])[-_]/g, '$1');
/** @param {string} word */
const partsOf = (word) => word.toLowerCase().split(/[-_]/).filter(Boolean);
/** @param {string} word */
const termsOf = (word) => [...new Set([wholeOf(word), ...partsOf(word)])];

/**
 * The first cell of a row is what the row explains, such as an option.
 *
 * @param {Section} section
 */
const namesIn = ({ text }) => (text.match(/^.*?(?= · )/gm) ?? []).join(' ');
/**
 * The beginning of a page says what all of it is about.
 *
 * @param {Section} section
 */
function weightOf({ href }) {
  if (FOR_FEW.test(href)) return 0.3;
  const beginsMainPage = !/[#/]/.test(href);
  return beginsMainPage ? 1.25 : 1;
}

/**
 * @param {string} text of a section
 * @param {string[]} terms that it has matched
 * @returns {Result['passage']}
 */
function passageOf(text, terms) {
  const matches = (/** @type {string} */ word) => termsOf(word).filter((term) => terms.includes(term));
  const lines = text.split('\n');
  const counts = lines.map((line) => new Set(wordsOf(line).flatMap(matches)).size);
  const line = lines[counts.indexOf(Math.max(...counts))];
  const piecesOf = (/** @type {string} */ part) =>
    part.split(WORD).map((piece) => ({ text: piece, isMatch: matches(piece).length > 0 }));
  const pieces = piecesOf(line);
  const before = pieces.slice(
    0,
    Math.max(
      pieces.findIndex(({ isMatch }) => isMatch),
      0,
    ),
  );
  const start = line.lastIndexOf(' ', before.map((piece) => piece.text).join('').length - LEAD) + 1;
  const end = `${line} `.indexOf(' ', Math.min(start + PASSAGE, line.length));
  return piecesOf(`${start > 0 ? '… ' : ''}${line.slice(start, end)}${end < line.length ? ' …' : ''}`);
}

/**
 * @param {Section[]} sections
 * @returns {(query: string) => Result[]} the best comes first
 */
export function createSearch(sections) {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'names', 'text'],
    tokenize: wordsOf,
    processTerm: termsOf,
    searchOptions: {
      combineWith: 'AND',
      prefix: true,
      boost: { heading: 4, names: 2 },
      boostDocument: (id) => weightOf(sections[id]),
    },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id, names: namesIn(section) })));
  return (query) => {
    const words = wordsOf(query);
    const meant = words.filter((word) => !FILLERS.has(word.toLowerCase()));
    const text = (meant.length > 0 ? meant : words).join(' ');
    const exact = index.search(text, { processTerm: wholeOf });
    // Similar words would bury the right one, so they count only if the query seems to have a typo.
    const fuzzy = (/** @type {string} */ term) => (term.length > 3 ? 0.25 : false);
    const found = exact.length > 0 ? exact : index.search(text, { processTerm: partsOf, fuzzy });
    return found.map(({ id, terms }) => ({ ...sections[id], passage: passageOf(sections[id].text, terms) }));
  };
}
