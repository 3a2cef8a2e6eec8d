// What a printed lesson shows in place of its figures: pictures with their sentences, and the questions of the stories.
import { joinSentences, spaceAfter } from '../../www/core/model/punctuation.js';
import { findScene, sceneIds } from '../../www/core/model/scene-ids.js';
import { becauseOf, choiceLabel, reasonFor } from '../../www/views/story/quiz.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { readRecording, sceneNames } from '../shared/picture.mjs';
import { CARD } from './lesson-cards.mjs';
import { figuresOf } from './lesson-files.mjs';

/** @typedef {import('../../www/core/model/types.js').GradedQuestion} GradedQuestion */
/** @typedef {import('./book.mjs').Edition} Edition */
/** @typedef {import('../../www/views/story/recording.js').Recording} Recording */
/**
 * A story with its name, the IDs of its scenes, and the way to their pictures.
 *
 * @typedef {Recording & { story: string, ids: string[], folder: string }} Printed
 */

/** A figure with the picture that it contains, and the rest of its passage. */
const FIGURE = /(<raft-playground [^>]*><img src="([^"]*\/)([\w-]+)-(\w+)\.svg".*?<\/div>)(.*?)(?=<\/div>)/gs;

/**
 * The same elements as for a question in the text.
 *
 * @param {GradedQuestion} question
 * @param {Edition} edition
 */
function questionHtml(question, { texts, translate }) {
  const { text, kind, choices } = question;
  const buttons = choices.map(({ id, is_right: isRight }, at) => {
    // "Yes" and "No" have the same reason.
    const why = isRight || kind !== 'yes-no' ? ` data-reason="${escapeXml(reasonFor(question, at, translate))}"` : '';
    return `<button type="button" data-is-right="${isRight}"${why}>${escapeXml(choiceLabel(id, texts.practice))}</button>`;
  });
  // For "Yes" or "No", the author's reason is that of the right choice.
  const because = kind === 'yes-no' ? '' : becauseOf(question, translate);
  const summary = because && `<p class="with-answers">${escapeXml(because)}</p>`;
  return `<fieldset class="question"><legend>${escapeXml(translate(text))}</legend>${buttons.join('')}${summary}</fieldset>`;
}

/** @param {string} file */
const imageHtml = (file) => `<img src="${file}" alt="" loading="lazy" />`;

/**
 * @param {Printed} printed
 * @param {number} at the index of a scene
 * @param {string} caption HTML
 */
function pictureHtml({ folder, story, ids }, at, caption) {
  return `<figure><figcaption>${caption}</figcaption>${imageHtml(`${folder}${story}-${ids[at]}.svg`)}</figure>`;
}

/**
 * The picture beside a question has no verdicts, unless the lesson is printed with its answers.
 *
 * @param {Printed} printed
 * @param {number} at the index of a scene with a question
 * @param {string} caption HTML
 */
function askedPictureHtml({ folder, story, ids }, at, caption) {
  const name = `${folder}${story}-${ids[at]}`;
  const asked = `<span class="without-answers">${imageHtml(`${name}-asked.svg`)}</span>`;
  const answered = `<span class="with-answers">${imageHtml(`${name}.svg`)}</span>`;
  return `<figure><figcaption>${caption}</figcaption>${asked}${answered}</figure>`;
}

/**
 * What a story tells in these scenes.
 *
 * @param {Printed['scenes']} scenes
 * @param {Edition} edition
 */
const toldIn = (scenes, { tag, translate }) =>
  escapeXml(
    joinSentences(
      scenes.map(({ sentence }) => translate(sentence)),
      tag,
    ),
  );

/**
 * A figure that asks nothing shows the scene that it opens with, and how the story ends, which the text discusses.
 *
 * @param {Printed} printed
 * @param {number} start the position of that scene, from 1
 * @param {Edition} edition
 */
function startAndEnd(printed, start, edition) {
  const { scenes, task } = printed;
  const { title } = edition.stage.task;
  const lead = task ? `<strong>${title}${spaceAfter(title)}${escapeXml(edition.translate(task))}</strong> ` : '';
  const first = pictureHtml(printed, start - 1, lead + toldIn(scenes.slice(start - 1, start), edition));
  if (task || start === scenes.length) return first;
  return `${first}\n${pictureHtml(printed, scenes.length - 1, toldIn(scenes.slice(start), edition))}`;
}

/**
 * Puts each question with its picture where the text has its card, or else at the start. What follows the last question
 * shows the answer, and so comes after the text.
 *
 * @param {Printed} printed
 * @param {string} text of the passage, after its figure
 * @param {Edition} edition
 */
function withQuestions(printed, text, edition) {
  const { scenes, ids, task } = printed;
  /** By the ID of the scene. @type {Map<string, string>} */
  const questions = new Map();
  let firstUntold = 0;
  for (const [at, { question }] of scenes.entries()) {
    if (!question) continue;
    const picture = askedPictureHtml(printed, at, toldIn(scenes.slice(firstUntold, at + 1), edition));
    questions.set(ids[at], `<div class="paper">${picture}${questionHtml(question, edition)}</div>`);
    firstUntold = at + 1;
  }
  const withCards = text.replace(CARD, (card, scene) => {
    const question = questions.get(scene) ?? '';
    questions.delete(scene);
    return card + question;
  });
  const asked = [...questions.values(), withCards].join('\n');
  if (task || firstUntold === scenes.length) return asked;
  const caption = `<strong>${edition.texts.print.ending}</strong> ${toldIn(scenes.slice(firstUntold), edition)}`;
  return `${asked}<div class="paper ending">${pictureHtml(printed, scenes.length - 1, caption)}</div>\n`;
}

/**
 * Adds all this to each passage. teaching/course/styles/print.css shows it only on paper.
 *
 * @param {string} from the page's sources
 * @param {string} html of a lesson
 * @param {Edition} edition
 */
export async function addPaper(from, html, edition) {
  /** @type {Map<string, Recording>} */
  const recordings = new Map();
  for (const [, , , story] of html.matchAll(FIGURE)) recordings.set(story, await readRecording(from, story));
  return html.replace(FIGURE, (_, figure, folder, story, id, text) => {
    const recording = /** @type {Recording} */ (recordings.get(story));
    const names = sceneNames(recording);
    const printed = { ...recording, folder, story, ids: sceneIds(names) };
    const asks = figuresOf(figure)[0].questions !== undefined && recording.scenes.some(({ question }) => question);
    if (asks) return `${figure}\n${withQuestions(printed, text, edition)}`;
    return `${figure}\n<div class="paper">${startAndEnd(printed, findScene(names, id), edition)}</div>${text}`;
  });
}
