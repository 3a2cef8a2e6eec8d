// The running cluster. The page calls its simulation only through a session, which lends it to session-queries.js,
// open-scenario.js, long-run.js and time-slice.js. Searches have copies of their own.
//
// After each change the session reads a new view and tells its listeners. The simulation refuses wrong steps with an
// error message. If it panics, its memory is no longer reliable, so the session never calls it again.
//
// Scripts get a session from the element, so its public methods return an `ErrorText`, in English whatever the page's
// language is. tools/npm/raft-playground.d.ts lists the documented ones. Private methods return a `Result`; see
// result.js.

import { withEpochColors } from '../model/epoch-colors.js';
import { isRefusal } from '../model/errors.js';
import { trimEvents } from '../model/event-list.js';
import { markJoiningNodes } from '../model/membership.js';
import { ENGLISH, loadFormerSentences } from '../texts/languages.js';
import { recordViews, runToGoal } from './long-run.js';
import { importBranches, openRun, wordNotices } from './open-scenario.js';
import { CANCELLED, DONE, NO_SUCH_MOMENT, STOPPED, messageOf, refused, toErrorText } from './result.js';
import { RunCopy } from './run-copy.js';
import { NO_SCENARIO, NO_SCRIPT, SessionQueries } from './session-queries.js';
import { StepLog } from './step-log.js';
import { sessionTexts } from './texts.js';
import { runSlice, whenReady } from './time-slice.js';

/** @typedef {import('./wasm.js').Wasm} Wasm */
/** @typedef {import('./wasm.js').Core} Core */
/** @typedef {import('./saved-session.js').SavedBranch} SavedBranch */
/** @typedef {import('./saved-session.js').SavedSession} SavedSession */
/** @typedef {import('./open-scenario.js').Notices} Notices */
/** @typedef {import('./long-run.js').LongRun} LongRun */
/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').Settings} Settings */
/** @typedef {import('../model/types.js').ProtocolCard} ProtocolCard */
/** @typedef {import('../model/types.js').EventLine} EventLine */
/** @typedef {import('../model/types.js').Operation} Operation */
/** @typedef {import('../model/types.js').NewRequest} NewRequest */
/** @typedef {import('../model/types.js').SeekTarget} SeekTarget */
/** @typedef {import('./result.js').ErrorText} ErrorText */
/** @typedef {import('./result.js').Result} Result */
/** @typedef {import('./result.js').Refused} Refused */
/** @typedef {import('./result.js').Cancelled} Cancelled */
/** @typedef {import('./result.js').Stopped} Stopped */

/**
 * How one call of the simulation ended.
 *
 * @template T
 * @typedef {{ status: 'done', value: T } | Refused | Stopped} CallResult
 */

/** Most travels end in the first slice of this length, in milliseconds. Longer ones show their progress. */
const FIRST_SLICE = 25;

/** The error of every call during a long travel. */
export const BUSY = sessionTexts('en').busy;

/**
 * The simulation counts whole microseconds from 0, while the clock and the timeline compute with fractions.
 *
 * @param {number} time
 */
const toSimulationTime = (time) => Math.max(0, Math.floor(time));

export class Session extends SessionQueries {
  /** @type {Core | undefined} */
  #core;
  /** @type {Set<() => void>} */
  #listeners = new Set();
  #stepLog = new StepLog();
  /** @type {EventLine[]} */
  #events = [];
  /** The first slot that the logs show. @type {number | undefined} */
  #firstSlot;
  /** Counts the runs that the user asked for: only the last one opens. */
  #requestCount = 0;
  /** @type {(() => void) | undefined} */
  #beforeChange;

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
  /** @type {(() => void) | undefined} called just before another run takes the place of this one */
  onReplace;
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
    this.settingsError = messageOf(this.#startNow(settings));
    if (this.settingsError === undefined) return;
    const fallback = this.#startNow({ protocol: settings.protocol });
    if (fallback.status === 'refused') throw new Error(fallback.message);
  }

  /**
   * The actions of a session that can be cancelled or that only the app needs, returning a `Result` in place of an
   * `ErrorText`. This is a static method, so that a script with a session finds only one form of each action.
   *
   * @param {Session} session
   */
  static withResults(session) {
    return {
      start: (/** @type {Settings} */ settings) => session.#start(settings),
      open: (/** @type {SavedSession} */ saved) => session.#open(saved),
      importBranches: (/** @type {SavedBranch[]} */ runs) => session.#importBranches(runs),
      travel: (/** @type {SeekTarget} */ goal) => session.#travel(goal),
      seekStep: (/** @type {number} */ steps, { budget = FIRST_SLICE } = {}) => session.#travel('steps', steps, budget),
      seekTime: (/** @type {number} */ now) => session.#travel('time', toSimulationTime(now)),
      pass: () => session.#edit((core) => core.pass()),
      undoTo: (/** @type {{ steps: number, now: number }} */ { steps, now }) =>
        session.#edit((core) => core.undo_to(steps, now)),
    };
  }

