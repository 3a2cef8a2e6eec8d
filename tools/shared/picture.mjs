// Reads the recordings of the built-in stories, and draws their scenes as SVG files.
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { unpackRecording } from '../../www/views/story/recording.js';
import { findScene, sceneIds } from '../../www/core/model/scene-ids.js';
import { pictureFile } from '../../www/views/stage/picture-file.js';
import { hiddenFor } from '../../www/views/stage/verdicts.js';
import { readStyles } from './styles.mjs';

/**
 * @param {string} folder of the page's sources
 * @param {string} story
 */
export const readRecording = async (folder, story) =>
  unpackRecording(JSON.parse(await readFile(join(folder, 'pkg/recordings', `${story}.json`), 'utf8')));

/** @param {import('../../www/views/story/recording.js').Recording} recording */
export const sceneNames = ({ scenes }) => scenes.map(({ name }) => name);

/** @param {string} folder of the page's sources */
export const readPictureStyles = (folder) => readStyles(join(folder, 'core/styles/picture-file.css'));

/**
 * Draws a still of each scene. An element that the reader has not reached prints it. A scene with a question gets a
 * second still without its verdicts, which a printed lesson shows beside that question.
 *
 * @param {string} from the page's sources
 * @param {string} to where the files go: `partition-3.svg`, `partition-5-asked.svg`
 */
export async function drawScenes(from, to) {
  const css = await readPictureStyles(from);
  const files = (await readdir(join(from, 'pkg/recordings'))).filter((name) => name.endsWith('.json'));
  await mkdir(to, { recursive: true });
  for (const story of files.map((name) => name.replace('.json', ''))) {
    const recording = await readRecording(from, story);
    const names = sceneNames(recording);
    // A figure that names no scene asks for the picture of scene 1.
    for (const id of new Set(['1', ...sceneIds(names)])) {
      const number = findScene(names, id);
      await writeFile(join(to, `${story}-${id}.svg`), pictureFile(recording, number, { css }));
      const { question } = recording.scenes[number - 1];
      if (!question) continue;
      const asked = pictureFile(recording, number, { css, hidden: hiddenFor([question]) });
      await writeFile(join(to, `${story}-${id}-asked.svg`), asked);
    }
  }
}
