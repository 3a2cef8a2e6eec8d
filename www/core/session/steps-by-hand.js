// The user's steps in a saved run that doesn't name them: one from a release up to 0.1.7, or one that was copied as
// text. The app writes them as timed lines at the end of the script, and `opens_hash` only into saved runs.

import { toRanges } from './shared-lists.js';

/**
 * @param {import('./wasm.js').Wasm} wasm
 * @param {string} text
 * @returns {{ byHand: import('./shared-lists.js').Ranges, isStory: boolean } | undefined} undefined if it is no saved
 *   run. `isStory` if it has scenes of its own.
 */
export function findStepsByHand(wasm, text) {
  try {
    if (!wasm.scenario_entries(text).some(([name]) => name === 'opens_hash')) return undefined;
    const { lines, scenes } = wasm.read_outline(text);
    const isTimedStep = lines.map(({ wait, kind }) => wait === 'at' && kind === 'step');
    return {
      byHand: toRanges([...lines.keys()].slice(isTimedStep.lastIndexOf(false) + 1)),
      isStory: scenes.length > 0,
    };
  } catch {
    // The attempt to open it tells what is wrong.
    return undefined;
  }
}
