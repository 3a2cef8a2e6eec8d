// The last scene of a counterexample, which says what guarantee is broken.

import { isOffender } from '../stage/frame.js';

/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */

/**
 * @typedef {object} Verdict
 * @property {string} title names the broken guarantee
 * @property {string} sentence what is wrong
 * @property {string} note what the guarantee says
 * @property {string} tag of the language of these words
 * @property {import('../../core/model/types.js').View['violation']} [violation] none if the cluster only makes no
 *   progress
 */

/**
 * Whether a scene shows what a node does wrong because of an injected bug.
 *
 * @param {SceneFacts} scene
 */
export const showsInjectedBug = ({ event }) => event?.kind?.startsWith('bug-') ?? false;

/**
 * The step with which a verdict becomes true.
 *
 * @param {SceneFacts} scene
 * @param {Verdict} verdict
 */
const stepOf = (scene, { violation }) => violation?.steps ?? scene.to;

/**
 * The scene with the verdict as its caption.
 *
 * @param {SceneFacts} scene
 * @param {Verdict} verdict
 * @returns {SceneFacts}
 */
export function withVerdict(scene, verdict) {
  const hasNoSteps = scene.first === scene.to;
  const cue = hasNoSteps ? undefined : Math.max(1, stepOf(scene, verdict) - scene.first);
  const words = { sentence: verdict.sentence, cue, event: undefined, pointers: undefined };
  return { ...scene, ...words, verdict, ending: 'broken', failure: undefined };
}

/**
 * Marks the nodes that the verdict of a scene blames. By itself, a frame marks who has broken the first guarantee,
 * which can be another one.
 *
 * @param {import('../stage/frame.js').Frame} frame
 * @param {SceneFacts} scene
 */
export function markOffenders(frame, scene) {
  const { verdict } = scene;
  if (!verdict || frame.step < stepOf(scene, verdict)) return;
  for (const node of frame.nodes) node.isBroken = isOffender(node.id, verdict);
}
