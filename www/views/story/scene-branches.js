// Keeps the scenes in step with the branches of a run: after an action in mid-scene, Undo, Redo or a branch switch.

import { seekTo } from './seek.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('./frame-cache.js').StoryScene} StoryScene */

/**
 * What an action has discarded, and Undo brings back.
 *
 * @typedef {object} Interruption
 * @property {number} step after which the user acted
 * @property {number} endSteps how far the run had been simulated
 * @property {number} seenUpTo
 * @property {readonly StoryScene[]} scenes all that there were
 * @property {number} number of the one on screen
 * @property {number} [restoredBranch] the branch on which Undo has last brought it back
 */

/** @typedef {{ branch: number, enteredAt: number, seenUpTo: number, interruptions: Interruption[] }} BranchesState */

export class SceneBranches {
  #session;
  #list;
  /** The branch whose steps the scenes show. */
  #branch = 0;
  /** How many steps the run had when it came to that branch. */
  #branchEnteredAt = 0;
  /** @type {Interruption[]} */
  #interruptions = [];
  /** The last step of this branch that the user has seen. */
  seenUpTo = 0;

  /**
   * @param {Session} session
   * @param {import('./scene-list.js').SceneList} list
   */
  constructor(session, list) {
    this.#session = session;
    this.#list = list;
  }

  /** @returns {BranchesState} */
  get state() {
    const { seenUpTo } = this;
    return { branch: this.#branch, enteredAt: this.#branchEnteredAt, seenUpTo, interruptions: this.#interruptions };
  }

  set state({ branch, enteredAt, seenUpTo, interruptions }) {
    this.#branch = branch;
    this.#branchEnteredAt = enteredAt;
    this.seenUpTo = seenUpTo;
    this.#interruptions = interruptions;
  }

  /** Whether the session is on another branch than the scenes. */
  get hasSwitched() {
    return this.#list.current !== undefined && this.#session.view.timeline.branch !== this.#branch;
  }

  /** Records that the scenes show the session's branch. */
  adoptSessionBranch() {
    this.#branch = this.#session.view.timeline.branch;
  }

  /**
   * Lets the user change the run at the step at which the session is. The current scene then ends there, and all that
   * came later is discarded. If the change is refused, everything stays as it was.
   *
   * @template T
   * @param {() => T} change
   * @returns {T} whatever `change` returns
   */
  interrupt(change) {
    const session = this.#session;
    const list = this.#list;
    // The steps that prepare a task must stay, or it would never begin.
    if (list.current?.startsTask) list.returnToEnd();
    const { steps: step, timeline } = session.view;
    const endSteps = timeline.end_steps;
    const stateForUndo = { step, endSteps, seenUpTo: this.seenUpTo, scenes: list.all, number: list.number };
    const keptScenes = list.upToSession();
    const { innerStep } = list;

    list.innerStep = undefined;
    // The timeline keeps the discarded steps as a branch only if the user has seen some of them.
    const hasSeenLaterSteps = this.seenUpTo > step;
    session.query((core) => core.set_interruption(hasSeenLaterSteps));
    const result = change();
    session.query((core) => core.set_interruption(undefined));
    const wasRejected = session.view.steps === step;
    if (wasRejected) {
      list.innerStep = innerStep;
      return result;
    }

    const hasDiscardedSteps = endSteps > step;
    if (hasDiscardedSteps) this.#interruptions.push(stateForUndo);
    list.replaceAll(keptScenes);
    this.adoptSessionBranch();
    this.#branchEnteredAt = step;
    this.seenUpTo = step;
    // A link to this moment must not go on with the rest of the story. A task keeps its solution.
    if (!session.goal()) session.query((core) => core.end_script());
    return result;
  }

  /** Keeps what the scenes have in common with the branch that the session has switched to. */
  followSwitch() {
    const { steps, timeline } = this.#session.view;
    const oldBranchEnteredAt = this.#branchEnteredAt;
    this.#branchEnteredAt = steps;

    // Undo returns to the run as it was before an action, so the scenes that the action discarded fit again.
    const undone = this.#findUndoneInterruption();
    if (undone) {
      undone.restoredBranch = timeline.branch;
      this.#list.replaceAll(undone.scenes, undone.number);
      this.seenUpTo = undone.seenUpTo;
      return;
    }

    this.seenUpTo = timeline.end_steps;
    this.#cutScenesAt(this.#countCommonSteps(oldBranchEnteredAt));
  }

  /** The action that Undo has just taken back, if it had discarded steps. */
  #findUndoneInterruption() {
    const { steps, timeline } = this.#session.view;
    if (!timeline.redo) return undefined;
    // Undo always makes a new branch, whereas Redo leads to an older one, whose length may match by chance.
    const isNewBranch = timeline.branch > this.#branch;
    const matchesRun = (/** @type {Interruption} */ { step, endSteps, restoredBranch }) =>
      step === steps && endSteps === timeline.end_steps && (isNewBranch || restoredBranch === timeline.branch);
    return this.#interruptions.filter(matchesRun).at(-1);
  }

  /**
   * Forgets what the scenes show after the point at which two branches part.
   *
   * @param {number} forkStep how many steps the branches share
   */
  #cutScenesAt(forkStep) {
    const session = this.#session;
    const { steps, now } = session.view;
    const splitScene = this.#list.all.findIndex(({ first, to }) => first < forkStep && forkStep < to);
    const isBeforeFork = steps < forkStep;
    if (splitScene < 0 || isBeforeFork) return this.#list.forgetAfter(forkStep);

    // The branches part in the middle of a scene, as after Redo. A scene is cut at the session's position, so the
    // session visits the fork and then returns.
    seekTo(session, { to: forkStep, now: 0 }, Infinity);
    this.#list.replaceAll(this.#list.upToSession(splitScene + 1));
    seekTo(session, { to: steps, now }, Infinity);
  }

  /**
   * How many steps the branch of the scenes shares with that of the session.
   *
   * @param {number} enteredAt how many steps the run had when it came to the branch of the scenes
   */
  #countCommonSteps(enteredAt) {
    const session = this.#session;
    const { branch } = session.view.timeline;
    const firstDifference = session.compareBranches(this.#branch, branch);
    if (firstDifference) return firstDifference.number - 1;

    // The scenes' branch no longer exists. Undo had made it, and either Redo or a fork from its past has removed it.
    const isRedo = branch < this.#branch;
    if (isRedo) return enteredAt;
    const forkedAt = session.branches().find(({ current }) => current)?.fork_steps ?? 0;
    return Math.min(enteredAt, forkedAt);
  }
}
