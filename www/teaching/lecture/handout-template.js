// The pages of a handout. styles/handout.css says how they look.

import { html, nothing } from 'lit-html';
import { legendPicture } from '../../views/stage/legend.js';
import { takesOneChoice } from '../../views/story/quiz.js';
import { diagramHtml } from '../diagrams/diagrams.js';
import { arrangeRows, groupBlocks } from './handout-rows.js';
import { withInlineCode } from './inline-code.js';
import { answerTemplate, choicesTemplate, pollOf, questionText } from './poll.js';
import { slideTemplate } from './slide.js';
import { lectureTexts } from './texts/lecture.js';

/** @import { PollQuestion as Question } from '../../core/model/types.js' */
/** @import { HandoutScene, HandoutStory } from './handout-content.js' */
/** @import { Row } from './handout-rows.js' */
/** @import { LoadedLecture, LoadedPart } from './lecture.js' */

/** @typedef {{ hasNotes: boolean, hasAnswers: boolean }} HandoutOptions */
/** @typedef {HandoutOptions & { language: import('../../core/texts/languages.js').Language }} Edition */

/** @typedef {{ content: unknown, startsPart?: boolean, startsPage?: boolean }} Block a slide, a row or a question */

/** @param {string} text */
const label = (text) => html`<p class="handout-label">${text}</p>`;

/**
 * @param {LoadedLecture} lecture
 * @param {HandoutStory[]} stories one for each part, as far as they have been played
 * @param {Edition} edition
 */
export function handoutTemplate({ title, subtitle, end, parts }, stories, edition) {
  const { tag, translate } = edition.language;
  const words = lectureTexts(tag).handout;
  const contents = contentsOf(edition);
  const isComplete = parts.every((part, at) => part.slide || stories[at]);
  const blocks = parts.flatMap((part, at) => [
    ...(part.slide ? [slideBlock(part, at + 1, edition)] : storyBlocks(part, at + 1, stories[at], edition)),
    ...closingQuestions(part, edition),
  ]);
  const groups = groupBlocks(blocks);
  // The closing words stay with the last group, so that they never get a page of their own.
  const footer = html`<footer>${translate(end)}</footer>`;
  const breakHint = label(words.continuesOnNextPage);
  const groupTemplate = (/** @type {typeof groups[number]} */ { blocks, isAlone }, /** @type {number} */ at) => {
    const next = groups[at + 1];
    return html`<div class="handout-group ${blocks[0].startsPage ? 'starts-page' : ''} ${isAlone ? 'is-alone' : ''}">
      ${blocks.map(blockTemplate)} ${next?.blocks[0].startsPage ? breakHint : nothing} ${next ? nothing : footer}
    </div>`;
  };
  return html`<header>
      <h1>${translate(title)}</h1>
      <p>${translate(subtitle)}</p>
      ${contents ? label(contents) : nothing} ${isComplete ? nothing : html`<p class="error">${words.incomplete}</p>`}
    </header>
    ${legendTemplate(stories)} ${groups.map(groupTemplate)}`;
}

/**
 * What this handout has in addition to the one for the class.
 *
 * @param {Edition} edition
 */
function contentsOf({ hasAnswers, hasNotes, language }) {
  const words = lectureTexts(language.tag).handout;
  if (hasAnswers) return hasNotes ? words.withAnswersAndNotes : words.withAnswers;
  return hasNotes ? words.withNotes : '';
}

/** @param {Block} block */
const blockTemplate = ({ content, startsPart }) =>
  html`<div class="handout-block ${startsPart ? 'starts-part' : ''}">${content}</div>`;

/**
 * The basic marks. If the stories differ in their protocol, the first one with the most marks lends its words.
 *
 * @param {HandoutStory[]} stories
 */
function legendTemplate(stories) {
  const [items] = stories.flatMap(({ legend }) => (legend ? [legend] : [])).sort((a, b) => b.length - a.length);
  if (!items) return nothing;
  return html`<dl class="handout-legend">
    ${items.map(
      (item) =>
        html`<div>
          <dt>${legendPicture(item)}${item.name}</dt>
          <dd>${item.meaning}</dd>
        </div>`,
    )}
  </dl>`;
}

/**
 * @param {LoadedPart} part
 * @param {number} number
 * @param {Edition} edition
 * @returns {Block}
 */
