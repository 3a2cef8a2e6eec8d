// Offers the next story and a lesson when a story has ended.

import { html, nothing, render } from 'lit-html';
import { FIRST_STORY } from '../../views/story/recording.js';
import { hasStoryEnded } from '../../views/story/story-end.js';
import { loadCatalog, offerLink } from '../../core/widgets/offer-links.js';

/** @import { Catalog } from '../../core/widgets/offer-links.js' */

const root = document.documentElement;

export class Offers {
  #stage;
  #page;
  /** It is there before the offers are, or screen readers would not announce them. */
  #region = Object.assign(document.createElement('div'), { className: 'offers' });
  /** @type {Catalog | undefined} */
  #catalog;
  #isRequested = false;

  /**
   * @param {import('../../views/story/player.js').StoryPlayer} stage
   * @param {HTMLElement} page the element around it
   */
  constructor(stage, page) {
    this.#stage = stage;
    this.#page = page;
    this.#region.setAttribute('aria-live', 'polite');
    // Tab reaches the offers right after the bar.
    page.append(this.#region);
    // The stage tells that an action has to wait just before it notes that action.
    stage.subscribe(() => queueMicrotask(() => this.#update()));
    this.#update();
  }

  get #isDue() {
    const stage = this.#stage;
    const isOnStage = root.dataset.view === 'stage' && stage.isVisible && !root.dataset.lecture;
    const isOccupied = stage.hasWaitingChange || stage.answer !== undefined;
    return isOnStage && !isOccupied && hasStoryEnded(stage);
  }

  /** @param {Catalog} catalog */
  #offersIn({ stories }) {
    const { scenes } = this.#stage;
    const name = new URLSearchParams(location.search).get('story') ?? FIRST_STORY;
    // The address alone is not enough: it stays while Break it opens other runs.
    const { title } = 'app' in scenes ? scenes.app.session.scenario : scenes;
    return stories.find((story) => story.name === name && story.title === title)?.offers;
  }

  async #load() {
    this.#isRequested = true;
    // After an error, the next end tries again.
    this.#catalog = await loadCatalog().catch(() => undefined);
    if (this.#catalog) this.#update();
  }

  #update() {
    const catalog = this.#catalog;
    const isDue = this.#isDue;
    if (!isDue) this.#isRequested = false;
    else if (!catalog && !this.#isRequested) this.#load();
    if (!catalog) return;

    const offers = isDue ? this.#offersIn(catalog) : undefined;
    const losesFocus = !offers && this.#region.contains(document.activeElement);
    render(offers ? html`<nav aria-label=${catalog.label}>${offers.map(offerLink)}</nav>` : nothing, this.#region);
    this.#page.toggleAttribute('data-offers', offers !== undefined);
    if (losesFocus) /** @type {HTMLElement | null} */ (this.#page.querySelector('[data-do="play"]'))?.focus();
  }
}
