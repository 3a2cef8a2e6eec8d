// Frames of real runs, for the tests of the stage.

import { frameOf } from '../views/stage/frame.js';
import { pointersIn } from '../views/story/words.js';
import { openText } from './packages.js';
import { playRandomly } from './random-runs.js';

/** As in views/story/scene-facts.js. */
const MAX_STEPS = 160;

function seek(core, target, value = 0) {
  core.start_seek(target, value);
  while (core.continue_seek(1000) === undefined);
}

/** The frames of the scenes that end at these steps. It frees the simulation. */
function replay(core, ends, pointers = []) {
  const scenes = ends.map((end, i) => {
    const frames = [];
    for (let step = Math.max(ends[i - 1] ?? 0, end - MAX_STEPS); step <= end; step++) {
      seek(core, 'steps', step);
      const view = core.view(undefined);
      frames.push(frameOf(view, pointersIn(pointers[i], view)));
    }
    return frames;
  });
  core.free();
  return scenes;
}

/**
 * The frames of a script, one list for each scene. A scenario without a script runs by itself.
 *
 * @param {string} text
 * @returns {import('../views/stage/frame.js').Frame[][]}
 */
export function record(text) {
  const core = openText(text);
  const ends = [];
  const pointers = [];
  while (core.script_position().next < core.story().lines.length && !core.script_position().failed) {
    const line = core.script_position().next;
    seek(core, 'scene');
    pointers.push(core.pointers_since(line).pointers);
    ends.push(core.view(undefined).steps);
  }
  if (ends.length === 0) {
    seek(core, 'time', 1_500_000);
    ends.push(core.view(undefined).steps);
  }
  return replay(core, ends, pointers);
}

/** The same for a run with random writes and faults. */
export function recordRandomly(text, pick) {
  const core = openText(text);
  return replay(core, [...playRandomly(core, pick)]);
}
