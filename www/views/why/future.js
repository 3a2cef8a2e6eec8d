// "Show me": plays the schedule or the experiment of a claim as a branch of its own.
//
// A copy of the run takes the steps and is then added as a branch. So the user's branch stays as it is, even at its
// live end, and the new one is complete if the playing stops early.

import { errorMessage } from '../../core/model/errors.js';
import { truncate } from '../../core/model/format.js';
import { queryError } from '../../core/session/explain.js';
import { runToGoal } from '../../core/session/long-run.js';
import { CANCELLED, DONE, fromErrorText, isAccepted, refused } from '../../core/session/result.js';
import { Session } from '../../core/session/session.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { pauseStageAt } from '../story/pause-at.js';
import { branchName } from './branch-name.js';
import { WatchedEntry, isAboutEntry } from './watched-entry.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../core/session/result.js').Result} Result */
/** @typedef {import('../../core/session/explain.js').Origin} Origin */
/** @typedef {import('../../core/model/types.js').AnswerClaim} AnswerClaim */

/** How long a step stays on screen, in milliseconds, by its most important event. */
const PAUSES = { key: 1200, story: 600, detail: 200 };
/** The same for the steps that only clear the way. */
const SHORT_PAUSE = 40;
const MINOR_VERBS = ['drop', 'flush'];
/** A long experiment shows so many moments of its beginning, which has the change, and as many of its end. */
const MOMENTS_SHOWN = 12;
const MAX_NAME = 80;

/**
 * The steps of a run at which more than a detail happens, and its last one.
 *
 * @param {import('../../core/session/wasm.js').Core} copy at its end
 * @param {number} start
 */
async function findMoments(copy, start) {
  const readSteps = () => copy.view(undefined).steps;
  const end = readSteps();
  const moments = [];
  copy.start_seek('steps', start);
  await runToGoal(copy);
  for (let before = start; before < end;) {
    copy.start_seek('story', 0);
    await runToGoal(copy);
    const steps = readSteps();
    // A run that has come to rest does not move.
    before = steps > before ? Math.min(steps, end) : end;
    moments.push(before);
  }
  return moments.filter((_, index) => index < MOMENTS_SHOWN || index >= moments.length - MOMENTS_SHOWN);
}

export class Future {
  #app;
  #stage;
  #language;
  origin;
  #claim;
  #schedule;
  #experiment;
  /** After how many steps it leaves the run of the question. */
  start;
  /** The steps at which the playing halts for a moment. Known once the branch is there. @type {number[]} */
  #moments = [];
  /** The entry that it is about, if any. Known once the branch is there. @type {WatchedEntry | undefined} */
  #entry;
  /** Counts the calls of `play`: only the last one goes on. */
  #playCount = 0;
  isPlaying = false;
  /** @type {number | undefined} */
  branch;

  /**
   * @param {App} app
   * @param {Origin} origin
   * @param {AnswerClaim} claim
   * @param {import('../story/player.js').StoryPlayer} [stage]
   * @param {import('../../core/texts/languages.js').Language} [language]
   */
  constructor(app, origin, claim, stage, language = ENGLISH) {
    this.#app = app;
    this.#stage = stage;
    this.#language = language;
    this.origin = origin;
    this.#claim = claim;
    this.#schedule = claim.schedule;
    this.#experiment = claim.experiment;
    this.start = claim.experiment?.shared_steps ?? origin.steps;
    this.name = truncate(branchName(claim, app.session, language), MAX_NAME);
  }

