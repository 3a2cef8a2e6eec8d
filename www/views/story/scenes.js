// Tells a run in scenes: one idea at a time.
//
// A script starts scenes with `say "..."`. In every other run, and after the reader has acted, src/story/ cuts the
// scenes and chooses their sentences. This file keeps the scenes of a run in a row. A scene remembers its frames, so
// that it can be shown again without the simulation.
//
// The session is at the end of the current scene, unless `moveTo` or a seek from outside has put it at a step inside.

import { frameOf } from '../stage/frame.js';
import { cutAction, film, notesSince, questionSince, seekTo } from './film.js';
import { shortenScene } from './shorten.js';
import { endWith, tellsCause } from './verdict.js';
import { wordScene, wordStep } from './words.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('../../core/session/result.js').ErrorText} ErrorText */
/** @typedef {import('../../core/model/types.js').Scene} Cut */
/** @typedef {import('../../core/model/types.js').GradedQuestion} GradedQuestion */
/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {import('./verdict.js').Verdict} Verdict */

/**
 * @typedef {object} StoryScene
 * @property {string} sentence
 * @property {import('../../core/texts/phrases.js').Source} [event] which the sentence tells, for translations
 * @property {boolean} [isState] whether the sentence tells how things stand, and not what has happened
 * @property {number} [cue] the frame with which a sentence that the stage has found becomes true
 * @property {import('./autoplay.js').Words} [meanwhile] what is true until then
 * @property {string} name of the scene, for links; may be empty
 * @property {string[]} notes for the presenter
 * @property {GradedQuestion} [question] comes after the scene; `Scenes.question` has its right answer
 * @property {string} [ungraded] the line of this question, as long as its answer lies in the next scene
 * @property {boolean} hasLines whether lines of the script play in it
 * @property {string} [failure] why the script stops in this scene, for example an `expect` that does not hold
 * @property {Frame[]} frames one before the scene, and one after each of its steps
 * @property {number} from how many steps there were before the scene
 * @property {number} to how many steps there were after it
 * @property {number} now the time at its end
 * @property {number} lastEvent the number of the last event that it tells
 * @property {boolean} isScripted false if the user has changed the run: from then on the script no longer fits
 * @property {Cut['memory']} [memory] what the next scene starts with
 * @property {number} [place] among the consequences of an action, which itself has 0
 * @property {Cut['ending']} [ending] why no further consequence follows by itself
 * @property {number} [bound] which that ending has reached
 * @property {boolean} [isIdle] whether its frames are a later round of heartbeats
 * @property {boolean} [startsTask] whether the reader's task begins at its end
 * @property {Verdict} [verdict] with which a counterexample ends
 */

/**
 * What an action has discarded, and Undo brings back.
 *
 * @typedef {object} Interruption
 * @property {number} step after which the reader acted
 * @property {number} endSteps how far the run had been simulated
 * @property {number} seenUpTo
 * @property {StoryScene[]} scenes all that there were
 * @property {number} current the index of the one on screen
 */

/** A scene of a script shows at most this many steps: the last ones before its end. */
const MAX_FRAMES = 160;
/** Of steps that happened unseen, this many of the last are told. */
const MAX_RETOLD = 400;
/** Of a counterexample, at most this many steps before its moment are told, and as many after it. */
const MAX_TOLD = 10_000;

export class Scenes {
  #session;
  /** @type {StoryScene[]} */
  #scenes = [];
  #current = -1;
  #runId;
  /** The branch whose steps the scenes tell. */
  #branch = 0;
  /** How many steps the run had when it came to that branch. */
  #branchEnteredAt = 0;
  /** The step inside the current scene at which the session is; undefined at its end. @type {number | undefined} */
  #innerStep;
  /** What the session said at the end of the current scene, before it went inside. */
  #end = { hash: '', nextLine: 0 };
  /** The last step of this branch that the reader has seen. */
  #seenUpTo = 0;
  /** @type {Interruption[]} */
  #interruptions = [];
  /** How many scenes were actions of the user. */
  actionCount = 0;
  /** How often something else has moved the session to a step of a known scene. */
  seekCount = 0;
  /** Whether the session is still where such a seek has put it. The player sets this, once it shows that step. */
  isAtSoughtStep = false;

