// Takes the session on screen as one value, and puts such a value back. A reload, Back, a later visit, a file, a link
// and the Undo of a replaced run all go through here; see core/session/saved-session.js.

import { readSessionText, writeSessionText } from '../../../core/session/session-text.js';
import { isAccepted, refused } from '../../../core/session/result.js';
import { findStepsByHand } from '../../../core/session/steps-by-hand.js';
import { withTexts } from '../../../core/texts/catalogs.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/session/result.js').Result} Result */
/** @typedef {import('../../../core/session/saved-session.js').SavedSession} SavedSession */
/** @typedef {import('../../../core/session/saved-session.js').BranchText} BranchText */
/** @typedef {import('../../../views/story/live-scenes.js').LiveScenes} LiveScenes */
/** @typedef {import('../../../views/story/player.js').StoryPlayer} StoryPlayer */

export class WholeSession {
  #app;
  #scenes;
  #stage;

  /**
   * @param {LiveScenes} scenes
   * @param {StoryPlayer} stage which may still play a recording, or be hidden
   */
  constructor(scenes, stage) {
    this.#app = scenes.app;
    this.#scenes = scenes;
    this.#stage = stage;
  }

  /** @returns {SavedSession} */
  save() {
    const { session, player } = this.#app;
    const branches = session.branches().map(({ name }) => name);
    return {
      run: { tree: session.saveTree() },
      story: session.origin.story,
      stage: this.#scenes.save(this.#stillPicture),
      clock: player.now,
      comparison: player.comparison?.save(),
      summary: { title: session.scenario.title, branches, lastStep: session.view.timeline.undo },
    };
  }

  /** The picture on the stage, unless that is on its way to the end of its scene. */
  get #stillPicture() {
    const stage = this.#stage;
    const { current, isInsideScene } = this.#scenes;
    const showsScene = current !== undefined && stage.shownScene === current;
    if (!showsScene || !(stage.playState.isPaused || isInsideScene)) return undefined;
    // The scene of an action counts as finished while it still moves.
    const step = stage.playhead.frame?.step ?? current.to;
    return step === stage.position.step ? stage.position : { step };
  }

  /**
   * Replaces the run on screen, and pauses. A refusal is also shown at the place `open`.
   *
   * @param {SavedSession} saved
   * @param {string} [warning] about its file
   * @returns {Promise<Result>}
   */
  async restore(saved, warning) {
    const app = this.#app;
    const { session, player } = app;
    const attachComparison = saved.comparison && (await prepareComparison(app, saved.comparison));
    const { runId } = session;
    const result = await app.openSaved('open', withStepsByHand(session.wasm, saved), { isPaused: true, warning });
    if (result.status === 'refused') return refused(app.feedback('open'));
    // A lecture opens its runs by itself.
    if (!isAccepted(result) || session.runId === runId) return result;

    if (this.#stage.isVisible) this.#stage.playback.stopAfterScene();
    if (session.isAsSaved) player.clock.now = Math.max(player.now, saved.clock ?? 0);
    if (attachComparison && session.isAsSaved) attachComparison();
    else player.comparison?.close();
    return result;
  }

  // ------------------------------------------------------------------------------------------------ files and links

  /** A file with the whole session. */
  writeFile() {
    const { session, player } = this.#app;
    const scenario = player.readNow(() => session.script());
    const text = writeSessionText(session.wasm, scenario, this.save());
    // A file that is too large could not be opened again.
    const isWhole = new Blob([text]).size <= session.wasm.max_scenario_megabytes() * 2 ** 20;
    return { text: isWhole ? text : this.writeLink(), isWhole };
  }

  /**
   * The text for a link, with the shown branch and its comparison.
   *
   * @param {(branch: BranchText) => BranchText} [shorten]
   */
  writeLink(shorten = (branch) => branch) {
    const { session, player } = this.#app;
    const run = shorten(player.readNow(() => session.saveBranch()));
    const scenes = this.#scenes;
    // Scenes without steps share their moment, so that alone doesn't tell the scene.
    const namesScene = this.#stage.isVisible && scenes.names.length > 0 && scenes.isScripted;
    return writeSessionText(session.wasm, run.text, {
      run,
      stage: namesScene ? { number: scenes.number } : undefined,
      comparison: player.comparison?.save({ isShownOnly: true }),
    });
  }

  /**
   * Opens a file or a link: a session, a scenario or a lecture.
   *
   * @param {string} text
   * @returns {Promise<Result>}
   */
  async openText(text) {
    const read = readSessionText(this.#app.session.wasm, text, this.#app.language.tag);
    if (!read.session) return refused(read.error);
    return this.restore(read.session, read.warning);
  }
}

/**
 * Few sessions have a comparison, so its code loads on demand.
 *
 * @param {App} app
 * @param {import('../../../views/lab/model/comparison.js').SavedComparison} saved
 */
async function prepareComparison(app, saved) {
  const { Comparison } = await import('../../../views/lab/model/comparison.js').then(withTexts);
  return Comparison.prepare(app, saved);
}

/**
 * @param {import('../../../core/session/wasm.js').Wasm} wasm
 * @param {SavedSession} saved whose run may be a scenario alone
 * @returns {SavedSession}
 */
function withStepsByHand(wasm, saved) {
  const { run } = saved;
  if (run.tree || run.byHand) return saved;
  return { ...saved, run: { ...run, byHand: findStepsByHand(wasm, run.text)?.byHand } };
}
