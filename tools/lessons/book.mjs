// Makes the pages of the lessons, `learn/`, from the Markdown files in www/teaching/course/lessons/.
// docs/teaching/authoring.md explains what a lesson contains.
//
// The pages in other languages are in folders `learn/TAG/`. There, a lesson without a current translation is English.
import { Marked } from 'marked';
import { mkdir, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { glossaryTexts } from '../../www/core/texts/glossary.js';
import { languageName } from '../../www/core/texts/language-name.js';
import { loadLanguage } from '../../www/core/texts/languages.js';
import { bookTexts } from '../../www/teaching/course/texts/book.js';
import { resultTexts } from '../../www/teaching/course/texts/results.js';
import { termTexts } from '../../www/teaching/course/texts/terms.js';
import { addExperiments, prepareExperiments } from './experiments.mjs';
import { COUNT, LEVELS, loadExercises, writeExercises } from './exercises.mjs';
import { LANGUAGES } from '../shared/languages.mjs';
import { findMistakes } from './lesson-checks.mjs';
import { addDiagrams } from './lesson-diagrams.mjs';
import { exercisesHtml, parsePractice, resultHtml, switchesHtml } from './lesson-end.mjs';
import { linkFigures, openerHtml } from './lesson-figures.mjs';
import { figuresOf, readLessons, readStory } from './lesson-files.mjs';
import { addFolds } from './lesson-folds.mjs';
import { measureLesson } from './lesson-length.mjs';
import { addQuestions, plainQuestions } from './lesson-questions.mjs';
import { locateTerms, sectionsOfLesson, splitProse } from './lesson-sections.mjs';
import { addPaper } from './paper.mjs';
import { withSearch } from '../shared/search-field.mjs';
import { sitePage } from '../shared/site-page.mjs';

/** @typedef {import('./lesson-files.mjs').Lesson} Lesson */
/**
 * A lesson with the estimate of how long it takes.
 *
 * @typedef {Lesson & { minutes: number }} TimedLesson
 */

const PAPER = 'https://raft.github.io/raft.pdf';
/** Parts of a page in which no term becomes a link, all other tags, and the texts between them. */
const TEXTS = /(<(a|h\d|code|blockquote|form|table|raft-playground)\b.*?<\/\2>|<[^>]*>)|([^<]+)/gs;
const FIGURE = /<div class="frame">(<raft-playground [^>]*>)<\/raft-playground><\/div>/g;
/** The first lesson of each part of the course, by the key of the part's title in `bookTexts`. */
const PARTS = { elections: 'one-server', log: 'a-write', safety: 'who-may-win', practice: 'retries', exam: 'exam' };

/**
 * Gives each heading the anchor that the search and the glossary link to.
 *
 * @param {Lesson} lesson
 */
function htmlOf({ text, anchors }) {
  const markdown = new Marked({
    renderer: {
      heading({ tokens, depth, text: heading }) {
        return `<h${depth} id="${anchors.get(heading)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
    },
  });
  return markdown.parse(text, { async: false });
}

/**
 * The book in one language.
 *
 * @typedef {object} Edition
 * @property {string} tag `en`
 * @property {string} folder of its pages
 * @property {ReturnType<typeof bookTexts> & ReturnType<typeof resultTexts>} texts
 * @property {import('../../www/core/texts/languages.js').Language['texts']} stage the texts of the figures
 * @property {import('../../www/core/texts/find-terms.js').Glossary} glossary with its terms by their English names
 * @property {Record<string, string>} termIds the anchors in its glossary, by the same names
 * @property {(sentence: string) => string} translate the sentences of the stories
 */

/**
 * The anchor of a term. A page treats non-ASCII characters at the end of its URL as stray punctuation, so a name that
 * ends with one gets the anchor of the English term.
 *
 * @param {string} name of a term
 * @param {string} english
 */
const idOf = (name, english) => (/\w$/.test(name) ? name : english).toLowerCase().replaceAll(' ', '-');

/**
 * Without what only a build can translate.
 *
 * @param {string} tag
 * @returns {Omit<Edition, 'stage' | 'translate'>}
 */
function openEdition(tag) {
  const ofCourse = termTexts(tag);
  const terms = { ...ofCourse.terms, ...glossaryTexts(tag).terms };
  return {
    tag,
    folder: tag === 'en' ? 'learn' : `learn/${tag}`,
    texts: { ...bookTexts(tag), ...resultTexts(tag) },
    glossary: { terms, exceptions: ofCourse.exceptions },
    termIds: Object.fromEntries(Object.entries(terms).map(([english, { name }]) => [english, idOf(name, english)])),
  };
}

export const editions = LANGUAGES.map(openEdition);

/**
 * The first use of each term becomes a link, which www/teaching/course/ opens within the page.
 *
 * @param {Edition} edition
 * @param {string} html
 */
export function linkTerms({ glossary, termIds }, html) {
  const unusedIds = new Map(Object.entries(glossary.terms).map(([english, term]) => [term, termIds[english]]));
  return html.replace(TEXTS, (all, tag, _, prose) => {
    if (tag) return all;
    const parts = splitProse(prose, glossary).map(({ text, term }) => {
      const id = term && unusedIds.get(term);
      if (!id) return text;
      unusedIds.delete(term);
      return `<a class="term" href="glossary.html#${id}" data-meaning="${escapeXml(term.meaning)}">${text}</a>`;
    });
    return parts.join('');
  });
}

/**
 * Gives each figure a name and its first sentence, which screen readers get until it has loaded, and a picture for
 * readers whose browser cannot load it.
 *
 * @param {Edition} edition
 * @param {string} from
 * @param {string} html
 * @param {Edition['texts']['figure']} nameOf
 */
async function addPictures({ folder, texts, stage, translate }, from, html, nameOf) {
  const names = new Set(figuresOf(html).map(({ scenario }) => scenario));
  const stories = new Map(
    await Promise.all([...names].map(async (name) => /** @type {const} */ ([name, await readStory(from, name)]))),
  );
  let number = 0;
  return html.replace(FIGURE, (_, tag) => {
    const [{ scenario, scene = '1', controls }] = figuresOf(tag);
    const { sentenceOf, task } = stories.get(scenario) ?? {};
    const button = task ? stage.task.start : stage.tryIt;
    const taskName = task ? ` data-task="${escapeXml(task)}"` : '';
    const hint = task || controls === 'full' ? `\n<p class="hint"${taskName}>${texts.hint({ button })}</p>` : '';
    const sentence = sentenceOf?.(scene);
    const said = escapeXml(translate(sentence ?? ''));
    const picture = `<img src="${wayTo(folder)}pictures/${scenario}-${scene}.svg" alt="${said}" loading="lazy" /><span>${said}</span>`;
    const name = escapeXml(nameOf({ number: (number += 1), total: figuresOf(html).length }));
    return `<div class="frame">${tag.slice(0, -1)} role="group" aria-label="${name}">${sentence ? picture : ''}</raft-playground></div>${hint}`;
  });
}

/**
 * The way from a page to a folder of the built page.
 *
 * @param {string} from the page's folder
 * @param {string} [to]
 */
const wayTo = (from, to = '') => `${posix.relative(from, to)}/`;

/**
 * Links to the same page in the other languages.
 *
 * @param {Edition} edition
 * @param {string} name of the page
 */
const linksToLanguages = ({ folder }, name) =>
  editions
    .filter((other) => other.folder !== folder)
    .map(({ tag, folder: other }) => {
      const way = `${wayTo(folder, other)}${name === 'index' ? '' : `${name}.html`}`;
      return `<a href="${way}" hreflang="${tag}" lang="${tag}">${languageName(tag)}</a>`;
    })
    .join('');

/**
 * What www/teaching/course/learn.js says. It is part of the page, so no other language loads.
 *
 * @param {Edition['texts']} texts
 */
const scriptTexts = ({ right, wrong, practice, print, newerProgress, unsaved, closeFigure, marks }) => ({
  right: right({ reason: '{reason}' }),
  wrong: wrong({ reason: '{reason}' }),
  newerProgress,
  unsaved,
  closeFigure,
  marks,
  practice: { right: practice.right, wrong: practice.wrong, several: practice.several },
  print: { lesson: print.lesson, withAnswers: print.withAnswers },
});

/**
 * The name of a script of www/teaching/course/ that is built once for each language.
 *
 * @param {string} script
 * @param {string} tag
 */
export const scriptFor = (script, tag) => (tag === 'en' ? script : `${script}-${tag}`);

/**
 * The attribute for an element whose language may differ from that around it.
 *
 * @param {{ tag: string }} own
 * @param {{ tag: string }} around
 */
const langOf = (own, around) => (own.tag === around.tag ? '' : ` lang="${own.tag}"`);

/**
 * @param {Edition} edition
 * @param {{ title: string, description?: string, name: string, content: string, place?: string, script?: string }} page
 *   `place` says where in the course it is
 * @param {Edition} [wording] of the content
 */
function pageOf(edition, page, wording = edition) {
  const { title, description, name, content, place = '', script = 'raft-playground.js' } = page;
  const { tag, folder, texts } = edition;
  const root = wayTo(folder);
  // Only these pages show results, which need more texts.
  const results = ['index', 'exam'].includes(name)
    ? `<script src="${root}${scriptFor('results', wording.tag)}.js"></script>`
    : '';
  const toList = name === 'index' ? '' : `<a href="./">${texts.allLessons}</a>`;
  return sitePage(
    withSearch({
      ...{ root, tag, title, description },
      place: 'learn',
      styles: content.includes('class="slide-diagram"') ? ['picture.css', 'learn.css'] : ['learn.css'],
      head: `<script src="${root}learn.js"></script>${results}`,
      scripts: [script],
      attributes: {
        class: content.includes(' beside"') ? 'book has-passages' : 'book',
        'data-page': name,
        'data-texts': JSON.stringify(scriptTexts(wording.texts)),
      },
      body: `<nav class="course" aria-label="${escapeXml(texts.book)}">${toList}<span>${place}</span>${linksToLanguages(edition, name)}</nav>
<main id="content" tabindex="-1"${langOf(wording, edition)}>
${content}
</main>`,
    }),
  );
}

/**
 * The link at the end of a lesson.
 *
 * @param {Edition} edition
 * @param {Lesson} lesson
 * @param {Lesson | undefined} next
 */
function endHtml(edition, lesson, next) {
  const { texts } = edition;
  let link = `<a class="button primary next" href="./"><span>${texts.end}</span> ${texts.allLessons}</a>`;
  if (next) {
    const title = next.tag === edition.tag ? escapeXml(next.title) : `<b lang="en">${escapeXml(next.title)}</b>`;
    link = `<a class="button primary next" href="${next.name}.html"><span>${texts.next}</span> ${title}</a>`;
  }
  return `<nav class="end" aria-label="${escapeXml(texts.next)}"${langOf(edition, lesson)}>${link}</nav>`;
}

/**
 * @param {Edition} edition
 * @param {Edition} wording the same edition in the language of the lesson
 * @param {string} from
 * @param {TimedLesson} lesson
 * @param {Lesson[]} lessons
 * @param {string} end after its text
 */
async function lessonPage(edition, wording, from, lesson, lessons, end) {
  const { name, number, title, idea, section, minutes, questions } = lesson;
  const { texts } = wording;
  const withQuestions = addQuestions(linkTerms(wording, htmlOf(lesson) + end), questions);
  const linked = await linkFigures(from, withQuestions, wording, (piece) => addFolds(piece, lesson, texts.fold));
  for (const problem of [...findMistakes(lesson, lessons, texts), ...linked.problems])
    console.warn(`${lesson.file}: ${problem}`);
  const withPaper = await addPaper(from, await addPictures(wording, from, linked.html, texts.figure), wording);
  const html = addDiagrams(withPaper, wording.tag);
  const opener = await addPictures(wording, from, await openerHtml(from, lesson), () => texts.opener);
  const [introduction] = html.split(/<h2|<div class="passage/);

  const notice =
    wording === edition
      ? ''
      : `<p class="untranslated" lang="${edition.tag}">${edition.texts.translation.missing}</p>\n`;
  const content = `<div class="opener beside">
<p class="facts"><span class="paper">${texts.lesson({ number })}</span>${texts.minutes({ minutes })} · <a href="${PAPER}">${texts.paper({ section })}</a></p>
<h1>${escapeXml(title)}</h1>
<p class="idea">${escapeXml(idea)}</p>
${opener}
${notice}${introduction}</div>
${html.slice(introduction.length)}
${switchesHtml(lesson.bugs, wayTo(edition.folder), wording)}${endHtml(edition, lesson, lessons[number])}`;
  const place = edition.texts.placeOf({ number, total: lessons.length });
  return pageOf(edition, { title, description: idea, name, place, content }, wording);
}

/**
 * What a lesson asks in its text, in its figures and at its end, by the names that the progress stores.
 *
 * @param {string} from
 * @param {Lesson} lesson
 */
export async function listQuestions(from, { text, questions, practice }) {
  const inFigures = figuresOf(text).map(async (figure) => {
    const story = await readStory(from, figure.scenario);
    return [figure.questions === undefined ? [] : story.questions, story.task ?? []].flat();
  });
  const exercises = parsePractice(practice).map(({ kind, level, seed }) => `${kind} ${level} ${seed}`);
  return [...new Set([...questions, ...(await Promise.all(inFigures)).flat(), ...exercises])];
}

/**
 * @param {Edition} edition
 * @param {string} from
 * @param {TimedLesson[]} lessons
 */
async function indexPage(edition, from, lessons) {
  const { texts, translate } = edition;
  const itemOf = async (/** @type {TimedLesson} */ lesson) => {
    const stories = await Promise.all(figuresOf(lesson.text).map(({ scenario }) => readStory(from, scenario)));
    const tasks = stories.flatMap(({ task }) => task ?? []);
    const questions = (await listQuestions(from, lesson)).filter((name) => !tasks.includes(name));
    const toTasks = tasks.map(
      (task) => `<a href="${lesson.name}.html#task">${texts.task({ goal: escapeXml(translate(task)) })}</a>`,
    );
    return `<li data-lesson="${lesson.name}" data-questions="${questions.length}" data-tasks="${escapeXml(JSON.stringify(tasks))}">
  <a href="${lesson.name}.html"${langOf(lesson, edition)}>${escapeXml(lesson.title)}</a>
  <p${langOf(lesson, edition)}>${escapeXml(lesson.idea)}</p>
  <p class="facts">${texts.minutes({ minutes: lesson.minutes })}<span class="result"></span>${toTasks.join('')}</p>
</li>`;
  };
  const starts = Object.values(PARTS).map((first) => lessons.findIndex(({ name }) => name === first));
  const parts = starts.map(async (start, at) => {
    if (start < 0) return '';
    const items = await Promise.all(
      lessons
        .slice(
          start,
          starts.find((next) => next > start),
        )
        .map(itemOf),
    );
    const { title, about } = texts.parts[/** @type {keyof typeof PARTS} */ (Object.keys(PARTS)[at])];
    return `<h2>${title}</h2>\n<p>${about}</p>\n<ol class="lessons" start="${start + 1}">\n${items.join('\n')}\n</ol>`;
  });
  const hours = Math.round(lessons.reduce((sum, { minutes }) => sum + minutes, 0) / 60);
  const link = `<a href="${wayTo(edition.folder)}docs/teaching/translating.html">${texts.translation.link}</a>`;
  const origin = edition.tag === 'en' ? '' : `\n<p>${texts.translation.origin({ link })}</p>`;
  return pageOf(edition, {
    title: texts.book,
    description: texts.question,
    name: 'index',
    content: `<h1>${texts.book}</h1>
<p class="idea">${texts.question}</p>
<p>${texts.introduction}</p>
<p><a class="button primary start" href="${lessons[0].name}.html">${texts.startWith({ number: 1 })}</a></p>
<p>${texts.howToRead({ minutes: lessons[0].minutes })}</p>${origin}
<div id="progress"></div>
${(await Promise.all(parts)).join('\n')}
<p>${texts.wholeCourse({ hours })}</p>
<p><a href="practice.html">${texts.practice.link}</a></p>
<p><a href="glossary.html">${texts.allTerms}</a></p>`,
  });
}

/**
 * Each term links to the section that explains it. A translation also gives the English terms, for readers of the
 * paper.
 *
 * @param {Edition} edition
 * @param {Lesson[]} lessons
 */
function glossaryPage(edition, lessons) {
  const { tag, texts, glossary, termIds } = edition;
  const places = locateTerms(glossary, lessons.flatMap(sectionsOfLesson));
  const items = Object.entries(glossary.terms)
    .map(([english, term]) => ({ ...term, english, section: places.get(term)?.section }))
    .sort((a, b) => a.name.localeCompare(b.name, tag))
    .map(({ meaning, name, section, english }) => {
      const original = english.toLowerCase() === name.toLowerCase() ? '' : ` <small lang="en">${english}</small>`;
      const link = section ? ` <a href="${section.href}">${texts.lesson({ number: section.lesson.number })}</a>` : '';
      // A link to the English glossary can lead here, with its anchor.
      const englishId = idOf(english, english);
      const alias = englishId === termIds[english] ? '' : `<span id="${englishId}"></span>`;
      return `<dt id="${termIds[english]}">${alias}${escapeXml(name)}${original}</dt><dd>${escapeXml(meaning)}${link}</dd>`;
    });
  return pageOf(edition, {
    title: texts.terms,
    name: 'glossary',
    content: `<h1>${texts.terms}</h1>\n<dl>\n${items.join('\n')}\n</dl>`,
  });
}

/**
 * www/teaching/course/practice.js shows the exercises.
 *
 * @param {Edition} edition
 */
function practicePage(edition) {
  const { practice, kinds, copying } = edition.texts;
  const options = Object.entries(kinds).map(([kind, title]) => `<option value="${kind}">${title}</option>`);
  return pageOf(edition, {
    title: practice.title,
    name: 'practice',
    script: `${scriptFor('practice', edition.tag)}.js`,
    content: `<h1>${practice.title}</h1>
<noscript><p>${practice.needsScript}</p></noscript>
<p class="fields">
<label>${practice.kind} <select id="kind">${options.join('')}</select></label>
<label>${practice.level} <select id="level">${LEVELS.map((level) => `<option>${level}</option>`).join('')}</select></label>
</p>
<section id="exercise" class="exercise" data-count="${COUNT}" data-folder="${wayTo(edition.folder, `learn/exercises/${edition.tag}`)}"></section>
<p class="fields">
<label>${practice.address} <input id="link" readonly /></label>
<button id="copy" type="button">${copying.copy}</button>
<span id="copied" role="status"></span>
</p>`,
  });
}

/**
 * An error tells the author which file has it.
 *
 * @template T
 * @param {Lesson} lesson
 * @param {() => Promise<T>} work
 */
export const inFileOf = ({ file }, work) =>
  work().catch((cause) => {
    throw new Error(`${file}: ${cause.message}`, { cause });
  });

/**
 * @param {Edition} edition
 * @param {Edition} english
 * @param {string} from
 * @param {string} to
 * @param {import('./exercises.mjs').Exercises} exercises
 * @param {string} wasm
 */
async function makeEdition(edition, english, from, to, exercises, wasm) {
  // A translation takes as long as the original.
  const lengths = await Promise.all(
    (await readLessons()).map((lesson) => inFileOf(lesson, () => measureLesson(from, lesson))),
  );
  const minutes = new Map(lengths.map((length) => [length.name, length.minutes]));
  const lessons = (await readLessons(edition.tag)).map((lesson) => ({
    ...lesson,
    minutes: minutes.get(lesson.name) ?? 0,
  }));
  const folder = join(to, edition.folder);
  await mkdir(folder, { recursive: true });
  // An English text names English buttons, so its figures and exercises are English, too.
  const inEnglish = { ...english, folder: edition.folder, termIds: edition.termIds };
  for (const lesson of lessons) {
    const wording = lesson.tag === edition.tag ? edition : inEnglish;
    await inFileOf(lesson, async () => {
      const end = exercisesHtml(lesson.practice, exercises, wording) + resultHtml(lesson, wording.texts);
      const page = await lessonPage(edition, wording, from, lesson, lessons, end);
      const place = { wasm, tag: wording.tag, folder, root: wayTo(edition.folder) };
      await writeFile(join(folder, `${lesson.name}.html`), await addExperiments(page, place));
    });
  }
  await writeFile(join(folder, 'index.html'), await indexPage(edition, from, lessons));
  await writeFile(join(folder, 'glossary.html'), glossaryPage(edition, lessons));
  await writeFile(join(folder, 'practice.html'), practicePage(edition));
  // The editor of lectures offers these questions.
  const asked = lessons.map(({ tag, title, text }) => ({ tag, title, questions: plainQuestions(text) }));
  await writeFile(join(folder, 'questions.json'), JSON.stringify(asked));
}

/**
 * Runs the simulations that `makeBook` needs on other threads, and caches their results for it.
 *
 * @param {string} wasm the package of the workers
 */
export const prepareBook = (wasm) => Promise.all([loadExercises(wasm), prepareExperiments(wasm)]);

/**
 * @param {string} from the page's sources
 * @param {string} to the folder of the built page
 * @param {string} wasm the package of the workers, which makes the exercises and runs the experiments
 */
export async function makeBook(from, to, wasm) {
  const exercises = await loadExercises(wasm);
  await writeExercises(exercises, join(to, 'learn/exercises'));
  const complete = [];
  for (const edition of editions) {
    const { translate, texts: stage } = await loadLanguage(edition.tag);
    complete.push({ ...edition, stage, translate });
  }
  const [english] = complete;
  for (const edition of complete) await makeEdition(edition, english, from, to, exercises, wasm);
}
