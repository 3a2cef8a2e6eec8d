// The scenes of a run as a part of a saved session. A run alone doesn't tell where its scenes began: that depends on
// when the user acted, paused or switched to the Lab.

import { SharedLists, itemsIn } from '../../core/session/shared-lists.js';

/** @typedef {import('../../core/session/shared-lists.js').Ranges} Ranges */
/** @typedef {import('./frame-cache.js').StoryScene} StoryScene */
/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */
/** @typedef {import('./scene-list.js').ListState} ListState */
/** @typedef {import('./scene-branches.js').BranchesState} BranchesState */

/**
 * @template State
 * @typedef {Omit<State, 'scenes'> & { scenes: Ranges }} Saved
 */

/**
 * A link has only `number`, and its scenes are cut anew.
 *
 * @typedef {object} SavedStage
 * @property {number} [number] of the current scene
 * @property {SavedScenes} [scenes]
 * @property {import('../stage/position.js').Position} [picture] if it stands still
 */

/**
 * @typedef {object} SavedScenes
 * @property {SceneFacts[]} facts of all scenes, including those that Undo would bring back
 * @property {Saved<ListState>} list
 * @property {Omit<BranchesState, 'interruptions'>} branches
 * @property {Saved<BranchesState['interruptions'][number]>[]} interruptions
 */

/** No scene that the stage cuts comes near this many frames. */
const MAX_FRAMES = 5_000;

/**
 * Anybody can write a link, and the stage would build the frames of an endless scene.
 *
 * @param {SceneFacts} scene
 */
const hasSoundSteps = ({ first, to }) =>
  [first, to].every(Number.isSafeInteger) && first >= 0 && first <= to && to - first <= MAX_FRAMES;

/**
 * @param {ListState} list
 * @param {BranchesState} branches
 * @returns {SavedScenes}
 */
export function saveScenes(list, { interruptions, ...branches }) {
  /** @type {SharedLists<StoryScene>} */
  const lists = new SharedLists();
  return {
    list: { ...list, scenes: lists.add(list.scenes) },
    branches,
    interruptions: interruptions.map((interruption) => ({ ...interruption, scenes: lists.add(interruption.scenes) })),
    // Such a copy has no frames.
    facts: lists.items.map((scene) => ({ ...scene })),
  };
}

/**
 * @param {SavedScenes} saved
 * @param {(facts: SceneFacts) => StoryScene} sceneOf
 * @returns {{ list: ListState, branches: BranchesState } | undefined} undefined if the scenes can't be shown
 */
export function readScenes({ facts, list, branches, interruptions }, sceneOf) {
  if (!facts.every(hasSoundSteps)) return undefined;
  const all = facts.map(sceneOf);
  const restored = interruptions.map((interruption) => ({
    ...interruption,
    scenes: itemsIn(all, interruption.scenes),
  }));
  return { list: { ...list, scenes: itemsIn(all, list.scenes) }, branches: { ...branches, interruptions: restored } };
}
