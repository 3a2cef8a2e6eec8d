// Writes a lecture file. src/story/lecture/ describes the format, and reads it.

import { FORMATS } from '../model/formats.js';
import { tomlText } from '../model/toml.js';

/** @typedef {import('../model/types.js').LectureFile} LectureFile */
/** @typedef {LectureFile['part'][number]} Part */

/** As in src/story/lecture/file.rs. */
export const MAX_PARTS = 50;

/** @param {string} name @param {string | undefined} text */
const textLine = (name, text) => (text === undefined ? [] : [`${name} = ${tomlText(text)}`]);

/** @param {'say' | 'note'} name @param {Record<string, string>} texts by scene */
const sceneLines = (name, texts) => Object.entries(texts).flatMap(([id, text]) => textLine(`${name}.${id}`, text));

/** @param {Part} part */
function partLines({ scenario, text, title, skip, say, note }) {
  return [
    '',
    '[[part]]',
    ...textLine('scenario', scenario),
    ...textLine('text', text),
    ...textLine('title', title),
    ...(skip.length > 0 ? [`skip = [${skip.map((id) => JSON.stringify(id)).join(', ')}]`] : []),
    ...sceneLines('say', say),
    ...sceneLines('note', note),
  ];
}

/** @param {LectureFile} lecture */
export function writeLecture({ title, subtitle, end, part }) {
  const texts = Object.entries({ title, subtitle, end }).flatMap(([name, text]) => textLine(name, text));
  return [`format = ${FORMATS.lecture}`, ...texts, ...part.flatMap(partLines), ''].join('\n');
}
