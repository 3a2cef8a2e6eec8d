// Where the player gets its scenes: from a recording, or from a live run. Both have `current`, `number`, `next`,
// `back`, `goTo`, `idle` and `question`. Only a live run can be changed, so what the user does to a recording waits
// until there is one.

import { errorMessage } from '../../core/model/errors.js';

/** @typedef {import('./recorded-scenes.js').RecordedScenes} RecordedScenes */
/** @typedef {import('./live-scenes.js').LiveScenes} LiveScenes */
/** @typedef {import('../../core/session/result.js').ErrorText} ErrorText */

/**
 * A move through the scenes, which the picture has yet to follow.
 *
 * @typedef {object} Move
 * @property {boolean} isFinished whether to show the end of the scene, without a motion
 * @property {boolean} [isAhead] whether the session has taken steps that the user has not seen
 * @property {boolean} [hasUserActed] while the scene was being prepared
 * @property {import('../stage/position.js').Position} [picture] at which a restored run was paused
 */

/**
 * @typedef {object} Listener
 * @property {(action: { isChange: boolean }) => Promise<LiveScenes | undefined>} goLive the run that continues the
 *   recording at its current scene
 * @property {(live: LiveScenes) => Promise<void>} onRun before the first scene of each live run
 * @property {(move: Move) => void} onMove
 * @property {() => void} [onSessionAhead] when it is at the end of a scene that has yet to be prepared and played
 * @property {(isSlow: boolean) => void} [onSlowMove] when a move turns out to take long, and after each move
 * @property {(error: string) => void} onError
 */

/** After this many milliseconds, the user would take the old picture for the result of a move. */
const SLOW_MOVE = 400;

export class SceneSource {
  #listener;
  /** In a live run a move takes time, so each waits for the one before. @type {Promise<unknown>} */
  #moveQueue = Promise.resolve();
  #queuedMoves = 0;
  /** Commands such as Next and Back, which can take several moves each. @type {Promise<unknown>} */
  #commandQueue = Promise.resolve();
  #queuedCommands = 0;
  /** The last of the actions that wait for the live run. @type {Promise<unknown> | undefined} */
  #waiting;
  /** The last of them that changes the cluster. Commands must wait for it. @type {Promise<unknown> | undefined} */
  #waitingChange;
  /** @type {Set<string | undefined>} */
  #waitingNames = new Set();
  /** Set while the scenes have moved on, and the picture waits for their frames. @type {Move | undefined} */
  pendingMove;
  /** @type {RecordedScenes | undefined} */
  recorded;
  /** @type {LiveScenes | undefined} */
  live;
  /** A hidden stage does not follow its run. */
  isVisible = true;

  /** @param {Listener} listener */
  constructor(listener) {
    this.#listener = listener;
  }

  get scenes() {
    return /** @type {RecordedScenes | LiveScenes} */ (this.live ?? this.recorded);
  }

  get isBusy() {
    return this.#queuedMoves + this.#queuedCommands > 0;
  }

  get hasWaitingChange() {
    return this.#waitingChange !== undefined;
  }

  /** @param {RecordedScenes | LiveScenes} scenes */
  open(scenes) {
    if (!('app' in scenes)) {
      this.live = undefined;
      this.recorded = scenes;
      return;
    }
    this.live = scenes;
    this.recorded = undefined;
    scenes.app.subscribe(() => this.whenReady());
    // A script's change applies where the script has sought to. Otherwise it applies at the end of the scene, wherever
    // the user has paused.
    scenes.beforeChange(() => {
      if (this.isVisible && !scenes.isAtSoughtStep) scenes.returnToEnd();
    });
  }

  /**
   * Queues a move to another scene, after which the listener shows that scene.
   *
   * @param {() => ErrorText | Promise<ErrorText>} changeScene
   * @param {{ isFinished?: boolean }} [how] whether to show its end, without an animation
   */
  move(changeScene, { isFinished = false } = {}) {
    const run = async () => {
      const stepBefore = this.#sessionStep;
      let error = await changeScene();
      // Another run may have opened meanwhile.
      while (this.live?.isOutdated && this.#canCatchUp) error = await this.#catchUp(this.live);
      if (this.#canCatchUp) this.live?.syncLabClock();
      // A move that only catches up with the session takes no steps that the user has yet to see.
      const isAhead = !isFinished && this.#sessionStep !== stepBefore;
      await this.#prepareAndShow({ isFinished, isAhead });
      if (error) this.#listener.onError(error);
    };
    this.#queuedMoves += 1;
    const done = this.#runAfter(this.#moveQueue, () => this.#reportIfSlow(run));
    this.#moveQueue = done.finally(() => (this.#queuedMoves -= 1));
    return this.#moveQueue;
  }

  /** @param {() => Promise<void>} move */
  #reportIfSlow(move) {
    const timer = setTimeout(() => this.#listener.onSlowMove?.(true), SLOW_MOVE);
    return move().finally(() => {
      clearTimeout(timer);
      this.#listener.onSlowMove?.(false);
    });
  }

  get #sessionStep() {
    return this.live?.app.session.view.steps;
  }

  /** @param {Move} move */
  async #prepareAndShow(move) {
    const { live } = this;
    if (!live?.needsFrames) return this.#listener.onMove(move);

    this.pendingMove = move;
    try {
      if (move.isAhead) this.#listener.onSessionAhead?.();
      // An action can replace the scene meanwhile.
      while (live.needsFrames) await live.prepareFrames();
    } finally {
      this.pendingMove = undefined;
    }
    // If another run has opened meanwhile, the next move shows that.
    if (!live.isOutdated) this.#listener.onMove(move);
  }

