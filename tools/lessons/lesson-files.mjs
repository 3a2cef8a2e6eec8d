// Reads the Markdown files of the lessons, and the stories that they show. docs/teaching/authoring.md explains
// what a lesson contains.
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { findScene } from '../../www/core/model/scene-ids.js';
import { openWasm } from '../shared/simulation.mjs';

const FOLDER = 'www/teaching/course/lessons';

/**
 * @typedef {object} Lesson
 * @property {string} name of the page, `one-server`
 * @property {string} file its source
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
 * @property {string[]} questions those in the text, in English: the progress knows them by these words in all languages
 */

/** @param {string} lines of Markdown, also of a quotation */
export const oneLine = (lines) => lines.replace(/(?:^>|\s)+/gm, ' ').trim();

/** @param {string} text Markdown */
const questionsIn = (text) => [...text.matchAll(/((?:^> .*\n)+)>\n> - \[/gm)].map(([, lines]) => oneLine(lines));

/**
 * A translated lesson has the exercises of the original.
 *
 * @param {string} [tag]
 * @param {string} [root] the folder of the English lessons
 * @returns {Promise<Lesson[]>} in their order
 */
export async function readLessons(tag = 'en', root = FOLDER) {
  const originals = tag === 'en' ? [] : await readLessons('en', root);
  const folder = tag === 'en' ? root : join(root, tag);
  const files = (await readdir(folder)).filter((file) => /^\d+-.*\.md$/.test(file)).sort();
  return Promise.all(
    files.map(async (file, at) => {
      const [, head, text] = (await readFile(join(folder, file), 'utf8')).split(/^---\n/m);
      const entries = [...head.matchAll(/^(\w+): *(.*(?:\n .*)*)$/gm)].map(([, name, value]) => [name, value]);
      const name = file.replace(/^\d+-|\.md$/g, '');
      const original = originals.find((lesson) => lesson.name === name);
      const questions = original?.questions ?? questionsIn(text);
      return {
        ...original,
        ...Object.fromEntries(entries),
        name,
        file: join(folder, file),
        number: at + 1,
        text,
        questions,
      };
    }),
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
