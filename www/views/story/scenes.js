// Tells a run in scenes: one idea at a time.
//
// A script starts scenes with `say "..."`. In every other run, and after the reader has acted, src/story/ cuts the
// scenes and chooses their sentences. This file decides which scene comes next, with these parts:
//
// - scene-facts.js reads one scene from the run, and camera.js films it when it is shown.
// - scene-list.js has the known scenes, and moves the session among them.
// - scene-branches.js keeps them in step with actions, Undo and Redo.

import { startSlicing } from '../../core/session/long-run.js';
import { Session } from '../../core/session/session.js';
import { SceneBranches } from './scene-branches.js';
import { actionScene, endOf, futureScene, pastScene, scriptedScene } from './scene-facts.js';
import { SceneList } from './scene-list.js';
import { seekTo } from './seek.js';
import { tellsCause, withVerdict } from './verdict.js';
import { wordStep } from './words.js';

/** @typedef {import('../../core/session/result.js').ErrorText} ErrorText */
/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */
/** @typedef {import('./verdict.js').Verdict} Verdict */

/** Of steps that happened unseen, this many of the last are told. */
const MAX_RETOLD = 400;
/** Of a counterexample, at most this many steps before its moment are told, and as many after it. */
const MAX_TOLD = 10_000;
/** While the session passes many scenes, the page gets a turn after this many milliseconds. Each turn redraws it. */
const PASSING_SLICE = 100;

export class Scenes extends SceneList {
  #session;
  #branches;
  /** How many scenes were actions of the user. */
  actionCount = 0;

  /** @param {Session} session */
  constructor(session) {
    super(session);
    this.#session = session;
    this.#branches = new SceneBranches(session, this);
  }

  /** @override */
  sync() {
    if (this.isOutdated) this.#branches = new SceneBranches(this.#session, this);
    return super.sync();
  }

  get names() {
    return this.#session.outline.scenes.map(({ name }) => name);
  }

  /** Whether the script ends with the current scene, or has ended before. */
  get isOver() {
    const { scenario } = this.#session;
    // The position of the script is also at its end while only scenes without a step follow.
    return scenario.lines.length > 0 && this.nextLine >= scenario.lines.length && !this.upcoming?.hasLines;
  }

  /** What a link calls the current scene. */
  get id() {
    return this.#session.outline.scenes[this.number - 1]?.id ?? String(this.number);
  }

  /** The number of the last scene up to the current one that the script tells. */
  get scriptedNumber() {
    return this.all.slice(0, this.number).filter(({ isScripted }) => isScripted).length;
  }

  /** How many scenes the script has; undefined if the run has neither a script with scenes nor a verdict. */
  get total() {
    return this.names.length || this.all.findIndex(({ verdict }) => verdict) + 1 || undefined;
  }

  /** Whether the script of the run goes on from here: the user has changed nothing. */
  get isScripted() {
    return this.current?.isScripted ?? true;
  }

