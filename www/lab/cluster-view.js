// One cluster on the page: the ring, the caption and the panels, and the loop that draws them.
//
// The loop runs while time runs, or after a change. It draws the ring in each frame, and panels at most ten times a
// second.

import { menuOf } from '../app/menus.js';
import { menuTitle } from '../app/thing-menu.js';
import { errorMessage } from '../model/format.js';
import { thingFacts } from '../model/labels.js';
import { Caption } from './panels/caption.js';
import { Controls } from './panels/controls.js';
import { TABS } from './panels/index.js';
import { InspectorPanel } from './panels/inspector.js';
import { LogPanel } from './panels/log.js';
import { Ring } from './ring/ring.js';
import { focusedElement } from '../ui/focus.js';
import { closeMenu, isMenuOpen, openMenu } from '../ui/menu.js';
import { Tabs } from './panels/tabs.js';
import { isLargeText } from '../ui/theme.js';

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../app/app.js').FeedbackPlace} FeedbackPlace */
/** @typedef {import('../model/labels.js').Thing} Thing */
/** @typedef {import('../model/thing-actions.js').Action} Action */
/** @typedef {import('../model/types.js').View} View */
/** @typedef {{ x: number, y: number }} Point */

/** While time runs, panels render at most this often, in milliseconds. */
const RENDER_EVERY = 100;