  /** @param {Session} session */
  constructor(session) {
    this.#session = session;
    this.#runId = session.runId;
  }

  /** @returns {StoryScene | undefined} */
  get current() {
    return this.#scenes[this.#current];
  }

  /** The number of the current scene, from 1. */
  get number() {
    return this.#current + 1;
  }

  /** The scenes before the current one. */
  get earlier() {
    return this.#scenes.slice(0, this.#current);
  }

  get names() {
    return this.#session.outline.scenes.map(({ name }) => name);
  }

  /** Whether the script ends with the current scene, or has ended before. */
  get isOver() {
    const { scenario } = this.#session;
    // The position of the script is also at its end while only scenes without a step follow.
    return scenario.lines.length > 0 && this.#nextLine >= scenario.lines.length && !this.#scenes[this.number]?.hasLines;
  }

  /** The index of the script's line that follows the current scene, wherever in that scene the session is. */
  get #nextLine() {
    const isInside = this.isInsideScene && !this.isBehind;
    return isInside ? this.#end.nextLine : this.#session.scriptPosition.next;
  }

  /** What a link calls the current scene. */
  get id() {
    return this.#session.outline.scenes[this.#current]?.id ?? String(this.number);
  }

  /** The number of the last scene up to the current one that the script tells. */
  get scriptedNumber() {
    return this.#scenes.slice(0, this.number).filter(({ isScripted }) => isScripted).length;
  }

  /** How many scenes the script has; undefined if the run has neither a script with scenes nor a verdict. */
  get total() {
    return this.names.length || this.#scenes.findIndex(({ verdict }) => verdict) + 1 || undefined;
  }

  /** Whether another run has opened since `sync`. */
  get isOutdated() {
    return this.#runId !== this.#session.runId;
  }

  /**
   * Forgets the scenes of another run.
   *
   * @returns {boolean} whether another run has opened
   */
  sync() {
    if (!this.isOutdated) return false;
    this.#runId = this.#session.runId;
    this.#scenes = [];
    this.#current = -1;
    this.#innerStep = undefined;
    this.#branchEnteredAt = 0;
    this.#seenUpTo = 0;
    this.#interruptions = [];
    return true;
  }

  /** Whether no consequence of an action is left to play. */
  get isSettled() {
    return this.current?.place === undefined || this.current.ending !== undefined;
  }

  /** The step at which the session is, as far as the scenes know. */
  get step() {
    return this.#innerStep ?? this.current?.to;
  }

  /** Whether the session is before the end of the current scene. */
  get isInsideScene() {
    return this.#innerStep !== undefined;
  }

  /** Whether something has happened to the run that `catchUp` has not seen yet. */
  get isBehind() {
    return this.current !== undefined && this.step !== this.#session.view.steps;
  }

  /** The hash of the run, which stays the same while the session only follows the picture. */
  get hash() {
    return this.isInsideScene && !this.isBehind ? this.#end.hash : this.#session.view.hash;
  }

  /**
   * Brings the session to a step of the current scene, at once.
   *
   * @param {number} step
   */
  moveTo(step) {
    const { current } = this;
    if (!current || step === this.step) return;
    this.isAtSoughtStep = false;
    const isEnd = step >= current.to;
    const { view, scriptPosition } = this.#session;
    if (!this.isInsideScene) this.#end = { hash: view.hash, nextLine: scriptPosition.next };
    // The session tells its listeners during the seek, and they must not take it for a change of the run.
    this.#innerStep = isEnd ? undefined : step;
    // Time can have passed between the previous scene's last step and the start of this one.
    const now = step === current.from ? (this.#scenes[this.#current - 1]?.now ?? 0) : 0;
    seekTo(this.#session, isEnd ? current : { to: step, now }, Infinity);
  }

  /** Brings the session back to the end of the current scene, unless something else has moved it. */
  returnToEnd() {
    if (this.isInsideScene && !this.isBehind && !this.isOutdated) this.moveTo(Infinity);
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
    this.#seenUpTo = Math.max(this.#seenUpTo, step);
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
    // The steps that prepare a task must stay, or it would never begin.
    if (this.current?.startsTask) this.returnToEnd();
    const { steps: step, timeline } = session.view;
    const endSteps = timeline.end_steps;
    const interruption = { step, endSteps, seenUpTo: this.#seenUpTo, scenes: this.#scenes, current: this.#current };
    const kept = this.#scenesUpToSession();
    const innerStep = this.#innerStep;
    this.#innerStep = undefined;
    session.query((core) => core.set_interruption(this.#seenUpTo > step));
    const result = change();
    session.query((core) => core.set_interruption(undefined));
    if (session.view.steps === step) {
      this.#innerStep = innerStep;
      return result;
    }
    if (endSteps > step) this.#interruptions.push(interruption);
    this.#setScenes(kept);
    this.#branch = session.view.timeline.branch;
    this.#branchEnteredAt = step;
    this.#seenUpTo = step;
    // A link to this moment must not go on with the rest of the story. A task keeps its solution.
    if (!session.goal()) session.query((core) => core.end_script());
    return result;
  }

  /** The scenes up to the current one, which ends at the moment of the session. */
  #scenesUpToSession() {
    const { view } = this.#session;
    const { current, earlier } = this;
    if (!current) return [];
    if (view.steps === current.to) return [...earlier, current];
    const previous = earlier.at(-1);
    if (previous?.to === view.steps) {
      previous.now = view.now;
      return earlier;
    }
    const retell = () => {
      const cut = cutAction(this.#session, current.from, previous);
      return cut && { ...wordScene(cut.narration, view, current.frames[0].step), cue: undefined };
    };
    return [...earlier, shortenScene(current, view, retell)];
  }

  /** @param {StoryScene[]} scenes the last one becomes the current one */
  #setScenes(scenes) {
    this.#scenes = scenes;
    this.#current = scenes.length - 1;
  }

  /** Whether the script has lines left, and the user has not interfered. */
  get #hasScript() {
    const { scriptPosition, scenario, view } = this.#session;
    return scriptPosition.next < scenario.lines.length && !scriptPosition.failed && view.timeline.undo === undefined;
  }

  /** Whether nothing is left to tell, but the cluster can go on with heartbeats. */
  get canIdle() {
    const { ending = 'calm' } = this.current ?? {};
    return this.isSettled && ending === 'calm' && !this.#hasScript && !this.#scenes[this.number];
  }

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
    const known = this.#scenes[this.#current + 1];
    if (known && session.view.steps === known.from) {
      const error = await seekTo(session, known);
      if (error === undefined) this.#current += 1;
      return error ?? known.failure;
    }
    // What prepares a task is no story.
    const isTold = this.names.length > 0 || session.outline.task !== undefined;
    if (this.#hasScript && this.isScripted && isTold) return this.#playScene();
    if (this.#hasScript && session.view.timeline.live) {
      const start = { to: session.view.steps, now: session.view.now };
      const { next } = session.scriptPosition;
      const error = (await session.travel('scene')) ?? (await seekTo(session, start));
      return error ?? this.#addPast(session.view.timeline.end_steps, session.view.timeline.end, { line: next });
    }
    const { end_steps: end, end: now } = session.view.timeline;
    if (session.view.steps < end || this.#hasScript) return this.#addPast(end, now);
    return this.current?.ending === 'calm' ? this.idle() : this.#addFuture(this.current ? 'news' : 'opening');
  }

  /** Lets one round of heartbeats pass under the current sentence. If something happens in it, that is a new scene. */
  idle() {
    this.returnToEnd();
    return this.#addFuture('round');
  }

  /**
   * Plays the lines up to the next `say`.
   *
   * @returns {Promise<ErrorText>}
   */
  async #playScene() {
    const session = this.#session;
    const { steps } = session.view;
    const { next } = session.scriptPosition;
    let error = await session.travel('scene');
    if (error !== undefined) return error;
    // The lines before the first scene only prepare it.
    if (steps === 0 && next === 0 && session.outline.scenes[0]?.line > 0) return this.next();
    error = await this.#addScripted(steps, next);
    return error ?? (this.#scenes[this.#current].failure = session.scriptPosition.failed);
  }

  /**
   * Goes to a scene, or as far as the script leads.
   *
   * @param {number} number
   * @returns {Promise<ErrorText>}
   */
  async goTo(number) {
    this.returnToEnd();
    const hasMore = () => this.number < this.#scenes.length || (!this.isOver && this.current?.ending !== 'calm');
    let error;
    while (error === undefined && this.number > Math.max(1, number)) error = await this.back();
    while (error === undefined && this.number < number && hasMore()) error = await this.next();
    return error;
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
    let error, verdict;
    if (moment <= MAX_TOLD) {
      this.#keep(() => false);
      error = await seekTo(session, { to: 0, now: 0 });
    }
    const isWanted = () =>
      !this.isOutdated && (!this.current || !this.isOver) && session.view.steps < moment + MAX_TOLD;
    let pausedAt = performance.now();
    while (error === undefined && !verdict && isWanted()) {
      error = await this.next();
      verdict = findVerdict();
      // A run of many seconds takes a while, in which the page must answer.
      if (performance.now() - pausedAt > 100)
        pausedAt = await new Promise((done) => setTimeout(() => done(performance.now())));
    }
    const { current } = this;
    if (this.isOutdated || !current) return error;
    if (verdict) this.#addVerdict(current, verdict);
    if (moment < current.to) return this.goTo(this.numberAt(moment));
    if (moment === current.to) return undefined;
    return (await session.seekStep(moment)) ?? this.catchUp();
  }

  /**
   * @param {StoryScene} last
   * @param {Verdict} verdict
   */
  #addVerdict(last, verdict) {
    // The wrong act of a bug can itself break the guarantee. Its sentence must stay, so the verdict gets a still.
    if (tellsCause(last)) this.#push({ ...last, frames: structuredClone(last.frames.slice(-1)), from: last.to });
    endWith(this.#scenes[this.#current], verdict);
  }

  /**
   * The number of the scene so far that shows a step, or of the nearest one.
   *
   * @param {number} step
   */
  numberAt(step) {
    return this.#scenes.findIndex(({ to }) => to >= step) + 1 || this.#scenes.length;
  }

  /** The question after the current scene. If the next scene has its answer, the run goes there and back. */
  async question() {
    const scene = this.current;
    if (!scene?.ungraded) return scene?.question;
    this.returnToEnd();
    if (this.isOver) return scene.question;
    if (this.#scenes[this.number]?.isScripted !== false) await this.next();
    if (this.current === scene || this.isOutdated) return undefined;
    scene.question = this.#session.grade(scene.ungraded);
    scene.ungraded = undefined;
    await this.back();
    return scene.question;
  }

  /** Whether the script of the run goes on from here: the user has changed nothing. */
  get isScripted() {
    return this.current?.isScripted ?? true;
  }

  /** Forgets the scenes after the current one: the run goes on in another way. */
  forgetNext() {
    this.#scenes.length = this.number;
  }

  /** What the presenter says next, if the script says it. */
  get nextSentence() {
    const { outline } = this.#session;
    const next = this.#scenes[this.number] ?? outline.scenes.find(({ line }) => line >= this.#nextLine);
    return this.isScripted ? next?.sentence : undefined;
  }

  /** The event that the next sentence tells, if the script does not. */
  get nextEvent() {
    return this.#scenes[this.number]?.event;
  }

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
    const hasSwitched = hadScene && timeline.branch !== this.#branch;
    if (!hasSwitched && this.isInsideScene && !this.isBehind) return undefined;

    const hasMoved = hasSwitched || this.isBehind;
    this.#innerStep = undefined;
    if (hasSwitched) this.#followBranch();
    this.#branch = timeline.branch;
    if (hasMoved && this.#enterKnownScene()) return undefined;

    // The user went back in the Lab, to a step that no scene shows.
    if (steps < (this.current?.to ?? 0)) this.#keep(({ to }) => to <= steps);
    const { current } = this;
    if (current && steps === current.to) {
      current.now = now;
      return undefined;
    }
    if (steps === 0 && !hadScene) return undefined;

    // These steps come from elsewhere, where the user may have seen all of them.
    this.#seenUpTo = timeline.end_steps;
    const isByHand = timeline.undo !== undefined;
    // Redo can also bring back an action from before the run was saved.
    const isAction = isByHand || (hasSwitched && session.query((core) => core.can_undo_action()));
    if (current?.now === now && isAction && timeline.live) return this.#addAction(current);

    const lastLine = outline.lines[scriptPosition.next - 1];
    // A saved run has the steps of the user in this form.
    const endsWithSavedStep = lastLine?.wait === 'at' && lastLine.kind === 'step';
    const isStory = outline.scenes[0]?.line < scriptPosition.next && !endsWithSavedStep;
    if (isStory && !current && !isByHand) return this.#addScripted(0, 0);

    let error = await seekTo(session, { to: Math.max(current?.to ?? 0, steps - MAX_RETOLD), now: 0 });
    const isScripted = !current && !isByHand;
    do error ??= this.#addPast(steps, now, { isScripted });
    while (error === undefined && session.view.steps < steps);
    return error;
  }

  /** Keeps what the scenes have in common with the branch that the session has switched to. */
  #followBranch() {
    const { steps, timeline } = this.#session.view;
    const oldBranchEnteredAt = this.#branchEnteredAt;
    this.#branchEnteredAt = steps;

    // Undo returns to the run as it was before an action, so the scenes that the action discarded fit again.
    const matchesRun = (/** @type {Interruption} */ { step, endSteps }) =>
      step === steps && endSteps === timeline.end_steps;
    const undone = timeline.redo ? this.#interruptions.filter(matchesRun).at(-1) : undefined;
    if (undone) {
      this.#scenes = [...undone.scenes];
      this.#current = undone.current;
      this.#seenUpTo = undone.seenUpTo;
      return;
    }

    this.#seenUpTo = timeline.end_steps;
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
    const splitScene = this.#scenes.findIndex(({ frames, to }) => frames[0].step < forkStep && forkStep < to);
    const isBeforeFork = steps < forkStep;
    if (splitScene < 0 || isBeforeFork) return this.#keep(({ to }) => to <= forkStep);

    // The branches part in the middle of a scene, as after Redo. A scene is cut at the session's position, so the
    // session visits the fork and then returns.
    this.#current = splitScene;
    seekTo(session, { to: forkStep, now: 0 }, Infinity);
    this.#setScenes(this.#scenesUpToSession());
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

  /**
   * Goes to the scene that shows the step at which the session is.
   *
   * @returns {boolean} whether there is one
   */
  #enterKnownScene() {
    const session = this.#session;
    const { steps, now, timeline } = session.view;
    const shows = (/** @type {StoryScene} */ { frames, to }) => frames[0].step <= steps && steps <= to;
    let index = this.#scenes.findIndex(shows);
    if (index < 0) return false;

    // Scenes without steps share their moment with the one before, and the reader has passed them.
    while (index < this.#current && this.#scenes[index + 1].to === steps) index += 1;
    this.#current = index;
    this.seekCount += 1;
    if (timeline.end_steps > this.#scenes[this.#scenes.length - 1].to) this.#seenUpTo = timeline.end_steps;
    const scene = this.#scenes[index];
    if (steps === scene.to) {
      scene.now = now;
      return true;
    }

    // `hash` and `isOver` need to know the end of the scene.
    seekTo(session, scene, Infinity);
    this.moveTo(steps);
    seekTo(session, { to: steps, now }, Infinity);
    return true;
  }

  /**
   * Forgets the scenes from the first one that fails a test.
   *
   * @param {(scene: StoryScene) => boolean} test
   */
  #keep(test) {
    this.#scenes = this.#scenes.filter(test);
    this.#current = Math.min(this.#current, this.#scenes.length - 1);
  }

  /**
   * Goes back by exactly one scene.
   *
   * @returns {Promise<ErrorText>}
   */
  async back() {
    this.sync();
    if (this.#current <= 0) return 'This is the first scene.';
    this.returnToEnd();
    const error = await seekTo(this.#session, this.#scenes[this.#current - 1]);
    if (error === undefined) this.#current -= 1;
    return error;
  }

  /**
   * Adds the scene that the script has played.
   *
   * @param {number} from a step
   * @param {number} line its first
   * @returns {Promise<ErrorText>}
   */
  async #addScripted(from, line) {
    const session = this.#session;
    const { view, outline, scriptPosition } = session;
    const { steps: to, now } = view;
    const said = outline.scenes.filter((scene) => scene.line >= line && scene.line < scriptPosition.next).at(-1);
    // What prepares a task has no sentence.
    const cut = said ? undefined : cutAction(session, from, this.current);
    const told = cut
      ? { ...wordScene(cut.narration, view, from), memory: cut.memory }
      : { sentence: said?.sentence ?? '', name: said?.name ?? '' };
    const frames = await session.recordViews(Math.max(from, to - MAX_FRAMES), to, frameOf);
    if (this.isOutdated) return '';
    // The frames end at the last step, and the scene can end later.
    if (frames.at(-1)?.time !== now) await seekTo(session, { to, now });
    const notes = notesSince(session, said?.line ?? line);
    const startsTask = session.goal()?.steps === 0;
    const question = questionSince(session, line);
    this.#push({ ...told, ...question, notes, hasLines: true, frames, from, isScripted: true, startsTask });
    return undefined;
  }

  /**
   * Adds what the user has just done.
   *
   * @param {StoryScene} last
   */
  #addAction(last) {
    const scene = film(this.#session, cutAction(this.#session, last.to, last), this.#session.view.now);
    if (!scene) return '';
    this.#push({ ...scene, from: last.to, isScripted: false });
    this.actionCount += 1;
    return undefined;
  }

  /**
   * Adds the next scene among the steps that have happened.
   *
   * @param {number} end the last of these steps
   * @param {number} now the time at the end
   * @param {{ line?: number, isScripted?: boolean }} [options] `line` is that of the script at which the scene begins
   * @returns {ErrorText}
   */
  #addPast(end, now, { line = this.#session.scriptPosition.next, isScripted = this.isScripted } = {}) {
    const session = this.#session;
    const { view, scenario } = session;
    /** @type {Cut | undefined} */
    const cut = session.query((core) => core.cut_past(end, this.current?.memory));
    const scene = film(session, cut, cut?.to === end ? now : 0);
    if (!scene) return '';
    const { failed: failure } = session.scriptPosition;
    const hasLines = isScripted && line < scenario.lines.length;
    this.#push({ ...scene, ...questionSince(session, line), hasLines, failure, from: view.steps, isScripted });
    return failure;
  }

  /**
   * Lets the cluster go on for a scene.
   *
   * @param {'news' | 'opening' | 'round'} extent
   * @returns {ErrorText}
   */
  #addFuture(extent) {
    const { current, isScripted } = this;
    const { steps: from, now } = this.#session.view;
    const scene = film(
      this.#session,
      this.#session.query((core) => core.cut_future(extent, current?.memory)),
      now,
    );
    if (!scene) return '';
    const isIdle = extent === 'round' && scene.ending === 'calm';
    if (isIdle && current) {
      this.#current -= 1;
      this.#push({ ...current, frames: scene.frames, isIdle });
    } else this.#push({ ...scene, from, isScripted, isIdle });
    return undefined;
  }

  /**
   * Adds a scene that ends now, in place of all that came after the current one.
   *
   * @param {Partial<StoryScene> & Pick<StoryScene, 'sentence' | 'frames' | 'from' | 'isScripted'>} scene
   */
  #push(scene) {
    const { steps: to, now, event_count: lastEvent, timeline } = this.#session.view;
    this.#branch = timeline.branch;
    this.#scenes.length = this.number;
    this.#scenes.push({ name: '', notes: [], hasLines: false, ...scene, to, now, lastEvent });
    this.#current += 1;
  }
}
