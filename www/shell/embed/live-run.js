// The live cluster of an element: it starts from the attributes, from a scenario, or from a run that was visible
// before.

import { App } from '../../core/session/app.js';
import { actionWithKey } from '../../core/session/menus.js';
import { SessionPlayer } from '../../core/session/session-player.js';
import { isAccepted, messageOf } from '../../core/session/result.js';
import { Session } from '../../core/session/session.js';
import { findStepsByHand } from '../../core/session/steps-by-hand.js';
import { loadWasm } from '../../core/session/wasm.js';
import { windowOf } from '../../core/widgets/any-window.js';
import { listenToKeys } from '../../core/widgets/keyboard.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { fetchScenario } from './scenario-source.js';
import { keepUsedKeys } from './used-keys.js';
import { keepUsedRightClicks } from './used-right-clicks.js';

/**
 * Without any scenario, the settings in the attributes start a cluster.
 *
 * @typedef {object} RunSource
 * @property {string} [text] a scenario to open instead of the one that the attributes name
 * @property {import('../../core/session/shared-lists.js').Ranges} [byHand] its lines that are steps of the reader
 * @property {string | null} [name] of the element's built-in scenario, if it has one
 * @property {import('../../core/model/moment.js').Moment} [moment] where it opens
 * @property {Session} [session] a cluster that has started already
 */

/**
 * What the element gives to everything that it shows.
 *
 * @typedef {object} ElementContext
 * @property {HTMLElement} element
 * @property {import('./attributes.js').ClusterAttributes} attributes
 * @property {HTMLElement} root gets the content
 * @property {(type: string, detail?: unknown) => void} send sends an event of the element
 * @property {AbortSignal} signal aborts when the content is no longer wanted
 */

/** In microseconds. An event can be at any time, so the search for it doubles the time again and again. */
const FIRST_SEARCH = 1e6;

/**
 * Goes to a moment. If the run has not come that far, its script and then the cluster go on until there.
 *
 * @param {Session} session
 * @param {import('../../core/model/moment.js').Moment} moment
 * @returns {Promise<import('../../core/session/result.js').Result>}
 */
async function simulateUntil(session, moment) {
  const actions = Session.withResults(session);
  const hasCome = (/** @type {import('../../core/model/types.js').View} */ { now, steps }) =>
    'time' in moment ? now >= moment.time : steps >= moment.step;
  while (!hasCome(session.view)) {
    const { now } = session.view;
    const isScripted = session.scriptPosition.next < session.scenario.lines.length;
    const result = await (isScripted ? actions.travel('scene') : actions.seekTime(2 * now + FIRST_SEARCH));
    if (!isAccepted(result)) return result;
  }
  return 'time' in moment ? actions.seekTime(moment.time) : actions.seekStep(moment.step);
}

export class LiveRun {
  #context;
  #panelNames;
  /** The last settings in the attributes, as text. */
  #settings = '';
  #firstRunId = 0;
  /** The scenario of the first run. */
  #text = '';
  /** @type {RunSource['byHand']} */
  #byHand;
  app;

  /**
   * @param {ElementContext} context
   * @param {readonly string[]} panelNames what the attribute `panels` can contain
   * @param {App} app
   */
  constructor(context, panelNames, app) {
    this.#context = context;
    this.#panelNames = panelNames;
    this.app = app;
  }

  /**
   * @param {ElementContext} context
   * @param {RunSource} source
   * @param {import('../../core/texts/languages.js').Language} language
   * @param {readonly string[]} [panelNames]
   * @throws {Error} if the run cannot be opened. Its message is English, and its `translation` is for the reader.
   */
  static async open(context, source, language, panelNames = []) {
    const { moment, session: started } = source;
    const text = source.text ?? (await fetchScenario(context.element, source.name));
    const { attributes, signal } = context;
    const wasm = await loadWasm();
    const { settings, speed, errors } = attributes.read(wasm, panelNames);
    const session = started ?? new Session(wasm, settings);
    const app = new App(session, new SessionPlayer(session, !prefersStillness()));
    app.language = language;
    const run = new LiveRun(context, panelNames, app);
    run.#settings = JSON.stringify(settings);
    app.player.clock.speed = speed;
    const close = () => {
      app.destroy();
      session.close();
    };
    /**
     * @param {import('../../core/session/result.js').Result} result
     * @param {import('../../core/session/app.js').FeedbackPlace} place where the app has put its translation
     */
    const closeAndThrow = (result, place) => {
      const translation = app.feedback(place);
      close();
      throw Object.assign(new Error(messageOf(result)), { translation });
    };
    if (text !== undefined) {
      // The last caption of a changed story doesn't describe the steps that follow it.
      const found = findStepsByHand(wasm, text);
      run.#byHand = source.byHand ?? (found?.isStory ? found.byHand : undefined);
      const result = await app.openWithResult('open', text, { isPaused: true, byHand: run.#byHand });
      if (!isAccepted(result)) closeAndThrow(result, 'open');
      run.#text = text;
    }
    if (moment) {
      const result = await app.player.travel(() => simulateUntil(session, moment));
      if (!app.finish('caption', result)) closeAndThrow(result, 'caption');
    }
    if (signal.aborted) close();
    else signal.addEventListener('abort', close);
    run.#firstRunId = session.runId;
    run.refuse(errors);
    return run;
  }

  /** False once a script or an attribute has started another run. */
  get isFirstRun() {
    return this.app.session.runId === this.#firstRunId;
  }

  /**
   * Starts the first run again, in the same session because scripts hold on to that.
   *
   * @returns {Promise<boolean>} false if a script has opened another run meanwhile
   */
  async reopen() {
    const isOpen = await this.app.open('caption', this.#text, { isPaused: true, byHand: this.#byHand });
    if (isOpen) this.#firstRunId = this.app.session.runId;
    return isOpen;
  }

  /** Turns on the keyboard shortcuts, many of which change the cluster, and keeps used input from the page. */
  listenToInput() {
    const { element, root, signal } = this.#context;
    listenToKeys(root, this.app, signal, actionWithKey);
    keepUsedKeys(root, signal);
    keepUsedRightClicks(root, windowOf(element), signal);
  }

  /** After a change of the attributes: other settings start another cluster. */
  async applyAttributes() {
    const { app } = this;
    const { settings, speed, errors } = this.#context.attributes.read(app.session.wasm, this.#panelNames);
    this.refuse(errors);
    app.player.clock.speed = speed;
    app.update();
    const text = JSON.stringify(settings);
    if (text === this.#settings) return;
    this.#settings = text;
    if (!(await app.start(settings)) && app.feedback('header') !== '') this.refuse([app.feedback('header')]);
  }

  /** @param {string[]} errors of the attributes */
  refuse(errors) {
    if (errors.length === 0) return;
    this.setError(errors.join(' '));
    this.#context.send('refused', errors.join(' '));
  }

  /** @param {string} error */
  setError(error) {
    this.app.setFeedback('caption', error || undefined);
  }
}
