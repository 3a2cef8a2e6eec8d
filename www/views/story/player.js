// Plays a story: one figure, one caption, the buttons back, play and next, and the questions between the scenes.
//
// The page, the element and the lecture all use this class, with a recording or with a live run. It connects these
// parts:
//
// - source.js has the scenes, display.js shows the current one, and transitions.js brings the next one on screen.
// - playhead.js keeps the session at the step on screen, so that actions apply there.
// - playback.js is Play and Pause, whose states are in play-state.js.
// - navigation.js is Back and Next. event-steps.js finds single events and their captions.
// - surroundings.js draws the caption and the buttons.
//
// Callers use `playback`, `playState`, `navigation` and `playhead` directly.

import { isNumbered } from '../../core/model/scene-ids.js';
import { hidesVerdicts } from '../stage/verdicts.js';
import { knownTotal } from './buttons.js';
import { SceneDisplay } from './display.js';
import { EventSteps } from './event-steps.js';
import { figureHandlers, keyCommands } from './handlers.js';
import { Navigation } from './navigation.js';
import { PlayState } from './play-state.js';
import { Playback } from './playback.js';
import { Playhead } from './playhead.js';
import { StoryQuestions } from './questions.js';
import { SceneSource } from './source.js';
import { Surroundings } from './surroundings.js';
import { Transitions } from './transitions.js';

/** @typedef {import('./live-scenes.js').LiveScenes} LiveScenes */
/** @typedef {import('./controls.js').StageAnswer} StageAnswer */
/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {{ player: StoryPlayer, source: SceneSource, display: SceneDisplay, playhead: Playhead }} Parts */

/**
 * The step on screen, and the scene that it belongs to.
 *
 * @typedef {{ frame: Frame, scene: StoryPlayer['scene'] }} Shown
 */

/**
 * Takes the user's steps in place of the story, because a lecture has more than one story, and more than one window.
 *
 * @typedef {object} Sequence
 * @property {() => Promise<unknown>} next
 * @property {() => Promise<unknown>} playOn goes to the next consequence of an action
 * @property {() => Promise<unknown>} back
 * @property {() => boolean} close returns whether the user had left it
 * @property {() => unknown} shareFreeze after the user has paused, or has gone to another event
 * @property {() => unknown} shareResume after the user has pressed Play
 * @property {import('./display.js').DisplayListener['hiddenIn']} [hiddenIn] what the scene at a position must hide
 */

export class StoryPlayer {
  #root;
  #host;
  #source;
  #display;
  #events;
  #transitions;
  #questions;
  #surroundings;
  /** @type {StageAnswer | undefined} */
  #answer;
  /** @type {(() => void) | undefined} */
  #releaseIntroductionHold;
  /** @type {import('./task.js').Task | undefined} */
  #task;
  /** @type {Set<(shown: Shown) => void>} */
  #watchers = new Set();
  /** @type {Set<() => void>} */
  #listeners = new Set();
  /** Called when the user has solved the task of a run. @type {((task: string) => void) | undefined} */
  onSolved;
  /** @type {Sequence | undefined} */
  sequence;
  /** The entry that the user clicked in this scene. @type {{ node: string, index: number } | undefined} */
  entry;
  commands = keyCommands(this);
  /** @readonly @type {import('./play-state.js').ReadonlyPlayState} */
  playState;
  /** @readonly @type {Playback} */
  playback;
  /** @readonly @type {Navigation} */
  navigation;
  /** @readonly @type {Playhead} */
  playhead;

