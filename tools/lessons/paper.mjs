// What a printed lesson shows in place of its figures: pictures with their sentences, and the questions of the stories.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findScene, sceneIds } from '../../www/model/scene-ids.js';
import { choiceLabel, reasonFor } from '../../www/story/quiz.js';
import { escapeXml } from '../../www/stage/to-svg.js';
import { figuresOf } from './lesson-files.mjs';

/** @typedef {import('../../www/model/types.js').GradedQuestion} GradedQuestion */
/** @typedef {import('./book.mjs').Edition} Edition */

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
  return `<fieldset class="question"><legend>${escapeXml(translate(text))}</legend>${buttons.join('')}</fieldset>`;
}

/**
 * Adds this after each figure. What follows its last question shows the answer, and so comes only after the text of the
 * passage. course/styles/print.css shows both only on paper.
 *
 * @param {string} from the page's sources
 * @param {string} html of a lesson
 * @param {Edition} edition
 */
export async function addPaper(from, html, edition) {
  /** @type {Map<string, { scenes: { sentence: string, name: string, question?: GradedQuestion }[], task?: string }>} */
  const stories = new Map();
  for (const [, , , story] of html.matchAll(FIGURE)) {
    const text = await readFile(join(from, 'pkg/recordings', `${story}.json`), 'utf8');
    stories.set(story, JSON.parse(text));
  }
  return html.replace(FIGURE, (_, figure, folder, story, id, text) => {
    const { scenes, task } = stories.get(story) ?? { scenes: [] };
    const names = scenes.map(({ name }) => name);
    const start = findScene(names, id);
    const ids = sceneIds(names);
    const taskText = task ? `<strong>${edition.stage.task.title} ${escapeXml(edition.translate(task))}</strong> ` : '';
    const asks = figuresOf(figure)[0].questions !== undefined && scenes.some(({ question }) => question);
    /** What the story has told since the last picture. @type {string[]} */
    let told = [];
    const pictureOf = (/** @type {number} */ at, /** @type {string} */ lead, /** @type {string[]} */ sentences) =>
      `<figure><figcaption>${lead}${escapeXml(sentences.join(' '))}</figcaption><img src="${folder}${story}-${ids[at]}.svg" alt="" loading="lazy" /></figure>`;
    const shown = scenes.flatMap(({ sentence, question }, at) => {
      told.push(edition.translate(sentence));
      // Without questions, the text discusses how the story ends.
      const isEnd = !task && at === scenes.length - 1 && at >= start;
      if (asks ? !question : at + 1 !== start && !isEnd) return [];
      const picture = pictureOf(at, taskText, asks || isEnd ? told : told.slice(-1));
      told = [];
      return `${picture}${asks && question ? questionHtml(question, edition) : ''}`;
    });
    const last = pictureOf(scenes.length - 1, `<strong>${edition.texts.print.ending}</strong> `, told);
    const ending = asks && !task && told.length > 0 ? `<div class="paper ending">${last}</div>\n` : '';
    return `${figure}\n<div class="paper">${shown.join('\n')}</div>${text}${ending}`;
  });
}
