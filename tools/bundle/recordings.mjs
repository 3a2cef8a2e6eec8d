// Records the stories that come with the page, and its front page, so that a figure can play them without the
// simulation.
//
// A recording is plain JSON: the frames of each scene, as www/views/stage/frame.js describes them.
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LiveScenes } from '../../www/views/story/live-scenes.js';
import { Scenes } from '../../www/views/story/scenes.js';
import { App } from '../../www/core/session/app.js';
import { SessionPlayer } from '../../www/core/session/session-player.js';
import { Session } from '../../www/core/session/session.js';
import { FIRST_ACTIONS } from '../../www/shell/front-page/first-actions.js';
import { RUN, playActionScene, playRound } from '../../www/shell/front-page/run.js';
import { ENGLISH, loadLanguage } from '../../www/core/texts/languages.js';
import { pageNames } from '../../www/core/texts/names.js';
import { LANGUAGES, TRANSLATIONS } from '../shared/languages.mjs';
import { packRecording } from './pack-recording.mjs';
import { openWasm, settingNames } from '../shared/simulation.mjs';
import { listSourceFiles } from '../shared/source-files.mjs';

/** @typedef {import('../../www/views/story/recording.js').Recording} Recording */
/** @typedef {import('../../www/views/story/recorded-scenes.js').RecordedSteps} RecordedSteps */
/** @typedef {import('../../www/core/session/wasm.js').Wasm} Wasm */

/**
 * Replaces pkg/recordings/, which holds only generated files.
 *
 * @param {string} from the page's sources
 * @returns {Promise<string[]>} the module of each story
 */
export async function recordStories(from) {
  const to = join(from, 'pkg/recordings');
  const wasm = await openWasm(from);
  await rm(to, { recursive: true, force: true });
  await mkdir(to, { recursive: true });
  for (const folder of LANGUAGES) await mkdir(join(to, folder));
  const languages = await Promise.all(TRANSLATIONS.map(loadLanguage));
  /** @type {string[]} */
  const names = [];
  for (const file of await listSourceFiles(join(from, 'scenarios'), '.toml')) {
    if (file === 'list.toml') continue;
    const path = join(from, 'scenarios', file);
    const story = await record(wasm, await readFile(path, 'utf8'), [ENGLISH, ...languages]).catch((cause) => {
      throw new Error(`cannot record ${path}: ${cause.message}`, { cause });
    });
    if (!story) continue;

    const { recording, steps } = story;
    const name = file.replace('.toml', '');
    await writeFile(join(to, `${name}.json`), packRecording(recording));
    for (const tag of LANGUAGES) {
      await writeFile(join(to, tag, `${name}.steps.${tag}.json`), JSON.stringify(steps[tag]));
    }
    for (const language of languages) {
      const sentences = JSON.stringify(translateRecording(recording, language));
      await writeFile(join(to, language.tag, `${name}.${language.tag}.json`), sentences);
    }
    await writeFile(join(to, `${name}.js`), recordingModule(name));
    names.push(name);
  }
  // A module for each recording: so every bundler can include them, and a figure loads only its own.
  const loaders = names.map((name) => `  '${name}': () => import('./${name}.js'),\n`).join('');
  const module = `export const recordings = {\n${loaders}};
export const settingNames = ${JSON.stringify(settingNames(wasm.protocols()))};\n`;
  await writeFile(join(to, 'index.js'), module);

  // Each begins with the same round of heartbeats, which costs little once the file is compressed.
  const entries = [];
  for (const action of FIRST_ACTIONS) {
    entries.push(`  ${action}: ${packRecording(await recordFrontPage(wasm, action))},\n`);
  }
  await writeFile(join(to, 'front-page.js'), `export const recordings = {\n${entries.join('')}};\n`);
  return names.map((name) => join(to, `${name}.js`));
}

/**
 * Each recording knows where its translations are, so that no figure loads a list of them all.
 *
 * @param {string} name of a story
 */
