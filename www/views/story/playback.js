// Play and Pause: whether scenes follow each other by themselves. autoplay.js decides which one comes next.

import { prefersStillness } from '../../core/widgets/motion.js';
import { Autoplay } from './autoplay.js';

export class Playback {
  #player;
  #source;
  #display;
  #playhead;
  #onChange;
  /** What Play goes on with after the reader has paused. @type {Autoplay['mode']} */
  #pausedMode;
  /** Whether Play has come before the stage could follow a seek, as when a script does both. Play then counts. */
  overridesSeek = false;
  autoplay = new Autoplay();

  /**
   * @param {import('./player.js').Parts} parts
   * @param {() => void} onChange
   */
  constructor({ player, source, display, playhead }, onChange) {
    this.#player = player;
    this.#source = source;
    this.#display = display;
    this.#playhead = playhead;
    this.#onChange = onChange;
  }

  /** Whether the bar offers Pause. The scene of an action on a paused stage moves, but that is still a pause. */
  get isRunning() {
    const { scene, motion } = this.#display;
    const { isPaused, isStopped } = this.#playhead;
    const showsEffect = isPaused && scene?.place === 0;
    if (isStopped || showsEffect || this.#player.answer?.isIntroduction) return false;
    const isAboutToMove = this.#source.filming?.isAhead ?? false;
    return motion.isPlaying || motion.isMoving || isAboutToMove;
  }

  /**
   * @param {Autoplay['mode']} mode
   * @param {import('./autoplay.js').ShownScene} [start]
   */
  #begin(mode, start) {
    const { motion } = this.#display;
    this.autoplay.begin(mode, start);
    motion.rests = mode !== 'consequences';
    motion.isPlaying = mode !== undefined;
    this.#onChange();
  }

  /**
   * Plays one scene after the other. A figure that is at its end begins again.
   *
   * @param {{ stopsWhenCalm?: boolean }} [how]
   */
  play({ stopsWhenCalm = false } = {}) {
    const player = this.#player;
    const { scene, motion } = this.#display;
    const { scenes, live, isBusy } = this.#source;
    this.overridesSeek = live !== undefined && (isBusy || live.isBehind);
    if (player.hasNothingToPlay && !motion.isMoving) this.#source.move(() => scenes.goTo(1));
    const letsTimeRun = player.halt && !player.sequence;
    // Every scene of a stuck cluster is a last one, so Play would stop again after one round of heartbeats.
    const wouldStopAgain = scene?.ending === 'stuck';
    const returnsToHeartbeats = this.autoplay.keepsRunning && !wouldStopAgain;
    const mode = stopsWhenCalm || letsTimeRun || returnsToHeartbeats ? 'consequences' : 'all';
    this.#pausedMode = undefined;
    this.#playhead.resume();
    // Play leads beyond an end only if the reader has seen that end.
    this.#begin(mode, motion.isMoving ? undefined : scene);
  }

  /** No further scene follows, but the current one goes on to its end. */
  stop() {
    this.overridesSeek = false;
    this.#begin(undefined);
  }

  /** The reader's Pause, which stops the picture at once. */
  freeze() {
    // A second freeze, such as a step to the next event, must not forget what the first one has stopped.
    const earlierMode = this.#playhead.isPaused ? this.#pausedMode : undefined;
    this.#pausedMode = this.autoplay.mode ?? earlierMode;
    this.#playhead.freeze();
    this.stop();
  }

  /** The reader's Play. */
  resume() {
    const { isMoving } = this.#display.motion;
    // A lecturer who has interrupted one scene wants its rest, and not the rest of the lecture.
    if (this.#player.sequence && isMoving && !this.#pausedMode) return this.#playhead.resume();
    const hasConsequencesLeft = isMoving || !this.#player.isSettled;
    this.play({ stopsWhenCalm: this.#pausedMode === 'consequences' && hasConsequencesLeft });
    if (!isMoving) this.playOn();
  }

  /** After the run has gone to another moment, what was playing before has no meaning. */
  forgetMode() {
    this.#pausedMode = undefined;
    this.stop();
  }

  /** Call this when the scene of an action shows. On a paused stage its consequences wait for Play. */
  followAction() {
    const mode = this.#player.isSettled ? undefined : 'consequences';
    if (this.#playhead.isPausedBySeek) this.#playhead.resume();
    if (this.#playhead.isPaused) this.#pausedMode = mode;
    else this.#begin(mode);
  }

  /**
   * Heartbeats begin at once, unless the reader has paused or prefers reduced motion.
   *
   * @param {boolean} keepsRunning whether a calm cluster goes on with them
   */
  setKeepsRunning(keepsRunning) {
    this.autoplay.keepsRunning = keepsRunning;
    if (!keepsRunning || this.#playhead.isPaused || prefersStillness()) return;
    this.#begin('consequences');
    if (!this.#display.motion.isMoving) this.playOn();
  }

  /** The last consequence needs no rest after it. */
  endMotion() {
    const { mode, keepsRunning } = this.autoplay;
    if (mode === 'consequences' && this.#player.isSettled && !keepsRunning) this.playOn();
  }

  /** Goes on after a scene has rested. */
  playOn() {
    const player = this.#player;
    const source = this.#source;
    // A scene that is on its way comes anyway.
    if (source.isBusy || this.#playhead.isHeld) return;
    const { sequence } = player;
    const move = this.autoplay.decide(source);
    // After the end of a story, a lecture has its next one.
    const opensNextPart = move === 'stop' && sequence && this.autoplay.mode === 'all';
    const nextConsequence = () => (sequence ? sequence.playOn() : player.nextScene());
    if (move === 'next' || opensNextPart) player.next({ passesEnd: true, isAutomatic: true });
    else if (move === 'stop') this.stop();
    else if (move === 'idle') source.move(() => source.scenes.idle());
    else if (move === 'consequence') source.step(nextConsequence, { isAutomatic: true });
  }
}
