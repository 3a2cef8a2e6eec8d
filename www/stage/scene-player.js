// Plays scenes on a stage: one after the other, each as a motion with a rest after it.
//
// It knows only frames. A live run or a file can produce them.

import { withTexts } from '../texts/languages.js';
import { Stage } from './stage.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./animation.js').Look} Look */
/** @typedef {import('./stage.js').StageHandlers} StageHandlers */

/** While scenes play, each rests this long after its motion. */
const REST_MS = 1100;
/** A cue runs this long before its frame shows. */
const CUE_LEAD_MS = 200;
/** A scene that plays without rests speeds up, so that it reaches its cue within this time. */
const MAX_CUE_MS = 3200;
/** One animation frame advances the scene by at most this much, so that it does not jump after the page has stalled. */
const MAX_TICK_MS = 50;

export class ScenePlayer {
  #host;
  #stage;
  #language;
  #signal;
  #onChange;
  #onRest;
  #onFrame;
  /** The frame that `onFrame` got last. @type {Frame | undefined} */
  #shown;
  #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  /** Milliseconds since the start of the scene. Negative while a cue holds the start, and beyond the end in a rest. */
  #time = 0;
  #isMoving = false;
  #isPlaying = false;
  #isVisible = true;
  /** The ID of the animation frame that is requested, or 0. */
  #tickRequest = 0;
  /** The timestamp of the last animation frame, or 0 if the clock has stood still since then. */
  #lastTickAt = 0;
  /** @type {Frame[]} */
  #frames = [];
  /** @type {{ index: number, run: () => void } | undefined} */
  #cue;
  /** Whether scenes that play rest after their motion. With reduced motion they always do. */
  rests = true;
  /** A factor for motions and rests. */
  speed = 1;

  /**
   * @param {HTMLElement} host
   * @param {StageHandlers} handlers
   * @param {AbortSignal} signal
   * @param {object} options
   * @param {import('../texts/languages.js').Language} options.language
   * @param {() => void} options.onChange when a motion has ended
   * @param {() => void} options.onRest when the next scene can come, while scenes play. It is called in every animation
   *   frame until one does.
   * @param {(frame: Frame) => void} [options.onFrame] when another step is on screen
   */
  constructor(host, handlers, signal, { language, onChange, onRest, onFrame }) {
    this.#host = host;
    this.#stage = new Stage(host, handlers, signal);
    this.#stage.translate = language.translate;
    this.#language = language;
    this.#signal = signal;
    this.#onChange = onChange;
    this.#onRest = onRest;
    this.#onFrame = onFrame;
  }

  /** Whether the motion of the current scene is still going on. */
  get isMoving() {
    return this.#isMoving;
  }

  /** Whether scenes follow each other by themselves; see `onRest`. */
  get isPlaying() {
    return this.#isPlaying;
  }

  set isPlaying(isPlaying) {
    this.#isPlaying = isPlaying;
    this.#startClock();
  }

  /** Nothing runs while the stage is not visible. */
  set isVisible(/** @type {boolean} */ isVisible) {
    this.#isVisible = isVisible;
    this.#startClock();
  }