function recordingModule(name) {
  /** @type {(tags: string[], stem: string) => string} */
  const importers = (tags, stem) =>
    tags.map((tag) => `'${tag}': () => import('./${tag}/${stem}.${tag}.json')`).join(', ');
  return `export { default } from './${name}.json';
export const translations = { ${importers(TRANSLATIONS, name)} };
const steps = { ${importers(LANGUAGES, `${name}.steps`)} };
export const importSteps = (/** @type {keyof typeof steps} */ tag) => steps[tag]();
`;
}

/**
 * All that a recording says, so that a figure needs nothing of what translates a live cluster.
 *
 * @param {Recording} recording
 * @param {import('../../www/core/texts/languages.js').Language} language
 * @returns {Record<string, string>} by the English text
 */
function translateRecording({ task, scenes }, language) {
  const questions = scenes.flatMap(({ question }) => question ?? []);
  const captions = scenes.map(({ sentence }) => sentence);
  const written = [task, ...captions, ...questions.flatMap(({ text, because }) => [text, because])];

  /** @type {Record<string, string>} */
  const translations = {};
  for (const text of written) if (text) translations[text] = language.translate(text);
  for (const { choices, claims } of questions) {
    for (const [at, { reason }] of choices.entries()) {
      translations[reason] = pageNames(language.translate(reason, claims?.[at]), language);
    }
  }
  return translations;
}

/** What the player needs of a scene that no script has told. */
const FRONT_PAGE_FIELDS = /** @type {const} */ ([
  'sentence',
  'event',
  'isState',
  'cue',
  'meanwhile',
  'name',
  'frames',
  'from',
  'to',
  'place',
  'ending',
  'isIdle',
]);

/**
 * A round of heartbeats, an action, and its consequences.
 *
 * @param {Wasm} wasm
 * @param {import('../../www/shell/front-page/first-actions.js').FirstAction} action
 * @returns {Promise<Recording>}
 */
export async function recordFrontPage(wasm, action) {
  const session = new Session(wasm, {});
  const live = new LiveScenes(new App(session, new SessionPlayer(session, false)));
  /** @type {any[]} */
  const scenes = [];
  let error = await session.open(RUN);
  while (error === undefined && (scenes.length < 2 || !live.isSettled)) {
    error = await (scenes.length === 0 ? playRound(live) : playActionScene(live, action));
    scenes.push(Object.fromEntries(FRONT_PAGE_FIELDS.map((name) => [name, live.current?.[name]])));
  }
  if (error !== undefined || !scenes[0].isIdle)
    throw new Error(`cannot record the front page’s cluster: ${error ?? 'it never becomes idle'}`);
  const recording = { title: session.scenario.title, epoch: session.vocabulary.epoch, scenes };
  session.close();
  return recording;
}

/**
 * @param {Wasm} wasm
 * @param {string} text of a scenario
 * @param {import('../../www/core/texts/languages.js').Language[]} languages of the captions of single steps
 * @returns {Promise<{ recording: Recording, steps: Record<string, RecordedSteps> } | undefined>} nothing if it has no scenes
 */
async function record(wasm, text, languages) {
  if (wasm.read_outline(text).scenes.length === 0) return undefined;

  const session = new Session(wasm, {});
  const check = (/** @type {string | undefined} */ error) => {
    if (error !== undefined) throw new Error(error);
  };
  check(await session.open(text));
  const story = new Scenes(session);
  /** @type {import('../../www/views/story/frame-cache.js').StoryScene[]} */
  const scenes = [];
  while (scenes.length < (story.total ?? 0)) {
    check(await story.next());
    await story.question();
    scenes.push(/** @type {import('../../www/views/story/frame-cache.js').StoryScene} */ (story.current));
  }

  const shownSteps = scenes.flatMap(({ frames }) => frames.slice(1).map(({ step }) => step));
  /** @type {Record<string, RecordedSteps>} */
  const steps = {};
  for (const language of languages) {
    steps[language.tag] = Object.fromEntries(shownSteps.map((step) => [step, story.stepCaptions(step, language)]));
  }

  const { epoch } = session.vocabulary;
  const task = session.goal()?.text;
  session.close();
  const recorded = scenes.map(({ sentence, name, frames, question }) => ({ sentence, name, frames, question }));
  return { recording: { title: session.scenario.title, epoch, ...(task && { task }), scenes: recorded }, steps };
}