  /**
   * Lets the stage move a session just before `apply` or `submit` changes it. Static, like `withResults`.
   *
   * @param {Session} session
   * @param {() => void} listener
   */
  static setBeforeChange(session, listener) {
    session.#beforeChange = listener;
  }

  /**
   * A copy of the current branch. Static, like `withResults`.
   *
   * @param {Session} session
   * @param {{ isFromStart?: boolean }} [how] whether it is a new run of the branch's scenario instead
   */
  static copyRun(session, { isFromStart = false } = {}) {
    /** @type {Core | undefined} */
    const core = session.query((own) => (isFromStart ? own.copy_from_start() : own.copy_for_replay()));
    const copy = new RunCopy(session, core, (error) => session.#handleError(error));
    if (isFromStart) copy.refresh();
    return copy;
  }

  /** Oldest first. After a jump they are read only on demand: that takes longer than the jump, and the stage needs none. */
  get events() {
    if (this.#events.length === 0) this.#readNewEvents();
    return this.#events;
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
    return toErrorText(await this.#start(settings));
  }

  /**
   * @param {Settings} settings
   * @returns {Promise<Result>}
   */
  async #start(settings) {
    return (await this.#isLastRequest()) ? this.#startNow(settings) : CANCELLED;
  }

  /**
   * @param {Settings} settings
   * @returns {Result}
   */
  #startNow(settings) {
    let core;
    try {
      core = new this.wasm.Playground(settings);
    } catch (error) {
      if (isRefusal(error)) return refused(error.message);
      this.#failToOpen(settings, error);
      return STOPPED;
    }
    this.#replaceCore(core, { settings });
    return DONE;
  }

  /**
   * Opens a scenario. After an error the current run continues.
   *
   * @param {string} text
   * @returns {Promise<ErrorText>} an error can have further lines that quote the text
   */
  async open(text) {
    return toErrorText(await this.#open({ run: { text } }));
  }

  /**
   * @param {SavedSession} saved
   * @returns {Promise<Result & { notices?: Notices }>}
   */
  async #open({ run, story, stage }) {
    const texts = run.tree ? String(run.tree.scenarios) : run.text;
    if (!(await this.#isLastRequest(loadFormerSentences(texts)))) return CANCELLED;
    const opened = await openRun(this.wasm, run, (core) => this.#runToGoal(core));
    switch (opened.status) {
      case 'opened': {
        // Scenes describe the steps of the run that was saved.
        const origin = { story, stage: opened.notices.mismatch ? undefined : stage };
        this.#replaceCore(opened.core, { origin, notices: opened.notices });
        return { ...DONE, notices: opened.notices };
      }
      case 'panicked':
        this.#failToOpen(this.settings, opened.panic);
        return STOPPED;
      default:
        return opened;
    }
  }

  /**
   * Adds other runs as branches. They must begin as this one did.
   *
   * @param {SavedBranch[]} runs
   * @returns {Promise<ErrorText>} the first error; the other runs are added all the same
   */
  async importBranches(runs) {
    return toErrorText(await this.#importBranches(runs));
  }

  /**
   * @param {SavedBranch[]} runs
   * @returns {Promise<Result>}
   */
  async #importBranches(runs) {
    const result = await importBranches(this.wasm, runs, {
      travel: (core) => this.#runToGoal(core),
      addBranch: (core, name) => this.#call((own) => own.import_branch(core, name)),
    });
    this.editCount += 1;
    this.#refresh();
    return result;
  }

  /**
   * Cancels the runs that are still opening. It then lets the calling script finish, so that of several requests in a
   * row only the last one does any work.
   *
   * @param {Promise<unknown>} [download] what this request must also wait for
   * @returns {Promise<boolean>} false if another request has followed this one
   */
  async #isLastRequest(download) {
    this.#requestCount += 1;
    const request = this.#requestCount;
    await download;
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
   * @param {object} run
   * @param {Settings} [run.settings] undefined if the core knows them, from a scenario
   * @param {Session['origin']} [run.origin]
   * @param {Notices} [run.notices]
   */
  #replaceCore(core, { settings, origin = {}, notices }) {
    this.onReplace?.();
    const old = this.failure ? undefined : this.#core;
    // A long run takes its time to free. After a panic, no core may be touched.
    if (old) setTimeout(() => this.failure || old.free());
    this.#core = core;
    this.failure = undefined;
    this.isTravelling = false;
    this.notice = (notices && wordNotices(notices, ENGLISH).join(' ')) || undefined;
    this.isAsSaved = !notices?.mismatch && !notices?.lostBranch;
    this.origin = origin;
    this.editCount = 0;
    this.#stepLog.clear();
    this.#firstSlot = undefined;
    this.scenario = NO_SCENARIO;
    this.scriptPosition = NO_SCRIPT;
    if (settings) this.settings = settings;
    else this.#readScenario();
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
   * @param {SeekTarget} goal
   * @param {number} [value] depends on the goal
   * @param {string} [errorIfNone] if there is no such moment
   * @param {number} [budget] how many milliseconds count as short
   * @returns {ErrorText | Promise<ErrorText>}
   */
  travel(goal, value = 0, errorIfNone = '', budget = FIRST_SLICE) {
    return whenReady(this.#travel(goal, value, budget), (result) =>
      result.status === 'no-such-moment' ? errorIfNone : toErrorText(result),
    );
  }

  /**
   * @param {SeekTarget} goal
   * @param {number} [value]
   * @param {number} [budget]
   * @returns {Result | Promise<Result>} a promise only if the travel takes longer than `budget` milliseconds
   */
  #travel(goal, value = 0, budget = FIRST_SLICE) {
    const violationBefore = this.view.violation;
    const core = this.#core;
    const firstSlice = this.#call((own) => {
      own.start_seek(goal, value);
      return runSlice(own, budget);
    });
    const needsMoreSlices = firstSlice.status === 'done' && firstSlice.value === undefined;
    const ending = needsMoreSlices && core ? this.#travelFar(core) : firstSlice;
    return whenReady(ending, (/** @type {CallResult<boolean | undefined> | Cancelled} */ end) => {
      if (end.status === 'refused' || end.status === 'cancelled') return end;
      const isForwards = goal === 'event' || goal === 'story';
      this.#refresh({ hasJumped: !isForwards });
      if (isForwards) this.#returnToViolation(violationBefore);
      if (end.status === 'stopped') return STOPPED;
      const goalExists = end.value;
      return goalExists ? DONE : NO_SUCH_MOMENT;
    });
  }

  /**
   * Continues a travel that did not end in its first slice. The session refuses all other calls meanwhile.
   *
   * @param {Core} core
   * @returns {Promise<CallResult<boolean> | Cancelled>} the value is whether the goal exists
   */
  async #travelFar(core) {
    this.isTravelling = true;
    /** @type {CallResult<boolean> | Cancelled} */
    let result;
    try {
      const goalExists = await this.#runToGoal(core);
      result = goalExists === undefined ? CANCELLED : { status: 'done', value: goalExists };
    } catch (error) {
      result = this.#handleError(error);
    }
    // If another run has opened meanwhile, `isTravelling` belongs to that run.
    if (core !== this.#core) return CANCELLED;
    this.isTravelling = false;
    if (result.status === 'done') return result;
    if (this.failure) return result.status === 'refused' ? result : STOPPED;
    // The core is somewhere along the way, while `view` still shows the start.
    this.#call((own) => own.cancel_seek());
    return result;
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
    const result = this.#call((core) => {
      core.start_seek('until', Math.floor(now));
      runSlice(core, budget);
    });
    this.#refresh();
    this.#returnToViolation(violation);
    return toErrorText(result);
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
    return this.travel('time', toSimulationTime(now));
  }

