// Clusters of other protocols beside the first one: the same size, clients, seed and network, and each action of the
// user by role.
//
// Only the first cluster has branches. Each of them has a list of actions, with the steps that every cluster took for
// it. After Undo, Redo or a switch, the other clusters replay the list of the branch on screen.

import { App } from '../../../core/session/app.js';
import { startSlicing } from '../../../core/session/long-run.js';
import { toErrorText } from '../../../core/session/result.js';
import { Session } from '../../../core/session/session.js';
import { SharedLists, itemsIn } from '../../../core/session/shared-lists.js';
import { settingsBeside } from '../../../core/session/restart.js';
import { labTexts } from '../texts/lab.js';
import { sizesBeside } from './compared-sizes.js';
import { counterpartStep } from './counterparts.js';

/** @typedef {import('../../../core/model/types.js').Settings} Settings */
/** @typedef {import('../../../core/session/result.js').ErrorText} ErrorText */
/** @typedef {import('../../../core/session/shared-lists.js').Ranges} Ranges */

/** @typedef {{ steps: number, now: number }} Moment */
/** @typedef {Moment & { taken: string[] }} Move the steps that one cluster took, and the moment before them */
/** @typedef {Move[]} Action has a move for each cluster, and begins with that of the first */

/**
 * @typedef {object} SavedComparison
 * @property {Settings[]} settings of the other clusters
 * @property {Moment[]} moments at which those are
 * @property {Action[]} actions of all branches
 * @property {Ranges} shown those of the current branch
 * @property {[id: number, actions: Ranges][]} branches
 */

/** More clusters do not fit next to the first one. */
const MAX_OTHERS = 2;
/** In milliseconds. */
const TRAVEL_POLL = 50;
const STOPS_SERVER = /^(crash|tear|pause) /;

/** @type {(session: Session) => Moment} */
const momentOf = ({ view: { steps, now } }) => ({ steps, now });

/** @type {(wasm: Session['wasm'], settings: Settings[]) => Session[]} */
const startSessions = (wasm, settings) => settings.slice(0, MAX_OTHERS).map((own) => new Session(wasm, own));

/**
 * The moves in which one cluster has taken a step.
 *
 * @param {Action[]} actions
 * @param {number} place of that cluster in an action
 */
const movesIn = (actions, place) => actions.map((action) => action[place]).filter(({ taken }) => taken.length > 0);

export class Comparison {
  #first;
  #unsubscribe;
  /** The actions that the other clusters have, including those in their future. @type {Action[]} */
  #actions = [];
  /** @type {Map<number, Action[]>} */
  #actionsByBranch = new Map();
  /** The action that is under way. @type {Action | undefined} */
  #recorded;
  /** Each of the other clusters has an app of its own. @type {App[]} */
  apps;

