// The front page: the stage with a cluster that keeps running, where one hint at a time suggests what to try. The
// first is here, and path/ has the others.
//
// On a slow phone the simulation arrives seconds after the page, so the front page shows the same run from three
// sources in turn:
//
// 1. index.html alone plays a round of heartbeats, and keeps the visitor's clicks (recording.js).
// 2. With main.js, the stage plays the scenes that the build has recorded (run.js): that round, and three of the bar's
//    actions with their consequences. So a first click on one of them, or on the leader, needs no simulation. Every
//    other action waits for it.
// 3. The live run plays the same steps up to the scene on screen, and takes over.
//
// The front page ends when another run opens. styles/front-page.css reads its state from `data-front-page` of the root:
// `loading` or `restoring`, then `running`, and `told` while a sentence tells what the visitor has caused.

import { recordings } from '../../pkg/recordings/front-page.js';
import { paintHints } from '../../views/stage/paint-hints.js';
import { RecordedScenes } from '../../views/story/recorded-scenes.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { loadLateStyles } from '../../core/widgets/styles.js';
import { FIRST_ACTIONS, unpackRun } from './first-actions.js';
import { frontPageTexts } from './texts.js';

/** @typedef {import('../../views/story/live-scenes.js').LiveScenes} LiveScenes */
/** @typedef {import('./first-actions.js').FirstAction} FirstAction */
/** @typedef {typeof import('./run.js').frontPageRun} Run */

const root = document.documentElement;

/** Whether the cluster stands still: because the visitor has paused it, or prefers reduced motion. */
const isPaused = () => root.hasAttribute('data-paused');

const hasTouch = () => matchMedia('(pointer: coarse)').matches;

/** @param {FirstAction} action */
const recordedScenesOf = (action) => new RecordedScenes(unpackRun(/** @type {any} */ (recordings[action])));

export class FrontPage {
  #stage;
  /** Set once the live run is on the stage. @type {LiveScenes | undefined} */
  #live;
  /** Whose recording is on the stage. All begin with the same round, so any will do at first. @type {FirstAction} */
  #recordedAction = FIRST_ACTIONS[0];
  /** Whether the live run has begun to follow that recording, so that it is too late to choose another. */
  #isActionFixed = false;
  #controller = new AbortController();
  /** Undefined while the front page opens its run. @type {number | undefined} */
  #runId;
  /** @type {import('../../views/stage/animation.js').Look} */
  #look = {};
  /** Whether the cluster ran when the Lab or the recorder hid the stage. */
  #wasInterrupted = false;
  /** Whether the visitor has stepped by events in this pause. Their captions need the place of the headline. */
  #isStepping = false;
  /** @type {import('./path/path.js').Path | undefined} */
  #path;
  /** Whether the last click in the figure has accepted the callout's invitation. */
  #hasAccepted = false;

  /** @param {import('../../views/story/player.js').StoryPlayer} stage still empty */
  constructor(stage) {
    this.#stage = stage;
  }

