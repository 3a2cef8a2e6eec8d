// The custom element <raft-playground>: a figure for any document.
//
//   <raft-playground scenario="figure_8_overwritten" scene="3"></raft-playground>
//
// docs/embedding/reference.md lists the attributes, methods and events. Importing this file only defines the element,
// so it is safe on a server. Everything else loads when the reader comes near the element or a script calls it, or
// right after the page if there is no image to print.

import { describeLoadFailure, loadLatestView, loadView } from './load-view.js';
import { PLAY_AND_ASK } from './private-methods.js';
import { createShadowRoot, preparePrintedImage, showPlaceholder } from './shadow-root.js';
import { addStyles } from './shadow-styles.js';
import rootStyles from './styles/shadow-root.css?text';

/** @typedef {import('./view.js').ElementView} ElementView */
/** @typedef {import('./view.js').KeptRun} KeptRun */

/** How far outside of the window an element starts to load. */
const NEAR = '400px';
/** The key of `goTo` with options. It isn't public, but `followLink` can't call a private method. */
const GO_TO = Symbol();
/** On a server there are no elements. */
const Base = /** @type {typeof HTMLElement} */ (globalThis.HTMLElement ?? class {});
/**
 * Whether this is a browser. The DOMs of unit tests, jsdom and happy-dom, have no layout and lack many of the APIs that
 * a figure needs, so there the element only keeps its attributes and children. Tests often stub `IntersectionObserver`.
 */
const CAN_DRAW = 'IntersectionObserver' in globalThis && 'part' in Base.prototype;

/**
 * Waits until a document has reached one of these states.
 *
 * @param {Document} page
 * @param {DocumentReadyState[]} states
 */
async function waitForState(page, states) {
  while (!states.includes(page.readyState)) {
    await new Promise((done) => page.addEventListener('readystatechange', done, { once: true }));
  }
}

export class RaftPlayground extends Base {
  #root = createShadowRoot(this);
  /** @type {ElementView | undefined} */
  #view;
  /** @type {IntersectionObserver | undefined} */
  #observer;
  /** What it showed when it left the document. @type {KeptRun | undefined} */
  #kept;
  #isVisible = false;
  /** Calls that wait for the figure to load. The first one may be running. @type {(() => Promise<void>)[]} */
  #waitingCalls = [];
  #isRunningCalls = false;

  connectedCallback() {
    const { defaultView } = this.ownerDocument;
    if (!defaultView || !CAN_DRAW) return;
    this.#runWaitingCalls();
    // A move within the page removes and adds the element at once. Then it keeps its run.
    if (this.#observer) return;

    addStyles(this.#root, rootStyles);
    this.#observer = new defaultView.IntersectionObserver(
      // A busy browser reports several changes at once, the newest one last.
      (entries) => this.#setVisible(Boolean(entries.at(-1)?.isIntersecting)),
      { rootMargin: NEAR },
    );
    this.#observer.observe(this);
    this.#prepareForPrinting();
  }

  disconnectedCallback() {
    setTimeout(() => {
      // Otherwise its run would stay in memory with the element.
      if (!this.isConnected) this.#stop();
    });
  }

  /** Styles, observers and listeners belong to one document, so a figure that moves to another one starts again. */
  adoptedCallback() {
    this.#stop();
  }

  #stop() {
    this.#observer?.disconnect();
    this.#observer = undefined;
    this.#kept = this.#view?.destroy() ?? this.#kept;
    this.#view = undefined;
  }

  /** Printing doesn't wait for scripts, so a figure of which there is no image must have loaded before. */
  async #prepareForPrinting() {
    await waitForState(this.ownerDocument, ['complete']);
    if (!this.#view && !preparePrintedImage(this.#root)) this.#loadView();
  }

