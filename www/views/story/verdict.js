// The last scene of a counterexample, which says what guarantee is broken.

import { isOffender } from '../stage/frame.js';

/** @typedef {import('./scenes.js').StoryScene} StoryScene */

/**
 * @typedef {object} Verdict
 * @property {string} title names the broken guarantee
 * @property {string} sentence what is wrong
 * @property {string} note what the guarantee says
 * @property {import('../../core/model/types.js').View['violation']} [violation] none if the cluster only makes no
 *   progress
 */

/**
 * Whether a scene tells what a server does wrong because of an injected bug.
 *
 * @param {StoryScene} scene
 */
export const tellsCause = ({ event }) => event?.kind?.startsWith('bug-') ?? false;

/**
 * Gives a scene the verdict as its sentence.
 *
 * @param {StoryScene} scene
 * @param {Verdict} verdict
 */
export function endWith(scene, verdict) {
  const { sentence, violation } = verdict;
  const first = scene.frames.filter(({ step }) => step < (violation?.steps ?? scene.to)).length;
  // A frame marks who has broken the first guarantee, which can be another one.
  for (const { nodes } of scene.frames.slice(first))
    for (const node of nodes) node.isBroken = isOffender(node.id, verdict);
  const isStill = scene.frames.length === 1;
  const cue = isStill ? undefined : Math.max(1, first);
  Object.assign(scene, { verdict, sentence, cue, event: undefined, ending: 'broken', failure: undefined });
}