  /**
   * Takes over from the picture in index.html, at the moment that it shows. A page of `./build.sh dev` has no
   * recordings.
   */
  async playRecording() {
    if (!recordings[this.#recordedAction]) return;
    const scenes = recordedScenesOf(this.#recordedAction);
    const picture = /** @type {HTMLElement | null} */ (document.querySelector('.hero-recording'));
    this.#stage.look = { ...this.#lookOf(scenes), startsAt: Number(picture?.dataset.time ?? 0) };
    // Reduced motion needs no pause, which would also keep the consequences of a click from playing.
    if (isPaused() && !prefersStillness()) this.#stage.playback.pauseNow();
    await this.#stage.open(scenes);
    picture?.remove();
    await this.#takeClicks();
  }

  /**
   * Puts the live run on the stage, in place of the recording if that plays.
   *
   * @param {LiveScenes} live
   * @param {Run} run
   * @param {{ isRestored: boolean }} state whether a reload has restored it
   */
  async goLive(live, run, { isRestored }) {
    const stage = this.#stage;
    const { session } = live.app;
    if (!isRestored) {
      await this.#openRun(live, run);
      await run.playRound(live);
    }
    this.#runId = session.runId;
    this.#isActionFixed = true;
    const isRecorded = stage.scenes !== live;
    if (isRecorded) {
      await stage.continueWith(live, (number) => run.playUpTo(live, this.#recordedAction, number));
    } else {
      stage.look = this.#lookOf(live);
      stage.setVisible(true);
      await stage.whenReady();
    }
    this.#live = live;
    const end = session.subscribe(() => this.isOpen || this.close());
    this.#controller.signal.addEventListener('abort', end);
    if (isRecorded) this.#keepRunning();
    else await this.#takeClicks();
    // Without the hints, the cluster still works.
    this.#loadPath(live).catch(() => {});
  }

  /**
   * @param {LiveScenes} live
   * @param {Run} run
   */
  async #openRun({ app }, { RUN }) {
    this.#runId = undefined;
    await app.open('caption', RUN, { isPaused: true });
    this.#runId = app.session.runId;
  }

  /** Lets time pass, unless the visitor has stopped it. */
  #keepRunning() {
    const stage = this.#stage;
    const wasPaused = isPaused();
    stage.playback.keepsRunning = true;
    if (wasPaused || stage.playState.isPaused) stage.playback.stopAfterScene();
    // For reduced motion the cluster does not start by itself, but an action or Play has started it.
    else if (!stage.playState.isPlaying) stage.playback.play();
    this.#update();
  }

  /** Handles the clicks that recording.js has kept, and all later ones. */
  async #takeClicks() {
    const kept = root.dataset.kept?.split(' ') ?? [];
    delete root.dataset.kept;
    this.#replaceBar();
    this.#keepRunning();
    const { signal } = this.#controller;
    signal.addEventListener(
      'abort',
      this.#stage.subscribe(() => this.#update()),
    );
    this.#bar.addEventListener('click', (event) => this.#pressButton(event), { signal, capture: true });
    // These come before the stage's own listeners, which would select the node or open its menu.
    const figure = /** @type {HTMLElement} */ (document.querySelector('.stage'));
    const options = { signal, capture: true };
    figure.addEventListener('click', (event) => this.#press(event), options);
    figure.addEventListener('keydown', (event) => ['Enter', ' '].includes(event.key) && this.#press(event), options);
    for (const action of kept) {
      this.#button(action)?.click();
      await this.#stage.whenReady();
    }
  }

  get #bar() {
    return /** @type {HTMLElement} */ (document.querySelector('.stage-page > .stage-controls'));
  }

  /** @param {string | null | undefined} action */
  #button(action) {
    return /** @type {HTMLElement | null} */ (this.#bar.querySelector(`[data-do="${action}"]`));
  }

  /** The stage's own bar takes over the speed and the focus from that of index.html. */
  #replaceBar() {
    const focused = document.activeElement?.closest('.hero-bar [data-do]')?.getAttribute('data-do');
    for (const bar of document.querySelectorAll('.hero-bar')) {
      const speed = Number(bar.querySelector('select')?.value);
      if (speed !== 1) this.#stage.speed = speed;
      bar.remove();
    }
    this.#button(focused)?.focus();
  }

  /**
   * Does what the callout invites, if the event is meant for it or for its node. All other clicks open menus.
   *
   * @param {MouseEvent | KeyboardEvent} event
   */
  #press(event) {
    const target = /** @type {Element} */ (event.target);
    // The callout is gone by the second click of a double click, which must not open a menu.
    const isRepeated = event.detail > 1 && this.#hasAccepted;
    this.#hasAccepted = isRepeated || this.#isInvitation(target);
    // A long press has opened the menu.
    if (!this.#hasAccepted || document.querySelector('[role="menu"]')) return;
    event.preventDefault();
    event.stopPropagation();
    if (isRepeated) return;
    const callout = this.#path?.callout;
    if (callout) this.#stage.whenLive(callout.accept, true, 'callout');
    else this.#button('crash')?.click();
  }

  /**
   * @param {Element} target of a click or a key
   * @returns {boolean} whether it is the callout or its node
   */
  #isInvitation(target) {
    const { calloutNode } = this.#look;
    const invited = calloutNode ? `[data-key="node ${calloutNode}"]` : '.head.crown';
    const head = document.querySelector(`.stage-figure ${invited}`);
    // The picture leaves out a callout that it has no room for.
    if (!head || !document.querySelector('.stage-figure .callout')) return false;
    return target.closest('.callout') !== null || head.contains(target);
  }

  /**
   * Whether the recordings have what a first action leads to: nothing else has changed the run, or is about to. Their
   * actions come at the end of the round of heartbeats, so a visitor who has paused inside that needs the live run.
   */
  get #canPlayRecordedAction() {
    const stage = this.#stage;
    const isUnchanged = stage.scenes.number === 1 && !stage.hasWaitingChange;
    return !this.#isActionFixed && isUnchanged && !stage.playState.isPaused;
  }

