// After each move of the scenes: brings the display to where they are now, and pauses or plays as that move demands.

/** @typedef {import('./autoplay.js').ShownScene} ShownScene */
/** @typedef {import('../stage/position.js').Position} Position */

/**
 * Called around each scene, except for a round of heartbeats that keeps the caption of the scene before it.
 *
 * @typedef {{ beforeNewCaption: () => void, afterNewCaption: () => void }} CaptionListener
 */

export class Transitions {
  #player;
  #source;
  #display;
  #playhead;
  #playback;
  #listener;
  /** The counts of the scenes after the last move. A higher one means that there has been an action or a seek. */
  #counts = { actions: 0, seeks: 0 };

  /**
   * @param {import('./player.js').Parts} parts
   * @param {CaptionListener} listener
   */
  constructor({ player, source, display, playhead }, listener) {
    this.#player = player;
    this.#source = source;
    this.#display = display;
    this.#playhead = playhead;
    this.#playback = player.playback;
    this.#listener = listener;
  }

  /**
   * Shows the result of a move: another scene, or after a seek a step inside one.
   *
   * @param {import('./source.js').Move} move
   */
  follow({ isFinished, hasUserActed, picture }) {
    const { scenes, live } = this.#source;
    const { current, actionCount } = scenes;
    const seekCount = live?.seekCount ?? 0;
    const isAction = actionCount > this.#counts.actions;
    const isSeek = !isAction && seekCount > this.#counts.seeks;
    this.#counts = { actions: actionCount, seeks: seekCount };

    if (live && current && picture) return live.keepMoment(() => this.#showSavedPicture(current, picture));

    // Read this first, because showing a scene can make the session follow the picture, away from this step.
    const seekTarget = live?.step ?? 0;
    const showScene = () => {
      if (!current || current === this.#display.scene) return;
      this.#showScene(current, { isFinished: isFinished || isSeek, isAction });
    };
    if (!live || !isSeek) {
      showScene();
    } else {
      live.keepMoment(() => {
        showScene();
        this.#showSoughtStep(seekTarget);
      });
      live.isAtSoughtStep = true;
      // That action came before the seek had paused the stage, so it has to be reported again.
      if (hasUserActed) this.#playback.noteUserAction();
    }
    if (!live?.isBehind) this.#playback.noteCaughtUp();
    this.#playhead.followPicture();
  }

  /**
   * A busy picture takes long to draw, so this pauses first, and shows no other picture of the scene on the way.
   *
   * @param {ShownScene} scene
   * @param {Position} position
   */
  #showSavedPicture(scene, position) {
    this.#playback.pauseNow();
    this.#showScene(scene, { isFinished: true, isAction: false, position });
    this.#playhead.takePosition(position);
    // Play then shows the rest of an action's consequences, and stops after them.
    if (!this.#player.isSettled) this.#playback.followAction();
  }

  /**
   * @param {ShownScene} scene
   * @param {{ isFinished: boolean, isAction: boolean, position?: Position }} how
   */
  #showScene(scene, { isFinished, isAction, position }) {
    const player = this.#player;
    const display = this.#display;
    const { autoplay } = this.#playback;
    const { number, epoch, earlier } = this.#source.scenes;
    const hasNewCaption = !scene.isIdle || scene.sentence !== display.scene?.sentence;
    if (hasNewCaption) this.#listener.beforeNewCaption();
    if (isAction) this.#playback.followAction();
    const readingTime = autoplay.readingTimeLeft * player.speed;
    this.#playhead.enterScene();
    display.show(scene, { number, earlier, epoch, isFinished, readingTime, position });
    // Even a paused stage shows the effect of an action.
    if (isAction) this.#playback.unfreeze();
    if (!hasNewCaption) return;
    // A caption that waits for its cue starts its reading time then.
    if (!display.isBeforeCue) autoplay.startReading(player.sentence, player.speed);
    this.#listener.afterNewCaption();
  }

  /**
   * Something else than the stage has moved the session, such as Undo or the timeline.
   *
   * @param {number} step
   */
  #showSoughtStep(step) {
    const playback = this.#playback;
    const { scene, motion } = this.#display;
    const isAtSceneEnd = step === scene?.frames.at(-1)?.step;
    const { continuesAfterSeek } = playback;
    if (!continuesAfterSeek) playback.stopForSeek();
    // A picture that shows this step already keeps its messages where they are.
    if (step !== motion.frame?.step || isAtSceneEnd) this.#playhead.showStep(step);
    if (continuesAfterSeek) return;
    // After Undo in a task, the next try should play out as the first one did.
    if (isAtSceneEnd && this.#player.hasTask) return;
    playback.pauseForSeek();
  }
}
