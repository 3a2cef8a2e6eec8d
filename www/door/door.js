// The front door: the stage with a cluster that keeps running, where a click crashes the leader or restarts a node.
//
// On a slow phone the simulation arrives seconds after the page, so the door shows the same run from three sources in turn:
//
// 1. index.html alone plays a round of heartbeats, and keeps the visitor's clicks (recording.js).
// 2. With main.js, the stage plays the scenes that the build has recorded (run.js): that round, and the crash of the leader
//    with the election after it. So the click that the door invites needs no simulation. Every other action waits for it.
// 3. The live run plays the same steps up to the scene on screen, and takes over.
//
// The door ends when another run opens. styles/door.css reads its state from `data-door` of the root: `loading` or `restoring`,
// then `running`, and `told` while a sentence tells what the visitor has caused.

import { findLeader } from '../model/selectors.js';
import { recording } from '../pkg/recordings/front-door.js';
import { paintHints } from '../stage/paint-hints.js';
import { RecordedScenes } from '../story/recorded-scenes.js';
import { unpackRecording } from '../story/recording.js';
import { RUN, playCrashScene, playRound } from './run.js';
import { DOOR_STATES } from './states.js';
import { doorTexts } from './texts.js';

/** @typedef {import('../story/live-scenes.js').LiveScenes} LiveScenes */

const root = document.documentElement;

/** The visitor's wish. The stage also rests while an action waits for the simulation. */
const isPaused = () => root.hasAttribute('data-paused');

export class Door {
  #stage;
  /** Set once the live run is on the stage. @type {LiveScenes | undefined} */
  #live;
  #controller = new AbortController();
  /** Undefined while the door opens its run. @type {number | undefined} */
  #runId;
  /** @type {import('../stage/animation.js').Look} */
  #look = {};
  #state = history.state;
  /** Whether the cluster ran when the Lab or the recorder hid the stage. */
  #wasInterrupted = false;
  /** What waits for the simulation. An impatient visitor clicks again, and means the same. @type {Set<string>} */
  #waiting = new Set();

  /** @param {import('../story/player.js').StoryPlayer} stage still empty */
  constructor(stage) {
    this.#stage = stage;
  }

  /** Takes over from the picture in index.html, at the moment that it shows. A page of `./build.sh dev` has no recordings. */
  async playRecording() {
    if (!recording) return;
    const scenes = new RecordedScenes(unpackRecording(/** @type {any} */ (recording)));
    if (isPaused()) scenes.current = { ...scenes.current, frames: scenes.current.frames.slice(0, 1) };
    const picture = /** @type {HTMLElement | null} */ (document.querySelector('.door-recording'));
    this.#stage.look = { ...this.#lookOf(scenes), startsAt: Number(picture?.dataset.time ?? 0) };
    await this.#stage.open(scenes);
    picture?.remove();
    await this.#takeClicks();
  }

  /**
   * Puts the live run on the stage, in place of the recording if that plays.
   *
   * @param {LiveScenes} live
   * @param {{ isRestored: boolean }} run whether a reload has restored it
   */
  async goLive(live, { isRestored }) {
    const stage = this.#stage;
    const { session } = live.app;
    if (!isRestored) {
      await this.#openRun(live);
      await playRound(live);
    }
    this.#runId = session.runId;
    const isRecorded = stage.scenes !== live;
    if (isRecorded) {
      // The recording plays on meanwhile.
      let error;
      while (error === undefined && live.number < stage.scenes.number) error = await playCrashScene(session, live);
      await stage.continueWith(live);
    } else {
      stage.look = this.#lookOf(live);
      stage.setVisible(true);
      await stage.whenReady();
    }
    this.#live = live;
    const end = session.subscribe(() => (this.#runId ?? session.runId) === session.runId || this.close());
    this.#controller.signal.addEventListener('abort', end);
    if (isRecorded) this.#keepRunning();
    else await this.#takeClicks();
  }

  /** @param {LiveScenes} live */
  async #openRun({ app }) {
    this.#runId = undefined;
    await app.open('caption', RUN, { isPaused: true });
    this.#runId = app.session.runId;
  }

  /** Lets time pass, unless the visitor has stopped it. */
  #keepRunning() {
    const stage = this.#stage;
    const wasPaused = isPaused();
    stage.keepsRunning = true;
    if (wasPaused) stage.pause();
    // For reduced motion the cluster does not start by itself, but an action or Play has started it.
    else if (!stage.isPlaying) stage.play();
    this.#update();
  }

  /** Handles the clicks that recording.js has kept, and all later ones. */
  async #takeClicks() {
    const kept = root.dataset.kept?.split(' ') ?? [];
    delete root.dataset.kept;
    this.#keepRunning();
    this.#stage.onChange = () => this.#update();
    const { signal } = this.#controller;
    const handleButton = (/** @type {Event} */ { target }) => {
      const action = /** @type {Element} */ (target).closest('.door [data-do]')?.getAttribute('data-do');
      if (action) this.#request(action);
    };
    document.addEventListener('click', handleButton, { signal });
    // These come before the stage's own listeners, which would select the node or open its menu.
    const figure = /** @type {HTMLElement} */ (document.querySelector('.stage'));
    const options = { signal, capture: true };
    figure.addEventListener('click', (event) => this.#press(event), options);
    figure.addEventListener('keydown', (event) => ['Enter', ' '].includes(event.key) && this.#press(event), options);
    for (const action of kept) await this.#request(action);
  }

  /** @param {string} selector */
  #find(selector) {
    return /** @type {SVGElement | null} */ (document.querySelector(`.stage-figure ${selector}`));
  }

