// The moment on screen: it freezes the picture, and makes the reader's actions apply at the step that it shows.
//
// A scene is simulated before it plays, so the session is usually ahead of the picture, at the scene's end. Scripts
// rely on that. Once the reader stops the picture or is about to act, the session goes back to the step on screen, and
// follows the picture for the rest of the scene. So menus, "Why?" and Share just read the session.

import { PausedMessages } from '../stage/paused-messages.js';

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
  /** Whether the reader has chosen the frame on screen, which may then lie before their last action. */
  #isChosen = false;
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
   * The frame that an action applies to. It is the one on screen, except in the scene of an earlier action, which must
   * count even if its motion has only begun, and in the scene that prepares a task.
   */
  get frame() {
    const { scene, motion } = this.#display;
    const isAction = scene?.place === 0;
    const countsAsOver = scene !== undefined && (isAction || scene.startsTask);
    return countsAsOver && !this.#isChosen ? scene.frames.at(-1) : motion.frame;
  }

  /** Call this before another scene shows. */
  enterScene() {
    this.#isChosen = false;
    this.#display.motion.isFrozen = this.#isStill;
  }

  get #isStill() {
    return this.#playState.isFrozen || this.isHeld;
  }

  /** For `Playback`, after it has frozen the state. */
  stopPicture() {
    this.#pausedMessages ??= new PausedMessages();
    this.#display.matchWordsToPicture();
    this.#update();
  }

  /** For `Playback`, after it has unfrozen the state. This ends all holds, too. */
  releasePicture() {
    if (!this.#playState.isPaused) this.#pausedMessages = undefined;
    this.#holds.clear();
    this.#display.tellsEvent = false;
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
    this.#isChosen = true;
    this.#display.tellsEvent = false;
    this.#display.motion.showFrame(index, { isAnimated });
    this.#display.matchWordsToPicture();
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
    this.#isChosen = true;
    this.#display.motion.showPosition(position);
    this.#display.matchWordsToPicture();
    this.#display.tellsEvent = false;
    if (position.tellsEvent) this.#events.tell();
    this.#update();
  }

  #update() {
    this.#display.motion.setPause({ isFrozen: this.#isStill, messages: this.#pausedMessages });
    this.followPicture();
    this.#listener.onChange();
  }

  /** Call this whenever another step is on screen. */
  followPicture() {
    if (this.#isStill || this.sessionFollows || this.isInsideScene) this.#moveSession();
  }

  /** The live run, if the session is in its current scene. It is not between an action and the scene of that. */
  get #followedRun() {
    const { live, isVisible } = this.#source;
    if (!live?.current || !isVisible || live.isOutdated || live.app.session.isTravelling) return undefined;
    return live.isBehind ? undefined : live;
  }

  /** That run, if the picture shows its current scene. */
  get #shownRun() {
    const live = this.#followedRun;
    return live?.current === this.#display.scene ? live : undefined;
  }

  /**
   * Brings the session to the step on screen, for a reader who is about to use it. While a scene is being filmed, that
   * is the step with which it will appear.
   */
  alignSession() {
    const { filming } = this.#source;
    if (!filming) return this.#moveSession();

    // If the reader has chosen the session's moment, the scene must not go back from there to play.
    filming.isFinished = !filming.isAhead;
    if (filming.isAhead) this.waitAtSceneStart();
  }

  /** Brings the session to the start of the scene that is being filmed. */
  waitAtSceneStart() {
    const live = this.#followedRun;
    if (!live?.current || live.current.startsTask) return;
    live.moveTo(live.current.first);
    live.setClock();
  }

  #moveSession() {
    const live = this.#shownRun;
    const { frame } = this;
    if (!live || !frame) return;
    live.moveTo(frame.step);
    live.setClock();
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
    const { filming } = this.#source;
    if (filming) filming.hasReaderActed = true;
    const live = filming ? this.#followedRun : this.#shownRun;
    if (!live) return change();
    const result = live.interrupt(() => {
      live.setClock();
      return change();
    });
    // Until the scene of the action comes, the picture must not go on with what that has discarded.
    if (live.isBehind) this.#display.motion.isFrozen = true;
    return result;
  }
}
