// Draws the manual's pictures from runs. www/test/manual-pictures.test.js compares them with the files in docs/.
import { Session } from '../../www/core/session/session.js';
import { RUN, playRound } from '../../www/shell/front-page/run.js';
import { findScene } from '../../www/core/model/scene-ids.js';
import { pictureFile } from '../../www/views/stage/picture-file.js';
import { Scenes } from '../../www/views/story/scenes.js';
import { readPictureStyles, readRecording, sceneNames } from '../shared/picture.mjs';
import { openWasm } from '../shared/simulation.mjs';

/** @typedef {import('../../www/views/story/recording.js').Recording} Recording */

/**
 * The pictures that move. One without a scene plays its whole story. Every other picture is a still of one scene.
 *
 * @type {Record<string, { story: string, scene?: string }>}
 */
export const ANIMATIONS = {
  'docs/election.svg': { story: 'election' },
  'docs/partition.svg': { story: 'partition', scene: '6' },
};
const STILL = /^docs\/pictures\/(\w+)\.([\w-]+)\.svg$/;

/** The steps that the clicks in docs/tutorial.md apply to the front page's cluster, by the name of their picture. */
const TUTORIAL = {
  crash: 'crash n3',
  restart: 'restart n3',
  firstWrite: 'put c1 a 4 to n1',
  read: 'get c1 a to n1',
  split: 'partition n1 n2 | n3 n4 n5',
  write: 'put c1 b 5 to n1',
};

/**
 * Plays the tutorial, and keeps its first scene and the scene in which the cluster settles after each step.
 *
 * @returns {Promise<Recording>}
 */
async function recordTutorial() {
  const session = new Session(await openWasm('www'), {});
  const live = new Scenes(session);
  const check = (/** @type {string | undefined} */ error) => {
    if (error !== undefined) throw new Error(`cannot play the tutorial: ${error}`);
  };
  const capture = (/** @type {string} */ name) => {
    const { sentence, frames } = /** @type {import('../../www/views/story/frame-cache.js').StoryScene} */ (
      live.current
    );
    return { name, sentence, frames };
  };
  check(await session.open(RUN));
  check(await playRound(live));
  const scenes = [capture('start')];
  for (const [name, step] of Object.entries(TUTORIAL)) {
    check(session.apply(step));
    check(await live.catchUp());
    while (!live.isSettled) check(await live.next());
    scenes.push(capture(name));
  }
  const recording = { title: session.scenario.title, epoch: session.vocabulary.epoch, scenes };
  session.close();
  return recording;
}

/** @param {string} path */
function parseStill(path) {
  const [, story, scene] = STILL.exec(path) ?? [];
  if (!story) throw new Error(`${path} must be named STORY.SCENE.svg`);
  return { story, scene };
}

/**
 * Draws the picture that a file name describes. The stories must have been recorded by the build.
 *
 * @param {string} path in `ANIMATIONS`, or `docs/pictures/STORY.SCENE.svg` for a built-in story or `tutorial`
 */
export async function drawManualPicture(path) {
  const isAnimated = path in ANIMATIONS;
  const { story, scene } = isAnimated ? ANIMATIONS[path] : parseStill(path);
  const recording = story === 'tutorial' ? await recordTutorial() : await readRecording('www', story);
  const number = scene === undefined ? undefined : findScene(sceneNames(recording), scene);
  if (number === 0) throw new Error(`cannot draw ${path}: ${story} has no scene ${scene}`);
  return pictureFile(recording, number, { css: await readPictureStyles('www'), isAnimated });
}
