// Writes a lecture file. src/story/lecture/ describes the format, and reads it.

import { FORMATS } from '../../core/model/formats.js';
import { tomlText } from '../../core/model/toml.js';

/** @typedef {import('../../core/model/types.js').LectureFile} LectureFile */
/** @typedef {LectureFile['part'][number]} Part */

/** As in src/story/lecture/file.rs. */
export const MAX_PARTS = 50;
/** As in src/story/lecture/questions.rs. */
export const MAX_CHOICES = 8;

/**
 * What a file and a projector call the choice at this place.
 *
 * @param {number} at
 */
export const letterAt = (at) => String.fromCharCode('A'.charCodeAt(0) + at);

/**
 * @param {string} name
 * @param {string | undefined} text
 */
const textLine = (name, text) => (text === undefined ? [] : [`${name} = ${tomlText(text)}`]);

/**
 * @param {'say' | 'note'} name
 * @param {Record<string, string>} texts by scene
 */
const sceneLines = (name, texts) => Object.entries(texts).flatMap(([id, text]) => textLine(`${name}.${id}`, text));

/**
 * @param {string} name
 * @param {string[]} texts
 */
const listLine = (name, texts) => `${name} = [${texts.map((text) => tomlText(text)).join(', ')}]`;

/**
 * The letters of the right choices. One that is also the text of a wrong choice would get a warning, so it is written
 * as `B)`. The others stay bare, because earlier releases read only those.
 *
 * @param {import('../../core/model/types.js').LectureQuestion['choices']} choices
 */
function rightLetters(choices) {
  const wrongTexts = choices.filter((choice) => !choice.is_right).map(({ label }) => label.trim().toUpperCase());
  const letters = choices.flatMap(({ is_right: isRight }, at) => (isRight ? letterAt(at) : []));
  return letters.map((letter) => (wrongTexts.includes(letter) ? `${letter})` : letter));
}

/** @param {import('../../core/model/types.js').LectureQuestion} question */
function questionLines({ scene, text, choices }) {
  const labels = choices.map(({ label }) => label);
  const reasons = choices.map(({ reason }) => reason);
  return [
    '',
    '[[part.question]]',
    ...textLine('scene', scene || undefined),
    ...textLine('text', text),
    listLine('choices', labels),
    listLine('right', rightLetters(choices)),
    ...(new Set(reasons).size > 1 ? [listLine('why', reasons)] : textLine('why', reasons[0] || undefined)),
  ];
}

/**
 * @param {'skip' | 'skip_questions'} name
 * @param {(number | string)[]} ids of scenes
 */
function idsLine(name, ids) {
  const written = ids.map((id) => (/^\d+$/.test(`${id}`) ? id : JSON.stringify(id)));
  return ids.length > 0 ? [`${name} = [${written.join(', ')}]`] : [];
}

/**
 * A slide is written as a list, so that the file has each of its lines on a line of its own.
 *
 * @param {NonNullable<Part['slide']>} slide
 */
function slideLines({ text, note, diagram, answer }) {
  const lines = text.split('\n').map((line) => `  ${tomlText(line)},`);
  return [
    'slide = [',
    ...lines,
    ']',
    ...textLine('diagram', diagram),
    ...textLine('note', note || undefined),
    ...textLine('answer', answer),
  ];
}

/** @param {Part} part */
function partLines({ scenario, text, title, slide, skip, skip_questions: removed = [], say, note, question = [] }) {
  return [
    '',
    '[[part]]',
    ...textLine('scenario', scenario),
    ...textLine('text', text),
    ...textLine('title', title),
    ...(slide ? slideLines(slide) : []),
    ...idsLine('skip', skip),
    ...idsLine('skip_questions', removed),
    ...sceneLines('say', say),
    ...sceneLines('note', note),
    ...question.flatMap(questionLines),
  ];
}

/**
 * A file gets the oldest format that it needs, so that older releases can open it.
 *
 * @param {Part[]} parts
 */
function oldestFormat(parts) {
  const slides = parts.flatMap(({ slide }) => slide ?? []);
  if (slides.some(({ diagram, answer }) => diagram || answer)) return FORMATS.lectureWithDiagramsOrAnswers;
  return slides.length > 0 ? FORMATS.lectureWithSlides : FORMATS.lecture;
}

/** @param {LectureFile} lecture */
export function writeLecture({ title, subtitle, end, part }) {
  const texts = Object.entries({ title, subtitle, end }).flatMap(([name, text]) => textLine(name, text));
  return [`format = ${oldestFormat(part)}`, ...texts, ...part.flatMap(partLines), ''].join('\n');
}

/**
 * Whether no choice is marked as correct. The reader of the file skips such a question.
 *
 * @param {import('../../core/model/types.js').LectureQuestion} question
 */
export const isUnmarked = ({ choices }) => !choices.some((choice) => choice.is_right);

/**
 * @param {LectureFile} lecture
 * @returns {{ part: number, question: number } | undefined} the position of the first one, counted from 0
 */
export function findUnmarkedQuestion(lecture) {
  for (const [part, { question: questions = [] }] of lecture.part.entries()) {
    const question = questions.findIndex(isUnmarked);
    if (question >= 0) return { part, question };
  }
  return undefined;
}