  /**
   * @param {HTMLElement} root contains elements with the classes `sentence`, `stage` and `stage-controls`
   * @param {import('./surroundings.js').Host} host
   */
  constructor(root, host) {
    const render = () => this.#render();
    const playState = new PlayState();
    this.playState = playState;
    this.#root = root;
    this.#host = host;
    this.language = host.language;
    this.isInteractive = host.isInteractive;
    this.#questions = new StoryQuestions(this, host, render);
    this.#source = this.#createSource();
    this.#display = this.#createDisplay();
    this.#events = new EventSteps(this.#source, this.#display, this.language);
    this.playhead = new Playhead(
      root,
      { source: this.#source, display: this.#display, events: this.#events, playState },
      {
        onChange: render,
        onUserAction: () => this.playback.noteUserAction(),
      },
    );
    const parts = { player: this, source: this.#source, display: this.#display, playhead: this.playhead };
    this.playback = new Playback(parts, playState, render);
    this.navigation = new Navigation(parts, this.#questions, this.#events);
    this.#transitions = new Transitions(parts, {
      beforeNewCaption: () => this.#clearScene(),
      afterNewCaption: () => host.send?.('scene', this.scene),
    });
    this.#surroundings = new Surroundings(
      root,
      { player: this, source: this.#source, host },
      {
        choose: (quiz, id) => this.#questions.choose(quiz, id),
        check: (quiz) => this.#questions.check(quiz),
        update: render,
      },
    );
  }

  #createSource() {
    const hideWaitNotice = () => {
      if (this.#surroundings.info === this.language.texts.wait) this.#showInfo('');
    };
    return new SceneSource({
      goLive: (action) => this.#host.goLive(action).finally(hideWaitNotice),
      onRun: (live) => this.#beginRun(live),
      onSessionAhead: () => {
        // Panels that show the session must not give away the end of the scene.
        if (this.playhead.sessionFollows) this.playhead.waitAtSceneStart();
      },
      onSlowMove: (isSlow) => this.#display.setNotice(isSlow ? this.language.texts.wait : undefined),
      onMove: (move) => {
        this.#transitions.follow(move);
        if (this.isVisible) this.#display.wasHidden = false;
        this.#render();
      },
      onError: (error) => this.setError(error),
    });
  }

  #createDisplay() {
    const questions = this.#questions;
    const handlers = figureHandlers(this, {
      hasQuiz: () => questions.quiz !== undefined,
      chooseAnswer: (id) => questions.quiz && questions.choose(questions.quiz, id),
      showInfo: (text) => this.#showInfo(text),
      evidenceLabel: (thing) => this.#display.motion.evidenceLabel(thing),
    });
    const figure = /** @type {HTMLElement} */ (this.#root.querySelector('.stage'));
    return new SceneDisplay(figure, handlers, this.#host, {
      playState: this.playState,
      onCue: () => {
        this.playback.autoplay.startReading(this.sentence, this.speed);
        this.#source.live?.clearActionError();
        this.#render();
      },
      onFrame: (frame) => this.#followFrame(frame),
      onMotionEnd: () => {
        this.playback.endMotion();
        this.#render();
      },
      onRest: () => this.playback.advance(),
      isFollowed: () => this.#isFollowed,
      hiddenIn: (scene, number) => this.sequence?.hiddenIn?.(scene, number) ?? questions.hiddenIn(scene, number),
    });
  }

  /**
   * Whether something that may be in view depends on the stage: a lecture's other window, the Lab's panels, or the page
   * that gets an embedded figure's events. Such a figure stops by `setVisible` once it is far from the viewport.
   *
   * @returns {boolean}
   */
  get #isFollowed() {
    return this.sequence !== undefined || this.playhead.sessionFollows || this.#host.send !== undefined;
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
   * Replaces the recording with a live run of the same story. The picture stays as it is, moving or frozen.
   *
   * @param {LiveScenes} live
   * @param {(number: number) => Promise<unknown>} [goTo] brings it to a scene of the recording
   */
  async continueWith(live, goTo = (number) => live.goTo(number)) {
    // The user can go to another scene of the recording while the live run catches up.
    let number;
    while (number !== this.scenes.number) {
      number = this.scenes.number;
      await goTo(number);
      await live.prepareFrames();
    }
    // If the display takes the live scene for the one it shows, `open` does not restart the animation.
    if (live.number === number) this.#display.scene = live.current;
    await this.open(live);
    this.#display.motion.updateNames();

    // The recording of the front page has no captions for single events, but the live run does.
    if (this.#display.showsEventCaption) {
      this.#events.showCaption();
      this.#render();
    }
  }

