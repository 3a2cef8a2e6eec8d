// Divides a run into scenes: one idea at a time.
//
// A script starts scenes with `say "..."`. In every other run, and after the user has acted, src/story/ cuts the
// scenes and chooses their captions. This file decides which scene comes next, with these parts:
//
// - scene-facts.js reads one scene from the run, and frame-cache.js builds its frames when it is shown.
// - scene-list.js has the known scenes, and moves the session among them.
// - scene-branches.js keeps them in step with actions, Undo and Redo.
// - saved-scenes.js saves and restores them, and story-scenes.js finds those that a link has skipped.

import { startSlicing } from '../../core/session/long-run.js';
import { Session } from '../../core/session/session.js';
import { stageTexts } from '../../core/texts/stage.js';
import { hasMoreConsequences } from './consequences.js';
import { readScenes, saveScenes } from './saved-scenes.js';
import { SceneBranches } from './scene-branches.js';
import { actionScene, endOf, futureScene, pastScene, scriptedScene } from './scene-facts.js';
import { SceneList } from './scene-list.js';
import { seekTo } from './seek.js';
import { replayStory } from './story-scenes.js';
import { showsInjectedBug, withVerdict } from './verdict.js';
import { stepCaptions } from './words.js';

/** @typedef {import('../../core/session/result.js').ErrorText} ErrorText */
/** @typedef {import('./scene-facts.js').SceneFacts} SceneFacts */
/** @typedef {import('./saved-scenes.js').SavedStage} SavedStage */
/** @typedef {import('./verdict.js').Verdict} Verdict */

/** Of the steps that were taken outside the stage, as in the Lab, only this many of the last get scenes. */
const MAX_CATCH_UP_STEPS = 400;
/** A counterexample gets scenes for at most this many steps before the session's step, and as many after it. */
const MAX_VERDICT_STEPS = 10_000;
/** While the session passes many scenes, the page gets a turn after this many milliseconds. Each turn redraws it. */
const SKIPPING_SLICE_MS = 100;