export class ClusterView {
  #app;
  #menuHost;
  #ring;
  #caption;
  /** @type {Controls | undefined} */
  #controls;
  /** It loads after the first frame. @type {import('./panels/timeline.js').Timeline | undefined} */
  #timeline;
  /** @type {Tabs | undefined} */
  #tabs;
  /** @type {{ render(): void }[]} */
  #panels = [];
  /** The view that the ring shows. @type {View | undefined} */
  #ringView;
  #runId = 0;
  #frame = 0;
  #isStale = true;
  #isTimelineStale = false;
  #renderedAt = -Infinity;
  #resumesAfterMenu = false;
  /** @type {() => void} */
  #resolveFirstFrame = () => {};
  /** Resolves when the cluster is visible. @type {Promise<void>} */
  firstFrame = new Promise((resolve) => (this.#resolveFirstFrame = resolve));

  /**
   * @param {App} app
   * @param {Element} root contains an element for each part, with the class of the part
   * @param {readonly string[]} panels names as in `PANEL_NAMES`
   */
  constructor(app, root, panels) {
    this.#app = app;
    const find = (/** @type {string} */ name) => /** @type {HTMLElement | null} */ (root.querySelector(`.${name}`));
    const findRequired = (/** @type {string} */ name) => /** @type {HTMLElement} */ (find(name));
    /** Hides the element of a panel that is not wanted. @param {string} name */
    const findPanel = (name, isWanted = panels.includes(name)) => {
      const host = find(name);
      if (host) host.hidden = !isWanted;
      return isWanted ? host : null;
    };
    this.#menuHost = findRequired('menus');
    this.#ring = new Ring(
      findRequired('ring-host'),
      { onSelect: (thing) => app.select(thing), onMenu: (thing, at) => this.#openThingMenu(thing, at) },
      app.signal,
    );
    this.#caption = new Caption(findRequired('caption-host'), app);
    const controlsHost = find('controls');
    if (controlsHost) this.#panels.push((this.#controls = new Controls(controlsHost, app)));
    const logHost = findPanel('log');
    if (logHost) this.#panels.push(new LogPanel(logHost, app));
    const inspectorHost = findPanel('inspector');
    if (inspectorHost) {
      const inspector = new InspectorPanel(inspectorHost, app);
      this.#panels.push(inspector);
      app.addPanel('inspector', (request) => inspector.focus(request));
      this.firstFrame.then(() => this.#reportError(inspector.load(), 'inspector'));
    }
    const tabs = TABS.filter(({ id }) => panels.includes(id));
    const tabsHost = findPanel('tabs', tabs.length > 0);
    if (tabsHost) this.#addTabs(tabsHost, tabs);
    const side = find('side');
    if (side) side.hidden = !logHost && !inspectorHost && !tabsHost;
    app.addPanel('ring', ({ node }) => this.#ring.focusNode(node));
    app.addPanel('menu', ({ thing, at }) => this.#openThingMenu(thing, at));
    app.addPanel('recovery-menu', ({ thing, place }) => this.#openRecoveryMenu(thing, place));
    app.subscribe(() => this.redraw());
    app.session.onLongRun = async (run) => (await import('./progress.js')).showProgress(this.#menuHost, run);
    this.firstFrame.then(() => this.#loadRest(findPanel('timeline'), tabs));
    this.redraw();
  }

  /** @param {HTMLElement} host @param {typeof TABS} tabs */
  #addTabs(host, tabs) {
    const app = this.#app;
    const create = (/** @type {HTMLElement} */ panelHost, /** @type {typeof TABS[number]['load']} */ load) => {
      const loaded = load();
      return loaded instanceof Promise
        ? loaded.then((PanelClass) => new PanelClass(panelHost, app))
        : new loaded(panelHost, app);
    };
    const row = new Tabs(
      host,
      tabs.map(({ id, label, startsGroup, load }) => ({
        ...{ id, label, startsGroup },
        create: (panelHost) => create(panelHost, load),
      })),
      app.id,
      this.#menuHost,
      app.signal,
    );
    this.#tabs = row;
    this.#panels.push(row);
    for (const { id } of tabs) app.addPanel(id, (request) => row.focus(id, request));
  }

  /** Loads what the first frame does not need. @param {HTMLElement | null} timelineHost @param {typeof TABS} tabs */
  async #loadRest(timelineHost, tabs) {
    const app = this.#app;
    // If one of these fails, the panel reports it when it opens.
    for (const { loadsEarly, load } of tabs) if (loadsEarly) Promise.resolve(load()).catch(() => {});
    if (!timelineHost) return;
    const addTimeline = async () => {
      const { Timeline } = await import('./panels/timeline.js');
      if (!app.signal.aborted) this.#timeline = new Timeline(timelineHost, app);
    };
    this.#reportError(addTimeline(), 'timeline');
  }

  /** @param {Promise<unknown>} loading @param {string} part */
  #reportError(loading, part) {
    loading.catch((error) =>
      this.#app.setFeedback('caption', `The ${part} could not be loaded: ${errorMessage(error)}.`),
    );
  }

  /** Draws everything again in the next frames. */
  redraw() {
    this.#isStale = true;
    this.#requestFrame();
  }

  destroy() {
    if (this.#menuHost.hasChildNodes()) closeMenu();
    this.#app.destroy();
    cancelAnimationFrame(this.#frame);
    this.#frame = -1;
  }

  #requestFrame() {
    if (this.#frame === 0) this.#frame = requestAnimationFrame((wall) => this.#draw(wall));
  }

  /** @param {number} wall */
  #draw(wall) {
    this.#frame = 0;
    const { session, player, selection } = this.#app;
    const now = player.tick(wall);
    if (this.#runId !== session.runId) {
      this.#runId = session.runId;
      this.#ring.setVocabulary(session.vocabulary);
      const hasStory = session.scenario.title !== '' || session.scenario.lines.length > 0;
      if (hasStory) this.#tabs?.choose('script');
    }
    if (this.#ringView !== session.view) {
      this.#ringView = session.view;
      this.#ring.update(session.view);
    }
    this.#ring.setLargeText(isLargeText());
    this.#ring.select(selection);
    this.#ring.draw(now);
    this.#controls?.tick(now);
    this.#timeline?.tick(now);
    this.#renderPanels(wall);
    this.#caption.tick(wall);
    this.#resolveFirstFrame();
    // An error in the caption disappears after some time.
    const hasCaptionError = this.#app.feedback('caption') !== '';
    if (player.isPlaying || this.#isStale || this.#isTimelineStale || hasCaptionError) this.#requestFrame();
  }

  /**
   * After a long run opens, the timeline and the other panels take long. So they render in different frames.
   *
   * @param {number} wall
   */
  #renderPanels(wall) {
    const { session, player } = this.#app;
    if (this.#isTimelineStale) {
      this.#isTimelineStale = false;
      this.#timeline?.render();
      return;
    }
    const isTooEarly = player.isPlaying && wall - this.#renderedAt < RENDER_EVERY;
    if (!this.#isStale || session.isTravelling || isTooEarly) return;
    this.#isStale = false;
    this.#isTimelineStale = true;
    this.#renderedAt = wall;
    for (const panel of this.#panels) panel.render();
  }

  /**
   * Opens the menu of a thing. Time is paused meanwhile, so that the thing does not disappear.
   *
   * @param {Thing} thing
   * @param {Point} at
   */
  async #openThingMenu(thing, at) {
    const app = this.#app;
    const { view, vocabulary } = app.session;
    const facts = thingFacts(thing, view, vocabulary);
    const action = await this.#openPausedMenu(at, menuTitle(view, thing), menuOf(app, thing), facts);
    if (action) app.runAction(thing, action);
  }

  /** Opens next to the focus. @param {Thing & { kind: 'node' }} thing @param {FeedbackPlace} place */
  async #openRecoveryMenu(thing, place) {
    const app = this.#app;
    const { left, top } = (focusedElement() ?? this.#menuHost).getBoundingClientRect();
    const { recoveryActions } = await import('./model/recovery-actions.js');
    const actions = recoveryActions(thing.id, app.session.view, app.session.vocabulary);
    const action = await this.#openPausedMenu({ x: left, y: top }, thing.id, actions);
    if (action?.step) app.apply(place, action.step);
  }

  /** @param {Point} at @param {string} title @param {Action[]} actions @param {string} [facts] @returns {Promise<Action | undefined>} */
  async #openPausedMenu(at, title, actions, facts) {
    const { clock } = this.#app.player;
    this.#resumesAfterMenu ||= clock.isPlaying;
    clock.isPlaying = false;
    this.redraw();
    const action = await openMenu(this.#menuHost, at, title, actions, facts);
    // Another menu may have replaced this one.
    if (!isMenuOpen()) {
      clock.isPlaying ||= this.#resumesAfterMenu;
      this.#resumesAfterMenu = false;
      this.redraw();
    }
    return action;
  }
}
