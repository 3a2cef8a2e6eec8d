// Writes a lecture file. src/story/lecture/ describes the format, and reads it.

import { FORMATS } from '../model/formats.js';
import { tomlText } from '../model/toml.js';

/** @typedef {import('../model/types.js').LectureFile} LectureFile */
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

/** @param {import('../model/types.js').LectureQuestion} question */
function questionLines({ scene, text, choices }) {
  const right = choices.flatMap(({ is_right: isRight }, at) => (isRight ? letterAt(at) : []));
  const labels = choices.map(({ label }) => label);
  const reasons = choices.map(({ reason }) => reason);
  return [
    '',
    '[[part.question]]',
    ...textLine('scene', scene || undefined),
    ...textLine('text', text),
    listLine('choices', labels),
    listLine('right', right),
    ...(new Set(reasons).size > 1 ? [listLine('why', reasons)] : textLine('why', reasons[0] || undefined)),
  ];
}

/** @param {Part} part */
function partLines({ scenario, text, title, skip, say, note, question = [] }) {
  return [
    '',
    '[[part]]',
    ...textLine('scenario', scenario),
    ...textLine('text', text),
    ...textLine('title', title),
    ...(skip.length > 0 ? [`skip = [${skip.map((id) => JSON.stringify(id)).join(', ')}]`] : []),
    ...sceneLines('say', say),
    ...sceneLines('note', note),
    ...question.flatMap(questionLines),
  ];
}

/** @param {LectureFile} lecture */
export function writeLecture({ title, subtitle, end, part }) {
  const texts = Object.entries({ title, subtitle, end }).flatMap(([name, text]) => textLine(name, text));
  return [`format = ${FORMATS.lecture}`, ...texts, ...part.flatMap(partLines), ''].join('\n');
}
