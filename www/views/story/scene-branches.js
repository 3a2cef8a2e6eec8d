// Keeps the scenes in step with the branches of a run: after an action in mid-scene, Undo, Redo or a switch of branches.

import { seekTo } from './seek.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('./camera.js').StoryScene} StoryScene */

/**
 * What an action has discarded, and Undo brings back.
 *
 * @typedef {object} Interruption
 * @property {number} step after which the reader acted
 * @property {number} endSteps how far the run had been simulated
 * @property {number} seenUpTo
 * @property {readonly StoryScene[]} scenes all that there were
 * @property {number} number of the one on screen
 * @property {number} [restoredBranch] the branch on which Undo has last brought it back
 */

export class SceneBranches {
  #session;
  #list;
  /** The branch whose steps the scenes tell. */
  #branch = 0;
  /** How many steps the run had when it came to that branch. */
  #branchEnteredAt = 0;
  /** @type {Interruption[]} */
  #interruptions = [];
  /** The last step of this branch that the reader has seen. */
  seenUpTo = 0;

  /**
   * @param {Session} session
   * @param {import('./scene-list.js').SceneList} list
   */
  constructor(session, list) {
    this.#session = session;
    this.#list = list;
  }

  /** Whether the session is on another branch than the scenes. */
  get hasSwitched() {
    return this.#list.current !== undefined && this.#session.view.timeline.branch !== this.#branch;
  }

  /** Records that the scenes tell the session's branch. */
  adopt() {
    this.#branch = this.#session.view.timeline.branch;
  }

  /**
   * Lets the reader change the run at the step at which the session is. The current scene then ends there, and all that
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
    const interruption = { step, endSteps, seenUpTo: this.seenUpTo, scenes: list.all, number: list.number };
    const kept = list.upToSession();
    const { innerStep } = list;

    list.innerStep = undefined;
    session.query((core) => core.set_interruption(this.seenUpTo > step));
    const result = change();
    session.query((core) => core.set_interruption(undefined));
    if (session.view.steps === step) {
      list.innerStep = innerStep;
      return result;
    }

    if (endSteps > step) this.#interruptions.push(interruption);
    list.replaceAll(kept);
    this.adopt();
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
    // Undo always makes a new branch, whereas Redo leads to an older one, whose length may match by chance.
    const isNewBranch = timeline.branch > this.#branch;
    const matchesRun = (/** @type {Interruption} */ { step, endSteps, restoredBranch }) =>
      step === steps && endSteps === timeline.end_steps && (isNewBranch || restoredBranch === timeline.branch);
    const undone = timeline.redo ? this.#interruptions.filter(matchesRun).at(-1) : undefined;
    if (undone) {
      undone.restoredBranch = timeline.branch;
      this.#list.replaceAll(undone.scenes, undone.number);
      this.seenUpTo = undone.seenUpTo;
      return;
    }

    this.seenUpTo = timeline.end_steps;
    this.#cutScenesAt(this.#countCommonSteps(oldBranchEnteredAt));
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
    const difference = session.compareBranches(this.#branch, branch);
    if (difference) return difference.number - 1;
    // A branch that Undo has made is gone after Redo, which leads to an older branch, and after a fork from its past.
    const isRedo = branch < this.#branch;
    if (isRedo) return enteredAt;
    const forkedAt = session.branches().find(({ current }) => current)?.fork_steps ?? 0;
    return Math.min(enteredAt, forkedAt);
  }
}