  /**
   * Does something at the step on screen as soon as the run is live. The picture holds until then.
   *
   * @param {(live: LiveScenes) => unknown} action
   * @param {boolean} [isChange] of the cluster
   * @param {string} [name] see `SceneSource`
   */
  whenLive(action, isChange = true, name = undefined) {
    if (this.#source.recorded) {
      // An earlier error would hide that the action waits.
      this.#surroundings.error = '';
      this.#showInfo(this.language.texts.wait);
    }
    const actAtShownStep = (/** @type {LiveScenes} */ live) => {
      this.playhead.alignSession();
      return action(live);
    };
    const waiting = this.#source.whenLive(actAtShownStep, isChange, name);
    if (waiting) this.playhead.holdFor(waiting);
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
   * A visible stage takes over the app's keys, and stops the Lab's clock. A hidden one does not move.
   *
   * @param {boolean} isVisible
   */
  setVisible(isVisible) {
    this.#source.isVisible = isVisible;
    this.#display.motion.isVisible = isVisible;
    const app = this.#source.live?.app;
    if (!app) return;

    app.viewCommands = isVisible ? this.commands : undefined;
    app.onClose = isVisible ? () => this.#close() : undefined;
    app.playhead = isVisible ? this.playhead : undefined;
    if (isVisible) {
      app.player.pause();
    } else {
      this.#display.wasHidden = true;
      // A figure that is only scrolled out of view goes on with an action's consequences when it is back.
      const isScrolledAway = this.#root.offsetWidth !== 0;
      if (this.playState.mode === 'all' || !isScrolledAway) this.playback.stopAfterScene();
    }
    this.whenReady();
  }

  /**
   * Call this before the first scene of each live run.
   *
   * @param {LiveScenes} live
   */
  async #beginRun(live) {
    this.#task = undefined;
    this.#questions.forgetAnswers();
    this.playback.unpause();
    if (live.app.session.outline.task === undefined) return;
    const { Task } = await import('./task.js');
    this.#task = new Task(live, this, {
      showHint: (text) => this.#showInfo(text),
      onSolved: (question) => {
        this.#host.send?.('answered', { question, isRight: true });
        this.onSolved?.(question);
      },
    });
  }

  get hasTask() {
    return this.#task !== undefined;
  }

  // ----------------------------------------------------------------------------------------------- the scene on screen

  /** Call this before a scene with new words shows. */
  #clearScene() {
    this.#surroundings.clear();
    this.#setAnswer(undefined);
    this.#questions.quiz = undefined;
    this.entry = undefined;
  }

  /** @param {Frame} frame which has come on screen */
  #followFrame(frame) {
    this.#source.live?.markSeen(frame.step);
    this.playhead.followPicture();
    for (const listener of this.#watchers) listener({ frame, scene: this.scene });
    if (this.#surroundings.hasOutdatedButtons) this.#render();
  }

  /** The step on screen. */
  get frame() {
    return this.#display.motion.frame;
  }

  /** The scene on screen. `scenes.current` is ahead of it while the next one is being prepared. */
  get shownScene() {
    return this.#display.scene;
  }

  /**
   * Reports the step on screen, now and whenever it changes.
   *
   * @param {(shown: Shown) => void} listener
   * @returns {() => void} ends that
   */
  watch(listener) {
    this.#watchers.add(listener);
    if (this.frame) listener({ frame: this.frame, scene: this.scene });
    return () => this.#watchers.delete(listener);
  }

  /**
   * @param {() => void} listener called when anything but the figure may have changed, such as `playState`
   * @returns {() => void} ends that
   */
  subscribe(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The current scene, as the event `scene` describes it. */
  get scene() {
    const { names, id, number } = this.scenes;
    const { scene } = this.#display;
    return {
      number: isNumbered(names) ? parseInt(id) : number,
      name: scene?.name ?? '',
      sentence: this.#translate(scene),
    };
  }

  /** The caption on screen. */
  get sentence() {
    return this.#display.eventSentence ?? this.#translate(this.#display.words);
  }

  /** Whether that caption is about a single event, to which the user has stepped. */
  get showsEventCaption() {
    return this.#display.eventSentence !== undefined;
  }

  /** @param {import('./autoplay.js').Words} [words] */
  #translate(words) {
    return this.language.translate(words?.sentence ?? '', words?.event);
  }

  /** How the figure looks in all scenes. */
  set look(/** @type {import('../stage/animation.js').Look} */ look) {
    this.#display.look = look;
  }

  get spotlight() {
    return this.#display.spotlight;
  }

  set spotlight(spotlight) {
    this.#display.spotlight = spotlight;
    this.#render();
  }

  /** A figure that the user can't change ends with its story, unless a script has changed the cluster. */
  get hasNothingToPlay() {
    return !this.isInteractive && this.scenes.isOver && this.#source.live?.isScripted !== false;
  }

  /** Whether the last scene of a story that has scenes of its own has ended, and Next has nothing more to show. */
  get isAtEnd() {
    const { scenes } = this;
    const isLastScene = scenes.isOver && scenes.number === scenes.names.length;
    const isRunChanged = knownTotal(scenes) === undefined;
    if (!isLastScene || isRunChanged) return false;

    const hasQuestion = this.#questions.isOn && scenes.current?.question !== undefined;
    const isSceneDone = !this.isMoving && !hasQuestion && !this.#answer;
    const continuesAfterStory = this.playback.keepsRunning || this.hasTask || this.sequence !== undefined;
    return isSceneDone && !continuesAfterStory;
  }

  /** Whether the picture has yet to reach the end of its scene. It may be frozen. */
  get isMoving() {
    return this.#display.motion.isMoving;
  }

  /** Whether a step is still under way, or input waits for its turn. */
  get isBusy() {
    return this.#source.isBusy || (this.#source.live?.app.inputs.isBlocked ?? false);
  }

  /** Why time stands still although the cluster is not calm, unless the scene says so. */
  get haltReason() {
    return this.#source.live?.describeHalt(this.language.texts.time);
  }

  /** Whether no consequence of an action is left to play. */
  get isSettled() {
    return this.scenes?.isSettled ?? true;
  }

  /** Shows the end of the current scene at once. */
  finishMotion() {
    this.#display.showsEventCaption = false;
    this.#display.motion.finish();
    this.#render();
  }

  /**
   * Makes a live run end with a verdict.
   *
   * @param {Parameters<LiveScenes['buildScenesUpToVerdict']>[0]} findVerdict
   * @param {{ isFinished: boolean }} how
   */
  buildScenesUpToVerdict(findVerdict, how) {
    return this.#source.move(() => this.#source.live?.buildScenesUpToVerdict(findVerdict), how);
  }

  /** A factor for all that moves or waits. */
  get speed() {
    return this.#display.motion.speed;
  }

  set speed(speed) {
    this.#display.motion.speed = speed;
    this.#render();
  }

  /** Where the picture is in its scene. */
  get position() {
    const { motion, showsEventCaption } = this.#display;
    return showsEventCaption ? { ...motion.position, tellsEvent: true } : motion.position;
  }

  // ------------------------------------------------------------------------------------------------ questions

  /** The question after the current scene, with its right answer. */
  async question() {
    /** @type {import('../../core/model/types.js').GradedQuestion | undefined} */
    let question;
    // Finding the answer can visit the next scene, so it must wait for its turn like any move.
    await this.#source.move(async () => {
      question = await this.scenes.question();
      return undefined;
    });
    return question;
  }

  /** What the figure leaves out, because it would answer a question. */
  get hidden() {
    return this.#display.motion.hidden;
  }

  get hidesVerdicts() {
    return hidesVerdicts(this.hidden);
  }

  /** Call this when `hiddenIn` of the sequence has a new result for the scene on screen. */
  updateHidden() {
    this.#render();
  }

  get answer() {
    return this.#answer;
  }

  /**
   * Shows a text, such as an answer to the audience, in place of the caption. Without one, the caption returns.
   *
   * @param {StageAnswer} [answer]
   */
  showAnswer(answer) {
    this.#setAnswer(answer);
    this.playback.stopAfterScene();
  }

  /** Shows the caption again if an introduction has replaced it. Other answers stay. */
  closeIntroduction() {
    if (this.#answer?.isIntroduction) this.showAnswer();
  }

  /** @param {StageAnswer | undefined} answer an introduction holds the scene at its first frame until it is replaced */
  #setAnswer(answer) {
    this.#answer = answer;
    this.#releaseIntroductionHold?.();
    if (!answer?.isIntroduction) return;
    this.#releaseIntroductionHold = this.playhead.hold();
    this.playhead.showFrame(0);
  }

  // ------------------------------------------------------------------------------------------------ around the figure

  /**
   * @param {string} controls
   * @param {boolean} hasQuestions whether the user gets the questions of the story
   */
  setControls(controls, hasQuestions) {
    this.#surroundings.controls = controls;
    this.#questions.isOn = hasQuestions;
    this.#render();
  }

  /** @param {import('./buttons.js').CustomParts} parts `{}` restores the usual ones */
  setBar(parts) {
    this.#surroundings.customParts = parts;
    this.#render();
  }

  /**
   * Shows an error until the next scene.
   *
   * @param {string} error
   */
  setError(error) {
    this.#surroundings.error = error;
    this.#render();
  }

  /** @param {string} text appears below the figure */
  #showInfo(text) {
    this.#surroundings.info = text;
    this.#render();
  }

  /**
   * Handles Esc: closes the message below the figure, and the answer above it.
   *
   * @returns {boolean} whether anything was open
   */
  #close() {
    if (this.sequence) return this.sequence.close();
    const hadMessage = this.#surroundings.clear();
    const hadAnswer = this.#answer !== undefined;
    this.#setAnswer(undefined);
    this.#render();
    return hadMessage || hadAnswer;
  }

  #render() {
    // While a move is pending, buttons and listeners would get a scene that is not on screen yet.
    if (!this.#display.scene || this.#source.pendingMove) return;
    // The end of a scene can solve the task or show the answer, but the user must see it first.
    if (!this.isMoving) this.#task?.update();
    const quiz = this.isMoving ? undefined : this.#questions.quiz;
    this.#display.updateHidden();
    this.#display.motion.setTicks((this.#answer ?? quiz)?.ticks);
    this.#surroundings.render(quiz, this.#task);
    for (const listener of this.#listeners) listener();
  }
}