  get length() {
    return (this.#moments.at(-1) ?? this.start) - this.start;
  }

  /** How many of its steps are before the moment on screen. */
  get position() {
    return Math.min(this.length, Math.max(0, this.#app.session.view.steps - this.start));
  }

  /** What has become of its entry, once that is on screen. */
  get ending() {
    const isAtEnd = this.position === this.length;
    return isAtEnd ? this.#entry?.captions(this.#language, this.#app.session.vocabulary.protocol).last : undefined;
  }

  /**
   * Plays from where it leaves the run, and ends paused. It stops as soon as anything else moves the session.
   *
   * @param {(milliseconds: number) => Promise<unknown>} [wait] without it, only the end is shown
   * @param {() => void} [onShown] when its first picture is there
   */
  async play(wait, onShown) {
    this.#playCount += 1;
    const playId = this.#playCount;
    const isCurrent = () => playId === this.#playCount;
    this.isPlaying = true;
    this.#app.update();
    const hasBranch = await this.#add();
    if (hasBranch && isCurrent()) {
      const firstShown = wait ? this.start : this.start + this.length;
      const hasArrived = await this.#goTo(this.branch, firstShown);
      if (hasArrived) onShown?.();
      if (hasArrived && wait) await this.#playSteps(wait, isCurrent);
    }
    if (isCurrent()) this.stop();
  }

  /**
   * Advances to the end of the branch, with a pause before each move.
   *
   * @param {(milliseconds: number) => Promise<unknown>} wait
   * @param {() => boolean} isCurrent false after `stop`, or after another call of `play`
   */
  async #playSteps(wait, isCurrent) {
    const { session, player, signal } = this.#app;
    const actions = Session.withResults(session);
    let pause = PAUSES.story;
    while (this.position < this.length) {
      const { view: before, jumpId } = session;
      await wait(pause);
      const hasUserMoved = session.jumpId !== jumpId || session.view.steps !== before.steps || player.isPlaying;
      if (hasUserMoved || !isCurrent() || signal.aborted) return;

      // A schedule plays step by step. An experiment has no schedule, and jumps from one chosen moment to the next.
      const step = this.#schedule[this.position];
      const verb = step ? session.wasm.read_step(step, session.vocabulary.protocol)?.verb : undefined;
      const nextMoment = this.#moments.find((steps) => steps > before.steps) ?? before.steps;
      const hasArrived = await this.#travel(() => (step ? actions.travel('event') : actions.seekStep(nextMoment)));
      if (!hasArrived) return;

      const newEvents = session.events.filter(({ number }) => number > before.event_count);
      const isMinor = verb !== undefined && MINOR_VERBS.includes(verb);
      pause = isMinor ? SHORT_PAUSE : Math.max(SHORT_PAUSE, ...newEvents.map(({ weight }) => PAUSES[weight]));
    }
  }

  stop() {
    this.#playCount += 1;
    this.isPlaying = false;
    this.#app.update();
  }

  /**
   * Returns to the branch of the question.
   *
   * @param {number} [steps] another moment than that of the question
   */
  leave(steps = this.origin.steps) {
    this.stop();
    return this.#goTo(this.origin.branch, steps);
  }

  /**
   * Adds the branch, unless it is there already.
   *
   * @returns {Promise<boolean>} whether it is there
   */
  async #add() {
    const { session, player } = this.#app;
    player.pause();
    if (session.branches().some(({ id }) => id === this.branch)) return true;
    const { runId } = session;
    const isSameRun = () => runId === session.runId;
    const writing = this.#experiment ? this.#writeExperiment(this.#experiment) : this.#write();
    const result = await writing.then(
      (text) => (isSameRun() ? Session.withResults(session).importBranches([{ name: this.name, text }]) : CANCELLED),
      (error) => refused(errorMessage(error)),
    );
    const isAdded = this.#app.finish('inspector', result) && isSameRun();
    if (!isAdded) return false;
    this.branch = session.branches().at(-1)?.id;
    this.#pointAtEntry();
    return true;
  }

  /** Lets the stage point at the entry whenever this branch is visible, even after the playing has stopped. */
  #pointAtEntry() {
    const { session } = this.#app;
    const stage = this.#stage;
    if (!stage || !this.#entry) return;
    const { first, last } = this.#entry.captions(stage.language, session.vocabulary.protocol);
    const end = this.start + this.length;
    const spotlight = { pointer: this.#entry.pointer, captions: { [this.start]: first, [end]: last }, end };

    const { runId } = session;
    const { branch } = this;
    const unsubscribe = this.#app.subscribe(() => {
      const isSameRun = session.runId === runId;
      const isVisible = isSameRun && session.view.timeline.branch === branch;
      const isSet = stage.spotlight === spotlight;
      if (isVisible !== isSet) stage.spotlight = isVisible ? spotlight : undefined;
      if (!isSameRun) unsubscribe();
    });
  }

  /** A copy of the run at the moment of the question. */
  async #openOrigin() {
    const copy = this.#app.session.wasm.Playground.open_text(this.origin.script, () => {});
    await runToGoal(copy);
    return copy;
  }

  /** The run with this future, as a scenario. */
  async #write() {
    if (isAboutEntry(this.#claim)) {
      const trial = await this.#openOrigin();
      this.#entry = new WatchedEntry(this.#claim, trial);
      trial.free();
      this.#schedule = this.#claim.schedule.slice(0, this.#entry.stepCount);
    }
    const copy = await this.#openOrigin();
    for (const step of this.#schedule) copy.apply(step);
    this.#moments = [this.start + this.#schedule.length];
    // The lines that a story has not played yet tell another future, and would fail in this one.
    copy.end_script();
    const text = copy.script();
    copy.free();
    return text;
  }

  /** @param {NonNullable<AnswerClaim['experiment']>} experiment */
  async #writeExperiment({ script }) {
    const { session } = this.#app;
    /** @type {string | undefined} */
    const text = session.query((core) => core.experiment_text(script));
    if (text === undefined) throw queryError(session, this.#app.language.tag);
    const copy = session.wasm.Playground.open_text(text, () => {});
    await runToGoal(copy);
    this.#moments = await findMoments(copy, this.start);
    copy.free();
    return text;
  }

  /**
   * @param {number | undefined} branch
   * @param {number} steps
   */
  #goTo(branch, steps) {
    const { session } = this.#app;
    return this.#travel(() => {
      const switched = fromErrorText(session.switchBranch(branch ?? 0));
      if (!isAccepted(switched)) return switched;
      return session.view.steps === steps ? DONE : Session.withResults(session).seekStep(steps);
    });
  }

  /**
   * @param {() => Result | Promise<Result>} go
   * @returns {Promise<boolean>} whether it arrived
   */
  async #travel(go) {
    const app = this.#app;
    const hasArrived = app.finish('inspector', await app.player.travel(go));
    if (hasArrived && this.#stage?.isVisible) await pauseStageAt(this.#stage, app.session.view.steps);
    return hasArrived;
  }
}
