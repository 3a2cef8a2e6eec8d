// The end of the path: the visitor tries to lose an acknowledged write, and then sees in Break it that it takes a bug.

import { html, nothing, render } from 'lit-html';
import { fetchScenario } from '../../../core/session/shipped-scenarios.js';
import { loadCatalog, offerLink } from '../../../core/widgets/offer-links.js';
import { loadBreakStyles } from '../../../core/widgets/styles.js';
import { fitSentence } from '../../../views/story/controls.js';
import { hasStoryEnded, isAtRest } from '../../../views/story/story-end.js';
import { LOST_WRITE_STORY } from './lost-write-story.js';
import { pathTexts } from './texts.js';

/** @import { App } from '../../../core/session/app.js' */
/** @import { WriteCount } from '../../../core/model/types.js' */
/** @import { StoryPlayer } from '../../../views/story/player.js' */

const root = document.documentElement;

/** @param {string} className */
const find = (className) => /** @type {HTMLElement} */ (document.querySelector(`.${className}`));

/**
 * @param {{ label: string, title: string }} words
 * @param {(button: HTMLElement) => unknown} run
 */
const offerButton = ({ label, title }, run) =>
  html`<button
    type="button"
    @click=${(/** @type {Event} */ event) => run(/** @type {HTMLElement} */ (event.currentTarget))}
  >
    <small>${label}</small> <b>${title}</b>
  </button>`;

export class Challenge {
  #stage;
  #app;
  #words = pathTexts(root.lang).challenge;
  /** Holds the question or its answer, and the count. */
  #region = document.createElement('div');
  #offers = Object.assign(document.createElement('div'), { className: 'offers' });
  /** @type {import('../../../core/widgets/offer-links.js').Catalog | undefined} */
  #catalog;
  /** @type {Promise<string | undefined> | undefined} */
  #story;
  /** @type {WriteCount | undefined} */
  #count;
  /** The scene whose caption gives way to the question. Later ones tell the visitor's attempts. */
  #questionScene = 0;

  /**
   * @param {StoryPlayer} stage
   * @param {App} app
   */
  constructor(stage, app) {
    this.#stage = stage;
    this.#app = app;
    this.#region.setAttribute('aria-live', 'polite');
    find('sentence').after(this.#region);
  }

  get isShown() {
    return this.#count !== undefined;
  }

  /** Fetches all that the offers need. Whatever fails here is fetched again when it is used, and reports its error. */
  preload() {
    if (this.#story) return;
    this.#story = fetchScenario(LOST_WRITE_STORY).catch(() => undefined);
    Promise.allSettled([
      import('../../../views/break-it/break.js'),
      loadBreakStyles(),
      loadCatalog().then((catalog) => (this.#catalog = catalog)),
    ]).then(() => this.#app.update());
  }

  /** Call this whenever the stage of the front page has changed. The question first waits for the cluster to rest. */
  show() {
    const stage = this.#stage;
    if (!this.isShown) {
      if (!isAtRest(stage)) return;
      this.#questionScene = stage.scenes.number;
    }

    this.preload();
    const isAsking = stage.scenes.number === this.#questionScene && !stage.showsEventCaption && !stage.answer;
    this.#showCount(isAsking ? this.#words.question : undefined);
    const breakIt = offerButton(this.#words.breakIt, () => this.#app.load(() => this.#showLostWrite()));
    this.#showOffers(find('front'), breakIt);
  }

  hide() {
    if (!this.isShown) return;
    this.#count = undefined;
    this.#render(nothing);
    this.#hideOffers();
  }

  /** Plays the story in Break it, where its rule shows as switched off. */
  async #showLostWrite() {
    const app = this.#app;
    const text = (await this.#story) ?? (await fetchScenario(LOST_WRITE_STORY, app.language.tag));
    app.show('break', { name: LOST_WRITE_STORY, text });
  }

  /** Goes on with the count for as long as Break it shows that story. */
  countLostWrites() {
    const stage = this.#stage;
    const app = this.#app;
    const { runId } = app.session;
    this.preload();
    const share = offerButton(this.#words.share, (button) => app.show('share-menu', { button }));
    const unsubscribe = stage.subscribe(() => {
      if (app.session.runId !== runId || root.dataset.view !== 'break') {
        unsubscribe();
        this.hide();
        return this.#region.remove();
      }
      const hasEnded = hasStoryEnded(stage) && !stage.showsEventCaption && !stage.answer;
      this.#showCount(hasEnded ? this.#words.answer : undefined);
      return hasEnded ? this.#showOffers(find('stage-page'), share) : this.#hideOffers();
    });
    app.update();
  }

  /** @param {string} [headline] takes the place of the caption, above the count */
  #showCount(headline) {
    const { session } = this.#app;
    // The session is often ahead of the picture, and must not give away how a scene ends.
    const isOnScreen = this.#stage.frame?.step === session.view.steps;
    if (isOnScreen || !this.#count) this.#count = session.query((core) => core.count_writes()) ?? this.#count;
    if (!this.#count) return;

    const { acknowledged, lost } = this.#count;
    const words = this.#words;
    this.#render(
      html`${headline ? html`<p class="challenge-headline">${headline}</p>` : nothing}
        <p class="write-count">
          ${words.acknowledged({ count: acknowledged })} · <b ?data-lost=${lost > 0}>${words.lost({ count: lost })}</b>
        </p>`,
    );
  }

  /** @param {unknown} content */
  #render(content) {
    const textBefore = this.#region.textContent;
    render(content, this.#region);
    if (this.#region.textContent === textBefore) return;

    // The count takes its room from the words above it.
    find('stage-page').toggleAttribute('data-count', this.isShown);
    for (const words of [find('sentence'), find('challenge-headline')]) if (words) fitSentence(words);
  }

  /**
   * @param {HTMLElement} host
   * @param {unknown} first the offer before the lesson
   */
  #showOffers(host, first) {
    if (this.#offers.parentElement !== host) {
      // In both places, Tab reaches the offers right after the bar.
      if (host.matches('.front')) host.prepend(this.#offers);
      else host.append(this.#offers);
      host.toggleAttribute('data-offers', true);
    }
    const lesson = this.#catalog ? offerLink(this.#catalog.firstLesson) : nothing;
    render(html`<nav aria-label=${this.#catalog?.label ?? nothing}>${first}${lesson}</nav>`, this.#offers);
  }

  #hideOffers() {
    this.#offers.parentElement?.removeAttribute('data-offers');
    this.#offers.remove();
  }
}
