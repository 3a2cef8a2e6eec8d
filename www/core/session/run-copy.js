// A copy of a session's current branch. It can replay any step of that branch while the session stays where it is, tells
// no listener, and is free to change.

import { SessionQueries } from './session-queries.js';
import { runSlice } from './time-slice.js';

/** @typedef {import('./wasm.js').Core} Core */

export class RunCopy extends SessionQueries {
  /** @type {Core | undefined} */
  #core;
  #session;
  #outline;
  #onError;

  /**
   * Use `Session.copyRun`.
   *
   * @param {SessionQueries} session
   * @param {Core | undefined} core none after a panic, and then every query fails
   * @param {(error: unknown) => void} onError gets what the simulation throws
   */
  constructor(session, core, onError) {
    super();
    this.#core = core;
    this.#session = session;
    this.#outline = session.outline;
    this.#onError = onError;
    this.view = session.view;
    this.scenario = session.scenario;
    this.scriptPosition = session.scriptPosition;
  }

  /** @override */
  get outline() {
    return this.#outline;
  }

  /**
   * @override
   * @template T
   * @param {(core: Core) => unknown} query
   * @returns {T | undefined}
   */
  query(query) {
    if (!this.#core || this.#session.failure) return undefined;
    try {
      return /** @type {T} */ (query(this.#core));
    } catch (error) {
      this.#onError(error);
      // A core that has panicked must not be touched again, even after the session has opened another run.
      if (this.#session.failure) this.#core = undefined;
      return undefined;
    }
  }

  /**
   * Replays toward a step for one slice of time.
   *
   * @param {number} step
   * @returns {boolean} false if it takes another call. After a panic nothing is left to do, and `view` stays as it was.
   */
  approach(step) {
    const isUnderWay = this.query((core) => {
      core.start_seek('steps', step);
      return runSlice(core) === undefined;
    });
    if (isUnderWay) return false;
    this.refresh();
    return true;
  }

  /**
   * Lets the time after the last step pass, unless that would bring further steps.
   *
   * @param {number} now
   */
  waitUntil(now) {
    const { due = Infinity } = this.view;
    if (now <= this.view.now || due <= now) return;
    this.query((core) => {
      core.start_seek('time', now);
      runSlice(core, Infinity);
    });
    this.refresh();
  }

  /** Call this after a query has moved the copy. */
  refresh() {
    this.view = this.query((core) => core.view(undefined)) ?? this.view;
    this.scriptPosition = this.query((core) => core.script_position()) ?? this.scriptPosition;
  }

  free() {
    this.query((core) => core.free());
    this.#core = undefined;
  }
}
