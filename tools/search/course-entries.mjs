// What the search finds in the course: the terms of the glossary, and the sections of the lessons.
import { searchTexts } from '../../www/site/search/texts.js';
import { editions } from '../lessons/book.mjs';
import { locateTerms, sectionsOfLesson } from '../lessons/lesson-sections.mjs';
import { splitAtCommas } from './grammar.mjs';
import { SUBJECTS } from './section-subjects.mjs';

/** @typedef {import('../../www/site/search/engine.js').Entry} Entry */
/** @typedef {import('../lessons/book.mjs').Edition} Edition */
/** @typedef {import('../lessons/lesson-sections.mjs').Section} Section */

/** The one line of a term would otherwise outrank every longer text with the same words. */
const TERM_WEIGHT = 0.7;
/** The docs have many more words, and most of them use Raft's terms without explaining them. */
const LESSON_WEIGHT = 1.5;
/** The last section of a lesson sets a task, so it raises questions without answering them. */
const TASK_WEIGHT = 0.6;

/**
 * What readers call a term or the subject of a lesson, in their language and in English.
 *
 * @param {'synonyms' | 'topics'} group
 * @param {string} name
 * @param {string} tag
 */
function otherNames(group, name, tag) {
  /** @type {Record<string, string | undefined>[]} */
  const tables = [searchTexts(tag)[group], searchTexts('en')[group]];
  return tables.flatMap((table) => splitAtCommas(table[name] ?? ''));
}

/**
 * The docs are English for every reader, so the English search knows the translated terms, too.
 *
 * @param {string} english the name of a term
 */
const translationsOf = (english) => editions.map(({ glossary }) => glossary.terms[english].name);

/**
 * @param {Pick<Edition, 'tag' | 'folder' | 'texts'>} edition
 * @param {Section} section
 * @param {string[]} explained the names of the glossary's terms that belong to it
 * @returns {Entry}
 */
function sectionEntry({ tag, folder, texts }, { lesson, href, heading, lines, spoilers, introduced }, explained) {
  const number = texts.lesson({ number: lesson.number });
  /** @type {Entry} */
  const entry = {
    kind: 'lesson',
    href: `${folder}/${href}`,
    title: heading ?? lesson.title,
    context: texts.titledLesson({ number: lesson.number, title: lesson.title }),
    text: lines.join('\n') || lesson.idea,
    unshown: [...spoilers, 'Raft'].join('\n'),
    subjects: SUBJECTS[`${folder}/${href}`]?.trim().split(/;\s+/),
    keywords: introduced.join(', '),
    defines: [...explained, ...introduced],
    weight: LESSON_WEIGHT,
  };
  if (heading) return entry;
  const topics = otherNames('topics', lesson.name, tag);
  return {
    ...entry,
    context: number,
    text: [lesson.idea, ...lines].join('\n'),
    topic: lesson.name.replaceAll('-', ' '),
    defines: [number, ...topics, ...explained, ...introduced],
  };
}

/**
 * @param {Omit<Edition, 'stage' | 'translate'>} edition
 * @param {import('../lessons/lesson-files.mjs').Lesson[]} lessons
 * @returns {Entry[]}
 */
export function courseEntries(edition, lessons) {
  const { tag, folder, texts } = edition;
  const sections = lessons.flatMap(sectionsOfLesson);
  const places = locateTerms(edition.glossary, sections);
  const glossary = Object.entries(edition.glossary.terms).map(([english, term]) => {
    const { name, meaning } = term;
    const { spellings = [], section } = places.get(term) ?? {};
    const synonyms = otherNames('synonyms', english, tag);
    const names = [...new Set([name, english, ...translationsOf(english), ...spellings, ...synonyms])];
    /** @type {Entry} */
    const entry = {
      kind: 'term',
      href: `${folder}/glossary.html#${edition.termIds[english]}`,
      title: name,
      context: english.toLowerCase() === name.toLowerCase() ? '' : english,
      text: meaning,
      defines: names,
      weight: TERM_WEIGHT,
      english: ['context'],
    };
    return { entry, names, section };
  });
  /** @type {Entry} */
  const course = {
    kind: 'lesson',
    href: `${folder}/`,
    title: texts.book,
    context: texts.allLessons,
    text: texts.introduction.replace(/\s+/g, ' '),
    defines: ['Raft'],
  };
  const explainedIn = (/** @type {Section} */ section) =>
    glossary.filter((term) => term.section === section).flatMap(({ names }) => names);
  return [
    ...glossary.map(({ entry }) => entry),
    course,
    ...sections.map((section, at) => {
      const entry = sectionEntry(edition, section, explainedIn(section));
      const isLast = sections[at + 1]?.lesson !== section.lesson;
      return isLast ? { ...entry, answerWeight: TASK_WEIGHT } : entry;
    }),
  ];
}
