// The translations of the shipped stories and lectures: www/core/texts/TAG/stories/NAME.json has each sentence of
// NAME.toml.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { listSourceFiles } from '../shared/source-files.mjs';

/** @param {string} path */
async function readJson(path) {
  try {
    return JSON.parse(await readFile(path, 'utf8'));
  } catch (error) {
    throw new Error(`cannot read ${path}: ${/** @type {Error} */ (error).message}`, { cause: error });
  }
}

/**
 * @param {string} from the page's sources
 * @param {string} tag of a language
 * @returns {Promise<Record<string, Record<string, string>>>} by the name of the story, and then by the English sentence
 */
export async function readStoryTexts(from, tag) {
  const folder = join(from, `core/texts/${tag}/stories`);
  const files = await listSourceFiles(folder, '.json');
  const read = async (/** @type {string} */ file) => [file.replace('.json', ''), await readJson(join(folder, file))];
  return Object.fromEntries(await Promise.all(files.map(read)));
}

/**
 * The translations of sentences that a story has had in an earlier release. A new language has none.
 *
 * @param {string} from the page's sources
 * @param {string} tag of a language
 * @returns {Promise<Record<string, string>>} by the English sentence
 */
export async function readFormerSentences(from, tag) {
  const path = join(from, `core/texts/${tag}/former-sentences.json`);
  return existsSync(path) ? readJson(path) : {};
}
