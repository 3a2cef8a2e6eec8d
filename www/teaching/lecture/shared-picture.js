// Makes all windows of a lecture stand still at the same picture: after Pause, and while one of them has a menu open.

/** @typedef {import('../../views/story/player.js').StoryPlayer} StoryPlayer */

/**
 * @typedef {{ do: 'freeze' | 'hold', position: StoryPlayer['position'] } | { do: 'resume' | 'release' }} PictureStep
 */

export class SharedPicture {
  #stage;
  /** Whether the other windows know that this one holds its picture. */
  #hasSharedHold = false;
  #isHeldElsewhere = false;
  /** Ends the hold of another window. @type {(() => void) | undefined} */
  #release;

  /**
   * @param {StoryPlayer} stage
   * @param {(step: PictureStep) => unknown} share tells the other windows
   */
  constructor(stage, share) {
    this.#stage = stage;
    stage.subscribe(() => {
      const holds = stage.playhead.isHeld && !this.#isHeldElsewhere;
      // A picture that stands still anyway needs no step.
      if (holds && !this.#hasSharedHold && stage.playback.isRunning) {
        this.#hasSharedHold = true;
        share({ do: 'hold', position: stage.position });
      } else if (!stage.playhead.isHeld && this.#hasSharedHold) {
        this.#hasSharedHold = false;
        share({ do: 'release' });
      }
    });
  }

  /**
   * Call this for each step of the lecture. Any step ends a hold, so a window that is closed can't leave one behind.
   *
   * @param {import('./lecture.js').LectureStep} step
   * @param {{ isReplay: boolean }} how
   */
  follow(step, { isReplay }) {
    const stage = this.#stage;
    this.#release?.();
    this.#isHeldElsewhere = step.do === 'hold' && !isReplay;
    if (step.do === 'freeze') {
      // The window that has paused shows this already, perhaps still in a motion to the next event.
      const isThere = stage.playState.isFrozen && JSON.stringify(stage.position) === JSON.stringify(step.position);
      stage.playback.pauseNow();
      if (!isThere) stage.playhead.showPosition(step.position);
    } else if (step.do === 'resume') {
      // Only the window in which Play was pressed goes on to further scenes.
      stage.playback.unpause();
    } else if (step.do === 'hold' && !isReplay) {
      this.#release = stage.playhead.hold();
      stage.playhead.showPosition(step.position);
    }
  }
}
