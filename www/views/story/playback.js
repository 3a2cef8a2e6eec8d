// Play and Pause. This class changes the state in play-state.js, and makes the picture follow each change. autoplay.js
// decides which scene comes next.

import { prefersStillness } from '../../core/widgets/motion.js';
import { Autoplay } from './autoplay.js';
import { isActionScene } from './consequences.js';

export class Playback {
  #player;
  #source;
  #display;
  #playhead;
  #state;
  #onChange;
  autoplay;

  /**
   * @param {import('./player.js').Parts} parts
   * @param {import('./play-state.js').PlayState} state
   * @param {() => void} onChange
   */
  constructor({ player, source, display, playhead }, state, onChange) {
    this.#player = player;
    this.#source = source;
    this.#display = display;
    this.#playhead = playhead;
    this.#state = state;
    this.#onChange = onChange;
    this.autoplay = new Autoplay(state);
  }

  /** Whether the bar offers Pause. The scene of an action on a paused stage moves, but that is still a pause. */
  get isRunning() {
    const { scene, motion } = this.#display;
    const { isPlaying, isPaused, isFrozen } = this.#state;
    const showsActionInPause = isPaused && isActionScene(scene);
    if (isFrozen || showsActionInPause || this.#player.answer?.isIntroduction) return false;
    const isAboutToMove = this.#source.pendingMove?.isAhead ?? false;
    return isPlaying || motion.isMoving || isAboutToMove;
  }

  // ------------------------------------------------------------------------------------------------ commands

  /** The Play and Pause button. */
  toggle() {
    if (this.isRunning) {
      this.pauseNow();
      this.#player.sequence?.shareFreeze();
    } else {
      this.#player.sequence?.shareResume();
      this.resume();
    }
  }

  /**
   * Plays one scene after the other. A figure that is at its end begins again.
   *
   * @param {{ onlyConsequences?: boolean }} [how] whether to stop once the cluster is idle
   */
  play({ onlyConsequences = false } = {}) {
    const player = this.#player;
    player.closeIntroduction();
    const { scene, motion } = this.#display;
    const { scenes, live, isBusy } = this.#source;
    // A script may have sought just before, and the stage must not pause once it shows that seek.
    const mayHavePendingSeek = live !== undefined && (isBusy || live.isBehind);
    const startsOver = player.hasNothingToPlay && !motion.isMoving;
    if (startsOver) this.#source.move(() => scenes.goTo(1));
    const mode = onlyConsequences ? 'consequences' : this.#defaultMode;
    this.unpause();
    this.#state.play(mode, { survivesSeek: mayHavePendingSeek });
    // Play leads beyond an end only if the user has seen that end.
    this.#applyMode(motion.isMoving ? undefined : scene);
  }

  /** @returns {import('./play-state.js').PlayMode} */
  get #defaultMode() {
    // The button then says "Let time run".
    if (this.#player.haltReason && !this.#player.sequence) return 'consequences';
    // Every scene of a stuck cluster is a last one, so Play would stop again after one round of heartbeats.
    const isStuck = this.#display.scene?.ending === 'stuck';
    return this.keepsRunning && !isStuck ? 'consequences' : 'all';
  }

  /** Continues whatever a pause has interrupted, or else plays. At the end of a scene, the next one comes at once. */
  resume() {
    const player = this.#player;
    player.closeIntroduction();
    const { isMoving } = this.#display.motion;
    const { resumeMode } = this.#state;
    // A lecturer who has interrupted one scene wants to finish that scene, and not the whole lecture.
    if (player.sequence && isMoving && !resumeMode) return this.unpause();
    const hasConsequencesLeft = isMoving || !player.isSettled;
    this.play({ onlyConsequences: resumeMode === 'consequences' && hasConsequencesLeft });
    if (!isMoving) this.advance();
  }

  /** Lets the current scene move to its end, but starts no further one. This neither begins nor ends a pause. */
  stopAfterScene() {
    this.#state.stop();
    this.#applyMode();
  }

  /** Freezes the picture where it is. The pause lasts until Play. */
  pauseNow() {
    this.#state.pause();
    this.#playhead.stopPicture();
    this.#applyMode();
  }

  /** Lets the current scene move, without ending a pause. */
  unfreeze() {
    this.#state.unfreeze();
    this.#playhead.releasePicture();
  }

  /** Ends a pause, without starting to play further scenes. */
  unpause() {
    this.#state.unpause();
    this.#playhead.releasePicture();
  }

  /** The user asks for more, so the next scene need not wait until the caption has been read. */
  skipReading() {
    this.autoplay.skipReading();
  }

  /** Whether an idle cluster goes on with heartbeats. */
  get keepsRunning() {
    return this.autoplay.keepsRunning;
  }

  /** Heartbeats begin at once, unless the user has paused or prefers reduced motion. */
  set keepsRunning(keepsRunning) {
    this.autoplay.keepsRunning = keepsRunning;
    if (!keepsRunning || this.#state.isPaused || prefersStillness()) return;
    this.#state.playConsequencesUnlessPaused(true);
    this.#applyMode();
    if (!this.#display.motion.isMoving) this.advance();
  }

  /**
   * Call this after the state has got another mode, or none.
   *
   * @param {import('./autoplay.js').ShownScene} [startScene] see `Autoplay`
   */
  #applyMode(startScene) {
    this.autoplay.startAt(startScene);
    this.#display.motion.startClock();
    this.#onChange();
  }

  // ------------------------------------------------------------------------------------------------ actions and seeks

  /** Call this before the user changes the cluster. */
  noteUserAction() {
    this.#state.noteUserAction();
  }

  /** Call this when the scene of an action shows. On a paused stage its consequences wait for Play. */
  followAction() {
    const state = this.#state;
    const hasConsequences = !this.#player.isSettled;
    if (state.isPaused && !state.isPausedByUser) this.unpause();
    state.playConsequencesUnlessPaused(hasConsequences);
    if (!state.isPaused) this.#applyMode();
  }

  /** Whether playback goes on after a seek. A script that seeks expects that, but in the Lab a seek is the user's. */
  get continuesAfterSeek() {
    const isScriptSeeking = this.#state.mode === 'all' && !this.#playhead.sessionFollows;
    return isScriptSeeking || this.#state.survivesSeek;
  }

  /** Unlike `stopAfterScene`, this also forgets what a pause has interrupted. */
  stopForSeek() {
    this.#state.forgetResumeMode();
    this.stopAfterScene();
  }

  /** Unlike `pauseNow`, this lets a script's next action end the pause, unless the user had paused already. */
  pauseForSeek() {
    const wasPausedByUser = this.#state.isPausedByUser;
    this.pauseNow();
    if (!wasPausedByUser) this.#state.markPausedBySeek();
  }

  /** Call this when the stage shows everything that has happened in the session. */
  noteCaughtUp() {
    this.#state.noteCaughtUp();
  }

  // ------------------------------------------------------------------------------------------------ the next scene

  /** Call this when a scene has reached its end. After the last consequence, playback stops without a delay. */
  endMotion() {
    const isLastConsequence = this.#state.mode === 'consequences' && this.#player.isSettled;
    if (isLastConsequence && !this.keepsRunning) this.advance();
  }

  /** Starts the scene that `Autoplay` chooses, or stops if there is none. */
  advance() {
    const source = this.#source;
    // A scene that is on its way comes anyway.
    if (source.isBusy || this.#playhead.isHeld) return;
    const { sequence, navigation } = this.#player;
    const decision = this.autoplay.decide(source);
    // After the end of a story, a lecture has its next one.
    const opensNextStory = decision === 'stop' && sequence && this.#state.mode === 'all';
    if (decision === 'next' || opensNextStory) {
      navigation.next({ passesEnd: true, isAutomatic: true });
    } else if (decision === 'consequence') {
      source.queueCommand(() => (sequence ? sequence.playOn() : navigation.nextScene()), { isAutomatic: true });
    } else if (decision === 'idle') {
      source.move(() => source.scenes.idle());
    } else if (decision === 'stop') {
      this.stopAfterScene();
    }
  }
}
