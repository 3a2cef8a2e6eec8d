// Films the scenes of a live run when they are needed, and keeps the frames of only a few.
//
// The run is deterministic, so any scene can be filmed again. The camera replays a copy of the run, which still fits the
// scenes when the session has gone elsewhere.

import { startSlicing } from '../../core/session/long-run.js';
import { frameOf } from '../stage/frame.js';
import { sameData } from '../stage/same-data.js';
import { markOffenders } from './verdict.js';
import { pointersIn } from './words.js';

/** @typedef {import('../../core/session/run-copy.js').RunCopy} RunCopy */
/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */

/**
 * A scene has a frame for each step from `first` to `to`. Reading `frames` films them at once unless the camera has
 * them, so don't read those of many scenes. A copy that is made with `...` has only the facts.
 *
 * @typedef {SceneFacts & { readonly frames: Frame[] }} StoryScene
 */

/** The scene on screen, and enough others for a few presses of Back and Next. */
const MAX_FILMS = 4;

export class Camera {
  /** Set before the first scene. @type {RunCopy | undefined} */
  #run;
  /** The frames so far of each scene, the least recently used scene first. @type {Map<SceneFacts, Frame[]>} */
  #films = new Map();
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
  load(run) {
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
   * Films scenes in slices, so that the page keeps responding. It gives up after `load`, because the new run may lack
   * their steps.
   *
   * @param {SceneFacts[]} scenes the last one is about to be shown
   */
  async film(scenes) {
    const run = this.#run;
    const yieldIfDue = startSlicing();
    const yieldAfterLongFilm = startSlicing();
    for (const scene of scenes) {
      while (!this.#isFilmed(scene)) {
        this.#filmNextFrame(scene);
        // A scene that is slow to film is also slow to draw, so the drawing gets a task of its own.
        if (this.#isFilmed(scene)) await yieldAfterLongFilm();
        else await yieldIfDue();
        if (this.#run !== run) return;
      }
    }
    this.#shown = scenes.at(-1);
  }

  /** The scene that `film` has prepared last. */
  get shown() {
    return this.#shown;
  }

  /** @param {SceneFacts} scene */
  #framesOf(scene) {
    while (!this.#isFilmed(scene)) this.#filmNextFrame(scene);
    return this.#filmOf(scene);
  }

  /** @param {SceneFacts} scene */
  #isFilmed(scene) {
    return scene.first + this.#filmOf(scene).length > scene.to;
  }

  /**
   * The way to the first frame can take several calls.
   *
   * @param {SceneFacts} scene
   */
  #filmNextFrame(scene) {
    const run = /** @type {RunCopy} */ (this.#run);
    const frames = this.#filmOf(scene);
    if (!run.approach(scene.first + frames.length)) return;
    const frame = frameOf(run.view, pointersIn(scene.pointers, run.view));
    markOffenders(frame, scene);
    // Most steps change one node at most. Sharing the others saves memory, and makes the stage's comparisons quick.
    const before = frames.at(-1)?.nodes ?? [];
    const nodes = frame.nodes.map((node, at) => (sameData(node, before[at]) ? before[at] : node));
    frames.push({ ...frame, nodes });
  }

  /** @param {SceneFacts} scene which becomes the most recently used one */
  #filmOf(scene) {
    const films = this.#films;
    const frames = films.get(scene) ?? [];
    films.delete(scene);
    films.set(scene, frames);
    for (const old of films.keys()) {
      if (films.size > MAX_FILMS && old !== this.#shown) films.delete(old);
    }
    return frames;
  }
}
