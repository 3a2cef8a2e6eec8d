// Frames of real runs, for the tests of the stage.

import { frameOf } from '../views/stage/frame.js';
import { pointersIn } from '../views/story/words.js';
import { openText } from './packages.js';

/** As in views/story/scene-facts.js. */
const MAX_STEPS = 160;

/**
 * The frames of a script, one list for each scene. A scenario without a script runs by itself.
 *
 * @param {string} text
 * @returns {import('../views/stage/frame.js').Frame[][]}
 */
export function record(text) {
  const core = openText(text);
  const seek = (/** @type {any} */ target, value = 0) => {
    core.start_seek(target, value);
    while (core.continue_seek(1000) === undefined);
  };
  const ends = [0];
  const pointers = [];
  while (core.script_position().next < core.story().lines.length && !core.script_position().failed) {
    const line = core.script_position().next;
    seek('scene');
    pointers.push(core.pointers_since(line).pointers);
    ends.push(core.view(undefined).steps);
  }
  if (ends.length === 1) {
    seek('time', 1_500_000);
    ends.push(core.view(undefined).steps);
  }
  const scenes = ends.slice(1).map((end, i) => {
    const frames = [];
    for (let step = Math.max(ends[i], end - MAX_STEPS); step <= end; step++) {
      seek('steps', step);
      const view = core.view(undefined);
      frames.push(frameOf(view, pointersIn(pointers[i], view)));
    }
    return frames;
  });
  core.free();
  return scenes;
}