  /**
   * Replaces the app's comparison.
   *
   * @param {App} first
   * @param {Session[]} others
   */
  constructor(first, others) {
    const { session, player } = first;
    player.comparison?.close();
    player.comparison = this;
    this.#first = first;
    this.apps = others.map((other) => this.#createApp(other));
    const { runId } = session;
    this.#unsubscribe = session.subscribe(() => session.runId !== runId && this.#followNewRun());
    first.update();
  }

  /**
   * Starts clusters like that of the app. An empty list ends the comparison.
   *
   * @param {App} first
   * @param {string[]} protocols
   */
  static start(first, protocols) {
    const { session, player } = first;
    const others = protocols.filter((name) => name !== session.vocabulary.protocol);
    const cards = others.flatMap((name) => session.protocols.find(({ protocol }) => protocol === name) ?? []);
    const settings = cards.map((card) => ({ ...settingsBeside(session, card), ...sizesBeside(card, session) }));
    if (settings.length > 0) new Comparison(first, startSessions(session.wasm, settings)).follow();
    else player.comparison?.close();
  }

  /**
   * Replays the other clusters of a saved comparison, in slices.
   *
   * @param {App} first
   * @param {SavedComparison} saved
   * @returns {Promise<() => void>} puts them beside the first one, once that is restored
   */
  static async prepare(first, { settings, moments, actions, shown, branches }) {
    const others = startSessions(first.session.wasm, settings);
    const shownActions = itemsIn(actions, shown);
    const yieldIfDue = startSlicing();
    for (const [at, other] of others.entries()) {
      for (const move of [...movesIn(shownActions, at + 1), { ...moments[at], taken: [] }]) {
        if ((await other.seekTime(move.now)) !== undefined || !makeMove(other, move)) break;
        await yieldIfDue();
      }
    }
    return () => {
      const comparison = new Comparison(first, others);
      for (const [id, ranges] of branches) comparison.#actionsByBranch.set(id, itemsIn(actions, ranges));
      comparison.#actionsByBranch.set(first.session.view.timeline.branch, shownActions);
      comparison.#actions = shownActions;
    };
  }

  /**
   * @param {{ isShownOnly?: boolean }} [how] whether to leave out the other branches
   * @returns {SavedComparison}
   */
  save({ isShownOnly = false } = {}) {
    /** @type {SharedLists<Action>} */
    const lists = new SharedLists();
    const shown = lists.add(this.#actions);
    /** @type {SavedComparison['branches']} */
    const branches = isShownOnly ? [] : [...this.#actionsByBranch].map(([id, actions]) => [id, lists.add(actions)]);
    const settings = this.sessions.map((session) => session.settings);
    return { settings, moments: this.sessions.map(momentOf), actions: lists.items, shown, branches };
  }

  /** @param {Session} session */
  #createApp(session) {
    const first = this.#first;
    const app = new App(session, first.player);
    app.language = first.language;
    // The panels render with the first cluster.
    app.subscribe(() => first.update());
    return app;
  }

  get sessions() {
    return this.apps.map(({ session }) => session);
  }

  get #allApps() {
    return [this.#first, ...this.apps];
  }

  close() {
    this.#unsubscribe();
    this.#first.player.comparison = undefined;
    for (const session of this.sessions) session.close();
    this.#first.update();
  }

  /** A new cluster gets new companions, whereas a story is about one protocol. */
  #followNewRun() {
    const first = this.#first;
    const isStory = first.session.scenario.lines.length > 0;
    Comparison.start(first, isStory ? [] : first.compared);
    // The app clears its messages once the run has opened.
    if (isStory) setTimeout(() => first.setFeedback('caption', labTexts(first.language.tag).comparison.ended));
  }

  // ------------------------------------------------------------------------------------------------ actions

  /** The actions before the moment on screen. */
  get #pastActions() {
    const views = this.#allApps.map(({ session }) => session.view);
    const isDone = (/** @type {Move} */ { steps, now, taken }, /** @type {number} */ at) =>
      views[at].steps >= steps + taken.length && (taken.length > 0 || this.#first.player.now >= now);
    return this.#actions.filter((action) => action.every(isDone));
  }

  /**
   * Notes what each cluster does in an action. In the past, that starts a branch even if the first one does nothing.
   *
   * @param {() => ErrorText} act
   */
  record(act) {
    const { session } = this.#first;
    const first = Session.withResults(session);
    const past = this.#pastActions;
    // The first cluster may have no later step, and would then not start a branch by itself.
    const needsBranch = past.length < this.#actions.length && session.view.steps === session.view.timeline.end_steps;
    if (needsBranch) first.undoTo(momentOf(session));

    /** @type {Action} */
    const action = this.#allApps.map((app) => ({ ...momentOf(app.session), taken: [] }));
    this.#recorded = action;
    const error = act();
    this.#recorded = undefined;
    if (action.every(({ taken }) => taken.length === 0)) {
      if (needsBranch) session.redo();
      return error;
    }

    if (action[0].taken.length === 0) first.pass();
    // A cluster that has taken a step has lost its future with it.
    const later = this.#actions.slice(past.length);
    this.sessions.forEach((other, at) => action[at + 1].taken.length === 0 && replay(other, at + 1, later, []));
    this.#actions = [...past, action];
    this.#actionsByBranch.set(session.view.timeline.branch, this.#actions);
    return error;
  }

  /**
   * Takes at most one step in each cluster, unless the user's own one refuses. Any other that refuses says so.
   *
   * @param {(session: Session) => ErrorText} change
   * @param {Session} own
   */
  change(change, own) {
    const apps = this.#allApps;
    const changeAndNote = (/** @type {Session} */ session) => {
      const move = this.#recorded?.[apps.findIndex((app) => app.session === session)];
      const { steps } = session.view;
      const error = change(session);
      const { undo: step } = session.view.timeline;
      if (step && session.view.steps > steps) move?.taken.push(step);
      return error;
    };
    const error = changeAndNote(own);
    if (error) return error;
    for (const app of apps) if (app.session !== own) app.setFeedback('caption', changeAndNote(app.session));
    return error;
  }

  /**
   * @param {string} step
   * @param {Session} own
   * @returns {(session: Session) => ErrorText}
   */
  planStep(step, own) {
    const { tag } = this.#first.language;
    const planFor = (/** @type {Session} */ session) =>
      session === own ? { step } : counterpartStep(step, own.view, session.view, this.#stoppedWith(own, session), tag);
    const plans = new Map(this.#allApps.map(({ session }) => [session, planFor(session)]));
    return (session) => {
      const plan = plans.get(session) ?? { step };
      return 'error' in plan ? plan.error : session.apply(plan.step);
    };
  }

  /**
   * A server that has stopped leads no longer, so only this tells what to restart with it.
   *
   * @param {Session} own
   * @param {Session} other
   * @returns {Map<string, string>}
   */
  #stoppedWith(own, other) {
    const sessions = this.#allApps.map(({ session }) => session);
    const stoppedIn = (/** @type {Action} */ action, /** @type {Session} */ session) =>
      action[sessions.indexOf(session)].taken.find((step) => STOPS_SERVER.test(step))?.split(' ')[1] ?? '';
    const ids = own.view.nodes.filter(({ up, paused }) => !up || paused).map(({ id }) => id);
    const actions = this.#pastActions.filter((action) => ids.includes(stoppedIn(action, own)));
    return new Map(actions.map((action) => [stoppedIn(action, own), stoppedIn(action, other)]));
  }

  // ------------------------------------------------------------------------------------------------ branches

  /** @param {number} branch */
  countActionsBeside(branch) {
    return this.#actionsByBranch.get(branch)?.filter(([{ taken }]) => taken.length === 0).length ?? 0;
  }

  get canUndo() {
    return this.#pastActions.length > 0;
  }

  /** Takes the first cluster back before the last action. The others need `follow`. */
  undo() {
    const { session } = this.#first;
    const past = this.#pastActions;
    const error = toErrorText(Session.withResults(session).undoTo(past[past.length - 1][0]));
    if (error === undefined) this.#actionsByBranch.set(session.view.timeline.branch, past.slice(0, -1));
    return error;
  }

  /** Brings the other clusters to the branch and the time of the first one. */
  follow() {
    const { session } = this.#first;
    // A cluster refuses all changes during a long travel.
    if (this.sessions.some(({ isTravelling }) => isTravelling)) {
      setTimeout(() => this.#first.player.comparison === this && this.follow(), TRAVEL_POLL);
      return;
    }
    const wanted = this.#actionsOfBranch();
    const firstDifference = wanted.findIndex((action, at) => action !== this.#actions[at]);
    const shared = firstDifference < 0 ? wanted.length : firstDifference;
    this.sessions.forEach((other, at) => {
      replay(other, at + 1, this.#actions.slice(shared), wanted.slice(shared));
      other.seekTime(session.view.now);
    });
    this.#actions = wanted;
  }

  /** A branch that no action has started, such as an experiment of "Why?", has the actions before its fork. */
  #actionsOfBranch() {
    const { session } = this.#first;
    const { branch } = session.view.timeline;
    let actions = this.#actionsByBranch.get(branch);
    if (!actions) {
      const fork = session.branches().find(({ current }) => current)?.fork_steps ?? 0;
      actions = this.#actions.filter(([{ steps }]) => steps < fork);
      this.#actionsByBranch.set(branch, actions);
    }
    return actions;
  }
}

/**
 * Replaces the last actions of a compared cluster. Unless it gets new ones, it moves no further than it was.
 *
 * @param {Session} session
 * @param {number} place of its moves in an action
 * @param {Action[]} old
 * @param {Action[]} fresh
 */
function replay(session, place, old, fresh) {
  const [firstOld] = movesIn(old, place);
  const moves = movesIn(fresh, place);
  if (!firstOld && moves.length === 0) return;

  const before = momentOf(session);
  if (firstOld) Session.withResults(session).undoTo(firstOld);
  for (const move of moves) if (!makeMove(session, move)) break;
  if (moves.length === 0 && before.steps < session.view.steps) goTo(session, before);
  // The steps of the other branches are in their actions.
  for (const { id, current } of session.branches()) if (!current) session.deleteBranch(id);
}

/**
 * @param {Session} session
 * @param {Move} move
 * @returns {boolean} false if it doesn't fit the run, as in a file that is damaged or replays differently
 */
function makeMove(session, move) {
  goTo(session, move);
  return session.view.steps === move.steps && move.taken.every((step) => session.apply(step) === undefined);
}

/**
 * @param {Session} session
 * @param {Moment} moment
 */
function goTo(session, { steps, now }) {
  const goToTime = () => session.travel('time', now, '', Infinity);
  goToTime();
  // Beyond the end of its run, a cluster stops at the first violation.
  if (session.view.now < now) goToTime();
  if (session.view.steps > steps) session.travel('steps', steps, '', Infinity);
}
