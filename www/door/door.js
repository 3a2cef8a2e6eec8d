// The front door: the stage with a cluster that keeps running, where a click crashes the leader or restarts a node.
//
// It takes over from recording.js, and ends when another run opens. door/styles/door.css reads its state from `data-door` of
// the root: `loading` or `restoring`, then `running`, and `told` while a sentence tells what the visitor has caused.

import { findLeader } from '../model/selectors.js';
import { paintHints } from '../stage/paint-hints.js';
import { doorTexts } from './texts.js';
import { RUN } from './run.js';
import { DOOR_STATES } from './states.js';

const root = document.documentElement;

export class Door {
  #app;
  #stage;
  #scenes;
  #controller = new AbortController();
  /** Undefined while the door opens its run. @type {number | undefined} */
  #runId;
  /** @type {import('../stage/animation.js').Look} */
  #look = {};
  #state = history.state;
  /** Whether the cluster ran when the Lab or the recorder hid the stage. */
  #wasInterrupted = false;

  /**
   * @param {import('../app/app.js').App} app
   * @param {import('../story/player.js').StoryPlayer} stage still hidden
   * @param {import('../story/live-scenes.js').LiveScenes} scenes
   */
  constructor(app, stage, scenes) {
    this.#app = app;
    this.#stage = stage;
    this.#scenes = scenes;
  }

  /** @param {boolean} isFresh false if a reload has restored the run */
  async open(isFresh) {
    const stage = this.#stage;
    const { session } = this.#app;
    const recording = /** @type {HTMLElement | null} */ (document.querySelector('.door-recording'));
    if (isFresh) {
      await this.#openRun();
      await this.#scenes.next();
      // This is the round that the recording shows.
      if (!root.hasAttribute('data-paused')) await this.#scenes.idle();
    }
    this.#runId = session.runId;
    stage.look = { ...this.#lookNow(), startsAt: Number(recording?.dataset.time ?? 0) };
    stage.setVisible(true);
    await stage.whenReady();
    const isPaused = root.hasAttribute('data-paused');
    const kept = root.dataset.kept?.split(' ') ?? [];
    recording?.remove();
    delete root.dataset.kept;
    stage.keepsRunning = true;
    if (isPaused) stage.pause();
    stage.onChange = () => this.#update();
    this.#update();
    this.#listen();
    for (const action of kept) {
      await this.#do(action);
      await stage.whenReady();
    }
  }

  async #openRun() {
    this.#runId = undefined;
    await this.#app.open('caption', RUN, { isPaused: true });
    this.#runId = this.#app.session.runId;
  }

  /** @param {string} selector */
  #find(selector) {
    return /** @type {SVGElement | null} */ (document.querySelector(`.stage-figure ${selector}`));
  }

  #listen() {
    const { signal } = this.#controller;
    const { session } = this.#app;
    const end = session.subscribe(() => (this.#runId ?? session.runId) === session.runId || this.close());
    signal.addEventListener('abort', end);
    const handleButton = (/** @type {Event} */ { target }) => {
      const action = /** @type {Element} */ (target).closest('.door [data-do]')?.getAttribute('data-do');
      if (action) this.#do(action);
    };
    document.addEventListener('click', handleButton, { signal });
    // These come before the stage's own listeners, which would select the node or open its menu.
    const figure = /** @type {HTMLElement} */ (document.querySelector('.stage'));
    const options = { signal, capture: true };
    figure.addEventListener('click', (event) => this.#press(event), options);
    figure.addEventListener('keydown', (event) => ['Enter', ' '].includes(event.key) && this.#press(event), options);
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
    const isUp = this.#app.session.view.nodes.find((card) => card.id === id)?.up;
    // A node that is about to crash on screen has crashed in the run, so a double click crashes it once.
    if (isUp === head.matches('.crown')) this.#app.apply('caption', `${isUp ? 'crash' : 'restart'} ${id}`);
  }

  /** @param {string} action of a button; see tools/door-page.mjs */
  async #do(action) {
    const app = this.#app;
    const { view } = app.session;
    const leader = findLeader(view)?.id;
    if (action === 'pause') this.#stage.togglePlay();
    else if (action === 'crash') app.run('crash-leader');
    else if (action === 'write') this.#scenes.write(leader);
    else if (action === 'split' && view.links.some(({ cut }) => cut)) app.apply('caption', 'heal');
    else if (action === 'split') {
      // The leader ends up in the minority, with a neighbor.
      const ids = view.nodes.map(({ id }) => id);
      const start = Math.max(0, ids.indexOf(leader ?? '') - 1);
      const minority = ids.splice(start, 2);
      this.#scenes.partition([minority, ids]);
    } else if (action === 'again') {
      await this.#openRun();
      await this.#stage.whenReady();
      this.#stage.keepsRunning = true;
    } else app.show(action);
  }

  /** While nothing else happens, the cluster offers one thing: to restart a node, or else to crash the leader. */
  #lookNow() {
    const { current, number, isSettled } = this.#scenes;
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
    if (!this.#stage.isVisible) this.#wasInterrupted ||= !root.hasAttribute('data-paused');
    else if (this.#wasInterrupted) {
      this.#wasInterrupted = false;
      this.#stage.play();
    }
    const { view } = this.#app.session;
    const look = this.#lookNow();
    if (JSON.stringify(look) !== JSON.stringify(this.#look)) this.#stage.look = this.#look = look;
    root.dataset.door = this.#scenes.number > 1 ? 'told' : 'running';
    root.toggleAttribute('data-paused', !this.#stage.isPlaying);
    root.toggleAttribute(
      'data-split',
      view.links.some(({ cut }) => cut),
    );
    const state = view.timeline.undo === undefined && this.#scenes.number <= 1 ? 'unchanged' : 'changed';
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
