// Where the player gets its scenes: from a recording, or from a live run. Both have `current`, `number`, `next`,
// `back`, `goTo`, `idle` and `question`. Only a live run can be changed, so what the reader does to a recording waits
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
 * @property {boolean} [isAhead] whether the session has taken steps that the reader has not seen
 * @property {boolean} [hasReaderActed] while the scene was being filmed
 */

/**
 * @typedef {object} Listener
 * @property {(action: { isChange: boolean }) => Promise<LiveScenes | undefined>} goLive the run that continues the
 *   recording at its current scene
 * @property {(live: LiveScenes) => Promise<void>} onRun before the first scene of each live run
 * @property {(move: Move) => void} onMove
 * @property {() => void} [onSessionAhead] when it is at the end of a scene that has yet to be filmed and played
 * @property {(isSlow: boolean) => void} [onSlowMove] when a move turns out to take long, and after each move
 * @property {(error: string) => void} onError
 */

/** After this many milliseconds, the reader would take the old picture for the result of a move. */
const SLOW_MOVE = 400;

export class SceneSource {
  #listener;
  /** In a live run a move takes time, so each waits for the one before. @type {Promise<unknown>} */
  #moves = Promise.resolve();
  #moveCount = 0;
  /** The steps of the reader, which can take several moves each. @type {Promise<unknown>} */
  #steps = Promise.resolve();
  #stepCount = 0;
  /** What waits for the live run. @type {Promise<unknown> | undefined} */
  #waiting;
  /** The last of that which changes the cluster. Steps must wait for it. @type {Promise<unknown> | undefined} */
  #waitingChange;
  /** @type {Set<string | undefined>} */
  #waitingNames = new Set();
  /** Set while the scenes have moved on, and the picture waits for their frames. @type {Move | undefined} */
  filming;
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
    return this.#moveCount + this.#stepCount > 0;
  }

  get hasWaitingChange() {
    return this.#waitingChange !== undefined;
  }

  /** @param {RecordedScenes | LiveScenes} scenes */
  open(scenes) {
    [this.live, this.recorded] = 'app' in scenes ? [scenes, undefined] : [undefined, scenes];
    const { live } = this;
    live?.app.subscribe(() => this.whenReady());
    // A script changes the run where it has sought to, or else at the end of the scene, wherever the reader has paused.
    live?.beforeChange(() => this.isVisible && !live.isAtSoughtStep && live.returnToEnd());
  }

  /**
   * @param {() => ErrorText | Promise<ErrorText>} move through the scenes
   * @param {{ isFinished?: boolean }} [how]
   */
  move(move, { isFinished = false } = {}) {
    const run = async () => {
      const stepBefore = this.#sessionStep;
      let error = await move();
      // Another run has opened meanwhile.
      while (this.live?.isOutdated && this.#canFollow) error = await this.#follow(this.live);
      if (this.#canFollow) this.live?.setClock();
      // If the move has only caught up, the reader has already chosen the moment of the session.
      const isAhead = !isFinished && this.#sessionStep !== stepBefore;
      await this.#filmAndShow({ isFinished, isAhead });
      if (error) this.#listener.onError(error);
    };
    this.#moveCount += 1;
    this.#moves = this.#after(this.#moves, () => this.#reportIfSlow(run)).finally(() => (this.#moveCount -= 1));
    return this.#moves;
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
  async #filmAndShow(move) {
    const { live } = this;
    if (!live?.needsFilming) return this.#listener.onMove(move);

    this.filming = move;
    try {
      if (move.isAhead) this.#listener.onSessionAhead?.();
      // An action can replace the scene meanwhile.
      while (live.needsFilming) await live.film();
    } finally {
      this.filming = undefined;
    }
    // If another run has opened meanwhile, the next move shows that.
    if (!live.isOutdated) this.#listener.onMove(move);
  }

  /**
   * Takes a step after all that is under way. Only one step waits for another, so that a key that is held down does not
   * run ahead of a slow scene.
   *
   * @param {() => Promise<unknown>} step
   * @param {{ isAutomatic?: boolean }} [how] input doesn't wait for automatic steps, of which there can be any number
   */
  step(step, { isAutomatic = false } = {}) {
    if (this.#stepCount > 1) return this.#steps;
    const run = async () => {
      await this.#waitingChange;
      while (this.#moveCount > 0) await this.#moves;
      await step();
    };
    this.#stepCount += 1;
    this.#steps = this.#after(this.#steps, run).finally(() => (this.#stepCount -= 1));
    if (!isAutomatic) this.live?.app.inputs.blockUntil(this.#steps);
    return this.#steps;
  }

  /**
   * After a failure the next in line still has its turn.
   *
   * @param {Promise<unknown> | undefined} last
   * @param {() => Promise<void>} run
   */
  #after(last, run) {
    return Promise.resolve(last)
      .then(run)
      .catch((error) => this.#listener.onError(errorMessage(error)));
  }

  /** Resolves when the scenes contain everything that has happened. */
  whenReady() {
    const { live } = this;
    return live && this.isVisible ? this.move(() => (this.#canFollow ? this.#follow(live) : undefined)) : this.#moves;
  }

  get #canFollow() {
    return this.isVisible && !this.live?.app.session.isTravelling;
  }

  /**
   * After another run has opened, or something else than a move has changed this one.
   *
   * @param {LiveScenes} live
   */
  async #follow(live) {
    // The reader can act before the scenes have caught up, and means the moment of the session.
    live.setClock();
    if (!live.sync() && live.current) return live.catchUp();
    await this.#listener.onRun(live);
    if (live.app.session.view.steps === 0) return live.next();
    // A run that is shared or restored opens at its moment, without a motion.
    const error = await live.catchUp();
    await this.#filmAndShow({ isFinished: true });
    return error;
  }

  /**
   * Does something with the live run as soon as there is one, in the order of the calls.
   *
   * @param {(live: LiveScenes) => unknown} action
   * @param {boolean} isChange
   * @param {string} [name] of the action. An impatient visitor clicks again while it waits, and means the same.
   * @returns {Promise<unknown> | undefined} resolves after the action, if that has to wait
   */
  whenLive(action, isChange, name) {
    // While a long scene is being simulated, the session would refuse the action.
    const isReady = !this.#waiting && !this.live?.app.session.isTravelling;
    if (this.live && isReady) return void action(this.live);
    if (name && this.#waitingNames.has(name)) return undefined;
    this.#waitingNames.add(name);
    const done = this.#after(this.#waiting, async () => {
      const live = await this.#listener.goLive({ isChange }).finally(() => this.#waitingNames.delete(name));
      await this.#moves;
      if (live) await action(live);
      await this.whenReady();
    }).then(() => {
      if (this.#waiting === done) this.#waiting = this.#waitingChange = undefined;
    });
    this.#waiting = done;
    if (isChange) this.#waitingChange = done;
    return done;
  }
}
