// The sections of a lesson as plain text, and which of them explains a term. The search and the glossary link to them.
import { Marked } from 'marked';
import { splitAtTerms } from '../../www/core/texts/find-terms.js';
import { linesOf, plainText } from '../manual/manual-text.mjs';
import { figuresOf } from './lesson-files.mjs';

/** @typedef {import('./lesson-files.mjs').Lesson} Lesson */
/** @import { Glossary, Term } from '../../www/core/texts/find-terms.js' */
/**
 * Questions and their choices are in no section.
 *
 * @typedef {object} Section
 * @property {Lesson} lesson
 * @property {string} href from the folder of the lessons
 * @property {string} [heading] which the introduction lacks
 * @property {string[]} lines a paragraph each
 * @property {string[]} spoilers the paragraphs that tell what happens in a figure which asks the reader to predict it
 * @property {string[]} introduced the terms in italics, and the names of rules
 */

const CHOICE = /^> - \[[ x]\]/m;
/** A link to a scene, or the name of a server. */
const ABOUT_FIGURE = /\(#scene=|\bn\d\b/;
/** Such short words in italics are no terms. */
const VARIABLE = /^\w{1,2}$/;

/** @param {import('marked').Token} block */
function introducedBy(block) {
  /** @type {string[]} */
  const names = [];
  new Marked().walkTokens([block], (token) => {
    const namesRule = token.type === 'strong' && block.raw.startsWith(`> ${token.raw}`);
    if (token.type === 'em' || namesRule) names.push(plainText([token]).replace(/[.。]$/, ''));
  });
  return names.filter((name) => !VARIABLE.test(name));
}

/**
 * @param {Lesson} lesson
 * @returns {Section[]}
 */
export function sectionsOfLesson(lesson) {
  const page = `${lesson.name}.html`;
  /** @type {Section} */
  let section = { lesson, href: page, lines: [], spoilers: [], introduced: [] };
  const sections = [section];
  let followsQuestions = false;
  for (const block of new Marked().lexer(lesson.text)) {
    if (block.type === 'heading') {
      const heading = plainText([block]);
      section = {
        lesson,
        href: `${page}#${lesson.anchors.get(block.text)}`,
        heading,
        lines: [],
        spoilers: [],
        introduced: [],
      };
      sections.push(section);
      // The exam discusses each run only in its questions.
      if (lesson.rules) return sections.slice(0, 1);
    } else if (!CHOICE.test(block.raw)) {
      const [figure] = figuresOf(block.raw);
      if (figure) followsQuestions = figure.questions !== undefined;
      const isSpoiler = followsQuestions && ABOUT_FIGURE.test(block.raw);
      (isSpoiler ? section.spoilers : section.lines).push(...linesOf(block).filter(Boolean));
      section.introduced.push(...introducedBy(block));
    }
  }
  return sections;
}

/**
 * In a lesson, a word with a hyphen or a digit is no use of the term that it contains.
 *
 * @param {string} text
 * @param {Glossary} glossary
 */
export function splitProse(text, glossary) {
  // The end of a line can be in the middle of a term.
  return splitAtTerms(text.replace(/(?<=\p{L})\s+(?=\p{L})/gu, ' '), glossary, '-0123456789');
}

/**
 * How the course spells each term, and which section explains it: the first that introduces it, or else the first that
 * uses it.
 *
 * @param {Glossary} glossary
 * @param {Section[]} sections
 * @returns {Map<Term, { spellings: string[], section?: Section }>}
 */
export function locateTerms(glossary, sections) {
  const usesIn = (/** @type {string[]} */ lines) =>
    lines.flatMap((line) => splitProse(line, glossary)).filter(({ term }) => term);
  const places = sections.map((section) => ({
    section,
    uses: usesIn([...section.lines, ...section.spoilers]),
    introduced: usesIn(section.introduced),
  }));
  const locate = (/** @type {Term} */ term) => {
    const isTerm = (/** @type {{ term?: Term }} */ use) => use.term === term;
    const words = places.flatMap(({ uses }) => uses.filter(isTerm).map(({ text }) => text));
    const place =
      places.find(({ introduced }) => introduced.some(isTerm)) ?? places.find(({ uses }) => uses.some(isTerm));
    return { spellings: [...new Set(words)], section: place?.section };
  };
  return new Map(Object.values(glossary.terms).map((term) => [term, locate(term)]));
}
