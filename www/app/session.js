// The running cluster. The page calls its simulation only through a session, which lends it to session-queries.js,
// open-scenario.js, long-run.js and time-slice.js. Searches have copies of their own.
//
// After each change the session reads a new view and tells its listeners. The simulation refuses wrong steps with an
// error message. If it panics, its memory is no longer reliable, so the session never calls it again.

import { trimEvents } from '../model/event-list.js';
import { markJoiningNodes } from '../model/membership.js';
import { recordViews, runToGoal } from './long-run.js';
import { importBranches, openScenario } from './open-scenario.js';
import { NO_SCENARIO, NO_SCRIPT, SessionQueries } from './session-queries.js';
import { StepLog } from './step-log.js';
import { runSlice, whenReady } from './time-slice.js';
import { isRefusal } from './wasm.js';

/** @typedef {import('./wasm.js').Wasm} Wasm */
/** @typedef {import('./wasm.js').Core} Core */
/** @typedef {import('./autosave-store.js').SavedBranch} SavedBranch */
/** @typedef {import('./long-run.js').LongRun} LongRun */
/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').Settings} Settings */
/** @typedef {import('../model/types.js').ProtocolCard} ProtocolCard */
/** @typedef {import('../model/types.js').EventLine} EventLine */
/** @typedef {import('../model/types.js').Operation} Operation */
/** @typedef {import('../model/types.js').NewRequest} NewRequest */

/**
 * Why something failed. Undefined if it worked; empty if it was cancelled or replaced.
 *
 * @typedef {string | undefined} ErrorText
 */

/** Most travels end in the first slice of this length, in milliseconds. Longer ones show their progress. */
const FIRST_SLICE = 25;
export const BUSY = 'Wait until the simulation is done, or cancel it.';

export class Session extends SessionQueries {
  /** @type {Core | undefined} */
  #core;
  /** @type {Set<() => void>} */
  #listeners = new Set();
  #stepLog = new StepLog();
  /** The first slot that the logs show. @type {number | undefined} */
  #firstSlot;
  /** Counts the runs that the user asked for: only the last one opens. */
  #requestCount = 0;

  /** What the simulation exports. */
  wasm;
  /** @type {ProtocolCard[]} */
  protocols;
  /** The words of the protocol that runs. @type {ProtocolCard} */
  vocabulary;
  /** @type {((run: LongRun) => void) | undefined} called when a travel takes long */
  onLongRun;
  /** @type {((step: string) => void) | undefined} called after each step of the user */
  onStep;
  /** Whether the simulation is on a long travel. `view` stays at its start. */
  isTravelling = false;

  /**
   * @param {Wasm} wasm
   * @param {Settings} settings
   */
  constructor(wasm, settings) {
    super();
    this.wasm = wasm;
    this.protocols = wasm.protocols();
    this.vocabulary = this.protocols[0];
    /** Why the first settings were replaced by defaults. */
    this.settingsError = this.#startNow(settings);
    if (this.settingsError === undefined) return;
    const error = this.#startNow({ protocol: settings.protocol });
    if (error !== undefined) throw new Error(error);
  }

