// The moment on screen: it freezes the picture, and makes the user's actions apply at the step that it shows.
//
// A scene is simulated before it plays, so the session is usually ahead of the picture, at the scene's end. Scripts
// rely on that. Once the user stops the picture or is about to act, the session goes back to the step on screen, and
// follows the picture for the rest of the scene. So menus, "Why?" and Share just read the session.

import { PausedMessages } from '../stage/paused-messages.js';
import { isActionScene } from './consequences.js';

/** @typedef {import('../stage/scene-player.js').ScenePlayer['position']} Position */

/**
 * Whether a menu or a dialog is open.
 *
 * @param {HTMLElement} root
 */
const hasOpenOverlay = (root) =>
  /** @type {ParentNode} */ (root.getRootNode()).querySelector('[role="menu"], dialog[open]') !== null;

export class Playhead {
  #root;
  #source;
  #display;
  #events;
  #playState;
  #listener;
  /** One token for each thing that holds the picture, such as an open menu. @type {Set<object>} */
  #holds = new Set();
  /** Whether the user has chosen the frame on screen, which may then lie before their last action. */
  #isFrameChosen = false;
  /** Where the messages stand during this pause. @type {PausedMessages | undefined} */
  #pausedMessages;
  #sessionFollows = false;

  /**
   * @param {HTMLElement} root of the stage
   * @param {object} parts
   * @param {import('./source.js').SceneSource} parts.source
   * @param {import('./display.js').SceneDisplay} parts.display
   * @param {import('./event-steps.js').EventSteps} parts.events
   * @param {import('./play-state.js').ReadonlyPlayState} parts.playState
   * @param {object} listener
   * @param {() => void} listener.onChange after the picture has been stopped, released or moved by hand
   * @param {() => void} listener.onUserAction before the user changes the run
   */
  constructor(root, { source, display, events, playState }, listener) {
    this.#root = root;
    this.#source = source;
    this.#display = display;
    this.#events = events;
    this.#playState = playState;
    this.#listener = listener;
  }

  get isHeld() {
    return this.#holds.size > 0;
  }

  /** Whether the session has gone back from the end of its scene, to follow the picture. */
  get isInsideScene() {
    return this.#source.live?.isInsideScene ?? false;
  }

  /** Whether the session follows the picture even while that moves, for panels that show the session. */
  get sessionFollows() {
    return this.#sessionFollows;
  }

  set sessionFollows(follows) {
    this.#sessionFollows = follows;
    this.followPicture();
  }

  /**
   * The frame that an action applies to, which is usually the one on screen. But a new action must not discard an
   * earlier one whose animation has only begun, nor the steps that prepare a task, so such scenes count as finished.
   */
  get frame() {
    const { scene, motion } = this.#display;
    const countsAsFinished = scene !== undefined && (isActionScene(scene) || scene.startsTask);
    return countsAsFinished && !this.#isFrameChosen ? scene.frames.at(-1) : motion.frame;
  }

  /** Call this before another scene shows. */
  enterScene() {
    this.#isFrameChosen = false;
    this.#display.motion.isFrozen = this.#isPictureStopped;
  }