  /**
   * Runs a command, such as Next, after all that is under way. If one is waiting already, this one is dropped, so that
   * a key that is held down does not run ahead of a slow scene.
   *
   * @param {() => Promise<unknown>} command
   * @param {{ isAutomatic?: boolean }} [how] input doesn't wait for automatic commands, since they may never end
   */
  queueCommand(command, { isAutomatic = false } = {}) {
    if (this.#queuedCommands > 1) return this.#commandQueue;
    const run = async () => {
      await this.#waitingChange;
      while (this.#queuedMoves > 0) await this.#moveQueue;
      await command();
    };
    this.#queuedCommands += 1;
    this.#commandQueue = this.#runAfter(this.#commandQueue, run).finally(() => (this.#queuedCommands -= 1));
    if (!isAutomatic) this.live?.app.inputs.blockUntil(this.#commandQueue);
    return this.#commandQueue;
  }

  /**
   * Appends a job to a queue. It reports a failure instead of rejecting, so that later jobs still run.
   *
   * @param {Promise<unknown> | undefined} last
   * @param {() => Promise<void>} run
   */
  #runAfter(last, run) {
    return Promise.resolve(last)
      .then(run)
      .catch((error) => this.#listener.onError(errorMessage(error)));
  }

  /** Resolves when the scenes contain everything that has happened. */
  whenReady() {
    const { live } = this;
    if (!live || !this.isVisible) return this.#moveQueue;
    return this.move(() => (this.#canCatchUp ? this.#catchUp(live) : undefined));
  }

  get #canCatchUp() {
    return this.isVisible && !this.live?.app.session.isTravelling;
  }

  /**
   * Updates the scenes after another run has opened, or after something other than a move has changed this one.
   *
   * @param {LiveScenes} live
   */
  async #catchUp(live) {
    // The user can act before the scenes have caught up, and that action must happen at the session's time.
    live.syncLabClock();
    const isAnotherRun = live.resetIfOutdated();
    if (!isAnotherRun && live.current) return live.catchUp();

    await this.#listener.onRun(live);
    if (!live.current && live.app.session.view.steps === 0) return live.begin();
    // A run that is shared or restored opens at its moment, without an animation.
    const picture = live.savedPicture;
    const error = await live.catchUp();
    await this.#prepareAndShow({ isFinished: true, picture });
    return error;
  }

  /**
   * Does something with the live run as soon as there is one, in the order of the calls.
   *
   * @param {(live: LiveScenes) => unknown} action
   * @param {boolean} isChange whether it changes the cluster
   * @param {string} [name] an action is dropped while another of this name waits, because impatient users click twice
   * @returns {Promise<unknown> | undefined} resolves after the action, if that has to wait
   */
  whenLive(action, isChange, name) {
    // While a long scene is being simulated, the session would reject the action.
    const mustWait = this.#waiting || this.live?.app.session.isTravelling;
    if (this.live && !mustWait) {
      action(this.live);
      return undefined;
    }
    if (name && this.#waitingNames.has(name)) return undefined;

    this.#waitingNames.add(name);
    const goLiveAndAct = async () => {
      const live = await this.#listener.goLive({ isChange }).finally(() => this.#waitingNames.delete(name));
      await this.#moveQueue;
      if (live) await action(live);
      await this.whenReady();
    };
    const done = this.#runAfter(this.#waiting, goLiveAndAct).then(() => {
      const isLastInQueue = this.#waiting === done;
      if (!isLastInQueue) return;
      this.#waiting = undefined;
      this.#waitingChange = undefined;
    });
    this.#waiting = done;
    if (isChange) this.#waitingChange = done;
    return done;
  }
}