  /** @param {boolean} isVisible */
  #setVisible(isVisible) {
    this.#isVisible = isVisible;
    this.#view?.setVisible(isVisible);
    if (isVisible) this.#loadView();
  }

  async #loadView() {
    if (this.#view || !CAN_DRAW) return;
    const View = await loadView();
    // With an `async` script, the parser may still be in the middle of an inline scenario.
    if (!this.hasAttribute('scenario')) await waitForState(this.ownerDocument, ['interactive', 'complete']);
    if (!View) showPlaceholder(this.#root, describeLoadFailure());
    else if (this.#observer && !this.#view) this.#startView(View, this.#kept);
  }

  /**
   * @param {import('./load-view.js').ViewClass} View
   * @param {KeptRun} [kept]
   */
  #startView(View, kept) {
    const restartIfOutdated = async (/** @type {KeptRun} */ run) => {
      const Latest = await loadLatestView();
      const isOutdated = Latest !== undefined && Latest !== View;
      if (!isOutdated || view !== this.#view) return;
      view.destroy();
      this.#startView(Latest, run);
    };

    const view = new View(this, kept, restartIfOutdated);
    this.#view = view;
    view.setVisible(this.#isVisible);
  }

  /**
   * Runs an action at once if the figure is ready. Otherwise it loads the figure, and the action waits for its turn.
   *
   * @param {() => unknown} action
   * @returns {Promise<void>}
   */
  #whenLoaded(action) {
    if (!CAN_DRAW) return Promise.resolve();
    const run = async () => void (await action());
    const isReady = this.#view && !this.#view.pendingLoad();
    if (isReady && this.#waitingCalls.length === 0) return run();
    return new Promise((resolve, reject) => {
      // The call leaves the queue before its caller continues, whose next call then needn't wait.
      const leaveQueue = () => this.#waitingCalls.shift();
      this.#waitingCalls.push(() => run().finally(leaveQueue).then(resolve, reject));
      this.#runWaitingCalls();
    });
  }

  async #runWaitingCalls() {
    if (this.#isRunningCalls) return;
    this.#isRunningCalls = true;
    while (this.isConnected && this.#waitingCalls.length > 0) {
      await this.#loadView();
      const loading = this.#view?.pendingLoad();
      if (loading) await loading;
      else if (this.isConnected) await this.#waitingCalls[0]();
    }
    this.#isRunningCalls = false;
  }

  /** The run, for pages that want to control the cluster. Undefined while the recording of a chosen story plays. */
  get session() {
    return this.#view?.session;
  }

  /** Loads the figure wherever it is on the page. Rejects if it has nothing to show. */
  load() {
    this.#view?.retry();
    return this.#whenLoaded(async () => {
      await this.#view?.sceneChange;
      const error = this.#view ? this.#view.error : describeLoadFailure();
      if (error) throw new Error(error);
    });
  }

  play() {
    this.#whenLoaded(() => this.#view?.play());
  }

  pause() {
    this.#whenLoaded(() => this.#view?.pause());
  }

  /**
   * Goes forwards by one scene, or back with -1.
   *
   * @param {number} [count]
   */
  step(count = 1) {
    return this.#whenLoaded(() => this.#view?.step(count));
  }

  /** @param {number | string} scene its number, from 1, or its name */
  goTo(scene) {
    this[GO_TO](String(scene));
  }

  /**
   * @param {string} scene
   * @param {{ alsoAfter?: boolean }} [how] whether to forget changes to the cluster after that scene too
   */
  [GO_TO](scene, how) {
    const setScene = () => {
      this.#view?.forgetChangesBefore(scene, how);
      this.setAttribute('scene', scene);
    };
    setScene();
    // An earlier `step` that still waits would otherwise count from this scene.
    if (this.#waitingCalls.length > 0) this.#whenLoaded(setScene);
    else this.#loadView();
  }

  /**
   * Opens the question after a scene, and moves the focus to its first choice. The page does not scroll.
   *
   * @param {number | string} scene its number, from 1, or its name
   */
  ask(scene) {
    return this.#whenLoaded(() => this.#view?.ask(String(scene)));
  }

  /**
   * Like `ask`, but first plays the scenes up to the question.
   *
   * @param {string} scene its ID
   */
  async [PLAY_AND_ASK](scene) {
    await this.#loadView();
    await this.#view?.playAndAsk(scene);
  }

  /**
   * Shows another story.
   *
   * @param {string} scenario the name of a shipped scenario
   * @param {number | string} [scene]
   */
  open(scenario, scene = 1) {
    this.setAttribute('scenario', scenario);
    this.goTo(scene);
  }
}

/**
 * The element of this page that a link leads to. Tools such as MkDocs Material rewrite `#my-figure` as a whole URL.
 *
 * @param {HTMLAnchorElement} link
 */
function targetOf(link) {
  const isThisPage = link.origin === location.origin && link.pathname === location.pathname;
  if (!isThisPage && !link.getAttribute('href')?.startsWith('#')) return undefined;
  // A URL encodes the letters of an ID that are not ASCII.
  const isTarget = (/** @type {Element} */ { id }) => id !== '' && new URL(`#${id}`, link.href).hash === link.hash;
  const roots = [/** @type {Document | ShadowRoot} */ (link.getRootNode()), document];
  return roots.flatMap((root) => [...root.querySelectorAll('raft-playground')]).find(isTarget);
}

/**
 * A link can drive a figure: `<a href="#my-figure" data-scene="3">`. This runs before the page's own listeners, and
 * lets the click go on to them.
 *
 * @param {MouseEvent} event
 */
function followLink(event) {
  // The link may be inside a web component.
  const link = event.composedPath().find((each) => each instanceof Element && each.matches('a[data-scene][href]'));
  if (!(link instanceof HTMLAnchorElement)) return;
  const figure = targetOf(link);
  if (!(figure instanceof RaftPlayground)) return;

  // A router would load the page again, and so replace the figure. Most leave a prevented click alone, but that of
  // MkDocs Material only a link with a target.
  event.preventDefault();
  link.target ||= '_self';

  // The scene changes after the page's listeners, which may open another story first.
  const follow = () => {
    stopWaiting();
    figure[GO_TO](link.dataset.scene ?? '1', { alsoAfter: true });
    if (CAN_DRAW) figure.scrollIntoView({ block: 'nearest' });
  };
  document.addEventListener('click', follow);

  // If one of them stops the click, the link still works, unless that listener has chosen a scene itself.
  let hasNewScene = false;
  const observer = new MutationObserver(() => (hasNewScene = true));
  observer.observe(figure, { attributes: true, attributeFilter: ['scene'] });
  const timer = setTimeout(() => (hasNewScene ? stopWaiting() : follow()));

  function stopWaiting() {
    document.removeEventListener('click', follow);
    observer.disconnect();
    clearTimeout(timer);
  }
}

if (globalThis.customElements && !customElements.get('raft-playground')) {
  customElements.define('raft-playground', RaftPlayground);
  window.addEventListener('click', followLink, { capture: true });
}
