// Tells a story: one figure, one sentence, the buttons back, play and next, and the questions between the scenes.
//
// The page, the element and the lecture all use this class, with a recording or with a live run; see source.js.

import { findScene, isNumbered } from '../model/scene-ids.js';
import { ScenePlayer } from '../stage/scene-player.js';
import { prefersStillness } from '../ui/motion.js';
import { Autoplay, isReaderBusy, wordsBefore } from './autoplay.js';
import { figureHandlers, keyCommands } from './handlers.js';
import { StoryQuestions } from './questions.js';
import { SceneSource } from './source.js';
import { Surroundings } from './surroundings.js';

/** @typedef {import('./live-scenes.js').LiveScenes} LiveScenes */
/** @typedef {import('./controls.js').StageAnswer} StageAnswer */
/** @typedef {import('../stage/frame.js').Frame} Frame */

/**
 * The step on screen, and the scene that it belongs to.
 *
 * @typedef {{ frame: Frame, scene: StoryPlayer['scene'] }} Shown
 */

export class StoryPlayer {
  #root;
  #host;
  #motion;
  #source;
  #around;
  #autoplay = new Autoplay();
  /** @type {import('./autoplay.js').ShownScene | undefined} */
  #shown;
  /**
   * The sentence that stays until the picture reaches the step which the scene tells.
   *
   * @type {import('./autoplay.js').Words | undefined}
   */
  #earlier;
  /** Whether the figure shows only one step of the scene. */
  #showsOneStep = false;
  #actionCount = 0;
  #look = {};
  /** The step on screen. @type {Frame | undefined} */
  #frame;
  /** @type {Set<(shown: Shown) => void>} */
  #watchers = new Set();
  /** @type {StageAnswer | undefined} */
  #answer;
  #questions;
  /** @type {import('./task.js').Task | undefined} */
  #task;
  /** Called when the reader has solved the task of a run. @type {((task: string) => void) | undefined} */
  onSolved;
  /** @type {Set<() => void>} */
  #listeners = new Set();
  /**
   * Takes the steps in place of the story, because a lecture has more than one. `close` returns whether it had been
   * left.
   *
   * @type {{ next(): unknown, playOn?(): unknown, back(): unknown, close(): boolean } | undefined}
   */
  sequence;
  /** The entry that the user clicked in this scene. @type {{ node: string, index: number } | undefined} */
  entry;
  commands = keyCommands(this);

