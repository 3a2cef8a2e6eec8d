// Builds the frames of a live run's scenes when they are needed, and keeps those of only a few scenes.
//
// The run is deterministic, so frames can always be built again. The cache replays a copy of the run, which still fits
// the scenes when the session has gone elsewhere.

import { startSlicing } from '../../core/session/long-run.js';
import { frameOf } from '../stage/frame.js';
import { compareMessages } from '../stage/frame-changes.js';
import { sameData } from '../stage/same-data.js';
import { markOffenders } from './verdict.js';
import { pointersIn } from './words.js';

/** @typedef {import('../../core/session/run-copy.js').RunCopy} RunCopy */
/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */

/**
 * A scene has a frame for each step from `first` to `to`. Reading `frames` builds them at once unless the cache has
 * them, so don't read those of many scenes. A copy that is made with `...` has only the facts.
 *
 * @typedef {SceneFacts & { readonly frames: Frame[] }} StoryScene
 */

/** The scene on screen, and enough others for a few presses of Back and Next. */
const MAX_CACHED_SCENES = 4;

export class FrameCache {
  /** Set before the first scene. @type {RunCopy | undefined} */
  #run;
  /** The frames so far of each scene, the least recently used scene first. @type {Map<SceneFacts, Frame[]>} */
  #framesByScene = new Map();
  /** Its frames stay, because the stage compares them by identity. @type {SceneFacts | undefined} */
  #shown;
  /** Scenes inherit `frames`, which costs them no memory. */
  #scenePrototype;

  constructor() {
    const framesOf = (/** @type {object} */ scene) => this.#framesOf(/** @type {SceneFacts} */ (scene));
    this.#scenePrototype = {
      get frames() {
        return framesOf(this);
      },
    };
  }

  /** @param {RunCopy} run has the steps of all scenes from now on */
  setRun(run) {
    this.#run?.free();
    this.#run = run;
  }

  /**
   * @param {SceneFacts} facts
   * @returns {StoryScene}
   */
  sceneOf(facts) {
    return Object.assign(Object.create(this.#scenePrototype), facts);
  }

  /**
   * Builds the frames of scenes in slices, so that the page keeps responding. It gives up after `setRun`, because
   * the new run may lack their steps.
   *
   * @param {SceneFacts[]} scenes the last one is about to be shown
   */
  async prepare(scenes) {
    const run = this.#run;
    const yieldIfDue = startSlicing();
    const yieldAfterSlowScene = startSlicing();
    for (const scene of scenes) {
      while (!this.#hasAllFrames(scene)) {
        this.#buildNextFrame(scene);
        // A scene that is slow to build is also slow to draw, so the drawing gets a task of its own.
        if (this.#hasAllFrames(scene)) await yieldAfterSlowScene();
        else await yieldIfDue();
        if (this.#run !== run) return;
      }
    }
    this.#shown = scenes.at(-1);
  }

  /** The scene that `prepare` has prepared last. */
  get shown() {
    return this.#shown;
  }

  /** @param {SceneFacts} scene */
  #framesOf(scene) {
    while (!this.#hasAllFrames(scene)) this.#buildNextFrame(scene);
    return this.#cachedFrames(scene);
  }

  /** @param {SceneFacts} scene */
  #hasAllFrames(scene) {
    return scene.first + this.#cachedFrames(scene).length > scene.to;
  }

  /**
   * Adds one frame, unless the replay needs more time to reach its step, as it may for a scene's first frame.
   *
   * @param {SceneFacts} scene
   */
  #buildNextFrame(scene) {
    const run = /** @type {RunCopy} */ (this.#run);
    const frames = this.#cachedFrames(scene);
    if (!run.approach(scene.first + frames.length)) return;
    const frame = frameOf(run.view, pointersIn(scene.pointers, run.view));
    markOffenders(frame, scene);
    // Most steps change one node at most. Sharing the others saves memory, and makes the stage's comparisons quick.
    const previous = frames.at(-1);
    const before = previous?.nodes ?? [];
    const nodes = frame.nodes.map((node, at) => (sameData(node, before[at]) ? before[at] : node));
    const next = { ...frame, nodes };
    frames.push(next);
    // This fills a cache in slices. The stage would otherwise compare all frames in the task that draws them.
    if (previous) compareMessages(previous, next);
  }

  /**
   * The frames that a scene has so far. This makes it the most recently used scene, and evicts the oldest ones.
   *
   * @param {SceneFacts} scene
   */
  #cachedFrames(scene) {
    const cache = this.#framesByScene;
    const frames = cache.get(scene) ?? [];
    cache.delete(scene);
    cache.set(scene, frames);
    for (const oldest of cache.keys()) {
      if (cache.size > MAX_CACHED_SCENES && oldest !== this.#shown) cache.delete(oldest);
    }
    return frames;
  }
}