  /**
   * What `convert` makes of the view after each of these steps, for the recorder. The session stays where it is, and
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
    return toErrorText(this.#change(step, (core) => core.apply(step)));
  }

  /**
   * Sends a request of a client.
   *
   * @param {NewRequest} request
   * @returns {ErrorText}
   */
  submit({ client, operation, key, value, to, by }) {
    const words = [operation, client, key, value, to && `to ${to}`, by && `by ${by}`];
    const step = words.filter((word) => word !== undefined && word !== '').join(' ');
    const result = this.#change(step, (core) =>
      core.submit(client, /** @type {Operation} */ (operation), key, value, to, by),
    );
    return toErrorText(result);
  }

  /**
   * @param {string} step the change as a script writes it
   * @param {(core: Core) => void} change
   * @returns {Result}
   */
  #change(step, change) {
    this.#beforeChange?.();
    const { live, branch } = this.view.timeline;
    // After a panic the report must contain the step that caused it.
    this.#stepLog.add(this.view, step);
    const result = this.#call(change);
    if (result.status === 'refused') {
      this.#stepLog.removeLast();
      return result;
    }
    this.editCount += 1;
    if (!live || this.#stepLog.hasScenario) this.#stepLog.keepScenario(this.script());
    this.#refresh({ hasJumped: !live || this.view.timeline.branch !== branch });
    this.onStep?.(step);
    return result;
  }

  /**
   * Takes back the last step of the user.
   *
   * @returns {ErrorText}
   */
  undo() {
    return toErrorText(this.#edit((core) => core.undo()));
  }

  /**
   * Like `undo`, but for all steps of an action such as Disconnect.
   *
   * @returns {ErrorText}
   */
  undoAction() {
    return toErrorText(this.#edit((core) => core.undo_action()));
  }

  /** @returns {ErrorText} */
  redo() {
    return toErrorText(this.#edit((core) => core.redo()));
  }

  /**
   * Goes back to the start of the task.
   *
   * @param {boolean} showsSolution whether the script then plays it
   * @returns {ErrorText}
   */
  restartGoal(showsSolution) {
    return toErrorText(this.#edit((core) => (showsSolution ? core.show_solution() : core.restart_goal())));
  }

  /**
   * @param {number} id
   * @returns {ErrorText}
   */
  switchBranch(id) {
    const result = this.#edit((core) => core.switch(id));
    this.#stepLog.keepScenario(this.script());
    return toErrorText(result);
  }

  /**
   * @param {number} id
   * @param {string} name
   * @returns {ErrorText}
   */
  renameBranch(id, name) {
    return toErrorText(this.#edit((core) => core.rename(id, name)));
  }

  /**
   * @param {number} id
   * @returns {ErrorText}
   */
  deleteBranch(id) {
    return toErrorText(this.#edit((core) => core.delete(id)));
  }

  /**
   * Changes the branches. The session can then be at any moment of any of them, so its events are read again.
   *
   * @param {(core: Core) => void} edit
   * @returns {Result}
   */
  #edit(edit) {
    const result = this.#call(edit);
    if (result.status === 'done') this.editCount += 1;
    this.#refresh({ hasJumped: true });
    return result;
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
    const result = this.#call(query);
    return result.status === 'done' ? /** @type {T} */ (result.value) : undefined;
  }

  /**
   * Every call of the simulation goes through here.
   *
   * @template T
   * @param {(core: Core) => T} call
   * @returns {CallResult<T>}
   */
  #call(call) {
    if (this.failure || !this.#core) return STOPPED;
    if (this.isTravelling) return refused(BUSY);
    try {
      return { status: 'done', value: call(this.#core) };
    } catch (error) {
      return this.#handleError(error);
    }
  }

  /**
   * Records what the simulation has thrown. Anything but a refusal counts as a panic.
   *
   * @param {unknown} error
   * @returns {Refused | Stopped}
   */
  #handleError(error) {
    this.lastError = error;
    if (isRefusal(error)) return refused(error.message);
    this.#fail(error);
    return STOPPED;
  }

  /**
   * Reads the new view and the new events.
   *
   * @param {{ hasJumped?: boolean }} [how] whether other events led to this moment
   */
  #refresh({ hasJumped = false } = {}) {
    const branch = this.view.timeline?.branch;
    const result = this.#call((core) => /** @type {View} */ (core.view(this.#firstSlot)));
    if (result.status === 'refused') return this.#fail(new Error(result.message));
    // After a panic the last view stays on screen.
    const view = result.status === 'done' ? result.value : undefined;
    if (view) this.view = withEpochColors({ ...view, nodes: markJoiningNodes(view) });
    if (hasJumped) {
      this.jumpId += 1;
      this.#events = [];
    } else this.#readNewEvents();
    // A branch that came from another run has its own scenario.
    const hasSwitched = hasJumped && view && branch !== undefined && view.timeline.branch !== branch;
    if (hasSwitched) this.scenario = this.query((core) => core.story()) ?? NO_SCENARIO;
    this.scriptPosition =
      this.scenario.lines.length > 0
        ? (this.query((core) => core.script_position()) ?? this.scriptPosition)
        : NO_SCRIPT;
    this.#notify();
  }

  #readNewEvents() {
    const last = this.#events.at(-1)?.number ?? 0;
    if (this.view.event_count <= last) return;
    /** @type {EventLine[]} */
    const fresh = this.query((core) => core.events(last)) ?? [];
    if (fresh.length > 0) this.#events = trimEvents([...this.#events, ...fresh]);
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
