// The translations of a phone in a room. A whole class loads them at once, so a phone gets only what it will show.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LECTURES } from '../../www/core/model/lectures.js';
import { readBuiltInLecture } from '../shared/built-in-lectures.mjs';
import { TRANSLATIONS } from '../shared/languages.mjs';
import { sentencesModule } from './language-files.mjs';
import { readStoryTexts } from './story-texts.mjs';

/**
 * Writes a file for each story and each lecture, which www/addons/room/phone-language.js fetches. Speaker notes are
 * most of a lecture's text, and only the presenter sees them.
 *
 * @param {string} from the page's sources
 * @param {string} to the folder of the room's pages
 */
export async function writePhoneTexts(from, to) {
  for (const tag of TRANSLATIONS) {
    const folder = join(to, `stories-${tag}`);
    await mkdir(folder, { recursive: true });
    for (const [name, texts] of Object.entries(await readStoryTexts(from, tag))) {
      const notes = Object.hasOwn(LECTURES, name) ? (await readBuiltInLecture(from, name)).notes : [];
      const shown = Object.entries(texts).filter(([english]) => !notes.includes(english));
      await writeFile(join(folder, `${name}.json`), JSON.stringify(Object.fromEntries(shown)));
    }
  }
}

/**
 * Keeps those sentences out of the phone's script, and also the words for the experiments of "Why?", which a room never
 * runs.
 *
 * @type {import('esbuild').Plugin}
 */
export const fewerTexts = {
  name: 'fewer-texts',
  setup(context) {
    context.onLoad({ filter: /[/\\]pkg[/\\]sentences-[\w-]+\.js$/ }, () => ({ contents: sentencesModule([]) }));
    context.onLoad({ filter: /[/\\]core[/\\]texts[/\\][\w-]+[/\\]experiments\.js$/ }, () => ({
      contents: 'export const experimentClaims = {}; export const faults = {};',
    }));
  },
};
