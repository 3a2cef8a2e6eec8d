// Plays scenes on a stage: one after the other, each as a motion with a rest after it.
//
// It knows only frames. A live run or a file can produce them.

import { withTexts } from '../../core/texts/catalogs.js';
import { watchInView } from '../../core/widgets/in-view.js';
import { animate } from './animation.js';
import { describesPicture } from './position.js';
import { Stage } from './stage.js';
import { findVisibleSteps } from './visible-steps.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./animation.js').Look} Look */
/** @typedef {import('./animation.js').Part} Part */
/** @typedef {import('./position.js').Position} Position */
/** @typedef {import('./stage.js').StageHandlers} StageHandlers */

/**
 * Whether scenes follow each other by themselves. The owner of this object calls `startClock` after each change.
 *
 * @typedef {{ readonly isPlaying: boolean, readonly restsBetweenScenes: boolean }} Pacing
 */

/** @type {Pacing} */
const ONE_SCENE_AT_A_TIME = { isPlaying: false, restsBetweenScenes: true };
/** While scenes play, each rests this long after its motion. */
const REST_MS = 1100;
/** A scene that plays without rests speeds up, so that it reaches its cue within this time. */
const MAX_CUE_MS = 3200;
/** One animation frame advances the scene by at most this much, so that it does not jump after the page has stalled. */
const MAX_TICK_MS = 50;
/**
 * A scene that nobody watches goes on to its end in ticks of this length. It must not just stop, because a caption, a
 * question or a phone's reply may be waiting for that end.
 */
const UNWATCHED_TICK_MS = 1000;

export class ScenePlayer {
  #host;
  #stage;
  #language;
  #signal;
  #onChange;
  #onRest;
  #onFrame;
  #isFollowed;
  #pacing;
  /** The frame that `onFrame` got last. @type {Frame | undefined} */
  #shown;
  #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  /** Milliseconds since the start of the scene or its part. Negative while a cue holds it, beyond the end in a rest. */
  #time = 0;
  #isMoving = false;
  #isFrozen = false;
  /** Whether the picture moves to the frame of `showFrame`, which it does even while it is frozen. */
  #isStepping = false;
  #isVisible = true;
  #isInView = true;
  /** The ID of the animation frame that is requested, or 0. */
  #tickRequest = 0;
  /** The timer that takes its place while nobody watches. @type {ReturnType<typeof setTimeout> | undefined} */
  #tickTimer;
  /** The timestamp of the last animation frame, or 0 if the clock has stood still since then. */
  #lastTickAt = 0;
  /** @type {Frame[]} */
  #frames = [];
  /** The last result of `events`, which one key press reads several times. @type {{ inputs: unknown[], indexes: number[] }} */
  #events = { inputs: [], indexes: [] };
  #epochWord = '';
  /** The messages that the scene took over from the picture before it. @type {Position['carried']} */
  #carried;
  /** The steps that the stage has, if not the whole scene. @type {Part | undefined} */
  #part;
  /** @type {{ index: number, run: () => void } | undefined} */
  #cue;
  /** A factor for motions and rests. */
  speed = 1;

  /**
   * @param {HTMLElement} host
   * @param {StageHandlers} handlers
   * @param {AbortSignal} signal
   * @param {object} options
   * @param {import('../../core/texts/languages.js').Language} options.language
   * @param {() => void} options.onChange when the motion of a scene has ended
   * @param {() => void} options.onRest when the next scene can come, while scenes play. It is called in every animation
   *   frame until one does, but not while the stage is out of view.
   * @param {(frame: Frame) => void} [options.onFrame] when another step is on screen
   * @param {() => boolean} [options.isFollowed] whether something else, such as another window, follows this stage, so
   *   that it must play on out of view
   * @param {Pacing} [options.pacing]
   */
  constructor(host, handlers, signal, { language, onChange, onRest, onFrame, isFollowed = () => false, pacing }) {
    this.#host = host;
    this.#stage = new Stage(host, handlers, signal);
    this.#stage.tag = language.tag;
    this.#language = language;
    this.#signal = signal;
    this.#onChange = onChange;
    this.#onRest = onRest;
    this.#onFrame = onFrame;
    this.#isFollowed = isFollowed;
    this.#pacing = pacing ?? ONE_SCENE_AT_A_TIME;
    watchInView(host, signal, (isInView) => {
      this.#isInView = isInView;
      clearTimeout(this.#tickTimer);
      this.#tickTimer = undefined;
      this.startClock();
    });
  }

  /** Whether the current scene has yet to reach its end, also while it is frozen. */
  get isMoving() {
    return this.#isMoving;
  }

  /** Whether the clock stands still, in a motion or in a rest. Showing something else does not change that. */
  get isFrozen() {
    return this.#isFrozen;
  }

  set isFrozen(isFrozen) {
    if (isFrozen === this.#isFrozen) return;
    this.#isFrozen = isFrozen;
    this.#lastTickAt = 0;
    this.draw();
  }

  /**
   * Freezes or releases the picture and spreads out its messages in one drawing, which takes long in a busy scene.
   *
   * @param {object} pause
   * @param {boolean} pause.isFrozen
   * @param {Stage['pausedMessages']} pause.messages while the reader has paused, which outlasts the motion of an action
   */
  setPause({ isFrozen, messages }) {
    const hasOtherMessages = messages !== this.#stage.pausedMessages;
    this.#stage.pausedMessages = messages;
    if (isFrozen !== this.#isFrozen) this.isFrozen = isFrozen;
    else if (hasOtherMessages) this.#stage.redraw();
  }

  /** @returns {Frame | undefined} the frame on screen, or the one that `showFrame` is moving to */
  get frame() {
    return this.#frames[this.#index];
  }

  get #index() {
    return this.#isStepping ? this.#stopIndex : this.#stage.index;
  }

  /** The index of the frame at which the motion on the stage ends. */
  get #stopIndex() {
    return this.#part?.to ?? this.#lastIndex;
  }

  get #lastIndex() {
    return this.#frames.length - 1;
  }

