// Decides what the stage of Break it plays: the run that the search has found, or a recorded one if that takes too
// long.

import { errorMessage } from '../../core/model/errors.js';
import { clusterWithout } from './bug-runs.js';
import { fetchRecorded, scenarioOf, verdictFinder } from './counterexample.js';
import { smallCluster } from './search.js';

/** @typedef {import('./counterexample.js').Counterexample} Counterexample */

/** How long the search may take to find and shrink a run before the recorded one plays, in milliseconds. */
const RECORDED_RUN_DELAY = 2000;

export class RunChooser {
  #app;
  #stage;
  #search;
  #onChange;
  /** Counts the requests to the stage. After an `await`, a request continues only if it is still the last one. */
  #requestId = 0;
  /** The run that was opened or adopted last. @type {number | undefined} */
  #runId;
  /** How many runs are being opened. */
  #openingCount = 0;
  /** How many runs are being cut into scenes. */
  #cuttingCount = 0;
  /** Whether the cluster on the stage only holds the place of a run to come. */
  #isPlaceholder = false;
  /**
   * What happens when the search finds a run: it plays at once, or a button offers it. A recorded run is never replaced
   * unasked, not even at its end, where the visitor reads the verdict.
   *
   * @type {'play' | 'offer' | undefined}
   */
  #whenFound;
  /** Whether the run on the stage comes from a search. */
  #showsFind = false;

  /**
   * @param {import('../../core/session/app.js').App} app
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
    return this.#cuttingCount > 0 || (this.#isPlaceholder && this.#search.isRunning);
  }

  /** Whether the stage still has a find from which the search has moved on. */
  get showsEarlierFind() {
    return this.#showsFind && this.#whenFound === 'play';
  }

  get hasOffer() {
    return this.#whenFound === 'offer' && this.#search.found !== undefined;
  }

  /** Shows a new cluster without the rules that are off, and searches if there are any. */
  async begin() {
    const search = this.#search;
    const { wasm, vocabulary } = this.#app.session;
    const { rules } = search;
    this.#isPlaceholder = rules.length > 0;
    this.#showsFind = false;
    // The cluster comes first, so that a fast find replaces it.
    const opened = this.#open(clusterWithout(wasm, rules, smallCluster(rules[0]?.protocol ?? vocabulary.protocol)));
    if (rules.length === 0) {
      if (await opened) this.#keepRunning();
      return;
    }
    this.#whenFound = 'play';
    search.start();
    if (rules.length === 1) await this.#playRecordedIfSlow(rules[0]);
  }

  /** A cluster that nobody has touched elects a leader and sends heartbeats, as on the front page. */
  #keepRunning() {
    const { scenario, isUnchanged } = this.#app.session;
    this.#stage.playback.keepsRunning = scenario.lines.length === 0 && isUnchanged;
  }

  /** @param {import('./rules.js').Rule} rule */
  async #playRecordedIfSlow(rule) {
    const requestId = this.#requestId;
    // A user's own bug has no recorded run. Without one, the search still goes on.
    const fetched = fetchRecorded(rule).catch(() => undefined);
    const [run] = await Promise.all([fetched, new Promise((done) => setTimeout(done, RECORDED_RUN_DELAY))]);
    if (!run || requestId !== this.#requestId) return;
    this.#whenFound = 'offer';
    await this.#play(run);
  }

  /**
   * Plays what a search finds, and leaves the stage as it is until then.
   *
   * @param {() => void} startSearch starts or continues it
   */
  playWhenFound(startSearch) {
    this.#requestId += 1;
    // Otherwise the stage would leave the moment at which the search begins.
    if (this.#search.method === 'here') this.#stage.playback.pauseNow();
    this.#whenFound = 'play';
    startSearch();
  }

  /** To be called when the search has changed. */
  update() {
    if (this.#search.found && this.#whenFound === 'play') this.playFound();
  }

  playFound() {
    const { found } = this.#search;
    this.#whenFound = undefined;
    if (!found) return;
    this.#showsFind = true;
    this.#play(found);
  }

  /** Nothing that is still under way reaches the stage. */
  cancel() {
    this.#requestId += 1;
    this.#whenFound = undefined;
    this.#isPlaceholder = false;
    if (this.#openingCount > 0) this.#app.session.cancelLoading();
  }

  /**
   * Shows the run of the session at its moment. If it is a counterexample, all its scenes can be reached from there.
   */
  async adopt() {
    this.cancel();
    this.#showsFind = false;
    this.#runId = this.#app.session.runId;
    this.#onChange();
    const requestId = this.#requestId;
    await this.#stage.whenReady();
    if (!this.#hasSavedScenes) await this.#cutScenes({ isFinished: true });
    if (requestId === this.#requestId) this.#keepRunning();
  }

  /**
   * Whether the run was restored with scenes that must stay: they lead to its verdict, in the reader's language, or
   * they tell what the reader has done to it.
   */
  get #hasSavedScenes() {
    const { session, language } = this.#app;
    const { scenes } = this.#stage;
    if (!session.origin.stage?.scenes || !('all' in scenes)) return false;
    const verdict = scenes.all.find((scene) => scene.verdict)?.verdict;
    return verdict ? verdict.tag === language.tag : !session.isUnchanged;
  }

  /** @param {Counterexample} run */
  async #play(run) {
    this.#isPlaceholder = false;
    try {
      const opened = this.#open(scenarioOf(this.#app.session.wasm, run, this.#search.rules));
      const requestId = this.#requestId;
      if (await opened) await this.#cutScenes({ isFinished: false });
      if (requestId === this.#requestId) this.#stage.playback.play();
    } catch (error) {
      this.#app.setFeedback('bugs', errorMessage(error));
    }
  }

  /**
   * @param {string} text
   * @returns {Promise<boolean>} whether it is open, and no later request has replaced it
   */
  async #open(text) {
    this.#requestId += 1;
    const requestId = this.#requestId;
    this.#stage.playback.keepsRunning = false;
    this.#stage.playback.stopAfterScene();
    this.#openingCount += 1;
    const isOpen = await this.#app.open('bugs', text, { isPaused: true }).finally(() => (this.#openingCount -= 1));
    if (isOpen) this.#runId = this.#app.session.runId;
    await this.#stage.whenReady();
    this.#onChange();
    return isOpen && requestId === this.#requestId;
  }

  /**
   * If the run is a counterexample, cuts it into scenes up to the one in which its guarantee breaks.
   *
   * @param {{ isFinished: boolean }} how whether the stage shows the end of the current scene at once
   */
  async #cutScenes(how) {
    await this.#stage.whenReady();
    const findVerdict = verdictFinder(this.#app.session, this.#app.language.tag);
    if (!findVerdict) return;
    this.#cuttingCount += 1;
    this.#onChange();
    await this.#stage.buildScenesUpToVerdict(findVerdict, how);
    this.#cuttingCount -= 1;
    this.#onChange();
  }
}
