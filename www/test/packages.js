// The wasm package of the page, for tests in Node.

import { readFileSync } from 'node:fs';
import { writeLecture } from '../teaching/lecture/lecture-file.js';
import * as exported from '../pkg/raft/raft.js';

export const { memory } = exported.initSync({
  module: readFileSync(new URL('../pkg/raft/raft_bg.wasm', import.meta.url)),
});

export const { Playground } = exported;
/** What `loadWasm` gives to the page. @type {import('../core/session/wasm.js').Wasm} */
export const wasm = { ...exported, memory };

/**
 * Opens a scenario at its start, whatever its warnings are.
 *
 * @param {string} text
 */
export const openText = (text) => Playground.open_text(text, () => {});

/**
 * Plays the whole script of a scenario.
 *
 * @param {string} text
 * @returns {string | undefined} why it has failed
 */
export function play(text) {
  const core = openText(text);
  core.tick(0);
  do core.start_seek('scene', 0);
  while (core.continue_seek(1e9));
  core.tick(300_000);
  const { failed } = core.script_position();
  core.free();
  return failed;
}

/**
 * A story as a lecture shows it.
 *
 * @param {string} text of a scenario
 * @param {object} changes keys of a part
 */
export function applyPart(text, changes) {
  const part = [{ text, skip: [], say: {}, note: {}, ...changes }];
  return wasm.prepare_lecture(writeLecture({ title: '', subtitle: '', end: '', part }), [text]).parts[0].text;
}
