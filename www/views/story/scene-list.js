// The scenes of a run that are known so far, and where the session is among them.
//
// The session is at the end of the current scene, unless `moveTo` or a seek from outside has put it at a step inside.

import { Session } from '../../core/session/session.js';
import { FrameCache } from './frame-cache.js';
import { shortenedScene } from './scene-facts.js';
import { seekTo } from './seek.js';

/** @typedef {import('../../core/session/result.js').ErrorText} ErrorText */
/** @typedef {import('./frame-cache.js').StoryScene} StoryScene */
/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */

/**
 * All that a list knows.
 *
 * @typedef {object} ListState
 * @property {readonly StoryScene[]} scenes
 * @property {number} number of the current one
 * @property {number} [innerStep]
 * @property {{ hash: string, nextLine: number }} stateAtEnd
 */

export class SceneList {
  #session;
  #runId;
  #frameCache = new FrameCache();
  /** @type {StoryScene[]} */
  #scenes = [];
  #currentIndex = -1;
  /** What the session said at the end of the current scene, before it went inside. */
  #stateAtEnd = { hash: '', nextLine: 0 };
  /** The step inside the current scene at which the session is; undefined at its end. @type {number | undefined} */
  innerStep;
  /** How often something else has moved the session to a step of a known scene. */
  seekCount = 0;
  /** Whether the session is still where such a seek has put it. The player sets this, once it shows that step. */
  isAtSoughtStep = false;

  /** @param {Session} session */
  constructor(session) {
    this.#session = session;
    this.#runId = session.runId;
  }

  /** @returns {StoryScene | undefined} */
  get current() {
    return this.#scenes[this.#currentIndex];
  }

  /** The number of the current scene, from 1. */
  get number() {
    return this.#currentIndex + 1;
  }

  /** The scenes before the current one. */
  get earlier() {
    return this.#scenes.slice(0, this.#currentIndex);
  }

  /** @returns {StoryScene | undefined} the scene after the current one, if that is known */
  get upcoming() {
    return this.#scenes[this.number];
  }

  /** @returns {readonly StoryScene[]} */
  get all() {
    return this.#scenes;
  }

  /**
   * The number of the scene so far that shows a step, or of the nearest one.
   *
   * @param {number} step
   */
  numberAt(step) {
    const index = this.#scenes.findIndex(({ to }) => to >= step);
    return index < 0 ? this.#scenes.length : index + 1;
  }

  /** Whether another run has opened since `resetIfOutdated`. */
  get isOutdated() {
    return this.#runId !== this.#session.runId;
  }

  /**
   * Forgets the scenes of another run.
   *
   * @returns {boolean} whether another run has opened
   */
  resetIfOutdated() {
    if (!this.isOutdated) return false;
    this.#runId = this.#session.runId;
    this.replaceAll([]);
    this.innerStep = undefined;
    return true;
  }

