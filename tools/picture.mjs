// Draws scenes of the stories that come with the page as SVG files, for documents in which no script runs.
//
//   node tools/picture.mjs STORY [SCENE] [--still] [--theme=light|dark] > picture.svg
//
// Without a scene, the picture shows the whole story. The stories must have been recorded: run ./build.sh build first.
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { findScene } from '../www/core/model/scene-ids.js';
import { pictureFile } from '../www/views/stage/picture-file.js';
import { readPictureStyles, readRecording, sceneNames } from './shared/picture.mjs';

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(2);
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { still: { type: 'boolean' }, theme: { type: 'string' } },
});
const [story, scene] = positionals;
if (!story) fail('usage: node tools/picture.mjs STORY [SCENE] [--still] [--theme=light|dark] > picture.svg');
if (!existsSync(`www/pkg/recordings/${story}.json`)) {
  fail(`There is no recording of the story ${story}. Name one in www/scenarios/, and run ./build.sh build first.`);
}
const options = { css: await readPictureStyles('www'), isAnimated: !values.still, theme: values.theme };
const recording = await readRecording('www', story);
const number = scene === undefined ? undefined : findScene(sceneNames(recording), scene);
if (number === 0) fail(`${story} has no scene ${scene}.`);
process.stdout.write(pictureFile(recording, number, options));
