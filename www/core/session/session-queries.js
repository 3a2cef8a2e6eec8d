// What a session can tell about its run at the current moment. No query changes the run.

import { withBareClaims } from '../texts/bare-claim.js';
import { toRanges } from './shared-lists.js';

/** @typedef {import('./wasm.js').Core} Core */
/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').BranchCard} BranchCard */
/** @typedef {import('../model/types.js').Difference} Difference */
/** @typedef {import('../model/types.js').Strip} Strip */
/** @typedef {import('../model/types.js').Metrics} Metrics */
/** @typedef {import('../model/types.js').CheckCard} CheckCard */
/** @typedef {import('../model/types.js').MessageDetails} MessageDetails */
/** @typedef {import('../model/types.js').OptionCard} OptionCard */
/** @typedef {import('../model/types.js').GoalCard} GoalCard */
/** @typedef {import('../model/types.js').Story} Story */
/** @typedef {import('../model/types.js').Outline} Outline */
/** @typedef {import('../model/types.js').ScriptPosition} ScriptPosition */

/** The value of the option `bug` for a run without injected bugs. */
export const NO_BUGS = 'none';

/** @type {Story} */
export const NO_SCENARIO = { title: '', story: '', lines: [] };
/** @type {Outline} */
const NO_OUTLINE = { title: '', story: '', protocol: '', scenes: [], questions: [], lines: [] };
/** @type {ScriptPosition} */
export const NO_SCRIPT = { next: 0, by_hand: false };

export class SessionQueries {
  /** The cluster at the current moment. Read only. @type {View} */
  view = /** @type {View} */ ({});
  /** @type {import('../model/types.js').Settings} */
  settings = {};
  /** Identifies the run: it changes when another one opens. */
  runId = 0;
  /** Changes when the session jumps to a moment other than the next one, or opens another run. */
  jumpId = 0;
  /** Title, story and script; empty for a cluster that was only started. @type {Story} */
  scenario = NO_SCENARIO;
  /** @type {ScriptPosition} */
  scriptPosition = NO_SCRIPT;
  /** A warning about the run that was opened last. @type {string | undefined} */
  notice;
  /** Whether that run has opened whole, and replays as it did when it was saved. */
  isAsSaved = true;
  /** What came with that run. @type {Pick<import('./saved-session.js').SavedSession, 'story' | 'stage'>} */
  origin = {};
  /** How often the user has changed the run or its branches since it opened. Moving through time doesn't count. */
  editCount = 0;
  /** Set after a panic. @type {import('./step-log.js').PanicReport | undefined} */
  failure;
  /** What the simulation has thrown last. @type {any} */
  lastError;
  #outlined = { scenario: NO_SCENARIO, outline: NO_OUTLINE };

  /** The lines of `scenario` as data. A saved run can have thousands, so they are converted only when someone asks. */
  get outline() {
    const { scenario } = this;
    if (this.#outlined.scenario !== scenario)
      this.#outlined = { scenario, outline: this.query((core) => core.outline()) ?? NO_OUTLINE };
    return this.#outlined.outline;
  }

  /**
   * The refusal that has this text, for translations.
   *
   * @param {string} text
   * @returns {import('../texts/by-kind.js').Source | undefined}
   */
  refusalOf(text) {
    return this.lastError?.message === text ? this.lastError : undefined;
  }

  /**
   * Calls the simulation. `Session` implements this.
   *
   * @template T
   * @param {(core: Core) => unknown} query
   * @returns {T | undefined} undefined after an error
   */
  query(query) {
    throw new Error(`A session must override this method. It was called with ${query}`);
  }

  /**
   * How a valid step is read, if it looks like a typing mistake.
   *
   * @param {string} step
   */
  stepWarning(step) {
    return this.query((core) => core.step_warning(step));
  }

  /** @returns {BranchCard[]} */
  branches() {
    return this.query((core) => core.branches()) ?? [];
  }

  /**
   * The first event at which two branches differ.
   *
   * @param {number} left
   * @param {number} right
   * @returns {Difference | undefined}
   */
  compareBranches(left, right) {
    return this.query((core) => core.compare(left, right));
  }

  /**
   * The current branch for the timeline.
   *
   * @param {number} markCount how many marks fit
   * @returns {Strip}
   */
  timeline(markCount) {
    return this.query((core) => core.strip(markCount)) ?? { end: this.view.now, epochs: [], key_events: [] };
  }

  /** @returns {Metrics | undefined} */
  metrics() {
    return this.query((core) => core.metrics());
  }

  /**
   * Every invariant, and whether it holds.
   *
   * @returns {CheckCard[]}
   */
  invariants() {
    return this.query((core) => core.checks()) ?? [];
  }

  /**
   * What these checks have left out.
   *
   * @returns {import('../model/types.js').Gap[]}
   */
  gaps() {
    return this.query((core) => core.gaps()) ?? [];
  }

  /**
   * The contents of a message; undefined after its arrival.
   *
   * @param {string} id
   * @returns {MessageDetails | undefined}
   */
  messageDetails(id) {
    return this.query((core) => core.message(id));
  }

  /**
   * What the user can change while the cluster runs.
   *
   * @returns {OptionCard[]}
   */
  options() {
    return this.query((core) => core.options()) ?? [];
  }

  /**
   * The injected bugs.
   *
   * @returns {string[]}
   */
  get activeBugs() {
    /** @type {string | undefined} */
    const names = this.query((core) => core.bug());
    return names?.split(' ').filter((name) => name !== NO_BUGS) ?? [];
  }

  /**
   * The current branch as a scenario that opens at this moment.
   *
   * @returns {string}
   */
  script() {
    return this.query((core) => core.script()) ?? '';
  }

  /**
   * A question to a learner, with its right answer at this moment.
   *
   * @param {string} line of the script
   * @returns {import('../model/types.js').GradedQuestion | undefined}
   */
  grade(line) {
    /** @type {import('../model/types.js').GradedQuestion | undefined} */
    const question = this.query((core) => core.grade(line));
    // Recordings store the question, and the English of the claims is in its reasons already.
    return question && withBareClaims(question, this.view);
  }

  /**
   * The task of the scenario, once the run has come to it.
   *
   * @returns {GoalCard | undefined}
   */
  goal() {
    return this.query((core) => core.goal());
  }

  /** Changes when another run opens, and with every change that the user makes to it. */
  get revision() {
    return `${this.runId} ${this.editCount}`;
  }

  /** The run with all its branches. */
  saveTree() {
    return /** @type {import('./saved-session.js').SavedTree} */ (this.query((core) => core.save()));
  }

  /** The current branch as a scenario, and which of its lines are steps of the user. */
  saveBranch() {
    return { text: this.script(), byHand: toRanges(this.query((core) => core.lines_by_hand()) ?? []) };
  }

  /** Whether the current branch is the scenario that was opened, without a step of the user, even in its future. */
  get isUnchanged() {
    return this.query((core) => core.is_unchanged()) === true;
  }
}
