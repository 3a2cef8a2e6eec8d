// All that the built-in stories and lectures say. Users can store copies of those, so a sentence has no key.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { RUN } from '../../../www/shell/front-page/run.js';
import { readBuiltInLecture } from '../../shared/built-in-lectures.mjs';
import { listSourceFiles } from '../../shared/source-files.mjs';

/** @import { Wasm } from '../../../www/core/session/wasm.js' */
/** @import { Message } from '../po-files.mjs' */

const ROOT = join(import.meta.dirname, '../../..');

/**
 * @param {string} text of a scenario
 * @param {Wasm} wasm
 */
function sentencesOfStory(text, wasm) {
  const { title, story, lines } = wasm.read_outline(text);
  const because = (/** @type {string} */ line) => /^ask .* because "(.*)"$/.exec(line)?.[1];
  return [title, story.trim(), ...lines.flatMap((line) => [line.sentence, because(line.text)])];
}

/**
 * @param {string} name
 * @param {string} text of that lecture
 * @param {Wasm} wasm
 */
async function sentencesOfLecture(name, text, wasm) {
  const { title, subtitle, end, part: parts } = wasm.read_lecture(text);
  const withoutStories = parts.map(() => '');
  const slideLines = wasm.prepare_lecture(text, withoutStories).parts.flatMap(({ slide }) => slide ?? []);
  const { notes } = await readBuiltInLecture(join(ROOT, 'www'), name);
  const ofParts = parts.flatMap((part) => [part.title, ...Object.values(part.say)]);
  return [title, subtitle, end, ...ofParts, ...slideLines.map((line) => line.text), ...notes];
}

/**
 * @param {string} directory
 * @returns {Promise<{ name: string, path: string, text: string }[]>}
 */
async function readTomlFiles(directory) {
  const files = (await listSourceFiles(join(ROOT, directory), '.toml')).filter((file) => file !== 'list.toml');
  const read = async (/** @type {string} */ file) => {
    const path = `${directory}/${file}`;
    return { name: file.replace('.toml', ''), path, text: await readFile(join(ROOT, path), 'utf8') };
  };
  return Promise.all(files.map(read));
}

/** @param {Wasm} wasm */
export async function extract(wasm) {
  /** @type {Map<string, Message & { sources: string[] }>} */
  const messages = new Map();

  /** @type {(path: string, read: () => (string | undefined)[] | Promise<(string | undefined)[]>) => Promise<void>} */
  const add = async (path, read) => {
    const sentences = await Promise.try(read).catch((cause) => {
      throw new Error(`cannot read ${path}: ${cause.message}`, { cause });
    });
    for (const english of new Set(sentences)) {
      if (english) messages.getOrInsert(english, { english, isPlain: true, sources: [] }).sources.push(path);
    }
  };

  for (const { path, text } of await readTomlFiles('www/scenarios')) {
    await add(path, () => sentencesOfStory(text, wasm));
  }
  await add('www/shell/front-page/run.js', () => sentencesOfStory(RUN, wasm));
  for (const { name, path, text } of await readTomlFiles('www/teaching/lecture/lectures')) {
    await add(path, () => sentencesOfLecture(name, text, wasm));
  }
  return [...messages.values()];
}
