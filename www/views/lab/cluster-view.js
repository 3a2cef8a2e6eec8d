// One cluster on the page: its caption, its ring and their menus, and the loop that draws them.
//
// The loop runs while time runs, or after a change. It draws the ring in each frame, and what stands around it at most
// ten times a second.

import { headingOf, menuOf } from '../../core/session/menus.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { focusedElement } from '../../core/widgets/focus.js';
import { closeMenu, isMenuOpen, openMenu } from '../../core/widgets/menu.js';
import { isLargeText } from '../../core/widgets/theme.js';
import { CaptionPanel } from './panels/caption.js';
import { Ring } from './ring/ring.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../core/session/app.js').FeedbackPlace} FeedbackPlace */
/** @typedef {import('../../core/model/labels.js').Thing} Thing */
/** @typedef {import('../../core/model/thing-actions.js').Action} Action */
/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {{ x: number, y: number }} Point */

/**
 * What the loop draws besides the cluster.
 *
 * @typedef {object} Surroundings
 * @property {() => boolean} isStageMoving whether a scene takes the session from step to step
 * @property {(now: number) => void} tick in each frame
 * @property {() => void} renderPanels
 * @property {() => void} renderBar
 */

/** While time runs, panels render at most this often, in milliseconds. */
const RENDER_EVERY = 100;

export class ClusterView {
  #app;
  #menuHost;
  #ring;
  #caption;
  #surroundings;
  /** The view that the ring shows. @type {View | undefined} */
  #ringView;
  #runId = 0;
  #frame = 0;
  #isStale = true;
  #isBarStale = false;
  #wasPlaying = false;
  #renderedAt = -Infinity;
  #resumesAfterMenu = false;
  /** @type {() => void} */
  #resolveFirstFrame = () => {};
  /** Resolves when the cluster is visible. @type {Promise<void>} */
  firstFrame = new Promise((resolve) => (this.#resolveFirstFrame = resolve));
  /** False while the stage shows the cluster, with a sentence and a clock of its own. */
  hasClock = true;

  /**
   * @param {App} app
   * @param {HTMLElement} column gets the caption and the ring
   * @param {HTMLElement} menuHost
   * @param {Surroundings} [surroundings]
   */
  constructor(app, column, menuHost, surroundings) {
    this.#app = app;
    this.#menuHost = menuHost;
    this.#surroundings = surroundings;
    const add = (/** @type {string} */ className) =>
      column.appendChild(Object.assign(document.createElement('div'), { className }));
    this.#caption = new CaptionPanel(add('caption-host'), app);
    this.#ring = new Ring(
      add('ring-host'),
      { onSelect: (thing) => app.select(thing), onMenu: (thing, at) => this.#openThingMenu(thing, at) },
      app.language.tag,
      app.signal,
    );
    app.addPanel('ring', ({ node }) => this.#ring.focusNode(node));
    app.addPanel('menu', ({ thing, at }) => this.#openThingMenu(thing, at));
    app.addPanel('recovery-menu', ({ thing, place }) => app.load(() => this.#openRecoveryMenu(thing, place)));
    app.subscribe(() => this.redraw());
    this.redraw();
  }

  /** Draws everything again in the next frames. */
  redraw() {
    this.#isStale = true;
    this.#requestFrame();
  }

  destroy() {
    if (this.#menuHost.querySelector('.menu')) closeMenu();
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
    const { player } = this.#app;
    if (this.hasClock) this.#drawCluster(wall, player.tick(wall));
    // The clock can stop without an event, at the start of the run.
    this.#isStale ||= this.#wasPlaying !== player.isPlaying;
    this.#wasPlaying = player.isPlaying;
    this.#surroundings?.tick(player.now);
    this.#renderSurroundings(wall);
    this.#resolveFirstFrame();
    // An error in the caption disappears after some time.
    const isMoving = this.hasClock && (player.isPlaying || this.#app.feedback('caption') !== '');
    if (isMoving || this.#isStale || this.#isBarStale) this.#requestFrame();
  }

  /**
   * @param {number} wall
   * @param {number} now
   */
  #drawCluster(wall, now) {
    const { session, selection } = this.#app;
    if (this.#runId !== session.runId) {
      this.#runId = session.runId;
      this.#ring.setVocabulary(session.vocabulary);
    }
    if (this.#ringView !== session.view) {
      this.#ringView = session.view;
      this.#ring.update(session.view);
    }
    this.#ring.setLargeText(isLargeText());
    this.#ring.select(selection);
    this.#ring.draw(now);
    this.#caption.tick(wall);
  }

  /**
   * After a long run opens, the timeline and the panels take long. So they render in different frames.
   *
   * @param {number} wall
   */
  #renderSurroundings(wall) {
    const { session, player } = this.#app;
    if (session.isTravelling) return;
    if (this.#isBarStale) {
      this.#isBarStale = false;
      this.#surroundings?.renderBar();
      return;
    }
    const isMoving = player.isPlaying || this.#surroundings?.isStageMoving();
    const isTooEarly = isMoving && wall - this.#renderedAt < RENDER_EVERY;
    if (!this.#isStale || isTooEarly) return;
    this.#isStale = false;
    this.#isBarStale = true;
    this.#renderedAt = wall;
    this.#surroundings?.renderPanels();
  }

  /**
   * Opens the menu of a thing. Time is paused meanwhile, so that the thing does not disappear.
   *
   * @param {Thing} thing
   * @param {Point} at
   */
  async #openThingMenu(thing, at) {
    const app = this.#app;
    const { title, facts } = headingOf(app.session, thing, app.language.tag);
    const action = await this.#openPausedMenu(at, title, menuOf(app, thing), facts);
    if (action) app.runAction(thing, action);
  }

  /**
   * Opens next to the focus.
   *
   * @param {Thing & { kind: 'node' }} thing
   * @param {FeedbackPlace} place
   */
  async #openRecoveryMenu(thing, place) {
    const app = this.#app;
    const { left, top } = (focusedElement() ?? this.#menuHost).getBoundingClientRect();
    const { recoveryActions } = await import('./model/recovery-actions.js').then(withTexts);
    const actions = recoveryActions(thing.id, app.session.view, app.session.vocabulary, app.language.tag);
    const action = await this.#openPausedMenu({ x: left, y: top }, thing.id, actions);
    if (action?.step) app.apply(place, action.step);
  }

  /**
   * @param {Point} at
   * @param {string} title
   * @param {Action[]} actions
   * @param {string} [facts]
   * @returns {Promise<Action | undefined>}
   */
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