  /** @param {FirstAction} action */
  #playRecordedAction(action) {
    this.#recordedAction = action;
    root.removeAttribute('data-paused');
    const scenes = recordedScenesOf(action);
    // The visitor has seen the round of heartbeats.
    scenes.next();
    this.#stage.open(scenes);
  }

  /**
   * Until the run is live, some buttons of the bar mean more than in a story.
   *
   * @param {Event} event
   */
  #pressButton(event) {
    const stage = this.#stage;
    const action = /** @type {Element} */ (event.target).closest('[data-do]')?.getAttribute('data-do');
    if (this.#live) return;
    const firstAction = FIRST_ACTIONS.find((name) => name === action);
    if (action === 'play' || action === 'back') {
      root.toggleAttribute('data-paused', action === 'back' || stage.playback.isRunning);
    } else if (action === 'next' && stage.scenes.number === 1) {
      event.stopPropagation();
      // The next scene of the recording is an action, which only the visitor may cause. A step waits until all
      // that `whenLive` has is done, so that must not wait for the step in turn.
      stage.whenLive(() => void stage.navigation.next(), true, action);
    } else if (firstAction && this.#canPlayRecordedAction) {
      event.stopPropagation();
      this.#playRecordedAction(firstAction);
    }
  }

  /** Whether the run on screen is that of the front page. */
  get isOpen() {
    const { runId } = this.#live?.app.session ?? {};
    return !this.#controller.signal.aborted && (runId === undefined || (this.#runId ?? runId) === runId);
  }

  /** Whether the visitor has done anything to the run. */
  get isChanged() {
    return this.#live?.app.session.view.timeline.undo !== undefined || this.#stage.scenes.number > 1;
  }

  /** For the header, once the run is the visitor's own. */
  get title() {
    return this.isChanged || root.dataset.view !== 'stage' ? frontPageTexts(root.lang).title : '';
  }

  /**
   * @param {LiveScenes} live
   * @param {Run} run
   */
  async startOver(live, run) {
    await this.#openRun(live, run);
    await this.#stage.whenReady();
    this.#stage.playback.keepsRunning = true;
  }

  /** Whether the picture invites the first click. That takes the click on the leader, so it ends with any change. */
  get #hasFirstCallout() {
    const stage = this.#stage;
    const isUntouched = !stage.scenes || !(this.isChanged || stage.playState.isPaused || stage.hasWaitingChange);
    return isUntouched && root.dataset.path !== 'dismissed';
  }

  /**
   * @param {RecordedScenes | LiveScenes} scenes
   * @returns {import('../../views/stage/animation.js').Look}
   */
  #lookOf({ number }) {
    // The Lab and Break it show the same run, but invite nothing.
    if (root.dataset.view !== 'stage') return { showsClient: true };
    const { text, node } = this.#path?.callout ?? {};
    const callout = this.#hasFirstCallout ? frontPageTexts(root.lang).callout({ isTouch: hasTouch() }) : text;
    return { paintMore: paintHints, showsClient: true, hasLabels: number <= 1, callout, calloutNode: node };
  }

  /**
   * The hints after the first are about the live run, so they load after it.
   *
   * @param {LiveScenes} live
   */
  async #loadPath(live) {
    if (root.dataset.path === 'dismissed') return;
    const [{ Path }] = await Promise.all([import('./path/path.js').then(withTexts), loadLateStyles()]);
    const { signal } = this.#controller;
    if (signal.aborted) return;
    this.#path = new Path(this.#stage, live, { signal, onHide: () => this.#update() });
    this.#update();
  }

  #update() {
    const stage = this.#stage;
    this.#path?.update({ hasFirstCallout: this.#hasFirstCallout });
    const look = this.#lookOf(stage.scenes);
    if (JSON.stringify(look) !== JSON.stringify(this.#look)) {
      this.#look = look;
      stage.look = look;
    }
    this.#isStepping = stage.playState.isPaused && (this.#isStepping || stage.showsEventCaption);
    root.dataset.frontPage = stage.scenes.number > 1 || this.#isStepping ? 'told' : 'running';
    if (!this.#live) return;
    if (!stage.isVisible) this.#wasInterrupted ||= !isPaused();
    else if (this.#wasInterrupted) {
      this.#wasInterrupted = false;
      if (!stage.playState.isPaused) stage.playback.play();
    }
    root.toggleAttribute('data-paused', !stage.playState.isPlaying);
  }

  close() {
    if (this.#controller.signal.aborted) return;
    this.#controller.abort();
    const stage = this.#stage;
    stage.playback.keepsRunning = false;
    stage.look = {};
    stage.playback.stopAfterScene();
    delete root.dataset.frontPage;
  }
}
