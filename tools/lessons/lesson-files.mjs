// Reads the Markdown files of the lessons, and the stories that they show. docs/teaching/authoring.md explains
// what a lesson contains.
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, readdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { decodeOrThrow } from '../../www/core/model/decode-text.js';
import { findScene } from '../../www/core/model/scene-ids.js';
import { openWasm } from '../shared/simulation.mjs';

const FOLDER = 'www/teaching/course/lessons';
/** The fields of the front matter that have words. A translation takes the others from its original. */
export const TRANSLATED_FIELD = /^(title|idea|section|rules(_\d+)?)$/;
const NOT_LATIN = /(?!\p{sc=Latin})\p{L}/u;

/**
 * @typedef {object} Lesson
 * @property {string} name of the page, `one-server`
 * @property {string} file its source
 * @property {string} tag of its language, which is English in an edition without a current translation of it
 * @property {string} [translates] the checksum of the English lesson that it was translated from
 * @property {number} number from 1
 * @property {string} title
 * @property {string} idea the one idea
 * @property {string} section of the paper, `§5.2`
 * @property {string} opener the story whose beginning plays beside the title, one of its own figures
 * @property {string} [bugs] that break its rules, each with the test of `raft-playground test` that finds it, if any:
 *   `forget_vote restart-voter, no_sessions`
 * @property {string} [practice] the exercises at its end, each with its kind, level and seed:
 *   `who-can-win 1 7, who-can-win 2 3`
 * @property {string} [rules] of the exam: what each question is about, in their order
 * @property {string} text Markdown
 * @property {Map<string, string>} anchors by the Markdown of each heading
 * @property {string[]} questions those in the text, in English: the progress knows them by these words in all languages
 */

/** @param {string} lines of Markdown, also of a quotation */
export const oneLine = (lines) => lines.replace(/(?:^>|\s)+/gm, ' ').trim();

/** @param {string} text Markdown */
const questionsIn = (text) => [...text.matchAll(/((?:^> .*\n)+)>\n> - \[/gm)].map(([, lines]) => oneLine(lines));

/**
 * It has only ASCII letters, because a lesson takes other characters at the end of its address for punctuation.
 *
 * @param {string} heading
 */
function anchorOf(heading) {
  const letters = heading.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('ß', 'ss');
  return (letters.match(/[a-z\d]+/g) ?? []).join('-');
}

/**
 * A heading in another script has no ASCII letters to speak of, so it gets the anchor of its original.
 *
 * @param {string} text Markdown
 * @param {Lesson} [original]
 */
function anchorsIn(text, original) {
  const english = [...(original?.anchors.values() ?? [])];
  const headings = [...text.matchAll(/^#+ +(.*\S)/gm)].map(([, heading]) => heading);
  const anchorAt = (/** @type {string} */ heading, /** @type {number} */ at) =>
    original && NOT_LATIN.test(heading) ? (english[at] ?? `section-${at + 1}`) : anchorOf(heading);
  return new Map(headings.map((heading, at) => [heading, anchorAt(heading, at)]));
}

/**
 * An editor on Windows may have added a byte order mark and carriage returns, which would hide the front matter.
 *
 * @param {string} path of a lesson
 */
export async function readParts(path) {
  const source = decodeOrThrow(await readFile(path), path);
  const [, head = '', ...parts] = source.split(/^---\n/m);
  return { head, text: parts.join('---\n') };
}

/**
 * @param {string} folder
 * @returns {Promise<Lesson[]>} without what a translation takes from its original
 */
async function readFolder(folder) {
  const all = existsSync(folder) ? await readdir(folder) : [];
  const files = all.filter((file) => /^\d+-.*\.md$/.test(file)).sort();
  return Promise.all(
    files.map(async (file) => {
      const { head, text } = await readParts(join(folder, file));
      const entries = [...head.matchAll(/^(\w+): *(.*(?:\n .*)*)$/gm)].map(([, name, value]) => [name, value]);
      return { ...Object.fromEntries(entries), name: file.replace(/^\d+-|\.md$/g, ''), file: join(folder, file), text };
    }),
  );
}

/** @param {string} root */
async function readOriginals(root) {
  const lessons = await readFolder(root);
  return lessons.map((lesson, at) => ({
    ...lesson,
    tag: 'en',
    number: at + 1,
    questions: questionsIn(lesson.text),
    anchors: anchorsIn(lesson.text),
  }));
}

/**
 * Covers only the words, so that new line breaks or other exercises make no translation stale.
 *
 * @param {Lesson} original
 */
function checksumOf(original) {
  const fields = Object.entries(original).filter(([name]) => TRANSLATED_FIELD.test(name));
  return hash('sha256', oneLine([...fields.flat(), original.text].join('\n'))).slice(0, 12);
}

/**
 * Each English lesson with its translation, if there is one.
 *
 * @param {string} tag
 * @param {string} [root] the folder of the English lessons
 */
export async function pairLessons(tag, root = FOLDER) {
  const translations = await readFolder(join(root, tag));
  return (await readOriginals(root)).map((original) => {
    const translation = translations.find(({ name }) => name === original.name);
    const checksum = checksumOf(original);
    /** @type {'current' | 'stale' | 'missing'} */
    let status = 'missing';
    if (translation) status = translation.translates === checksum ? 'current' : 'stale';
    const path = translation?.file ?? join(root, tag, basename(original.file));
    return { original, translation, status, path, checksum };
  });
}

/**
 * The pages of a translation are one folder deeper, and their links to the web app name their language.
 *
 * @param {string} text the Markdown of an English lesson
 * @param {string} tag
 */
export const movedToEdition = (text, tag) =>
  text.replace(/\]\(\.\.\/([^)#]*)/g, (_, path) => `](../../${path}${path.startsWith('?') ? `&lang=${tag}` : ''}`);

/**
 * The lessons of an edition. One without a current translation is English, and the others have the exercises of their
 * originals.
 *
 * @param {string} [tag]
 * @param {string} [root] the folder of the English lessons
 * @returns {Promise<Lesson[]>} in their order
 */
export async function readLessons(tag = 'en', root = FOLDER) {
  if (tag === 'en') return readOriginals(root);
  return (await pairLessons(tag, root)).map(({ original, translation, status }) =>
    translation && status === 'current'
      ? { ...original, ...translation, tag, anchors: anchorsIn(translation.text, original) }
      : { ...original, text: movedToEdition(original.text, tag) },
  );
}

/**
 * The attributes of each figure in a text.
 *
 * @param {string} text
 * @returns {Record<string, string>[]}
 */
export const figuresOf = (text) =>
  [...text.matchAll(/<raft-playground ([^>]*)>/g)].map(([, attributes]) =>
    Object.fromEntries(
      [...attributes.matchAll(/([\w-]+)(?:="([^"]*)")?/g)].map(([, name, value = '']) => [name, value]),
    ),
  );

/**
 * What a shipped scenario says in its scenes, what it asks, and its task.
 *
 * @param {string} from the page's sources
 * @param {string} name
 */
export async function readStory(from, name) {
  const folder = join(from, 'scenarios');
  const text = await readFile(join(folder, `${name}.toml`), 'utf8').catch((cause) => {
    throw new Error(`Unknown scenario "${name}": expected the name of a file in ${folder}, without ".toml".`, {
      cause,
    });
  });
  const { scenes, questions, task } = (await openWasm(from)).read_outline(text);
  const names = scenes.map((scene) => scene.name);
  const sentenceOf = (/** @type {string} */ scene) => scenes[findScene(names, scene) - 1]?.sentence;
  return { sentenceOf, scenes: scenes.length, questions, task };
}
