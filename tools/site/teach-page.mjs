// The page Teach: the lectures, the recorder, the live room, the exercises, and what else a course needs.
import { epochClass } from '../../www/core/model/epoch-colors.js';
import { LECTURES } from '../../www/core/model/lectures.js';
import { bookTexts } from '../../www/teaching/course/texts/book.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { KINDS, LEVELS } from '../lessons/exercises.mjs';
import { translateExercise } from '../lessons/translate-exercise.mjs';
import { readLessons } from '../lessons/lesson-files.mjs';
import { readBuiltInLecture } from '../shared/built-in-lectures.mjs';
import { readLabStages } from '../translations/extractors/site-pictures.mjs';
import { captionedPicture, entrance, pictureText } from './overview-parts.mjs';
import { CARDS } from './story-cards.mjs';

/** @typedef {import('./overview-parts.mjs').Edition} Edition */

/**
 * The story whose picture stands for each lecture's topics. None has a label that needs a lesson, such as "joint".
 *
 * @type {Record<string, keyof typeof CARDS>}
 */
const PICTURES = {
  ten_minutes: 'partition',
  in_practice: 'install_snapshot',
  how_raft_works: 'figure_8_overwritten',
  building_on_raft: 'stale_read',
};

const EXERCISE = { kind: 'who-can-win', level: 2, seed: 4 };

/** As many lines as fit into the picture of an entrance. */
const LISTED = 8;

/** @param {string[]} lines */
const listOf = (lines) => `<ol>${lines.map((line) => `<li>${escapeXml(line)}</li>`).join('')}</ol>`;

/**
 * @param {Edition} edition
 * @param {string} name
 */
async function lecture(edition, name) {
  const { from, words, link, translate } = edition;
  const { title, subtitle, stories } = await readBuiltInLecture(from, name);
  const story = PICTURES[name];
  const figure = await captionedPicture(edition, story, CARDS[story]);
  const text = escapeXml(words.teach.lecture({ subtitle: translate(subtitle), count: stories.length }));
  return entrance(
    { title: escapeXml(translate(title)), figure, text, links: [[words.teach.start, link(`lecture=${name}`)]] },
    'h3',
  );
}

/**
 * Its picture is the list that the editor starts with.
 *
 * @param {Edition} edition
 */
async function ownLecture({ from, root, words: { teach }, stories, link, translate }) {
  const first = await readBuiltInLecture(from, Object.keys(LECTURES)[0]);
  const titles = first.stories.map((story) => stories.find(({ name }) => name === story)?.title ?? story);
  const figure = listOf(titles.map((title) => translate(title)));
  /** @type {import('./overview-parts.mjs').Link[]} */
  const links = [
    [teach.prepare, link('show=lecture-editor')],
    [teach.manual, `${root}docs/lecture.html`],
  ];
  return entrance({ title: teach.own, figure, text: teach.ownText, links }, 'h3');
}

/** @param {Edition} edition */
function exerciseFigure({ wasm, tag }) {
  const { kind, seed, level } = EXERCISE;
  const { text, nodes } = translateExercise(wasm.keyed_question(kind, seed, level), tag);
  const entry = (/** @type {number} */ number) => `<td class="${epochClass({ number })}">${number}</td>`;
  const rows = nodes.map(({ name, log }) => `<tr><th>☐ ${name}</th>${log.map(entry).join('')}</tr>`);
  return `<b>${escapeXml(text)}</b><table>${rows.join('')}</table>`;
}

/**
 * The lessons, the graded quizzes and the programming lab.
 *
 * @param {Edition} edition
 */
async function coursework({ tag, root, place, words: { teach } }) {
  const titles = (await readLessons(tag)).map((lesson) => `<li lang="${lesson.tag}">${escapeXml(lesson.title)}</li>`);
  const lessons = entrance(
    {
      title: teach.lessons,
      figure: `<ol>${titles.slice(0, LISTED).join('')}</ol>`,
      text: teach.lessonsText({ count: titles.length - 1 }),
      links: [
        [teach.lessonsStart, place('learn')],
        [teach.manual, `${root}docs/teaching.html`],
      ],
    },
    'h3',
  );
  const quizzes = entrance(
    {
      title: teach.quizzes,
      figure: listOf(Object.values(bookTexts(tag).kinds).slice(0, LISTED)),
      text: teach.quizzesText,
      links: [[teach.quizzesStart, `${root}docs/exercises.html#graded-quizzes-in-moodle-and-canvas`]],
    },
    'h3',
  );
  const stages = readLabStages().map((title, at) => pictureText(`stage.${at + 1}`, title, tag));
  const lab = entrance(
    {
      title: teach.lab,
      figure: listOf(stages),
      text: teach.labText({ parts: stages.length }),
      links: [[teach.labStart, `${root}docs/lab.html`]],
    },
    'h3',
  );
  return lessons + quizzes + lab;
}

/** @param {Edition} edition */
export async function teachPage(edition) {
  const { root, names, link, place } = edition;
  const words = edition.words.teach;
  const lectures = await Promise.all(Object.keys(LECTURES).map((name) => lecture(edition, name)));
  const recorder = entrance({
    title: words.recorder,
    figure: await captionedPicture(edition, 'leader_crash', CARDS.leader_crash),
    text: words.recorderText,
    links: [
      [edition.words.record, link('record')],
      [words.manual, `${root}docs/recording.html`],
    ],
  });
  const room = entrance({
    title: words.room,
    figure: await captionedPicture(edition, 'election_restriction', { scene: '4', isAsked: true }),
    text: words.roomText,
    links: [
      [words.roomStart, `${root}docs/classroom.html`],
      [words.install, `${root}docs/install.html`],
    ],
  });
  const exercises = entrance({
    title: words.exercises,
    figure: exerciseFigure(edition),
    text: words.exercisesText({ kinds: Object.keys(KINDS).length, levels: LEVELS.length }),
    links: [
      [
        words.exercisesStart,
        `${place('learn')}practice.html?${Object.entries(EXERCISE)
          .map((pair) => pair.join('='))
          .join('&amp;')}`,
      ],
      [words.manual, `${root}docs/exercises.html`],
    ],
  });
  const content = `<div class="page-head"><h1>${names.teach}</h1>
<div class="links"><a href="${root}docs/teaching.html">${words.course}</a></div></div>
<h2>${words.lectures}</h2><p class="lead">${words.presenting}</p>
<div class="entrances">${lectures.join('\n')}${await ownLecture(edition)}</div>
<div class="entrances band">${recorder}${room}${exercises}</div>
<div class="coursework"><h2>${words.coursework}</h2><p class="lead">${words.courseworkText}</p>
<div class="entrances">${await coursework(edition)}</div></div>`;
  return { description: words.description, scripts: [], content };
}
