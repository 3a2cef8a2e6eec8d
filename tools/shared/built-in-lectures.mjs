// Reads the built-in lectures without the wasm. They use only the plain spelling of the format, so TOML is enough.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'smol-toml';

/**
 * @typedef {object} LectureFile
 * @property {string} title
 * @property {string} subtitle
 * @property {{ scenario?: string, note?: string | Record<string, string>, answer?: string }[]} part a slide has one
 *   note, and a story has notes by scene
 */

/**
 * @param {string} from the page's sources
 * @param {string} name
 * @returns {Promise<{ title: string, subtitle: string, stories: string[], notes: string[] }>} `notes` includes the
 *   answers of slides, which the class doesn't see either
 */
export async function readBuiltInLecture(from, name) {
  const text = await readFile(join(from, `teaching/lecture/lectures/${name}.toml`), 'utf8');
  const { title, subtitle, part: parts } = /** @type {LectureFile} */ (parse(text));
  const notes = parts.flatMap(({ note = {} }) => (typeof note === 'string' ? note : Object.values(note)));
  const answers = parts.flatMap(({ answer }) => answer ?? []);
  return {
    title,
    subtitle,
    stories: parts.flatMap(({ scenario }) => scenario ?? []),
    notes: [...notes, ...answers],
  };
}
