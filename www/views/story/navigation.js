// Back and Next: from scene to scene, or on a paused stage from event to event.

import { findScene } from '../../core/model/scene-ids.js';

/** A cluster that has come to rest this often with no event to show may never show one again. */
const MAX_QUIET_SCENES = 2;

export class Navigation {
  #player;
  #source;
  #display;
  #playhead;
  #playback;
  #questions;
  #events;
  /** Set while stepping by events. Reduced motion would otherwise show the scene's end, which can solve a task. */
  #opensNextSceneFrozen = false;

  /**
   * @param {import('./player.js').Parts} parts
   * @param {import('./questions.js').StoryQuestions} questions
   * @param {import('./event-steps.js').EventSteps} events
   */
  constructor({ player, source, display, playhead }, questions, events) {
    this.#player = player;
    this.#source = source;
    this.#display = display;
    this.#playhead = playhead;
    this.#playback = player.playback;
    this.#questions = questions;
    this.#events = events;
  }

  /**
   * Plays the next scene. While a scene moves, goes only to its end, as a slide does. An answer disappears first.
   *
   * @param {object} [how]
   * @param {boolean} [how.skipsMotion] whether to go on from that end, since a click that changes neither the caption
   *   nor the scene number seems to be lost
   * @param {boolean} [how.passesEnd] whether the cluster goes on after the last scene of a story
   * @param {boolean} [how.isAutomatic] whether Play or a script has asked for it
   */
  next({ skipsMotion = false, passesEnd = false, isAutomatic = false } = {}) {
    const command = async () => {
      // After single events, the author's caption comes back first, because the user may never have seen it.
      if (this.#hidesAuthorsCaption) return this.#player.finishMotion();
      if (skipsMotion && this.#canSkipMotion) this.#player.finishMotion();
      if (passesEnd || !this.#player.isAtEnd) await this.#next();
    };
    return this.#source.queueCommand(command, { isAutomatic });
  }

  /** Whether the caption of a single event has replaced the one from the script. This is false in a lecture. */
  get #hidesAuthorsCaption() {
    const { sentence, scene, sequence, answer } = this.#player;
    const isReplaced = this.#display.showsEventCaption && sentence !== scene.sentence;
    const isByAuthor = !this.#display.scene?.event;
    return isReplaced && isByAuthor && !sequence && !answer;
  }

  /**
   * Not if the end of the scene can bring words or steps that nobody has seen yet, and not in a lecture, whose windows
   * step together.
   */
  get #canSkipMotion() {
    const { hasTask, sequence, answer, playState } = this.#player;
    return !this.#display.isBeforeCue && !playState.isFrozen && !hasTask && !sequence && !answer;
  }

  /** Does one thing per press: whatever is unfinished on screen comes before the next scene. */
  async #next() {
    const player = this.#player;
    const { answer, sequence } = player;
    const { quiz, isOn: hasQuestions } = this.#questions;
    this.#playback.skipReading();

    // A lecture decides for itself what comes next.
    if (sequence) {
      await sequence.next();
      return;
    }

    const awaitsAudience = answer?.question === 'open';
    if (awaitsAudience) {
      this.#source.live?.app.show('ask-audience');
      return;
    }

    // Without an argument, `showAnswer` brings back the caption that the answer has replaced.
    const showsPlainAnswer = answer && !answer.question;
    if (showsPlainAnswer) return player.showAnswer();
    if (player.isMoving) return player.finishMotion();

    // The next scene could give the answer away, so the scene's question comes first.
    const awaitsUser = quiz && !quiz.isChecked;
    if (awaitsUser) return this.#playback.stopAfterScene();
    const hasOpenedQuiz = hasQuestions && (await this.#questions.ask());
    if (!hasOpenedQuiz) await this.nextScene();
  }

  /** @returns {Promise<void>} */
  async nextScene() {
    const player = this.#player;
    if (player.hasNothingToPlay) return this.#playback.stopAfterScene();
    // After the story, the cluster goes on, which only a live run can do.
    if (this.#source.recorded?.isOver) return player.whenLive(() => this.nextScene());
    const before = this.#display.scene;
    if (!this.#opensNextSceneFrozen) this.#playback.unfreeze();
    await this.#source.move(() => player.scenes.next());
    const hasAdvanced = this.#display.scene !== before;
    if (!hasAdvanced) this.#playback.stopAfterScene();
  }

  back() {
    return this.#source.queueCommand(() => this.#back());
  }

  async #back() {
    const player = this.#player;
    this.#display.showsEventCaption = false;
    this.#playback.stopAfterScene();
    if (player.sequence) await player.sequence.back();
    else if (player.answer) player.showAnswer();
    else if (player.scenes.number > 1) await this.previousScene();
  }

  previousScene() {
    this.#playback.stopAfterScene();
    return this.#source.move(() => this.#player.scenes.back(this.#player.language.tag), { isFinished: true });
  }

  /**
   * Goes forwards or back by whole scenes, also while one moves.
   *
   * @param {number} count
   */
  async step(count) {
    for (let i = 0; i < Math.abs(count); i += 1) {
      await this.#source.whenReady();
      this.#player.closeIntroduction();
      this.#player.finishMotion();
      await (count > 0 ? this.next({ passesEnd: true, isAutomatic: true }) : this.back());
    }
  }

  /**
   * Goes to a scene, or to the last one, and shows it at its end.
   *
   * @param {number} number from 1
   */
  async goTo(number) {
    await this.#source.move(() => this.#player.scenes.goTo(number), { isFinished: true });
    this.#player.finishMotion();
  }

  /**
   * Goes to a scene. Only the one after the current one moves.
   *
   * @param {string} [scene] its ID or its name; by default the first one
   * @returns {Promise<boolean>} whether there is such a scene
   */
  async showScene(scene) {
    const { scenes } = this.#player;
    const number = scene === undefined ? 1 : findScene(scenes.names, scene);
    const exists = number > 0;
    if (!exists) return false;
    const move = () => {
      // Otherwise nothing would happen if it is the current scene.
      this.#display.scene = undefined;
      return this.#player.scenes.goTo(number);
    };
    this.#playback.unfreeze();
    const isNextScene = number === scenes.number + 1;
    await this.#source.move(move, { isFinished: !isNextScene });
    return true;
  }

  /**
   * @param {string} scene its ID or its name
   * @returns {Promise<boolean>} whether there is such a scene, and a question after it
   */
  async askAfter(scene) {
    if (!(await this.showScene(scene))) return false;
    this.#player.finishMotion();
    return this.#questions.ask();
  }

  /**
   * Pauses at the moment after a step of a live run, within the scene that has it.
   *
   * @param {number} step
   */
  async goToStep(step) {
    const source = this.#source;
    this.#playback.pauseNow();
    await source.move(() => source.live?.goTo(source.live.numberAt(step)), { isFinished: true });
    this.#playhead.showStep(step);
  }

  /**
   * Pauses, and goes to the next or the previous event, also into another scene.
   *
   * @param {1 | -1} direction
   */
  stepEvent(direction) {
    return this.#source.queueCommand(async () => {
      const player = this.#player;
      player.closeIntroduction();
      this.#playback.pauseNow();
      await this.#source.recorded?.loadSteps(player.language.tag);
      const showsEvent = await (direction > 0 ? this.#nextEvent() : this.#previousEvent());
      if (showsEvent) this.#events.showCaption();
      // Entering another scene can have unfrozen the picture.
      this.#playback.pauseNow();
      await player.sequence?.shareFreeze();
    });
  }

  /**
   * Shows the next event, and passes scenes that have none.
   *
   * @returns {Promise<boolean>} false if something else has come first, such as a question or the end of the story
   */
  async #nextEvent() {
    let index = this.#events.next;
    let quietScenes = 0;
    while (index === undefined) {
      this.#player.finishMotion();
      if (quietScenes === MAX_QUIET_SCENES) return false;
      const hasEntered = await this.#enterNextScene();
      if (!hasEntered) return false;

      index = this.#events.next;
      if (index === undefined && this.#mustShowScene) {
        this.#player.finishMotion();
        return false;
      }
      const { scene } = this.#display;
      if (scene?.ending || scene?.isIdle) quietScenes += 1;
    }
    this.#playhead.showFrame(index, { isAnimated: true });
    return true;
  }