  /** Whether the script has lines left, and the user has not interfered. */
  get #hasScript() {
    const { scriptPosition, scenario, view } = this.#session;
    return scriptPosition.next < scenario.lines.length && !scriptPosition.failed && view.timeline.undo === undefined;
  }

  /** Whether no consequence of an action is left to play. */
  get isSettled() {
    return this.current?.place === undefined || this.current.ending !== undefined;
  }

  /** Whether nothing is left to tell, but the cluster can go on with heartbeats. */
  get canIdle() {
    const { ending = 'calm' } = this.current ?? {};
    return this.isSettled && ending === 'calm' && !this.#hasScript && !this.upcoming;
  }

  /** What the presenter says next, if the script says it. */
  get nextSentence() {
    const { outline } = this.#session;
    const next = this.upcoming ?? outline.scenes.find(({ line }) => line >= this.nextLine);
    return this.isScripted ? next?.sentence : undefined;
  }

  /** The event that the next sentence tells, if the script does not. */
  get nextEvent() {
    return this.upcoming?.event;
  }

  /**
   * @param {number} step
   * @param {import('../../core/texts/languages.js').Language} language
   */
  wordStep(step, language) {
    return wordStep(this.#session, step, language);
  }

  /** @param {number} step which is on screen */
  markSeen(step) {
    this.#branches.seenUpTo = Math.max(this.#branches.seenUpTo, step);
  }

  /**
   * Lets the reader change the run; see `SceneBranches`.
   *
   * @template T
   * @param {() => T} change
   */
  interrupt(change) {
    return this.#branches.interrupt(change);
  }

  // ------------------------------------------------------------------------------------------------ from scene to scene

  /**
   * Goes to the next scene.
   *
   * @returns {Promise<ErrorText>}
   */
  async next() {
    this.sync();
    const session = this.#session;
    if (this.isBehind) return this.catchUp();
    this.returnToEnd();
    const { upcoming } = this;
    if (upcoming?.from === session.view.steps) return (await this.enter(this.number + 1)) ?? upcoming.failure;

    // What prepares a task is no story.
    const isTold = this.names.length > 0 || session.outline.task !== undefined;
    if (this.#hasScript && this.isScripted && isTold) return this.#playScene();
    if (this.#hasScript && session.view.timeline.live) {
      const start = endOf(session.view);
      const { next } = session.scriptPosition;
      const error = (await session.travel('scene')) ?? (await seekTo(session, start));
      return error ?? this.#addPast(next);
    }
    if (session.view.steps < session.view.timeline.end_steps || this.#hasScript) return this.#addPast();
    return this.current?.ending === 'calm' ? this.idle() : this.#addFuture(this.current ? 'news' : 'opening');
  }

  /** Lets one round of heartbeats pass under the current sentence. If something happens in it, that is a new scene. */
  idle() {
    this.returnToEnd();
    return this.#addFuture('round');
  }

  /**
   * Goes back by exactly one scene.
   *
   * @returns {Promise<ErrorText>}
   */
  async back() {
    this.sync();
    return this.number > 1 ? this.enter(this.number - 1) : 'This is the first scene.';
  }

  /**
   * Goes to a scene, or as far as the script leads.
   *
   * @param {number} number
   * @returns {Promise<ErrorText>}
   */
  async goTo(number) {
    this.returnToEnd();
    const wanted = Math.max(1, Math.floor(number));
    if (wanted < this.number) return this.isOutdated ? '' : this.enter(wanted);
    const hasMore = () => this.upcoming !== undefined || (!this.isOver && this.current?.ending !== 'calm');
    const yieldIfDue = startSlicing(PASSING_SLICE);
    while (this.number < number && hasMore()) {
      const error = await this.next();
      if (error !== undefined) return error;
      if (this.number < number) await yieldIfDue();
      const hasRunChanged = this.isOutdated || this.isBehind;
      if (hasRunChanged) return '';
    }
    return undefined;
  }

  /**
   * Whether the script has a question in a scene after this one.
   *
   * @param {number} number
   */
  asksAfter(number) {
    const { scenes, lines } = this.#session.outline;
    const later = lines.slice(scenes[number]?.line ?? lines.length);
    return this.isScripted && later.some(({ kind }) => kind === 'ask');
  }

  /** The question after the current scene. If the next scene has its answer, the run goes there and back. */
  async question() {
    const scene = this.current;
    if (!scene?.ungraded) return scene?.question;
    this.returnToEnd();
    if (this.isOver) return scene.question;
    if (this.upcoming?.isScripted !== false) await this.next();
    if (this.current === scene || this.isOutdated) return undefined;
    scene.question = this.#session.grade(scene.ungraded);
    scene.ungraded = undefined;
    await this.back();
    return scene.question;
  }

  /**
   * Cuts all scenes of the script up to the one that has a verdict, and returns to the current moment.
   *
   * @param {() => Verdict | undefined} findVerdict at the moment of the session
   * @returns {Promise<ErrorText>}
   */
  async tellUpTo(findVerdict) {
    this.returnToEnd();
    const session = this.#session;
    const { steps: moment } = session.view;
    let error;
    if (moment <= MAX_TOLD) {
      this.replaceAll([]);
      error = await seekTo(session, { to: 0, now: 0 });
    }
    const isWanted = () =>
      !this.isOutdated && (!this.current || !this.isOver) && session.view.steps < moment + MAX_TOLD;
    const yieldIfDue = startSlicing(PASSING_SLICE);
    let verdict;
    while (error === undefined && !verdict && isWanted()) {
      error = await this.next();
      verdict = findVerdict();
      await yieldIfDue();
    }
    const { current } = this;
    if (this.isOutdated || !current) return error;
    if (verdict) this.#addVerdict(current, verdict);
    if (moment < current.to) return this.goTo(this.numberAt(moment));
    if (moment === current.to) return undefined;
    return (await session.seekStep(moment)) ?? this.catchUp();
  }

  // ------------------------------------------------------------------------------------------------ following the run

  /**
   * Adds scenes for what has happened to the run since the current one.
   *
   * @returns {Promise<ErrorText>}
   */
  async catchUp() {
    const session = this.#session;
    const { view, outline, scriptPosition } = session;
    const { steps, now, timeline } = view;
    const hadScene = this.current !== undefined;
    const { hasSwitched } = this.#branches;
    if (!hasSwitched && this.isInsideScene && !this.isBehind) return undefined;

    const hasMoved = hasSwitched || this.isBehind;
    this.innerStep = undefined;
    if (hasSwitched) this.#branches.followSwitch();
    this.#branches.adopt();
    if (hasMoved && this.enterSceneAtSession()) {
      const hasUntoldSteps = this.all.every(({ to }) => to < timeline.end_steps);
      if (hasUntoldSteps) this.#branches.seenUpTo = timeline.end_steps;
      return undefined;
    }

    // The user went back in the Lab, to a step that no scene shows.
    if (steps < (this.current?.to ?? 0)) this.forgetAfter(steps);
    const { current } = this;
    if (current && steps === current.to) {
      current.now = now;
      return undefined;
    }
    if (steps === 0 && !hadScene) return undefined;

    // These steps come from elsewhere, where the user may have seen all of them.
    this.#branches.seenUpTo = timeline.end_steps;
    const isByHand = timeline.undo !== undefined;
    // Redo can also bring back an action from before the run was saved.
    const isAction = isByHand || (hasSwitched && session.query((core) => core.can_undo_action()));
    if (current?.now === now && isAction && timeline.live) return this.#addAction(current);

    const lastLine = outline.lines[scriptPosition.next - 1];
    // A saved run has the steps of the user in this form.
    const endsWithSavedStep = lastLine?.wait === 'at' && lastLine.kind === 'step';
    const isStory = outline.scenes[0]?.line < scriptPosition.next && !endsWithSavedStep;
    if (isStory && !current && !isByHand) return this.#add(scriptedScene(session, current, { from: 0, line: 0 }));
    return this.#retell({ isScripted: !current && !isByHand });
  }

  /**
   * Adds scenes for the last steps before the moment of the session. They are cut in slices from a copy of the run, so
   * the session can change meanwhile, and the next `catchUp` tells that.
   *
   * @param {{ isScripted: boolean }} how
   * @returns {Promise<ErrorText>}
   */
  async #retell({ isScripted }) {
    const run = Session.copyRun(this.#session);
    const { current } = this;
    const { runId } = this.#session;
    const end = endOf(run.view);
    const start = Math.max(current?.to ?? 0, end.to - MAX_RETOLD);
    const yieldIfDue = startSlicing();
    while (!run.approach(start)) await yieldIfDue();

    /** @type {SceneFacts[]} */
    const retold = [];
    do {
      await yieldIfDue();
      const scene = pastScene(run, retold.at(-1) ?? current, { end, isScripted });
      if (!scene) {
        run.free();
        return '';
      }
      retold.push(scene);
    } while (run.view.steps < end.to);

    const stillFits = this.#session.runId === runId && this.current === current;
    if (!stillFits) return void run.free();
    this.append(retold, run);
    return this.current?.failure;
  }

  // ------------------------------------------------------------------------------------------------ adding a scene

  /**
   * Plays the lines up to the next `say`.
   *
   * @returns {Promise<ErrorText>}
   */
  async #playScene() {
    const session = this.#session;
    const { steps } = session.view;
    const { next } = session.scriptPosition;
    const error = await session.travel('scene');
    if (error !== undefined) return error;
    // The lines before the first scene only prepare it.
    if (steps === 0 && next === 0 && session.outline.scenes[0]?.line > 0) return this.next();
    if (this.isOutdated) return '';
    const scene = scriptedScene(session, this.current, { from: steps, line: next });
    return this.#add({ ...scene, failure: session.scriptPosition.failed ?? scene.failure });
  }

  /** @param {SceneFacts} last */
  #addAction(last) {
    const scene = actionScene(this.#session, last);
    if (!scene) return '';
    this.actionCount += 1;
    return this.#add(scene);
  }

  /**
   * Adds the next scene among the steps that have happened.
   *
   * @param {number} [line] of the script, at which it begins
   * @returns {ErrorText}
   */
  #addPast(line) {
    const session = this.#session;
    const { end_steps: to, end: now } = session.view.timeline;
    const run = Session.copyRun(session);
    const scene = pastScene(run, this.current, { end: { to, now }, isScripted: this.isScripted, line });
    run.free();
    if (!scene || seekTo(session, scene, Infinity) !== undefined) return '';
    return this.#add(scene);
  }

  /**
   * @param {Parameters<typeof futureScene>[2]} extent
   * @returns {ErrorText}
   */
  #addFuture(extent) {
    const { current, isScripted } = this;
    const scene = futureScene(this.#session, current, extent);
    if (!scene) return '';
    const isIdle = extent === 'round' && scene.ending === 'calm';
    if (!isIdle || !current) return this.#add({ ...scene, isScripted, isIdle });

    this.#branches.adopt();
    this.replaceCurrent({ ...current, ...endOf(this.#session.view), first: scene.first, isIdle });
    return undefined;
  }

  /**
   * @param {SceneFacts} last
   * @param {Verdict} verdict
   */
  #addVerdict(last, verdict) {
    // The wrong act of a bug can itself break the guarantee. Its sentence must stay, so the verdict gets a still.
    if (tellsCause(last)) this.#add(withVerdict({ ...last, from: last.to, first: last.to }, verdict));
    else this.replaceCurrent(withVerdict(last, verdict));
  }

  /**
   * @param {SceneFacts} scene which ends at the moment of the session
   * @returns {ErrorText} why the script stops in it
   */
  #add(scene) {
    this.#branches.adopt();
    this.append([scene]);
    return scene.failure;
  }
}