  get #isPictureStopped() {
    return this.#playState.isFrozen || this.isHeld;
  }

  /** For `Playback`, after it has frozen the state. */
  stopPicture() {
    this.#pausedMessages ??= new PausedMessages();
    this.#display.matchCaptionToPicture();
    this.#update();
  }

  /** For `Playback`, after it has unfrozen the state. This ends all holds, too. */
  releasePicture() {
    if (!this.#playState.isPaused) this.#pausedMessages = undefined;
    this.#holds.clear();
    this.#display.showsEventCaption = false;
    this.#update();
  }

  /**
   * Holds the picture. Play and Next end all holds.
   *
   * @returns {() => void} releases it
   */
  hold() {
    const token = {};
    this.#holds.add(token);
    this.#update();
    return () => {
      const wasHolding = this.#holds.delete(token);
      if (wasHolding) this.#update();
    };
  }

  /**
   * Holds the picture until some work is done, and after that for as long as a menu or a dialog is open.
   *
   * @param {unknown} work usually a promise
   */
  holdFor(work) {
    const release = this.hold();
    const releaseWhenClosed = () => {
      if (this.isHeld && hasOpenOverlay(this.#root)) requestAnimationFrame(releaseWhenClosed);
      else release();
    };
    // Whoever has started the work reports its failure.
    Promise.resolve(work).then(releaseWhenClosed, releaseWhenClosed);
  }

  /**
   * Shows the moment after a frame of the scene.
   *
   * @param {number} index
   * @param {{ isAnimated?: boolean }} [how]
   */
  showFrame(index, { isAnimated = false } = {}) {
    this.#isFrameChosen = true;
    this.#display.showsEventCaption = false;
    this.#display.motion.showFrame(index, { isAnimated });
    this.#display.matchCaptionToPicture();
    this.#update();
  }

  /**
   * Shows the moment after a step, or the nearest one that the scene has.
   *
   * @param {number} step
   */
  showStep(step) {
    const frames = this.#display.scene?.frames ?? [];
    const earlier = frames.filter((frame) => frame.step < step).length;
    this.showFrame(Math.min(earlier, frames.length - 1));
  }

  /**
   * Shows the picture that another stage with the same scene has.
   *
   * @param {Position} position
   */
  showPosition(position) {
    this.#isFrameChosen = true;
    this.#display.motion.showPosition(position);
    this.takePosition(position);
  }

  /**
   * Like `showPosition`, for a picture that is on screen already.
   *
   * @param {Position} position
   */
  takePosition(position) {
    this.#isFrameChosen = true;
    this.#display.matchCaptionToPicture();
    this.#display.showsEventCaption = false;
    if (position.tellsEvent) this.#events.showCaption();
    this.#update();
  }

  #update() {
    this.#display.motion.setPause({ isFrozen: this.#isPictureStopped, messages: this.#pausedMessages });
    this.followPicture();
    this.#listener.onChange();
  }

  /** Call this whenever another step is on screen. */
  followPicture() {
    if (this.#isPictureStopped || this.sessionFollows || this.isInsideScene) this.#moveSession();
  }

  /** The live run, unless its session has left the current scene, as after an action that has no scene yet. */
  get #runInSync() {
    const { live, isVisible } = this.#source;
    if (!live?.current || !isVisible) return undefined;
    const hasSessionLeft = live.isOutdated || live.app.session.isTravelling || live.isBehind;
    return hasSessionLeft ? undefined : live;
  }

  /** That run, if the picture shows its current scene. */
  get #runOnScreen() {
    const live = this.#runInSync;
    return live?.current === this.#display.scene ? live : undefined;
  }

  /**
   * Brings the session to the step on screen, for a user who is about to use it. While a scene is being prepared, that
   * is the step with which it will appear.
   */
  alignSession() {
    const { pendingMove } = this.#source;
    if (!pendingMove) return this.#moveSession();

    // A scene with unseen steps will play from its start. Any other must not rewind from the session's step to play.
    const playsFromStart = pendingMove.isAhead;
    pendingMove.isFinished = !playsFromStart;
    if (playsFromStart) this.waitAtSceneStart();
  }

  /** Brings the session to the start of the scene that is being prepared. */
  waitAtSceneStart() {
    const live = this.#runInSync;
    if (!live?.current || live.current.startsTask) return;
    live.moveTo(live.current.first);
    live.syncLabClock();
  }

  #moveSession() {
    const live = this.#runOnScreen;
    const { frame } = this;
    if (!live || !frame) return;
    live.moveTo(frame.step);
    live.syncLabClock();
  }

  /**
   * Changes the run at the step on screen.
   *
   * @template T
   * @param {() => T} change
   * @returns {T} whatever `change` returns
   */
  act(change) {
    this.#listener.onUserAction();
    this.alignSession();
    const { pendingMove } = this.#source;
    if (pendingMove) pendingMove.hasUserActed = true;
    // While a move is pending, the session is already in the scene that is about to appear.
    const live = pendingMove ? this.#runInSync : this.#runOnScreen;
    if (!live) return change();

    const result = live.interrupt(() => {
      live.syncLabClock();
      return change();
    });
    // The action has discarded the rest of this scene, so the picture must wait for the action's own scene.
    const hasChangedRun = live.isBehind;
    if (hasChangedRun) this.#display.motion.isFrozen = true;
    return result;
  }
}