  /** The indexes of the frames of the scene at which something visible happens, in ascending order. */
  get events() {
    if (!this.frame) return [];
    const inputs = [this.#frames, this.#stage.look, this.#carried, this.hidden];
    if (inputs.some((input, at) => input !== this.#events.inputs[at])) {
      // The stage may have only a part of the scene, which lacks the messages of the other parts.
      const scene = animate(this.#frames, this.#stage.look, { carried: this.#carried });
      this.#events = { inputs, indexes: findVisibleSteps(scene, this.hidden) };
    }
    return this.#events.indexes;
  }

  /** @returns {Position} the picture on screen, or the one that `showFrame` is moving to */
  get position() {
    const { duration, pins } = this.#stage;
    return {
      step: this.frame?.step ?? 0,
      time: this.#isStepping ? duration : Math.max(0, Math.min(this.#time, duration)),
      ...(this.#carried && { carried: this.#carried }),
      ...(this.#part && { part: this.#part }),
      ...(Object.keys(pins).length > 0 && { pins }),
    };
  }

  /** Nothing runs while the stage is not visible. */
  set isVisible(/** @type {boolean} */ isVisible) {
    this.#isVisible = isVisible;
    this.startClock();
  }

  /**
   * @param {Frame[]} frames
   * @param {string} epochWord `term` in Raft
   * @param {object} [how]
   * @param {boolean} [how.isFinished] whether to show the end at once
   * @param {Look} [how.look]
   * @param {boolean} [how.continuesPicture] whether the messages of the first frame start where they are on screen,
   *   if that frame is the one on screen
   * @param {Position} [how.position] the picture to show first; see `showPosition`
   */
  show(frames, epochWord, { isFinished = false, look = {}, continuesPicture = false, position } = {}) {
    const startsOnScreen = this.frame?.step === frames[0].step;
    this.#carried = continuesPicture && startsOnScreen ? this.#sharesOfFrame() : undefined;
    this.#frames = frames;
    this.#epochWord = epochWord;
    this.#cue = undefined;
    this.#stage.look = look;
    if (position) this.showPosition(position);
    else this.#showStartOrEnd({ isFinished });
    this.#showTable();
  }

  /** @param {{ isFinished: boolean }} how */
  #showStartOrEnd({ isFinished }) {
    this.#load(undefined);
    const { duration, look } = this.#stage;
    const skipsMotion = isFinished || (this.#reducedMotion.matches && !this.#isFrozen);
    this.#time = skipsMotion ? duration : Math.min(look.startsAt ?? 0, duration);
    // A steady scene has no lead-in, so its first step shows at its very start.
    const skipsFirstFrame = this.#time === 0 && this.#stage.index > 0;
    if (this.#isFrozen && skipsFirstFrame) this.showFrame(0);
    else this.draw();
  }

  /**
   * Keeps the picture where it is.
   *
   * @param {Frame[]} frames of the same steps
   */
  replaceFrames(frames) {
    if (!this.frame) return;
    // No other step comes on screen, so `onFrame` must not be called.
    this.#shown = frames[this.#index];
    this.#frames = frames;
    this.#stage.show(frames, this.#epochWord, { carried: this.#carried, part: this.#part });
    this.draw();
    this.#showTable();
  }

  /** Describes the scene in a table for screen readers. The code and the texts for that load on first use. */
  #showTable() {
    import('./scene-table.js').then(withTexts).then(
      ({ showSceneTable }) => {
        // Imports of one file can resolve in any order, so each call shows the scene that is current by then.
        const { hidden, look } = this.#stage;
        const scene = { frames: this.#frames, epochWord: this.#epochWord, hidden, keptAnswers: look.keptAnswers };
        if (!this.#signal.aborted) showSceneTable(this.#host, scene, this.#language);
      },
      // Loading failed, which the site's pages report in core/widgets/load-errors.js. The event does not leave the
      // shadow DOM of an embedded figure, because that page is somebody else's.
      () => this.#host.dispatchEvent(new Event('missing-table', { bubbles: true, composed: false })),
    );
  }

  /** Where the messages of `frame` are. A step that is under way may not have sent them yet, so it is completed. */
  #sharesOfFrame() {
    if (this.#isStepping) this.#stage.draw(this.#stage.duration);
    return this.#stage.shares;
  }

  /**
   * Gives the stage the scene, or a part of it, to play from its start.
   *
   * @param {Part | undefined} part
   */
  #load(part) {
    this.#part = part;
    this.#isStepping = false;
    this.#time = 0;
    this.#stage.show(this.#frames, this.#epochWord, { carried: this.#carried, part });
  }

  /**
   * Lets the picture rest right after a frame of the scene. Unless it is frozen, the scene then goes on from there.
   *
   * @param {number} index
   * @param {{ isAnimated?: boolean }} [how] whether to move there from the picture on screen, if that is an earlier one
   */
  showFrame(index, { isAnimated = false } = {}) {
    if (!this.frame) return;
    const from = this.#index;
    const to = Math.max(0, Math.min(index, this.#lastIndex));
    const moves = isAnimated && to > from && !this.#reducedMotion.matches;
    if (!moves && to === this.#lastIndex) return this.finish();
    const shares = to === 0 ? { ...this.#carried } : { ...this.#carried, ...this.#sharesOfFrame() };
    this.#load({ from: moves ? from : to, to, shares });
    this.#isStepping = moves;
    if (!moves) this.#time = this.#stage.duration;
    this.draw();
  }

  /**
   * Shows a picture of the current scene again. Of a position that does not fit the scene, only the step counts.
   *
   * @param {Position} position
   */
  showPosition(position) {
    if (this.#frames.length === 0) return;
    const { step, time = 0, carried, part, pins = {} } = position;
    if (describesPicture(position, this.#frames.length)) {
      const ownCarried = this.#carried;
      this.#carried = carried;
      this.#load(part);
      this.#time = Math.min(time, this.#stage.duration);
      this.#stage.pins = pins;
      if (this.#frames[this.#stage.indexAt(this.#time)].step === step) return this.draw();
      this.#carried = ownCarried;
    }
    this.#load(undefined);
    this.showFrame(this.#frames.filter((frame) => frame.step <= step).length - 1);
  }

  /**
   * Calls a function when a frame of this scene shows, or at once if it has.
   *
   * @param {number} index of the frame
   * @param {number} wait a scene that is at its start holds it, so that this takes at least so many milliseconds
   * @param {() => void} run
   */
  cue(index, wait, run) {
    this.#cue = { index, run };
    const isAtStart = this.#isMoving && !this.#part && this.#time <= 0;
    if (isAtStart) this.#time = Math.min(0, Math.max(0, this.#stage.timeOf(index)) - wait);
    this.#runCueIfDue();
  }

  #runCueIfDue() {
    const cue = this.#cue;
    if (!cue || this.#index < cue.index) return;
    this.#cue = undefined;
    cue.run();
  }

  /**
   * Changes the labels and the invitation while the scene goes on.
   *
   * @param {Look} look
   */
  setLook(look) {
    this.#stage.look = look;
    this.draw();
  }

  /**
   * Marks nodes as choices of a question.
   *
   * @param {Map<string, import('./shapes.js').Tick>} [ticks]
   */
  setTicks(ticks = new Map()) {
    if (ticks.size === 0 && this.#stage.ticks.size === 0) return;
    this.#stage.ticks = ticks;
    this.draw();
  }

  /** What the picture, its table and its accessible names leave out. */
  get hidden() {
    return this.#stage.hidden;
  }

  /**
   * Hides verdicts or brings them back, in the scene on screen and in later ones.
   *
   * @param {import('./verdicts.js').Hidden} hidden
   */
  setHidden(hidden) {
    if (hidden === this.hidden) return;
    this.#stage.hidden = hidden;
    if (this.frame) this.#showTable();
  }

  /**
   * See `Stage`.
   *
   * @param {import('./stage.js').Thing} thing
   */
  evidenceLabel(thing) {
    return this.#stage.evidenceLabel(thing);
  }

  /** After the accessible names have changed, but not the picture. */
  updateNames() {
    this.#stage.updateNames();
  }

  /** Shows the end of the scene at once. */
  finish() {
    if (this.#stopIndex < this.#lastIndex) this.#load(undefined);
    this.#time = this.#stage.duration;
    this.draw();
  }

  draw() {
    this.#isMoving = !this.#hasReachedEnd;
    this.#drawNow();
    this.startClock();
  }

  get #hasReachedEnd() {
    return this.#time >= this.#stage.duration && this.#stopIndex === this.#lastIndex;
  }

  #drawNow() {
    const { duration } = this.#stage;
    const hasStopped = this.#time >= duration;
    if (hasStopped) this.#isStepping = false;
    this.#stage.draw(Math.max(0, Math.min(this.#time, duration)), {
      isStill: hasStopped && this.#reducedMotion.matches,
      isFrozen: this.#isFrozen,
      isStepping: this.#isStepping,
    });
    this.#runCueIfDue();
    const { frame } = this;
    if (!frame || frame === this.#shown) return;
    this.#shown = frame;
    this.#onFrame?.(frame);
  }

  get #isWatched() {
    return this.#isInView || this.#isFollowed();
  }

  get #needsClock() {
    if (!this.#isVisible) return false;
    if (this.#isFrozen) return this.#isStepping;
    return this.#isMoving || (this.#pacing.isPlaying && this.#isWatched);
  }

  /** Starts the ticks, unless they run already or nothing needs them. */
  startClock() {
    if (this.#tickRequest === 0) this.#lastTickAt = 0;
    this.#requestTick();
  }

  #requestTick() {
    const isRequested = this.#tickRequest !== 0 || this.#tickTimer !== undefined;
    if (isRequested || !this.#needsClock) return;
    if (this.#isWatched) this.#tickRequest = requestAnimationFrame((now) => this.#onAnimationFrame(now));
    else this.#tickTimer = setTimeout(() => this.#tick(UNWATCHED_TICK_MS), UNWATCHED_TICK_MS);
  }

  /** @param {number} now its timestamp */
  #onAnimationFrame(now) {
    const isFirstTick = this.#lastTickAt === 0;
    const elapsed = isFirstTick ? 0 : Math.min(MAX_TICK_MS, now - this.#lastTickAt);
    this.#lastTickAt = now;
    this.#tick(elapsed);
  }

  /** How much faster than usual the scene plays, so that it reaches its cue within `MAX_CUE_MS`. */
  #cueSpeedup() {
    if (!this.#cue || this.#pacing.restsBetweenScenes || this.#isStepping) return 1;
    return Math.max(1, this.#stage.timeOf(this.#cue.index) / MAX_CUE_MS);
  }

  /** How long the end of the scene stays before the next one can come, in milliseconds. */
  #restTime() {
    if (this.#reducedMotion.matches) return REST_MS;
    return this.#pacing.restsBetweenScenes && !this.#stage.look.isSteady ? REST_MS : 0;
  }

  /** Goes on with the rest of the scene, if the picture has stopped inside it. Reduced motion skips to the end. */
  #continueScene() {
    const hasStopped = this.#time >= this.#stage.duration;
    if (hasStopped && !this.#hasReachedEnd) {
      this.#load({ from: this.#stopIndex, to: this.#lastIndex, shares: this.#stage.shares });
    }
    if (this.#reducedMotion.matches) this.#time = Math.max(this.#time, this.#stage.duration);
  }

  /**
   * Advances the scene. The callbacks that this calls may show another scene or stop playing, so each step reads the
   * state anew.
   *
   * @param {number} elapsed milliseconds since the last tick
   */
  #tick(elapsed) {
    this.#tickRequest = 0;
    this.#tickTimer = undefined;
    if (!this.#needsClock || this.#signal.aborted) return;
    const wasMoving = this.#isMoving;
    if (wasMoving) this.#continueScene();
    this.#time += this.speed * elapsed * this.#cueSpeedup();

    if (wasMoving) this.#drawNow();
    if (wasMoving && this.#hasReachedEnd) {
      this.#isMoving = false;
      this.#onChange();
    }
    const hasRested = !this.#isMoving && this.#time >= this.#stage.duration + this.#restTime();
    if (this.#pacing.isPlaying && hasRested && !this.#isFrozen && this.#isWatched) this.#onRest();
    this.#requestTick();
  }
}
