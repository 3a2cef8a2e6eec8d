// Draws scenes of the stories that come with the page as SVG files, for documents in which no script runs.
//
//   node tools/picture.mjs STORY [SCENE] [--still] [--theme=light|dark] > picture.svg
//
// Without a scene, the picture shows the whole story. The stories must have been recorded: run ./build.sh build first.
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { unpackRecording } from '../www/story/recording.js';
import { findScene, sceneIds } from '../www/model/scene-ids.js';
import { pictureFile } from '../www/stage/picture-file.js';
import { readStyles } from './styles.mjs';

/**
 * @param {string} folder of the page's sources
 * @param {string} story
 */
export const readRecording = async (folder, story) =>
  unpackRecording(JSON.parse(await readFile(join(folder, 'pkg/recordings', `${story}.json`), 'utf8')));

/** @param {import('../www/story/recording.js').Recording} recording */
const namesOf = ({ scenes }) => scenes.map(({ name }) => name);

/** @param {string} folder of the page's sources */
export const readPictureStyles = (folder) => readStyles(join(folder, 'styles/picture-file.css'));

/**
 * Draws a still of each scene. An element that the reader has not reached prints it.
 *
 * @param {string} from the page's sources
 * @param {string} to where the files go: `partition-3.svg`
 */
export async function drawScenes(from, to) {
  const css = await readPictureStyles(from);
  const files = (await readdir(join(from, 'pkg/recordings'))).filter((name) => name.endsWith('.json'));
  await mkdir(to, { recursive: true });
  for (const story of files.map((name) => name.replace('.json', ''))) {
    const recording = await readRecording(from, story);
    const names = namesOf(recording);
    // A figure that names no scene asks for the picture of scene 1.
    for (const id of new Set(['1', ...sceneIds(names)])) {
      await writeFile(join(to, `${story}-${id}.svg`), pictureFile(recording, findScene(names, id), { css }));
    }
  }
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { still: { type: 'boolean' }, theme: { type: 'string' } },
  });
  const [story, scene] = positionals;
  const options = { css: await readPictureStyles('www'), isAnimated: !values.still, theme: values.theme };
  const recording = await readRecording('www', story);
  const number = scene === undefined ? undefined : findScene(namesOf(recording), scene);
  if (number === 0) throw new Error(`${story} has no scene ${scene}.`);
  process.stdout.write(pictureFile(recording, number, options));
}
