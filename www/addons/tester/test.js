// The page that plays a run which `raft-playground test` has saved: the user's own program, and the rule that it broke.
//
// src/addons/tester/checker/show/ makes views and scenes of the file, and the story player, the diagram and the rules
// show them as they show a simulation. That code is only in the package of the workers, so this is a page of its own.
//
// `?run=NAME` opens the file that `serve` offers, and `?dropped=ID` the one that was dropped on another page.

import { loadWorkerPackage } from '../../core/session/wasm.js';
import { decodeOrThrow } from '../../core/model/decode-text.js';
import { errorMessage, isRefusal } from '../../core/model/errors.js';
import { InputQueue } from '../../core/session/input-queue.js';
import { StoryPlayer } from '../../views/story/player.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { plainText } from '../../core/texts/plain-text.js';
import { listenToDrops } from '../../core/widgets/drop.js';
import { listenToKeys } from '../../core/widgets/keyboard.js';
import { findRun, keepRun } from './dropped-run.js';
import { describeInference, paintNotes } from './notes.js';
import { SidePanel } from './side.js';

const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/** Each request has a client of its own, and the pictures show all of them as one. */
const CLIENTS = 'clients';
const language = {
  ...ENGLISH,
  translate: (/** @type {string} */ text) => plainText(text).replace(/^client 1$/, CLIENTS),
};
const { signal } = new AbortController();
const player = new StoryPlayer(find('.stage-page'), {
  language,
  signal,
  isInteractive: false,
  goLive: async () => undefined,
});
const readScenes = () => /** @type {import('./test-scenes.js').TestScenes} */ (player.scenes);
player.look = {
  showsClient: true,
  clientName: CLIENTS,
  // The scenes have left out routine messages already, and a reply to a heartbeat can be evidence.
  showsAll: true,
  paintMore: (/** @type {import('../../views/stage/canvas.js').Canvas} */ canvas) => paintNotes(canvas, readScenes()),
};
player.subscribe(() => (find('.inferred').textContent = describeInference(readScenes())));
/** Ends the run that is open. */
let closer = new AbortController();

/** @param {File} file */
async function readRun(file) {
  const { TestRun } = await loadWorkerPackage();
  const name = `“${file.name}”`;
  const limit = TestRun.max_megabytes();
  if (file.size > limit * 2 ** 20) throw new Error(`${name} is too large: the limit for a saved run is ${limit} MB.`);
  const bytes = await file.arrayBuffer().catch((cause) => {
    throw new Error(`Cannot read ${name}. It may be a directory, or it may have been deleted.`, { cause });
  });
  return new TestRun(name, decodeOrThrow(bytes, name));
}

/** @param {string} [title] none to ask for a file instead */
function showRun(title) {
  find('.stage-page').hidden = !title;
  find('.no-run').hidden = Boolean(title);
  find('.site-header').toggleAttribute('data-run', Boolean(title));
  find('.site-header h1').textContent = title ?? '';
  document.title = `${title ?? find('.no-run h1').textContent} · Raft Playground`;
}

/**
 * @param {File | Promise<File>} file
 * @returns {Promise<boolean>} whether it has opened
 */
async function open(file) {
  closer.abort();
  closer = new AbortController();
  const closed = closer.signal;
  player.playback.stopAfterScene();
  showRun();
  find('.error').textContent = '';
  find('.no-run [role="status"]').textContent = 'Opening the run …';
  try {
    const run = await readRun(await file);
    if (closed.aborted) return false;
    const outline = run.outline();
    new SidePanel(find('.stage-side'), player, { run, outline }, closed);
    showRun(`Test “${outline.test}”`);
    return true;
  } catch (error) {
    const message = isRefusal(error)
      ? error.message
      : `The run cannot be shown (${errorMessage(error)}). Reload the page.`;
    find('.error').textContent = plainText(message);
    return false;
  } finally {
    find('.no-run [role="status"]').textContent = '';
  }
}

/** @param {File | undefined} file */
async function openChosen(file) {
  if (file && (await open(file))) history.replaceState(null, '', await keepRun(file));
}

/** @param {string} name */
async function fetchRun(name) {
  const response = await fetch(`./runs/${encodeURIComponent(name)}.json`).catch(() => undefined);
  if (!response?.ok)
    throw new Error('There is no run at this URL. Start `raft-playground serve FILE`, or drop the file here.');
  return new File([await response.blob()], name);
}

/** @param {string} id */
async function findDropped(id) {
  const file = await findRun(id);
  if (!file) throw new Error('This browser did not keep the file. Drop it here again.');
  return file;
}

/**
 * Only the keys of the player have a meaning here.
 *
 * @param {string} command
 */
function runKey(command) {
  const isKnown = command in player.commands && !find('.stage-page').hidden;
  if (isKnown) player.commands[command]();
  return isKnown;
}

const keyReceiver = { run: runKey, clearSelection: () => false, inputs: new InputQueue() };
listenToKeys(document, /** @type {any} */ (keyReceiver), signal);
listenToDrops(
  ({ files, text }) => openChosen(files[0] ?? new File([text], 'dropped text')),
  'Drop a saved run to play it',
);
find('input[type="file"]').addEventListener('change', ({ target }) => {
  const input = /** @type {HTMLInputElement} */ (target);
  openChosen(input.files?.[0]);
  // Otherwise the browser ignores the same file after a correction.
  input.value = '';
});

const query = new URLSearchParams(location.search);
const served = query.get('run');
const dropped = query.get('dropped');
if (served) open(fetchRun(served));
else if (dropped) open(findDropped(dropped));
