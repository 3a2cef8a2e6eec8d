// The Lab, in the page or in the element: a picture of the cluster above the action bar, and tabs of sections beside
// them.

import { html, nothing, render } from 'lit-html';
import { errorMessage } from '../../core/model/errors.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { withCode } from '../../core/widgets/code.js';
import { ClusterView } from './cluster-view.js';
import { ComparedColumns, compare } from './compare.js';
import { handOverToClock, handOverToStage } from './model/hand-over.js';
import { watchSeenEnd } from './model/seen-end.js';
import { Bar } from './panels/bar.js';
import { BlockedChangeNotice } from './panels/blocked-change.js';
import { SECTIONS } from './panels/index.js';
import { Section } from './panels/section.js';
import { describeRefusal } from './panels/store.js';
import { Tabs } from './panels/tabs.js';
import { labTexts } from './texts/lab.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('./model/picture.js').Picture} Picture */

/** @typedef {import('../story/surroundings.js').Page} Page */

/**
 * @typedef {object} LabOptions
 * @property {readonly string[]} panels names as in `PANEL_NAMES`
 * @property {boolean} areNamed whether somebody has asked for these panels one by one: then all start unfolded
 * @property {HTMLElement} menuHost
 * @property {Page} [page] the element has none
 */

/**
 * Back and Next show their own notice on the stage, and the progress dialog would take the keys that follow them. So it
 * waits for this many more milliseconds.
 */
const STEP_PROGRESS_DELAY = 3000;

export class LabView {
  #app;
  #options;
  #sections;
  #bar;
  #cluster;
  #blockedChange;
  /** @type {Promise<{ render(): void }> | undefined} */
  #diagram;
  #isVisible = false;
  #hasBeenVisible = false;
  /** Take the sections away from the keys. @type {(() => void)[]} */
  #removers = [];
  element = document.createElement('div');
  tabs;
  /** @type {Picture} */
  picture = 'ring';

  /**
   * It stays hidden until `setVisible`.
   *
   * @param {Element} parent
   * @param {App} app
   * @param {LabOptions} options
   */
  constructor(parent, app, options) {
    const { panels, areNamed, menuHost, page } = options;
    this.#app = app;
    this.#options = options;
    Object.assign(this.element, { className: 'lab', hidden: true });
    render(skeleton(page === undefined, this.#texts), this.element);
    parent.append(this.element);
    this.#sections = SECTIONS.filter(({ id, panel = id }) => panels.includes(panel)).map(
      (info) => new Section(info, app, areNamed || info.isOpen === true, page?.stage),
    );
    this.tabs = new Tabs(this.#find('side'), this.#sections, app);
    this.#bar = new Bar(this.#find('lab-bar'), app, panels.includes('timeline'), page?.menu ?? (() => []));
    this.#cluster = new ClusterView(app, this.#find('column'), menuHost, {
      isStageMoving: () => page !== undefined && page.stage.isVisible && page.stage.playback.isRunning,
      tick: (now) => this.#isVisible && this.#bar.tick(now),
      renderPanels: () => this.#isVisible && this.#renderPanels(),
      renderBar: () => this.#isVisible && this.#bar.render(),
    });
    new ComparedColumns(this.#find('rings'), menuHost, app);
    this.#blockedChange = new BlockedChangeNotice(app);
    app.session.onLongRun = (run) => {
      const show = () =>
        app.load(async () => {
          const { showProgress } = await import('./progress.js').then(withTexts);
          showProgress(menuHost, run, app.language.tag);
        });
      if (app.inputs.isBlocked) setTimeout(show, STEP_PROGRESS_DELAY);
      else show();
    };
    // If one of these fails, its section reports it when it opens.
    const preload = () => this.#sections.forEach(({ info }) => info.loadsEarly && info.load().catch(() => {}));
    this.#cluster.firstFrame.then(preload);
    if (page) watchSeenEnd(app.session, page.stage);
  }

  get #texts() {
    return labTexts(this.#app.language.tag);
  }

  /** @param {string} className */
  #find(className) {
    return /** @type {HTMLElement} */ (this.element.querySelector(`.${className}`));
  }