/** The error of a move that was cancelled or overtaken, about which the user needs no message. */
const SILENT_ERROR = '';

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

  /**
   * Takes the scenes that were saved with another run, if it has any.
   *
   * @override
   */
  resetIfOutdated() {
    if (!super.resetIfOutdated()) return false;
    this.#branches = new SceneBranches(this.#session, this);
    const saved = this.#session.origin.stage?.scenes;
    const restored = saved && readScenes(saved, (facts) => this.sceneOf(facts));
    if (restored) {
      this.state = restored.list;
      this.#branches.state = restored.branches;
    }
    return true;
  }

  /**
   * @param {SavedStage['picture']} picture
   * @returns {SavedStage | undefined}
   */
  save(picture) {
    // A hidden stage has not looked at this run yet.
    if (this.isOutdated) return this.#session.origin.stage;
    return this.current && { scenes: saveScenes(this.state, this.#branches.state), picture };
  }

  /** The picture that was saved with the scenes, unless the run has moved on. */
  get savedPicture() {
    const hasMoved = this.isBehind || this.#branches.hasSwitched;
    if (hasMoved || !this.current) return undefined;
    // A scene that was about to appear has no picture, but the session may wait at its start.
    const { innerStep: step } = this;
    return this.#session.origin.stage?.picture ?? (step === undefined ? undefined : { step });
  }

  /**
   * Lets the stage pass through other steps on its way to the one at which the session is. They don't count as seen.
   *
   * @param {() => void} show
   */
  keepMoment(show) {
    const moment = endOf(this.#session.view);
    const { seenUpTo } = this.#branches;
    show();
    this.#branches.seenUpTo = Math.max(seenUpTo, moment.to);
    const { steps, now } = this.#session.view;
    if (steps === moment.to && now !== moment.now) seekTo(this.#session, moment, Infinity);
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

  /** The number of the last scene up to the current one that comes from the script. */
  get scriptedNumber() {
    return this.all.slice(0, this.number).filter(({ isScripted }) => isScripted).length;
  }

  /** How many scenes the script has; undefined if the run has neither a script with scenes nor a verdict. */
  get total() {
    if (this.names.length > 0) return this.names.length;
    const verdictIndex = this.all.findIndex(({ verdict }) => verdict);
    return verdictIndex < 0 ? undefined : verdictIndex + 1;
  }

  /** Whether the script of the run goes on from here: the user has changed nothing. */
  get isScripted() {
    return this.current?.isScripted ?? true;
  }

  /** Whether the script has lines left, and the user has not interfered. */
  get #hasScriptLeft() {
    const { scriptPosition, scenario, view } = this.#session;
    return scriptPosition.next < scenario.lines.length && !scriptPosition.failed && view.timeline.undo === undefined;
  }

  /** Whether no consequence of an action is left to play. */
  get isSettled() {
    return !hasMoreConsequences(this.current);
  }

  /** Whether nothing is left to show, but the cluster can go on with heartbeats. */
  get canIdle() {
    const { ending = 'calm' } = this.current ?? {};
    return this.isSettled && ending === 'calm' && !this.#hasScriptLeft && !this.upcoming;
  }

  /** What the presenter says next, if the script says it. */
  get nextSentence() {
    const { outline } = this.#session;
    const next = this.upcoming ?? outline.scenes.find(({ line }) => line >= this.nextLine);
    return this.isScripted ? next?.sentence : undefined;
  }

  /** The event that the next caption describes, unless the script has that caption. */
  get nextEvent() {
    return this.upcoming?.event;
  }

  /**
   * @param {number} step
   * @param {import('../../core/texts/languages.js').Language} language
   */
  stepCaptions(step, language) {
    return stepCaptions(this.#session, step, language);
  }

  /** @param {number} step which is on screen */
  markSeen(step) {
    this.#branches.seenUpTo = Math.max(this.#branches.seenUpTo, step);
  }

  /**
   * Lets the user change the run; see `SceneBranches`.
   *
   * @template T
   * @param {() => T} change
   */
  interrupt(change) {
    return this.#branches.interrupt(change);
  }

  // ----------------------------------------------------------------------------------------------- from scene to scene

  /**
   * Plays the first scene. A link may name a later one, if no step comes before that.
   *
   * @returns {Promise<ErrorText>}
   */
  async begin() {
    const { number = 1 } = this.#session.origin.stage ?? {};
    return (await this.next()) ?? (number > 1 ? this.goTo(number) : undefined);
  }

  /**
   * Goes to the next scene.
   *
   * @returns {Promise<ErrorText>}
   */
  async next() {
    this.resetIfOutdated();
    const session = this.#session;
    if (this.isBehind) return this.catchUp();
    this.returnToEnd();

    // After Back, the next scene is known already.
    const { upcoming } = this;
    if (upcoming?.from === session.view.steps) return (await this.enter(this.number + 1)) ?? upcoming.failure;

    // `say` lines divide a script into scenes, and all that prepares a task is one scene.
    const scriptDefinesScenes = this.names.length > 0 || session.outline.task !== undefined;
    if (this.#hasScriptLeft && this.isScripted && scriptDefinesScenes) return this.#addScriptedScene();

    // Any other script runs ahead first, so that its steps can be divided into scenes like past ones.
    const isAtEndOfRun = session.view.timeline.live;
    if (this.#hasScriptLeft && isAtEndOfRun) {
      const start = endOf(session.view);
      const line = session.scriptPosition.next;
      const error = (await session.travel('scene')) ?? (await seekTo(session, start));
      return error ?? this.#addPastScene(line);
    }
    const hasLaterSteps = session.view.steps < session.view.timeline.end_steps;
    if (hasLaterSteps || this.#hasScriptLeft) return this.#addPastScene();

    if (this.current?.ending === 'calm') return this.idle();
    return this.#addFutureScene(this.current ? 'news' : 'opening');
  }

  /** Lets one round of heartbeats pass under the current caption. If something happens in it, that is a new scene. */
  idle() {
    this.returnToEnd();
    return this.#addFutureScene('round');
  }

  /**
   * Goes back by exactly one scene.
   *
   * @param {string} [tag] of the language for an error
   * @returns {Promise<ErrorText>}
   */
  async back(tag = 'en') {
    this.resetIfOutdated();
    return this.number > 1 ? this.enter(this.number - 1) : stageTexts(tag).firstScene;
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
    if (wanted < this.number) return this.isOutdated ? SILENT_ERROR : this.enter(wanted);
    const hasMore = () => this.upcoming !== undefined || (!this.isOver && this.current?.ending !== 'calm');
    const yieldIfDue = startSlicing(SKIPPING_SLICE_MS);
    while (this.number < number && hasMore()) {
      const error = await this.next();
      if (error !== undefined) return error;
      if (this.number < number) await yieldIfDue();
      const hasRunChanged = this.isOutdated || this.isBehind;
      if (hasRunChanged) return SILENT_ERROR;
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

    // If the user has changed what follows, the next scene is not the one that the question asks about.
    const isNextSceneChanged = this.upcoming?.isScripted === false;
    if (!isNextSceneChanged) await this.next();
    const hasAdvanced = this.current !== scene && !this.isOutdated;
    if (!hasAdvanced) return undefined;

    scene.question = this.#session.grade(scene.ungraded);
    scene.ungraded = undefined;
    await this.back();
    return scene.question;
  }

  /**
   * Divides a counterexample into scenes, up to the one in which a guarantee breaks. The session then returns to the
   * step at which it was.
   *
   * @param {() => Verdict | undefined} findVerdict at the session's step
   * @returns {Promise<ErrorText>}
   */
  async buildScenesUpToVerdict(findVerdict) {
    this.returnToEnd();
    const session = this.#session;
    const originalStep = session.view.steps;
    let error;
    if (originalStep <= MAX_VERDICT_STEPS) {
      this.replaceAll([]);
      error = await seekTo(session, { to: 0, now: 0 });
    }

    const canContinue = () => {
      const hasScriptEnded = this.current !== undefined && this.isOver;
      return !this.isOutdated && !hasScriptEnded && session.view.steps < originalStep + MAX_VERDICT_STEPS;
    };
    const yieldIfDue = startSlicing(SKIPPING_SLICE_MS);
    let verdict;
    while (error === undefined && !verdict && canContinue()) {
      error = await this.next();
      verdict = findVerdict();
      await yieldIfDue();
    }
    const lastScene = this.current;
    if (this.isOutdated || !lastScene) return error;
    if (verdict) this.#addVerdict(lastScene, verdict);

    if (originalStep < lastScene.to) return this.goTo(this.numberAt(originalStep));
    if (originalStep === lastScene.to) return undefined;
    return (await session.seekStep(originalStep)) ?? this.catchUp();
  }

  // ------------------------------------------------------------------------------------------------ following the run

  /**
   * Follows a session that something else has moved or changed. If a known scene shows its step, that becomes the
   * current one. Otherwise the new steps get scenes.
   *
   * @returns {Promise<ErrorText>}
   */
  async catchUp() {
    const { view } = this.#session;
    const { steps, now, timeline } = view;
    const hadScene = this.current !== undefined;
    const hasSwitchedBranch = this.#branches.hasSwitched;
    const hasMoved = hasSwitchedBranch || this.isBehind;
    // The session only follows the picture.
    if (this.isInsideScene && !hasMoved) return undefined;

    this.innerStep = undefined;
    if (hasSwitchedBranch) this.#branches.followSwitch();
    this.#branches.adoptSessionBranch();
    const needsStoryScenes = (hasMoved || !hadScene) && this.#lacksStoryScenes;
    if (needsStoryScenes && !(await this.#addStoryScenes())) return undefined;
    const isInKnownScene = (hasMoved || needsStoryScenes) && this.enterSceneAtSession();
    if (isInKnownScene) {
      // Steps beyond the last scene were taken elsewhere, where the user may have seen them.
      const hasStepsBeyondScenes = this.all.every(({ to }) => to < timeline.end_steps);
      if (hasStepsBeyondScenes) this.#branches.seenUpTo = timeline.end_steps;
      return undefined;
    }

    // The user went back in the Lab, to a step that no scene shows.
    if (steps < (this.current?.to ?? 0)) this.forgetAfter(steps);
    const { current } = this;
    const hasOnlyTimePassed = current !== undefined && steps === current.to;
    if (hasOnlyTimePassed) {
      current.now = now;
      return undefined;
    }
    if (steps === 0 && !hadScene) return undefined;

    this.#branches.seenUpTo = timeline.end_steps;
    const hasUserActed = timeline.undo !== undefined;
    // An action takes no time. Any other new steps have passed elsewhere, such as in the Lab.
    const isAction = hasUserActed && timeline.live && current?.now === now;
    if (isAction) return this.#addActionScene(current);
    return this.#addScenesUpToSession({ isScripted: !current && !hasUserActed });
  }

  /** Whether the branch has lines of a story, from before the user's first step, that no scene of that story shows. */
  get #lacksStoryScenes() {
    const session = this.#session;
    const ofStory = this.all.filter(({ isScripted, hasLines }) => isScripted && hasLines);
    if (ofStory.length >= this.names.length) return false;
    /** @type {number | undefined} */
    const change = session.query((core) => core.steps_before_change());
    // What leads to the user's first step has scenes of its own then.
    if (change !== undefined && ofStory.length < this.all.length) return false;
    return (ofStory.at(-1)?.to ?? 0) < (change ?? session.view.timeline.end_steps);
  }

  /**
   * Replaces all scenes with those of the story.
   *
   * @returns {Promise<boolean>} false if the session has changed meanwhile, which the next `catchUp` handles
   */
  async #addStoryScenes() {
    const session = this.#session;
    const { view } = session;
    const { scenes, nextLine } = await replayStory(session);
    if (session.view !== view) return false;

    // The last scene may lead beyond the end of the branch.
    const { end_steps: to, end: now } = view.timeline;
    seekTo(session, { to, now }, Infinity);
    if (session.scriptPosition.next < nextLine) session.travel('past_line', nextLine - 1, '', Infinity);
    seekTo(session, endOf(view), Infinity);
    const number = Math.min(this.number || (session.origin.stage?.number ?? 0), scenes.length);
    const passed = scenes.filter((scene) => scene.to < view.steps).length;
    this.replaceAll(
      scenes.map((facts) => this.sceneOf(facts)),
      Math.max(number, passed),
    );
    this.#branches.seenUpTo = to;
    return true;
  }

  /**
   * Adds scenes for the last steps before the moment of the session. They are cut in slices from a copy of the run, so
   * the session can change meanwhile, and the next `catchUp` handles that.
   *
   * @param {{ isScripted: boolean }} how
   * @returns {Promise<ErrorText>}
   */
  async #addScenesUpToSession({ isScripted }) {
    const run = Session.copyRun(this.#session);
    const { current } = this;
    const { runId } = this.#session;
    const end = endOf(run.view);
    const start = Math.max(current?.to ?? 0, end.to - MAX_CATCH_UP_STEPS);
    const yieldIfDue = startSlicing();
    while (!run.approach(start)) await yieldIfDue();

    /** @type {SceneFacts[]} */
    const added = [];
    do {
      await yieldIfDue();
      const scene = pastScene(run, added.at(-1) ?? current, { end, isScripted });
      if (!scene) {
        run.free();
        return SILENT_ERROR;
      }
      added.push(scene);
    } while (run.view.steps < end.to);

    const stillFits = this.#session.runId === runId && this.current === current;
    if (!stillFits) {
      run.free();
      return undefined;
    }
    this.append(added, run);
    return this.current?.failure;
  }

  // ------------------------------------------------------------------------------------------------ adding a scene

  /**
   * Runs the script up to its next `say` line, and adds those steps as one scene.
   *
   * @returns {Promise<ErrorText>}
   */
  async #addScriptedScene() {
    const session = this.#session;
    const start = { from: session.view.steps, line: session.scriptPosition.next };
    const error = await session.travel('scene');
    if (error !== undefined) return error;
    // The lines before the first scene only prepare it.
    const wasPreparation = start.from === 0 && start.line === 0 && session.outline.scenes[0]?.line > 0;
    if (wasPreparation) return this.next();
    if (this.isOutdated) return SILENT_ERROR;
    const scene = scriptedScene(session, this.current, start);
    return this.#add({ ...scene, failure: session.scriptPosition.failed ?? scene.failure });
  }

  /** @param {SceneFacts} last */
  #addActionScene(last) {
    const scene = actionScene(this.#session, last);
    if (!scene) return SILENT_ERROR;
    this.actionCount += 1;
    return this.#add(scene);
  }

  /**
   * Adds the next scene among the steps that have happened.
   *
   * @param {number} [line] of the script, at which it begins
   * @returns {ErrorText}
   */
  #addPastScene(line) {
    const session = this.#session;
    const { end_steps: to, end: now } = session.view.timeline;
    const run = Session.copyRun(session);
    const scene = pastScene(run, this.current, { end: { to, now }, isScripted: this.isScripted, line });
    run.free();
    if (!scene) return SILENT_ERROR;
    const error = seekTo(session, scene, Infinity);
    return error === undefined ? this.#add(scene) : SILENT_ERROR;
  }

  /**
   * Simulates new steps, and adds them as a scene.
   *
   * @param {Parameters<typeof futureScene>[2]} extent
   * @returns {ErrorText}
   */
  #addFutureScene(extent) {
    const { current, isScripted } = this;
    const scene = futureScene(this.#session, current, extent);
    if (!scene) return SILENT_ERROR;
    const isIdle = extent === 'round' && scene.ending === 'calm';
    if (!isIdle || !current) return this.#add({ ...scene, isScripted, isIdle });

    // An uneventful round of heartbeats extends the current scene, so that the caption and the number stay.
    this.#branches.adoptSessionBranch();
    this.replaceCurrent({ ...current, ...endOf(this.#session.view), first: scene.first, isIdle });
    return undefined;
  }

  /**
   * @param {SceneFacts} last
   * @param {Verdict} verdict
   */
  #addVerdict(last, verdict) {
    // The wrong act of a bug can itself break the guarantee. Its caption must stay, so the verdict
    // gets a scene of its own, without steps.
    if (showsInjectedBug(last)) this.#add(withVerdict({ ...last, from: last.to, first: last.to }, verdict));
    else this.replaceCurrent(withVerdict(last, verdict));
  }

  /**
   * @param {SceneFacts} scene which ends at the moment of the session
   * @returns {ErrorText} why the script stops in it
   */
  #add(scene) {
    this.#branches.adoptSessionBranch();
    this.append([scene]);
    return scene.failure;
  }
}