  /**
   * Shows the previous event, which may be the last one of an earlier scene.
   *
   * @returns {Promise<boolean>} whether there is one
   */
  async #previousEvent() {
    const index = this.#events.previous;
    if (index !== undefined) {
      this.#playhead.showFrame(index);
      return true;
    }

    while (this.#player.scenes.number > 1) {
      const before = this.#display.scene;
      await this.#back();
      if (this.#display.scene === before) return false;
      // Back shows the end of a scene, and thereby its last event.
      const hasEvent = this.#events.current !== undefined;
      if (hasEvent) return true;
      if (this.#mustShowScene) return false;
    }
    this.#playhead.showFrame(0);
    return false;
  }

  /** Whether stepping by events stops at this scene even if it has no event. */
  get #mustShowScene() {
    const { ending = '', startsTask, event } = this.#display.scene ?? {};
    const hasLecturersCaption = this.#player.sequence !== undefined && !event;
    const hasResult = ['broken', 'solved', 'held'].includes(ending);
    return hasLecturersCaption || startsTask || hasResult;
  }

  /**
   * Shows the start of the next scene.
   *
   * @returns {Promise<boolean>} false if a question or the end of the story comes first
   */
  async #enterNextScene() {
    const player = this.#player;
    const before = this.#display.scene;
    // On the front page, the next recorded scene is an action that only the user may cause, so heartbeats follow.
    if (this.#playback.keepsRunning && player.scenes.canIdle) {
      await this.#source.move(() => player.scenes.idle());
    } else if (!player.isAtEnd) {
      this.#opensNextSceneFrozen = true;
      await this.#next().finally(() => (this.#opensNextSceneFrozen = false));
    }
    if (this.#display.scene === before) return false;
    this.#playback.pauseNow();
    this.#playhead.showFrame(0);
    return true;
  }
}