  /** The nodes at the end of the current scene, which the picture may not have reached. */
  get #nodes() {
    return this.#stage.scenes.current?.frames.at(-1)?.nodes ?? [];
  }

  /** Crashes the leader or restarts a node, if the event is meant for one. @param {Event} event */
  #press(event) {
    const target = /** @type {Element} */ (event.target);
    const { calloutNode } = this.#look;
    const invited = calloutNode ? `[data-key="node ${calloutNode}"]` : '.head.crown';
    const head = target.closest('.callout') ? this.#find(invited) : target.closest('.head.crown, .head.crashed');
    // A long press has opened the menu.
    if (!head || document.querySelector('[role="menu"]')) return;
    event.preventDefault();
    event.stopPropagation();
    const id = head.getAttribute('data-key')?.split(' ')[1];
    const isUp = this.#nodes.find((node) => node.id === id)?.isUp;
    // A node that is about to crash on screen has crashed in the run, so a double click crashes it once.
    if (isUp !== head.matches('.crown')) return;
    const step = `${isUp ? 'crash' : 'restart'} ${id}`;
    if (this.#canPlayCrash) this.#playCrash();
    else this.#whenLive(step, ({ app }) => app.apply('caption', step));
  }

  /** Whether the recording has what a crash of the leader leads to: nothing else has changed the run, or is about to. */
  get #canPlayCrash() {
    const stage = this.#stage;
    return stage.scenes instanceof RecordedScenes && stage.scenes.number === 1 && !stage.hasWaitingChange;
  }

  #playCrash() {
    root.removeAttribute('data-paused');
    return this.#stage.nextScene();
  }

  /** @param {string} name of the action @param {(live: LiveScenes) => unknown} action */
  #whenLive(name, action) {
    if (this.#waiting.has(name)) return;
    this.#waiting.add(name);
    this.#stage.whenLive((live) => {
      this.#waiting.delete(name);
      return action(live);
    });
  }

  /** @param {string} action of a button; see tools/door-page.mjs */
  #request(action) {
    const hasLeader = this.#nodes.some(({ isUp, mark }) => isUp && mark === 'crown');
    if (action === 'pause') this.#togglePlay();
    else if (action === 'crash' && this.#canPlayCrash) return this.#playCrash();
    // The second click of a double click finds no leader. Only a live run can say so at once.
    else if (action !== 'crash' || hasLeader || this.#live) this.#whenLive(action, (live) => this.#do(action, live));
    return this.#stage.whenReady();
  }

  #togglePlay() {
    if (this.#live) this.#stage.togglePlay();
    else if (root.toggleAttribute('data-paused')) this.#stage.pause();
    else this.#stage.play();
  }

  /** @param {string} action of a button @param {LiveScenes} live */
  async #do(action, live) {
    const { app } = live;
    const { view } = app.session;
    const leader = findLeader(view)?.id;
    if (action === 'crash') app.run('crash-leader');
    else if (action === 'write') live.write(leader);
    else if (action === 'split' && view.links.some(({ cut }) => cut)) app.apply('caption', 'heal');
    else if (action === 'split') {
      // The leader ends up in the minority, with a neighbor.
      const ids = view.nodes.map(({ id }) => id);
      const start = Math.max(0, ids.indexOf(leader ?? '') - 1);
      const minority = ids.splice(start, 2);
      live.partition([minority, ids]);
    } else if (action === 'again') {
      await this.#openRun(live);
      await this.#stage.whenReady();
      this.#stage.keepsRunning = true;
    } else app.show(action);
  }

  /**
   * While nothing else happens, the cluster offers one thing: to restart a node, or else to crash the leader.
   *
   * @param {RecordedScenes | LiveScenes} scenes
   */
  #lookOf({ current, number, isSettled }) {
    const words = doorTexts(root.lang).callouts;
    const isTouch = matchMedia('(pointer: coarse)').matches;
    const calloutNode = current?.frames.at(-1)?.nodes.find(({ isUp }) => !isUp)?.id;
    const callout = calloutNode ? words.restart(isTouch, calloutNode) : words.crash(isTouch);
    // The last scene only sums up, unless it is the action itself.
    const isCalm = isSettled && (current?.isIdle || (current?.place ?? 0) > 1 || !this.#stage.isMoving);
    return {
      paintMore: paintHints,
      showsClient: true,
      hasLabels: number <= 1,
      ...(isCalm && { callout, calloutNode }),
    };
  }

  #update() {
    const stage = this.#stage;
    const look = this.#lookOf(stage.scenes);
    if (JSON.stringify(look) !== JSON.stringify(this.#look)) stage.look = this.#look = look;
    root.dataset.door = stage.scenes.number > 1 ? 'told' : 'running';
    if (!this.#live) return;
    if (!stage.isVisible) this.#wasInterrupted ||= !isPaused();
    else if (this.#wasInterrupted) {
      this.#wasInterrupted = false;
      stage.play();
    }
    const { view } = this.#live.app.session;
    root.toggleAttribute('data-paused', !stage.isPlaying);
    root.toggleAttribute(
      'data-split',
      view.links.some(({ cut }) => cut),
    );
    const state = view.timeline.undo === undefined && stage.scenes.number <= 1 ? 'unchanged' : 'changed';
    if (DOOR_STATES[state] !== this.#state) history.replaceState((this.#state = DOOR_STATES[state]), '');
  }

  close() {
    if (this.#controller.signal.aborted) return;
    this.#controller.abort();
    Object.assign(this.#stage, { onChange: undefined, keepsRunning: false, look: {} }).pause();
    delete root.dataset.door;
    if (history.state === this.#state) history.replaceState(null, '');
  }
}