  /**
   * @param {() => void} listener called after each change
   * @returns {() => void} removes the listener
   */
  subscribe(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Starts another cluster. After an error the current run continues.
   *
   * @param {Settings} settings
   * @returns {Promise<ErrorText>}
   */
  async start(settings) {
    return (await this.#isLastRequest()) ? this.#startNow(settings) : '';
  }

  /**
   * @param {Settings} settings
   * @returns {ErrorText}
   */
  #startNow(settings) {
    let core;
    try {
      core = new this.wasm.Playground(settings);
    } catch (error) {
      if (isRefusal(error)) return error.message;
      this.#failToOpen(settings, error);
      return undefined;
    }
    this.#replaceCore(core, settings);
    return undefined;
  }

  /**
   * Opens a scenario. After an error the current run continues.
   *
   * @param {string} text
   * @returns {Promise<ErrorText>} perhaps with the line below
   */
  async open(text) {
    if (!(await this.#isLastRequest())) return '';
    const result = await openScenario(this.wasm, text, (core) => this.#runToGoal(core));
    if ('error' in result) return result.error;
    if ('panic' in result) this.#failToOpen(this.settings, result.panic);
    else this.#replaceCore(result.core, undefined, result.notice);
    return undefined;
  }

  /**
   * Adds other runs as branches. They must begin as this one did.
   *
   * @param {SavedBranch[]} runs
   * @returns {Promise<ErrorText>} the first error; the other runs are added all the same
   */
  async importBranches(runs) {
    const error = await importBranches(this.wasm, runs, {
      travel: (core) => this.#runToGoal(core),
      addBranch: (core, name) => this.#call((own) => own.import_branch(core, name)).error,
    });
    this.#refresh();
    return error;
  }

  /**
   * Cancels the runs that are still opening.
   *
   * @returns {Promise<boolean>} false if the caller's script cancels this one, too
   */
  async #isLastRequest() {
    const request = (this.#requestCount += 1);
    await Promise.resolve();
    return request === this.#requestCount;
  }

  /** Cancels a run that is still opening. */
  cancelLoading() {
    this.#requestCount += 1;
  }

  /** Frees the memory of the cluster. The session cannot be used after that. */
  close() {
    this.#listeners.clear();
    this.cancelLoading();
    if (!this.failure) this.#core?.free();
    this.#core = undefined;
  }

  /**
   * @param {Core} core
   * @param {Settings} [settings] undefined if the core knows them, from a scenario
   * @param {string} [notice]
   */
  #replaceCore(core, settings, notice) {
    const old = this.failure ? undefined : this.#core;
    // A long run takes its time to free. After a panic, no core may be touched.
    if (old) setTimeout(() => this.failure || old.free());
    this.#core = core;
    this.failure = undefined;
    this.isTravelling = false;
    this.notice = notice;
    this.#stepLog.clear();
    this.#firstSlot = undefined;
    this.scenario = NO_SCENARIO;
    this.scriptPosition = NO_SCRIPT;
    if (settings) this.settings = settings;
    else this.#readScenario();
    this.events = [];
    this.runId += 1;
    this.vocabulary = this.protocols.find(({ protocol }) => protocol === this.settings.protocol) ?? this.protocols[0];
    this.#refresh({ hasJumped: true });
  }

  #readScenario() {
    this.scenario = this.query((core) => core.story()) ?? NO_SCENARIO;
    /** @type {Settings} */
    const settings = this.query((core) => core.settings()) ?? {};
    this.settings = { ...settings, traffic: String(settings.traffic) === 'true' };
    this.#stepLog.keepScenario(this.script());
  }

  /**
   * Travels to another moment. Nothing changes before the arrival, or after an error. Short travels end at once.
   *
   * @param {import('../model/types.js').SeekTarget} goal
   * @param {number} [value] depends on the goal
   * @param {string} [errorIfNone] if there is no such moment
   * @param {number} [budget] how many milliseconds count as short
   * @returns {ErrorText | Promise<ErrorText>}
   */
  travel(goal, value = 0, errorIfNone = '', budget = FIRST_SLICE) {
    const { violation } = this.view;
    const core = this.#core;
    const first = this.#call((own) => {
      own.start_seek(goal, value);
      return runSlice(own, budget);
    });
    const isShort = first.error !== undefined || first.result !== undefined || this.failure || !core;
    return whenReady(isShort ? first : this.#travelFar(core), ({ error, result: arrived }) => {
      if (error !== undefined) return error;
      const isForwards = goal === 'event' || goal === 'story';
      this.#refresh({ hasJumped: !isForwards });
      if (isForwards) this.#returnToViolation(violation);
      return arrived === false ? errorIfNone : undefined;
    });
  }

  /**
   * @param {Core} core
   * @returns {Promise<{ error?: ErrorText, result?: boolean }>}
   */
  async #travelFar(core) {
    this.isTravelling = true;
    /** @type {{ error?: ErrorText, result?: boolean }} */
    let outcome;
    try {
      outcome = { result: await this.#runToGoal(core) };
    } catch (error) {
      outcome = { error: this.#handleError(error) };
    }
    const isReplaced = core !== this.#core;
    if (isReplaced) return { error: '' };
    this.isTravelling = false;
    if (outcome.result !== undefined || this.failure) return outcome;
    this.#call((own) => own.cancel_seek());
    return { error: outcome.error ?? '' };
  }

  /**
   * Goes to the goal of a core.
   *
   * @param {Core} core
   * @returns {Promise<boolean | undefined>} undefined if it was cancelled
   */
  #runToGoal(core) {
    const request = this.#requestCount;
    return runToGoal(core, () => request === this.#requestCount, this.onLongRun);
  }

  /**
   * One script line can cause many events. If one of them caused a violation, goes back to it.
   *
   * @param {View['violation']} before
   */
  #returnToViolation(before) {
    const { violation, steps } = this.view;
    if (violation && !before && violation.steps < steps) this.seekStep(violation.steps);
  }

  /**
   * Simulates until `now`, or as far as one frame allows.
   *
   * @param {number} now
   * @param {number} [budget] in milliseconds, in place of one frame
   * @returns {ErrorText}
   */
  runUntil(now, budget) {
    if (Math.floor(now) <= this.view.now || this.failure || this.isTravelling) return undefined;
    const { violation } = this.view;
    const { error } = this.#call((core) => {
      core.start_seek('until', Math.floor(now));
      runSlice(core, budget);
    });
    this.#refresh();
    this.#returnToViolation(violation);
    return error;
  }

  /**
   * Goes to the moment after so many steps.
   *
   * @param {number} steps
   */
  seekStep(steps) {
    return this.travel('steps', steps);
  }

  /**
   * Goes to a time. If the run is shorter, it continues until then.
   *
   * @param {number} now
   */
  seekTime(now) {
    return this.travel('time', Math.max(0, Math.floor(now)));
  }

  /**
   * What `convert` makes of the view after each of these steps, for the stage. The session stays where it is, and
   * refuses changes meanwhile.
   *
   * @template T
   * @param {number} from
   * @param {number} to the current number of steps
   * @param {(view: View) => T} convert
   * @returns {Promise<T[]>}
   */
  async recordViews(from, to, convert) {
    const core = this.#core;
    if (!core || this.failure || this.isTravelling) return [convert(this.view)];
    this.isTravelling = true;
    const frames = await recordViews(core, from, to, convert).catch((error) => void this.#handleError(error));
    // Another run may have opened, and may travel itself.
    if (core === this.#core) this.isTravelling = false;
    return frames ?? [convert(this.view)];
  }

  /**
   * Carries out a step of the user, for example `crash n1`.
   *
   * @param {string} step
   * @returns {ErrorText}
   */
  apply(step) {
    return this.#change(step, (core) => core.apply(step));
  }

  /**
   * Sends a request of a client.
   *
   * @param {NewRequest} request
   * @returns {ErrorText}
   */
  submit({ client, operation, key, value, to, by }) {
    const words = [operation, client, key, value, to && `to ${to}`, by && `by ${by}`];
    return this.#change(words.filter((word) => word !== undefined && word !== '').join(' '), (core) =>
      core.submit(client, /** @type {Operation} */ (operation), key, value, to, by),
    );
  }

  /**
   * @param {string} step
   * @param {(core: Core) => void} change
   * @returns {ErrorText}
   */
  #change(step, change) {
    const { live, branch } = this.view.timeline;
    // After a panic the report must contain the step that caused it.
    this.#stepLog.add(this.view, step);
    const { error } = this.#call(change);
    if (error !== undefined) {
      this.#stepLog.removeLast();
      return error;
    }
    if (!live || this.#stepLog.hasScenario) this.#stepLog.keepScenario(this.script());
    this.#refresh({ hasJumped: !live || this.view.timeline.branch !== branch });
    this.onStep?.(step);
    return undefined;
  }

  /**
   * Takes back the last step of the user.
   *
   * @returns {ErrorText}
   */
  undo() {
    return this.#jump((core) => core.undo());
  }

  /** @returns {ErrorText} */
  redo() {
    return this.#jump((core) => core.redo());
  }

  /**
   * Goes back to the start of the task.
   *
   * @param {boolean} showsSolution whether the script then plays it
   * @returns {ErrorText}
   */
  restartGoal(showsSolution) {
    return this.#jump((core) => (showsSolution ? core.show_solution() : core.restart_goal()));
  }

  /**
   * @param {number} id
   * @returns {ErrorText}
   */
  switchBranch(id) {
    const error = this.#jump((core) => core.switch(id));
    this.#stepLog.keepScenario(this.script());
    return error;
  }

  /**
   * @param {number} id
   * @param {string} name
   * @returns {ErrorText}
   */
  renameBranch(id, name) {
    return this.#jump((core) => core.rename(id, name));
  }

  /**
   * @param {number} id
   * @returns {ErrorText}
   */
  deleteBranch(id) {
    return this.#jump((core) => core.delete(id));
  }

  /**
   * @param {(core: Core) => void} jump
   * @returns {ErrorText}
   */
  #jump(jump) {
    const { error } = this.#call(jump);
    this.#refresh({ hasJumped: true });
    return error;
  }

  /**
   * Shows the logs from this slot on; undefined shows the last slots.
   *
   * @param {number | undefined} slot
   */
  showSlotsFrom(slot) {
    if (slot === this.#firstSlot) return;
    this.#firstSlot = slot;
    this.#refresh();
  }

  /**
   * @override
   * @template T
   * @param {(core: Core) => unknown} query
   * @returns {T | undefined}
   */
  query(query) {
    return /** @type {T | undefined} */ (this.#call(query).result);
  }

  /**
   * Every call of the simulation goes through here.
   *
   * @template T
   * @param {(core: Core) => T} call
   * @returns {{ error?: ErrorText, result?: T }}
   */
  #call(call) {
    if (this.failure || !this.#core) return {};
    if (this.isTravelling) return { error: BUSY };
    try {
      return { result: call(this.#core) };
    } catch (error) {
      return { error: this.#handleError(error) };
    }
  }

  /**
   * @param {unknown} error
   * @returns {ErrorText}
   */
  #handleError(error) {
    this.lastError = error;
    if (isRefusal(error)) return error.message;
    this.#fail(error);
    return undefined;
  }

  /**
   * Reads the new view and the new events.
   *
   * @param {{ hasJumped?: boolean }} [how] whether other events led to this moment
   */
  #refresh({ hasJumped = false } = {}) {
    const branch = this.view.timeline?.branch;
    const { error, result: view } = this.#call((core) => /** @type {View} */ (core.view(this.#firstSlot)));
    if (error !== undefined) return this.#fail(new Error(error));
    if (view) this.view = { ...view, nodes: markJoiningNodes(view) };
    if (hasJumped) {
      this.jumpId += 1;
      this.events = [];
    }
    const last = this.events.at(-1)?.number ?? 0;
    if (view && view.event_count > last) {
      /** @type {EventLine[]} */
      const fresh = this.query((core) => core.events(last)) ?? [];
      this.events = trimEvents([...this.events, ...fresh]);
    }
    // A branch that came from another run has its own scenario.
    const hasSwitched = hasJumped && view && branch !== undefined && view.timeline.branch !== branch;
    if (hasSwitched) this.scenario = this.query((core) => core.story()) ?? NO_SCENARIO;
    this.scriptPosition =
      this.scenario.lines.length > 0
        ? (this.query((core) => core.script_position()) ?? this.scriptPosition)
        : NO_SCRIPT;
    this.#notify();
  }

  /**
   * @param {Settings} settings
   * @param {unknown} error
   */
  #failToOpen(settings, error) {
    this.settings = settings;
    this.#stepLog.clear();
    this.#fail(error);
  }

  /** @param {unknown} error */
  #fail(error) {
    this.failure = this.#stepLog.failure(error, this.view, this.settings);
    this.#notify();
  }

  #notify() {
    for (const listener of [...this.#listeners]) listener();
  }
}
