// Plays scenes on a stage: one after the other, each as a motion with a rest after it.
//
// It knows only frames. A live run or a file can produce them.

import { withTexts } from '../texts/languages.js';
import { Stage } from './stage.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./animation.js').Look} Look */
/** @typedef {import('./stage.js').StageHandlers} StageHandlers */

/** While scenes play, each rests this long after its motion, in milliseconds. */
const REST = 1100;
/** A cue comes this long before its frame. */
const CUE_LEAD = 200;
/** Scenes without rests hurry, so that their cue takes no longer. */
const MAX_CUE = 3200;
/** The longest time between two frames that counts. */
const MAX_FRAME = 50;

export class ScenePlayer {
  #host;
  #stage;
  #language;
  #signal;
  #onChange;
  #onRest;
  #onFrame;
  /** @type {Frame | undefined} */
  #shown;
  #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  #time = 0;
  #isMoving = false;
  #isPlaying = false;
  #isVisible = true;
  #frame = 0;
  #lastFrame = 0;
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
   * @param {() => void} options.onRest when the next scene can come, while scenes play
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

  get isMoving() {
    return this.#isMoving;
  }

  get isPlaying() {
    return this.#isPlaying;
  }

  set isPlaying(isPlaying) {
    this.#isPlaying = isPlaying;
    this.#requestFrame();
  }

  /** Nothing runs while the stage is not visible. */
  set isVisible(/** @type {boolean} */ isVisible) {
    this.#isVisible = isVisible;
    this.#requestFrame();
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
    this.#time = Math.min(
      isFinished || this.#reducedMotion.matches ? Infinity : (look.startsAt ?? 0),
      this.#stage.duration,
    );
    this.draw();
    // Imports of one file can resolve in any order. Without the table, the sentence still says what happens.
    import('./scene-table.js').then(withTexts).then(
      ({ showSceneTable }) => frames === this.#frames && showSceneTable(this.#host, frames, epochWord, this.#language),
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
    this.#runCue();
  }

  /** @param {number} index */
  #timeOfCue(index) {
    return Math.max(0, this.#stage.timeOf(index) - CUE_LEAD);
  }

  #runCue() {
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
    this.#requestFrame();
  }

  /**
   * @param {number} time
   * @param {{ isStill?: boolean }} [how]
   */
  #drawAt(time, how) {
    this.#stage.draw(Math.max(0, time), how);
    this.#runCue();
    const { frame } = this.#stage;
    if (!frame || frame === this.#shown) return;
    this.#shown = frame;
    this.#onFrame?.(frame);
  }

  #requestFrame() {
    if (this.#frame !== 0 || !this.#isVisible || (!this.#isMoving && !this.#isPlaying)) return;
    this.#lastFrame = 0;
    this.#frame = requestAnimationFrame((wall) => this.#tick(wall));
  }

  /** @param {number} wall */
  #tick(wall) {
    this.#frame = 0;
    if (!this.#isVisible || this.#signal.aborted) return;
    const elapsed = this.#lastFrame === 0 ? 0 : this.speed * Math.min(MAX_FRAME, wall - this.#lastFrame);
    this.#lastFrame = wall;
    this.#time += elapsed * (this.#cue && !this.rests ? Math.max(1, this.#timeOfCue(this.#cue.index) / MAX_CUE) : 1);
    const { duration } = this.#stage;
    if (this.#isMoving) this.#drawAt(Math.min(this.#time, duration));
    if (this.#isMoving && this.#time >= duration) {
      this.#isMoving = false;
      this.#onChange();
    }
    const rest = (this.#stage.look.isSteady || !this.rests) && !this.#reducedMotion.matches ? 0 : REST;
    if (this.#isPlaying && !this.#isMoving && this.#time >= duration + rest) this.#onRest();
    if (this.#isMoving || this.#isPlaying) this.#frame ||= requestAnimationFrame((next) => this.#tick(next));
  }
}
