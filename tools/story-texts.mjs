// The translations of the shipped stories and lectures: www/texts/de/stories/NAME.json has each sentence of NAME.toml in German.
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LANGUAGES } from '../www/texts/languages.js';

/**
 * @param {string} from the page's sources
 * @param {string} tag of a language
 * @returns {Promise<Record<string, Record<string, string>>>} by the name of the story, and then by the English sentence
 */
export async function readStoryTexts(from, tag) {
  const folder = join(from, `texts/${tag}/stories`);
  const files = (await readdir(folder)).filter((file) => file.endsWith('.json')).sort();
  const read = async (/** @type {string} */ file) => {
    try {
      return [file.replace('.json', ''), JSON.parse(await readFile(join(folder, file), 'utf8'))];
    } catch (error) {
      throw new Error(`${join(folder, file)} cannot be read: ${/** @type {Error} */ (error).message}`, {
        cause: error,
      });
    }
  };
  return Object.fromEntries(await Promise.all(files.map(read)));
}

/** Joins the files of each language into one module, because a live stage can open any story. @param {string} from the page's sources */
export async function joinStoryTexts(from) {
  await mkdir(join(from, 'pkg'), { recursive: true });
  for (const tag of LANGUAGES.slice(1)) {
    const sentences = JSON.stringify(Object.assign({}, ...Object.values(await readStoryTexts(from, tag))));
    const module = `/** @type {Record<string, string>} */\nexport const sentences = ${sentences};\n`;
    await writeFile(join(from, `pkg/sentences-${tag}.js`), module);
  }
}
