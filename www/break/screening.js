// Decides what the stage of Break it plays: the run that the search has found, or a recorded one if that takes too
// long.

import { errorMessage } from '../model/format.js';
import { clusterWithout } from './bug-runs.js';
import { fetchRecorded, scenarioOf, verdictFinder } from './counterexample.js';
import { smallCluster } from './search.js';

/** @typedef {import('./counterexample.js').Counterexample} Counterexample */

/** How long the visitor waits for a run to be found and shrunk, in milliseconds. */
const PATIENCE = 2000;

export class Screening {
  #app;
  #stage;
  #search;
  #onChange;
  /** Counts what was asked of the stage: only the last request takes effect. */
  #turn = 0;
  /** The run that was opened or adopted last. @type {number | undefined} */
  #runId;
  #openingCount = 0;
  #tellingCount = 0;
  /** Whether the cluster on the stage only holds the place of a run to come. */
  #isPlaceholder = false;
  /**
   * What becomes of a find. `play`: it plays at once. `yield`: only if the recorded run has ended. `offer`: a button
   * plays it.
   *
   * @type {'play' | 'yield' | 'offer' | undefined}
   */
  #plan;

  /**
   * @param {import('../app/app.js').App} app
   * @param {import('../story/player.js').StoryPlayer} stage
   * @param {import('./search.js').Search} search
   * @param {() => void} onChange
   */
  constructor(app, stage, search, onChange) {
    this.#app = app;
    this.#stage = stage;
    this.#search = search;
    this.#onChange = onChange;
  }

  /** Whether something else has opened the run on the stage. */
  get isForeignRun() {
    return this.#openingCount === 0 && this.#runId !== this.#app.session.runId;
  }

  /** Whether the stage has nothing to show yet. */
  get isWaiting() {
    return this.#tellingCount > 0 || (this.#isPlaceholder && this.#search.isRunning);
  }

  get hasOffer() {
    return this.#plan === 'offer' && this.#search.found !== undefined;
  }

  /** Shows a new cluster without the rules that are off, and searches if there are any. */
  async begin() {
    const search = this.#search;
    const { wasm, vocabulary } = this.#app.session;
    const { rules } = search;
    this.#isPlaceholder = rules.length > 0;
    // The cluster comes first, so that a fast find replaces it.
    const opened = this.#open(clusterWithout(wasm, rules, smallCluster(rules[0]?.protocol ?? vocabulary.protocol)));
    if (rules.length === 0) return (await opened) && this.#keepRunning();
    this.#plan = 'play';
    search.start();
    if (rules.length === 1) await this.#fallBack(rules[0]);
  }

  /** A cluster that nobody has touched elects a leader and sends heartbeats, as on the front page. */
  #keepRunning() {
    const { scenario, view } = this.#app.session;
    this.#stage.keepsRunning = scenario.lines.length === 0 && view.timeline.undo === undefined;
  }

  /** @param {import('./rules.js').Rule} rule */
  async #fallBack(rule) {
    const turn = this.#turn;
    // A user's own bug has no recorded run. Without one, the search still goes on.
    const fetched = fetchRecorded(rule).catch(() => undefined);
    const [run] = await Promise.all([fetched, new Promise((done) => setTimeout(done, PATIENCE))]);
    if (!run || turn !== this.#turn) return;
    this.#plan = 'yield';
    await this.#play(run);
  }

  /**
   * Plays what a search finds, and leaves the stage as it is until then.
   *
   * @param {() => void} go starts or continues it
   */
  seek(go) {
    this.#turn += 1;
    // Otherwise the stage would leave the moment at which the search begins.
    if (this.#search.method === 'here') this.#stage.pause();
    this.#plan = 'play';
    go();
  }

  /** To be called when the search has changed. */
  update() {
    if (!this.#search.found) return;
    if (this.#plan === 'yield' && !this.#hasEnded) this.#plan = 'offer';
    if (this.#plan === 'play' || this.#plan === 'yield') this.playFound();
  }

  get #hasEnded() {
    const { scenes, isMoving } = this.#stage;
    return this.#openingCount === 0 && !isMoving && scenes.number === scenes.total;
  }

  playFound() {
    const { found } = this.#search;
    this.#plan = undefined;
    if (found) this.#play(found);
  }

  /** Nothing that is still under way reaches the stage. */
  cancel() {
    this.#turn += 1;
    this.#plan = undefined;
    this.#isPlaceholder = false;
    if (this.#openingCount > 0) this.#app.session.cancelLoading();
  }

  /**
   * Shows the run of the session at its moment. If it is a counterexample, all its scenes can be reached from there.
   */
  async adopt() {
    this.cancel();
    this.#runId = this.#app.session.runId;
    this.#onChange();
    const turn = this.#turn;
    await this.#tell({ isFinished: true });
    if (turn === this.#turn) this.#keepRunning();
  }

  /** @param {Counterexample} run */
  async #play(run) {
    this.#isPlaceholder = false;
    try {
      const opened = this.#open(scenarioOf(this.#app.session.wasm, run, this.#search.rules));
      const turn = this.#turn;
      if (await opened) await this.#tell({ isFinished: false });
      if (turn === this.#turn) this.#stage.play();
    } catch (error) {
      this.#app.setFeedback('bugs', errorMessage(error));
    }
  }

  /**
   * @param {string} text
   * @returns {Promise<boolean>} whether it is open
   */
  async #open(text) {
    const turn = (this.#turn += 1);
    this.#stage.keepsRunning = false;
    this.#stage.pause();
    this.#openingCount += 1;
    const isOpen = await this.#app.open('bugs', text, { isPaused: true }).finally(() => (this.#openingCount -= 1));
    if (isOpen) this.#runId = this.#app.session.runId;
    await this.#stage.whenReady();
    this.#onChange();
    return isOpen && turn === this.#turn;
  }

  /** @param {{ isFinished: boolean }} how */
  async #tell(how) {
    await this.#stage.whenReady();
    const findVerdict = verdictFinder(this.#app.session);
    if (!findVerdict) return;
    this.#tellingCount += 1;
    this.#onChange();
    await this.#stage.tellUpTo(findVerdict, how);
    this.#tellingCount -= 1;
    this.#onChange();
  }
}