function slideBlock({ title, slide: lines = [], diagram, note, answer }, number, edition) {
  const { language } = edition;
  const words = lectureTexts(language.tag).handout;
  const slide = { title, lines, diagram: diagramHtml(diagram, language.tag) };
  const content = [
    label(words.part({ number })),
    slideTemplate(slide, language),
    answer && edition.hasAnswers ? slideAnswerTemplate(answer, language) : nothing,
    notesTemplate(note ? [note] : [], edition),
  ];
  return { content, startsPart: true };
}

/**
 * @param {string} answer
 * @param {Edition['language']} language
 */
function slideAnswerTemplate(answer, { tag, translate }) {
  const paragraphs = translate(answer).split(/\n+/);
  return html`<div class="handout-question handout-answer">
    <h3>${lectureTexts(tag).handout.answer}</h3>
    ${paragraphs.map((text) => html`<p>${withInlineCode(text)}</p>`)}
  </div>`;
}

/**
 * @param {LoadedPart} part
 * @param {number} number
 * @param {HandoutStory | undefined} story undefined if it has not been played yet
 * @param {Edition} edition
 * @returns {Block[]}
 */
function storyBlocks(part, number, story, edition) {
  const { tag, translate } = edition.language;
  const words = lectureTexts(tag).handout;
  const error = story?.error ? html`<p class="error">${withInlineCode(translate(story.error))}</p>` : nothing;
  const rows = arrangeRows(story?.scenes ?? [], edition);
  if (rows.length === 0) return [{ content: [label(words.part({ number })), error], startsPart: true }];

  const titleRow = rows.find((row) => row.mayShowTitle);
  const headingOf = (/** @type {Row} */ row) => [
    row === rows[0] ? label(words.part({ number })) : nothing,
    row.startsPage ? label(words.continued({ number })) : nothing,
    row === titleRow ? html`<h2>${translate(part.title)}</h2>` : nothing,
  ];
  const ending = [error, story?.isShortened ? label(words.shortened) : nothing];
  // The heading is inside a row's block, because not every browser can keep it with the next element.
  return rows.map((row) => ({
    content: [
      headingOf(row),
      html`<div class="handout-row">${row.scenes.map((scene) => sceneTemplate(scene, edition))}</div>`,
      row === rows.at(-1) ? ending : nothing,
    ],
    startsPart: row === rows[0],
    startsPage: row.startsPage,
  }));
}

/**
 * @param {HandoutScene} scene
 * @param {Edition} edition
 */
function sceneTemplate({ number, caption, notes, questions, picture, pictureWithoutClues }, edition) {
  const heading = label(lectureTexts(edition.language.tag).handout.afterScene({ scene: number }));
  const asked = questions.map((question) => questionTemplate(question, edition, heading));
  return html`<figure>
      <div class="handout-picture" .innerHTML=${edition.hasAnswers ? picture : pictureWithoutClues}></div>
      <figcaption>
        <p><b>${number}.</b> ${caption}</p>
        ${notesTemplate(notes, edition)}
      </figcaption>
    </figure>
    ${asked.length > 0 ? html`<div class="handout-questions">${asked}</div>` : nothing}`;
}

/**
 * The lecturer's own questions that follow the whole part.
 *
 * @param {LoadedPart} part
 * @param {Edition} edition
 * @returns {Block[]}
 */
function closingQuestions({ questions = [] }, edition) {
  return questions
    .filter(({ after }) => after === 0)
    .map((question) => ({ content: questionTemplate(question, edition) }));
}

/**
 * @param {Question} question
 * @param {Edition} edition
 * @param {unknown} [heading]
 */
function questionTemplate(question, { hasAnswers, language }, heading = nothing) {
  const poll = { ...pollOf(question), graded: hasAnswers ? question : undefined };
  const hint = takesOneChoice(question) ? '' : lectureTexts(language.tag).audience.several;
  return html`<div class="handout-question ${poll.labels ? 'has-labels' : ''}">
    ${heading}
    <h3>${questionText(poll, language)}</h3>
    ${hint ? label(hint) : nothing} ${choicesTemplate(poll, language)}
    ${hasAnswers ? answerTemplate(question, [], language, { maxLetters: Infinity }) : nothing}
  </div>`;
}

/**
 * @param {string[]} notes
 * @param {Edition} edition
 */
function notesTemplate(notes, { hasNotes, language }) {
  if (!hasNotes || notes.length === 0) return nothing;
  const paragraphs = notes.flatMap((note) => language.translate(note).split(/\n+/));
  return html`<div class="handout-notes">${paragraphs.map((text) => html`<p>${text}</p>`)}</div>`;
}