  /**
   * @param {HTMLElement} root contains elements with the classes `sentence`, `stage` and `stage-controls`
   * @param {import('./surroundings.js').Host} host
   */
  constructor(root, host) {
    this.#root = root;
    this.#host = host;
    const { language, signal, isInteractive } = host;
    this.language = language;
    const questions = (this.#questions = new StoryQuestions(this, host, () => this.#render()));
    const handlers = figureHandlers(this, isInteractive, {
      chooser: () => questions.quiz && questions.choose.bind(questions, questions.quiz),
      tell: (facts) => this.#tell(facts),
    });
    this.#source = new SceneSource({
      goLive: (action) =>
        host.goLive(action).finally(() => this.#around.facts === language.texts.wait && this.#tell('')),
      onRun: (live) => this.#loadTask(live),
      onMove: ({ isFinished }) => this.#show(isFinished),
      onError: (error) => this.setError(error),
    });
    this.#motion = new ScenePlayer(/** @type {HTMLElement} */ (root.querySelector('.stage')), handlers, signal, {
      language,
      onChange: () => this.#endMotion(),
      onRest: () => this.#playOn(),
      onFrame: (frame) => this.#showFrame(frame),
    });
    this.#around = new Surroundings(
      root,
      { player: this, source: this.#source, host },
      {
        choose: (quiz, id) => questions.choose(quiz, id),
        check: (quiz) => questions.check(quiz),
        update: () => this.#render(),
      },
    );
  }

  // ------------------------------------------------------------------------------------------------ the source

  get scenes() {
    return this.#source.scenes;
  }

  /**
   * Shows a recording, or a live run in place of one.
   *
   * @param {SceneSource['scenes']} scenes
   */
  open(scenes) {
    this.#source.open(scenes);
    this.setVisible(this.isVisible);
    return this.#source.move(() => undefined);
  }

  /**
   * Replaces the recording with a live run of the same story, while the scene goes on moving.
   *
   * @param {LiveScenes} live
   */
  async continueWith(live) {
    // The reader can step on while the run catches up.
    let number;
    while (number !== this.scenes.number) await live.goTo((number = this.scenes.number));
    if (live.number === number) this.#shown = live.current;
    await this.open(live);
    this.#motion.updateNames();
  }

  /**
   * Does something as soon as the run is live.
   *
   * @param {(live: LiveScenes) => unknown} action
   * @param {boolean} [isChange] of the cluster
   * @param {string} [name] see `SceneSource`
   */
  whenLive(action, isChange = true, name = undefined) {
    if (this.#source.recorded) {
      this.pause();
      // An earlier error would hide that the action waits.
      this.#around.error = '';
      this.#tell(this.language.texts.wait);
    }
    this.#source.whenLive(action, isChange, name);
  }

  /** Whether a change of the cluster waits for the live run. */
  get hasWaitingChange() {
    return this.#source.hasWaitingChange;
  }

  /** Resolves when the scenes contain everything that has happened. */
  whenReady() {
    return this.#source.whenReady();
  }

  get isVisible() {
    return this.#source.isVisible;
  }

  /**
   * Nothing moves while the stage is hidden, and the clock of the Lab rests while it is not.
   *
   * @param {boolean} isVisible
   */
  setVisible(isVisible) {
    this.#source.isVisible = this.#motion.isVisible = isVisible;
    const app = this.#source.live?.app;
    if (!app) return;
    app.viewCommands = isVisible ? this.commands : undefined;
    app.onClose = isVisible ? () => this.#close() : undefined;
    if (isVisible) app.player.pause();
    // A figure that is only scrolled away goes on when it is back.
    else if (this.#autoplay.mode === 'all' || this.#root.offsetWidth === 0) this.pause();
    this.whenReady();
  }

  /** @param {LiveScenes} live */
  async #loadTask(live) {
    this.#task = undefined;
    if (live.app.session.outline.task === undefined) return;
    const { Task } = await import('./task.js');
    this.#task = new Task(live.app, this.language, {
      tell: (text) => this.#tell(text),
      leave: () => (this.pause(), this.whenReady().then(() => live.forgetNext())),
      play: () => this.togglePlay(),
      isSettled: () => this.isSettled && !this.isMoving,
      onSolved: (question) => {
        this.#host.send?.('answered', { question, isRight: true });
        this.onSolved?.(question);
      },
    });
  }

  // ------------------------------------------------------------------------------------------------ scenes

  /** @param {boolean} isFinished */
  #show(isFinished) {
    const { current } = this.scenes;
    if (!current || current === this.#shown) return this.#render();
    /** @type {import('./autoplay.js').ShownScene} */
    const scene = current;
    const isNews = !scene.isIdle || scene.sentence !== this.#shown?.sentence;
    const cue = scene.isIdle || isFinished ? undefined : scene.cue;
    this.#earlier = cue ? wordsBefore(scene, this.#shown) : undefined;
    this.#shown = scene;
    if (isNews) {
      this.#around.clear();
      this.#answer = this.#questions.quiz = this.entry = undefined;
      if (!cue) this.#autoplay.show(this.sentence, this.speed);
    }
    const { actionCount } = this.scenes;
    if (actionCount > this.#actionCount) this.#begin(this.isSettled ? undefined : 'consequences');
    this.#actionCount = actionCount;
    this.#frame = undefined;
    this.#draw(scene.frames, { isFinished });
    if (!this.#frame) this.#showFrame(scene.frames.at(-1));
    if (cue) this.#motion.cue(cue, this.#autoplay.unread * this.speed, () => this.#reachCue());
    if (isNews) this.#host.send?.('scene', this.scene);
  }

  #reachCue() {
    this.#earlier = undefined;
    this.#autoplay.show(this.sentence, this.speed);
    this.#source.live?.forgetRefusal();
    this.#render();
  }

  /**
   * @param {Frame[]} frames all of the scene, or some
   * @param {{ isFinished: boolean }} how
   */
  #draw(frames, { isFinished }) {
    this.#showsOneStep = frames !== this.#shown?.frames;
    if (isFinished || this.#showsOneStep) this.#earlier = undefined;
    const look = { ...this.#look, isSteady: this.#shown?.isIdle, showsAll: this.#showsOneStep };
    this.#motion.show(frames, this.scenes.epoch, { isFinished, look });
    this.#render();
  }

  /** How the figure looks in all scenes. */
  set look(/** @type {object} */ look) {
    this.#look = look;
    this.#motion.setLook({ ...look, isSteady: this.#shown?.isIdle });
  }

  /**
   * Plays only the step to one frame of the current scene, and rests there.
   *
   * @param {number} index
   * @param {boolean} [isFinished]
   */
  showStep(index, isFinished = false) {
    this.pause();
    if (this.#shown) this.#draw(this.#shown.frames.slice(Math.max(0, index - 1), index + 1), { isFinished });
  }

  /**
   * Shows the moment after a step of a live run, within the scene that has it.
   *
   * @param {number} step
   */
  async goToStep(step) {
    this.pause();
    await this.#source.move(() => this.#source.live?.goTo(this.#source.live.numberAt(step)), { isFinished: true });
    const frames = this.#shown?.frames ?? [];
    this.showStep(Math.min(frames.length - 1, frames.filter((frame) => frame.step < step).length), true);
  }

  /** @param {Frame | undefined} frame */
  #showFrame(frame) {
    this.#frame = frame;
    if (frame) for (const listener of this.#watchers) listener({ frame, scene: this.scene });
  }

  /**
   * Tells the step on screen, now and whenever it changes.
   *
   * @param {(shown: Shown) => void} listener
   * @returns {() => void} ends that
   */
  watch(listener) {
    this.#watchers.add(listener);
    if (this.#frame) listener({ frame: this.#frame, scene: this.scene });
    return () => this.#watchers.delete(listener);
  }

  /**
   * @param {() => void} listener called when anything but the figure may have changed, such as `isPlaying`
   * @returns {() => void} ends that
   */
  subscribe(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The current scene, as the event `scene` describes it. */
  get scene() {
    const { names, id, number } = this.scenes;
    return {
      number: isNumbered(names) ? parseInt(id) : number,
      name: this.#shown?.name ?? '',
      sentence: this.#translate(this.#shown),
    };
  }

  /** The sentence on screen. */
  get sentence() {
    return this.#translate(this.#earlier ?? this.#shown);
  }

  /** @param {import('./autoplay.js').Words} [words] */
  #translate(words) {
    return this.language.translate(words?.sentence ?? '', words?.event);
  }

  get isOver() {
    return this.scenes.isOver;
  }

  get isMoving() {
    return this.#motion.isMoving;
  }

  /** Whether a step is still under way. */
  get isBusy() {
    return this.#source.isBusy;
  }

  get isPlaying() {
    return this.#motion.isPlaying;
  }

  /** A factor for all that moves or waits. */
  get speed() {
    return this.#motion.speed;
  }

  set speed(speed) {
    this.#motion.speed = speed;
    this.#render();
  }

  /**
   * Goes to a scene, or to the last one, and shows it at its end.
   *
   * @param {number} number from 1
   */
  async goTo(number) {
    await this.#source.move(() => this.scenes.goTo(number), { isFinished: true });
    this.finishMotion();
  }

  /**
   * Goes to a scene. Only the one after the current one moves.
   *
   * @param {string} [scene] its ID or its name; by default the first one
   * @returns {Promise<boolean>} whether there is such a scene
   */
  async showScene(scene) {
    const number = scene === undefined ? 1 : findScene(this.scenes.names, scene);
    const move = () => {
      this.#shown = undefined;
      return this.scenes.goTo(number);
    };
    if (number > 0) await this.#source.move(move, { isFinished: number !== this.scenes.number + 1 });
    return number > 0;
  }

  /**
   * Makes a live run end with a verdict.
   *
   * @param {Parameters<LiveScenes['tellUpTo']>[0]} findVerdict
   * @param {{ isFinished: boolean }} how
   */
  tellUpTo(findVerdict, how) {
    return this.#source.move(() => this.#source.live?.tellUpTo(findVerdict), how);
  }

  /** Shows the end of the current scene at once. */
  finishMotion() {
    if (this.#showsOneStep && this.#shown) this.#draw(this.#shown.frames, { isFinished: true });
    this.#motion.finish();
    this.#render();
  }

  /** The last consequence needs no rest after it. */
  #endMotion() {
    if (this.#autoplay.mode === 'consequences' && this.isSettled && !this.keepsRunning) this.#playOn();
    this.#render();
  }

  /**
   * Plays the next scene. While a scene moves, goes only to its end, as a slide does. An answer disappears first.
   *
   * @param {{ skipsMotion?: boolean }} [how] whether to go on from that end: a click that leaves the sentence and the
   *   number of the scene as they are seems to be lost
   */
  next({ skipsMotion = false } = {}) {
    return this.#source.step(() => {
      if (skipsMotion && this.#canSkipMotion) this.finishMotion();
      return this.#next();
    });
  }

  /**
   * Not if the end of the scene can bring words that nobody has seen yet, and not in a lecture, whose windows step
   * together.
   */
  get #canSkipMotion() {
    return !this.#earlier && !this.#task && !this.#showsOneStep && !this.sequence;
  }

  /** A scene that is on its way comes anyway. */
  #playOn() {
    const { isBusy, live } = this.#source;
    if (isBusy || (live && isReaderBusy(this.#root))) return;
    const { sequence } = this;
    const move = this.#autoplay.decide(this.#source);
    // After the end of a story, a lecture has its next one.
    if (move === 'next' || (move === 'stop' && sequence && this.#autoplay.mode === 'all')) this.next();
    else if (move === 'stop') this.pause();
    else if (move === 'idle') this.#source.move(() => this.scenes.idle());
    else if (move === 'consequence')
      this.#source.step(async () => void (await (sequence ? sequence.playOn?.() : this.nextScene())));
  }

  async #next() {
    const answer = this.#answer;
    this.#autoplay.skip();
    if (this.sequence) await this.sequence.next();
    else if (answer?.question === 'open') this.#source.live?.app.show('ask-audience');
    else if (answer && !answer.question) this.showAnswer();
    else if (this.isMoving || this.#showsOneStep) this.finishMotion();
    else if (this.#questions.quiz && !this.#questions.quiz.isChecked) this.pause();
    else if (!this.#questions.isOn || !(await this.#questions.ask())) await this.nextScene();
  }

  /** @returns {Promise<void>} */
  async nextScene() {
    // After the story, the cluster goes on.
    if (this.#source.recorded?.isOver && this.#host.isInteractive) return this.whenLive(() => this.nextScene());
    const before = this.#shown;
    await this.#source.move(() => this.scenes.next());
    if (this.#shown === before) this.pause();
  }

  back() {
    return this.#source.step(() => this.#back());
  }

  async #back() {
    this.pause();
    if (this.sequence) await this.sequence.back();
    else if (this.#answer) this.showAnswer();
    else if (this.scenes.number > 1) await this.previousScene();
  }

  previousScene() {
    this.pause();
    return this.#source.move(() => this.scenes.back(), { isFinished: true });
  }

  /**
   * Goes forwards or back by whole scenes, also while one moves.
   *
   * @param {number} count
   */
  async step(count) {
    for (let i = 0; i < Math.abs(count); i += 1) {
      await this.whenReady();
      this.finishMotion();
      await (count > 0 ? this.next() : this.back());
    }
  }

  /** Plays one scene after the other. A figure that is at its end begins again. */
  play() {
    if (this.#source.recorded?.isOver && !this.#host.isInteractive && !this.isMoving)
      this.#source.move(() => this.scenes.goTo(1));
    this.#begin(this.keepsRunning || (this.halt && !this.sequence) ? 'consequences' : 'all', this.#shown);
  }

  /**
   * @param {Autoplay['mode']} mode
   * @param {import('./autoplay.js').ShownScene} [start]
   */
  #begin(mode, start) {
    this.#autoplay.begin(mode, start);
    this.#motion.rests = mode !== 'consequences';
    this.#motion.isPlaying = mode !== undefined;
    this.#render();
  }

  pause() {
    this.#begin(undefined);
  }

  /** Why time stands still although the cluster is not calm, unless the scene says so. */
  get halt() {
    return this.#source.live?.haltText(this.language.texts.time);
  }

  /** Whether no consequence of an action is left to play. */
  get isSettled() {
    return this.scenes?.isSettled ?? true;
  }

  /** Whether a calm cluster goes on with heartbeats. They begin at once, unless the reader prefers reduced motion. */
  get keepsRunning() {
    return this.#autoplay.keepsRunning;
  }

  set keepsRunning(keepsRunning) {
    this.#autoplay.keepsRunning = keepsRunning;
    if (!keepsRunning || prefersStillness()) return;
    this.#begin('consequences');
    if (!this.isMoving) this.#playOn();
  }

  togglePlay() {
    if (this.isPlaying) return this.pause();
    this.play();
    if (!this.isMoving) this.#playOn();
  }

  // ------------------------------------------------------------------------------------------------ questions

  /** The question after the current scene, with its right answer. */
  async question() {
    /** @type {import('../model/types.js').GradedQuestion | undefined} */
    let question;
    await this.#source.move(async () => void (question = await this.scenes.question()));
    return question;
  }

  get answer() {
    return this.#answer;
  }

  /**
   * Shows an answer in place of the sentence, or the sentence again.
   *
   * @param {StageAnswer} [answer]
   */
  showAnswer(answer) {
    this.#answer = answer;
    this.pause();
  }

  // ------------------------------------------------------------------------------------------------ around the figure

  /**
   * @param {string} controls
   * @param {boolean} hasQuestions whether the reader gets the questions of the story
   */
  setControls(controls, hasQuestions) {
    this.#around.controls = controls;
    this.#questions.isOn = hasQuestions;
    this.#render();
  }

  /** @param {import('./buttons.js').OwnParts} parts `{}` restores the usual ones */
  setBar(parts) {
    this.#around.own = parts;
    this.#render();
  }

  /**
   * Shows an error until the next scene.
   *
   * @param {string} error
   */
  setError(error) {
    this.#around.error = error;
    this.#render();
  }

  /** @param {string} facts */
  #tell(facts) {
    this.#around.facts = facts;
    this.#render();
  }

  /** @returns {boolean} whether anything was open */
  #close() {
    if (this.sequence) return this.sequence.close();
    const isOpen = this.#around.clear() || this.#answer !== undefined;
    this.#answer = undefined;
    this.#render();
    return isOpen;
  }

  #render() {
    if (!this.#shown) return;
    // The end of a scene can solve the task or show the answer, but the reader must see it first.
    if (!this.isMoving) this.#task?.update();
    const quiz = this.isMoving ? undefined : this.#questions.quiz;
    this.#motion.setTicks((this.#answer ?? quiz)?.ticks);
    this.#around.render(quiz, this.#task);
    for (const listener of this.#listeners) listener();
  }
}