  /**
   * @param {Frame[]} frames
   * @param {string} epochWord `term` in Raft
   * @param {object} [how]
   * @param {boolean} [how.isFinished] whether to show the end at once
   * @param {Look} [how.look]
   */
  show(frames, epochWord, { isFinished = false, look = {} } = {}) {
    this.#frames = frames;
    this.#cue = undefined;
    this.#stage.look = look;
    this.#stage.show(frames, epochWord);
    const { duration } = this.#stage;
    const skipsMotion = isFinished || this.#reducedMotion.matches;
    this.#time = skipsMotion ? duration : Math.min(look.startsAt ?? 0, duration);
    this.draw();
    import('./scene-table.js').then(withTexts).then(
      ({ showSceneTable }) => {
        // Imports of one file can resolve in any order, and the table of an earlier scene must not replace this one.
        if (frames === this.#frames) showSceneTable(this.#host, frames, epochWord, this.#language);
      },
      // Without the table, the sentence still says what happens.
      () => {},
    );
  }

  /**
   * Calls a function just before a frame of this scene shows, or at once if it has.
   *
   * @param {number} index of the frame
   * @param {number} wait the scene holds its start so that this takes at least so many milliseconds
   * @param {() => void} run
   */
  cue(index, wait, run) {
    this.#cue = { index, run };
    if (this.#isMoving) this.#time = Math.min(0, this.#timeOfCue(index) - wait);
    this.#runCueIfDue();
  }

  /** @param {number} index */
  #timeOfCue(index) {
    return Math.max(0, this.#stage.timeOf(index) - CUE_LEAD_MS);
  }

  #runCueIfDue() {
    const cue = this.#cue;
    if (!cue || this.#time < this.#timeOfCue(cue.index)) return;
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

  /** After the accessible names have changed, but not the picture. */
  updateNames() {
    this.#stage.updateNames();
  }

  /** Shows the end of the scene at once. */
  finish() {
    this.#time = this.#stage.duration;
    this.draw();
  }

  draw() {
    this.#isMoving = this.#time < this.#stage.duration;
    this.#drawAt(this.#time, { isStill: this.#reducedMotion.matches });
    this.#startClock();
  }

  /**
   * @param {number} time
   * @param {{ isStill?: boolean }} [how]
   */
  #drawAt(time, how) {
    this.#stage.draw(Math.max(0, time), how);
    this.#runCueIfDue();
    const { frame } = this.#stage;
    if (!frame || frame === this.#shown) return;
    this.#shown = frame;
    this.#onFrame?.(frame);
  }

  /** Starts the animation frames, unless they run already or nothing needs them. */
  #startClock() {
    const needsClock = this.#isVisible && (this.#isMoving || this.#isPlaying);
    if (!needsClock || this.#tickRequest !== 0) return;
    this.#lastTickAt = 0;
    this.#tickRequest = requestAnimationFrame((now) => this.#tick(now));
  }

  /** How much faster than usual the scene plays, so that it reaches its cue within `MAX_CUE_MS`. */
  #cueSpeedup() {
    if (!this.#cue || this.rests) return 1;
    return Math.max(1, this.#timeOfCue(this.#cue.index) / MAX_CUE_MS);
  }

  /** How long the end of the scene stays before the next one can come, in milliseconds. */
  #restTime() {
    if (this.#reducedMotion.matches) return REST_MS;
    return this.rests && !this.#stage.look.isSteady ? REST_MS : 0;
  }

  /**
   * Advances the scene by one animation frame. The callbacks that this calls may show another scene or stop playing, so
   * each step reads the state anew.
   *
   * @param {number} now the timestamp of the animation frame
   */
  #tick(now) {
    this.#tickRequest = 0;
    if (!this.#isVisible || this.#signal.aborted) return;
    const isFirstTick = this.#lastTickAt === 0;
    const elapsed = isFirstTick ? 0 : Math.min(MAX_TICK_MS, now - this.#lastTickAt);
    this.#lastTickAt = now;
    this.#time += this.speed * elapsed * this.#cueSpeedup();

    const { duration } = this.#stage;
    if (this.#isMoving) this.#drawAt(Math.min(this.#time, duration));
    if (this.#isMoving && this.#time >= duration) {
      this.#isMoving = false;
      this.#onChange();
    }
    const hasRested = !this.#isMoving && this.#time >= duration + this.#restTime();
    if (this.#isPlaying && hasRested) this.#onRest();

    // A callback that showed another scene has requested the next animation frame already.
    const needsTick = (this.#isMoving || this.#isPlaying) && this.#tickRequest === 0;
    if (needsTick) this.#tickRequest = requestAnimationFrame((next) => this.#tick(next));
  }
}