  /** @returns {ListState} */
  get state() {
    return { scenes: this.#scenes, number: this.number, innerStep: this.innerStep, stateAtEnd: this.#stateAtEnd };
  }

  set state({ scenes, number, innerStep, stateAtEnd }) {
    this.replaceAll(scenes, number);
    this.innerStep = innerStep;
    this.#stateAtEnd = stateAtEnd;
  }

  /** @param {SceneFacts} facts of a scene of the session's run */
  sceneOf(facts) {
    return this.#frameCache.sceneOf(facts);
  }

  /** Whether the current scene has changed since `prepareFrames`. */
  get needsFrames() {
    return this.current !== undefined && this.current !== this.#frameCache.shown;
  }

  /** Builds the frames of the current scene without blocking the page. Call this before showing it. */
  async prepareFrames() {
    const { current } = this;
    if (!current) return;
    // A scene without steps keeps the clients' answers from the last motion; see kept-answers.js.
    const hasSteps = (/** @type {StoryScene} */ { first, to }) => first < to;
    const lastMotion = hasSteps(current) ? [] : this.earlier.filter(hasSteps).slice(-1);
    await this.#frameCache.prepare([...lastMotion, current]);
  }

  // ------------------------------------------------------------------------------------------------ the session

  /** The step at which the session is, as far as the scenes know. */
  get step() {
    return this.innerStep ?? this.current?.to;
  }

  /** Whether the session is before the end of the current scene. */
  get isInsideScene() {
    return this.innerStep !== undefined;
  }

  /** Whether something has happened to the run that `catchUp` has not seen yet. */
  get isBehind() {
    return this.current !== undefined && this.step !== this.#session.view.steps;
  }

  /** The hash of the run, which stays the same while the session only follows the picture. */
  get hash() {
    return this.isInsideScene && !this.isBehind ? this.#stateAtEnd.hash : this.#session.view.hash;
  }

  /** The index of the script's line that follows the current scene, wherever in that scene the session is. */
  get nextLine() {
    const isInside = this.isInsideScene && !this.isBehind;
    return isInside ? this.#stateAtEnd.nextLine : this.#session.scriptPosition.next;
  }

  /**
   * Brings the session to a step of the current scene, at once.
   *
   * @param {number} step
   */
  moveTo(step) {
    const { current } = this;
    if (!current || step === this.step) return;
    this.isAtSoughtStep = false;
    const { view, scriptPosition } = this.#session;
    if (!this.isInsideScene) this.#stateAtEnd = { hash: view.hash, nextLine: scriptPosition.next };

    // `innerStep` changes before the seek, so that the session's listeners don't take that for a change of the run.
    if (step >= current.to) {
      this.innerStep = undefined;
      seekTo(this.#session, current, Infinity);
      return;
    }
    this.innerStep = step;
    // Time can have passed between the previous scene's last step and the start of this one.
    const startTime = this.#scenes[this.#currentIndex - 1]?.now ?? 0;
    seekTo(this.#session, { to: step, now: step === current.from ? startTime : 0 }, Infinity);
  }

  /** Brings the session back to the end of the current scene, unless something else has moved it. */
  returnToEnd() {
    if (this.isInsideScene && !this.isBehind && !this.isOutdated) this.moveTo(Infinity);
  }

  /**
   * Goes to the end of a known scene.
   *
   * @param {number} number
   * @returns {Promise<ErrorText>}
   */
  async enter(number) {
    this.returnToEnd();
    const error = await seekTo(this.#session, this.#scenes[number - 1]);
    if (error === undefined) this.#currentIndex = number - 1;
    return error;
  }

  /**
   * Goes to the scene that shows the step at which the session is.
   *
   * @returns {boolean} whether there is one
   */
  enterSceneAtSession() {
    const session = this.#session;
    const { steps, now } = session.view;
    const shows = (/** @type {StoryScene} */ { first, to }) => first <= steps && steps <= to;
    let index = this.#scenes.findIndex(shows);
    if (index < 0) return false;

    // Scenes without steps share their moment with the one before, and the user has passed them.
    while (index < this.#currentIndex && this.#scenes[index + 1].to === steps) index += 1;
    this.#currentIndex = index;
    this.seekCount += 1;
    const scene = this.#scenes[index];
    if (steps === scene.to) {
      scene.now = now;
      return true;
    }

    // The session visits the end of the scene, so that `moveTo` can record the state there, and then returns.
    seekTo(session, scene, Infinity);
    this.moveTo(steps);
    seekTo(session, { to: steps, now }, Infinity);
    return true;
  }

  // ------------------------------------------------------------------------------------------------ changing the list

  /**
   * Adds scenes in place of all that came after the current one, and makes the last of them current.
   *
   * @param {SceneFacts[]} scenes
   * @param {import('../../core/session/run-copy.js').RunCopy} [run] which has their steps
   */
  append(scenes, run = Session.copyRun(this.#session)) {
    this.#frameCache.setRun(run);
    this.forgetNext();
    for (const facts of scenes) this.#scenes.push(this.#frameCache.sceneOf(facts));
    this.#currentIndex = this.#scenes.length - 1;
  }

  /** @param {SceneFacts} scene takes the place of the current scene and all later ones */
  replaceCurrent(scene) {
    this.#currentIndex -= 1;
    this.append([scene]);
  }

  /**
   * @param {readonly StoryScene[]} scenes of the session's branch
   * @param {number} [number] of the current one
   */
  replaceAll(scenes, number = scenes.length) {
    this.#frameCache.setRun(Session.copyRun(this.#session));
    this.#scenes = [...scenes];
    this.#currentIndex = number - 1;
  }

  /** Forgets the scenes after the current one: the run goes on in another way. */
  forgetNext() {
    this.#scenes.length = this.number;
  }

  /**
   * Forgets the scenes that end after a step.
   *
   * @param {number} step
   */
  forgetAfter(step) {
    const kept = this.#scenes.filter(({ to }) => to <= step);
    this.replaceAll(kept, Math.min(this.number, kept.length));
  }

  /**
   * The scenes up to the moment of the session. The last one is shortened to end there.
   *
   * @param {number} [number] of the scene that the session is in
   */
  upToSession(number = this.number) {
    const { view } = this.#session;
    const scene = this.#scenes[number - 1];
    if (!scene) return [];
    const earlier = this.#scenes.slice(0, number - 1);
    const isAtSceneEnd = view.steps === scene.to;
    if (isAtSceneEnd) return [...earlier, scene];
    const previous = earlier.at(-1);
    const isAtSceneStart = previous?.to === view.steps;
    if (isAtSceneStart) {
      previous.now = view.now;
      return earlier;
    }
    return [...earlier, this.#frameCache.sceneOf(shortenedScene(this.#session, previous, scene))];
  }
}