  /** Resolves when the cluster and the first sections are drawn. */
  async whenDrawn() {
    const open = this.#sections.filter(({ info, element }) => element.open && info.tab === this.tabs.chosen);
    await Promise.all([this.#cluster.firstFrame, ...open.map((section) => section.load())]);
  }

  /** @param {boolean} isVisible */
  setVisible(isVisible) {
    if (isVisible === this.#isVisible) return;
    this.#isVisible = isVisible;
    this.element.hidden = !isVisible;
    for (const remove of this.#removers) remove();
    this.#removers = isVisible ? this.#addPanels() : [];
    this.#showPicture();
    this.#hasBeenVisible = true;
  }

  /** Keys and menus lead to the sections. */
  #addPanels() {
    const app = this.#app;
    const addSection = (/** @type {Section} */ section) =>
      app.addPanel(section.info.id, async (request) => {
        this.tabs.choose(section.info.tab);
        await section.focus(request);
        // A section above may load later, and push the focus out of sight.
        await this.whenDrawn();
        section.element.querySelector(':focus')?.scrollIntoView({ block: 'nearest' });
      });
    return [
      ...this.#sections.map(addSection),
      app.addPanel('picture', ({ name }) => this.choosePicture(name)),
      app.addPanel('comparison', ({ protocols }) => compare(app, protocols)),
      ...(app.canShow('header') ? [app.addPanel('compare', () => app.show('header', { field: 'beside' }))] : []),
    ];
  }

  /** @param {Picture} picture */
  choosePicture(picture) {
    if (picture === this.picture) return;
    this.picture = picture;
    if (this.#isVisible) this.#showPicture();
  }

  /**
   * Unfolds a section without going there.
   *
   * @param {string} id
   */
  unfold(id) {
    const section = this.#sections.find(({ info }) => info.id === id);
    if (section) section.element.open = true;
  }

  #showPicture() {
    const { page } = this.#options;
    const hasStage = this.#isVisible && this.picture === 'columns';
    this.element.dataset.picture = this.picture;
    this.#cluster.hasClock = this.#isVisible && !hasStage;
    if (page) this.#placeStage(page);
    this.#bar.lendTo(hasStage ? page?.stage : undefined);
    this.#renderTop();
    this.#app.update();
  }

  /** @param {Page} page */
  #placeStage(page) {
    const app = this.#app;
    const needsClock = this.#isVisible && this.picture !== 'columns';
    page.stage.playhead.sessionFollows = this.#isVisible;
    if (needsClock) handOverToClock(app, page);
    // The other views of the page all have the stage.
    else if (this.#hasBeenVisible) app.load(() => handOverToStage(app, page));
    else page.showStage(true);
  }

  #renderPanels() {
    this.#renderTop();
    this.tabs.render();
    if (this.picture !== 'diagram') return;
    const host = this.#find('diagram-host');
    this.#diagram ??= import('./panels/diagram.js')
      .then(withTexts)
      .then(({ DiagramPanel }) => new DiagramPanel(host, this.#app));
    this.#diagram.then(
      (diagram) => diagram.render(),
      (error) => (host.textContent = this.#texts.diagramFailed({ error: errorMessage(error) })),
    );
  }

  /**
   * The columns are the stage of the page. An element has none, and offers a choice only if it shows all panels.
   *
   * @returns {Picture[]}
   */
  get #offeredPictures() {
    const { page, panels, areNamed } = this.#options;
    if (page) return ['columns', 'ring', 'diagram'];
    const showsAllPanels = !areNamed && panels.length > 0;
    return showsAllPanels ? ['ring', 'diagram'] : [];
  }

  #renderTop() {
    const app = this.#app;
    const { page } = this.#options;
    const isComparing = app.compared.length > 0;
    this.element.classList.toggle('is-comparing', isComparing);
    const pictures = this.#offeredPictures;
    const button = (/** @type {Picture} */ picture) =>
      html`<button
        type="button"
        aria-pressed=${picture === this.picture}
        ?disabled=${isComparing && picture === 'columns'}
        @click=${() => this.choosePicture(picture)}
      >
        ${this.#texts.pictures[picture]}
      </button>`;
    render(
      html`<div class="pictures" role="group" aria-label=${this.#texts.picture} ?hidden=${pictures.length === 0}>
          ${pictures.map(button)}
        </div>
        <p class="error" role="alert">${withCode(app.feedback('header'))}</p>
        <p class="refusal" aria-live="polite">${page && describeRefusal(app)}</p>
        ${this.#blockedChange.element}`,
      this.#find('lab-top'),
    );
    this.#blockedChange.render();
  }

  redraw() {
    this.#cluster.redraw();
  }

  destroy() {
    this.#cluster.destroy();
  }
}

/**
 * @param {boolean} keepsFocus whether the groups can take it, so that shortcuts reach an element after a click on empty
 *   space
 * @param {{ cluster: string, side: string }} labels
 */
function skeleton(keepsFocus, labels) {
  const tabIndex = keepsFocus ? -1 : nothing;
  return html`<div class="cluster" role="group" tabindex=${tabIndex} aria-label=${labels.cluster}>
      <div class="lab-top"></div>
      <div class="rings">
        <div class="column"><div class="diagram-host"></div></div>
      </div>
      <div class="lab-bar"></div>
    </div>
    <div class="side" role="group" tabindex=${tabIndex} aria-label=${labels.side}></div>`;
}
