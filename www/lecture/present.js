// Shows a lecture in this window: on the projector, or in the presenter's window.
//
//   ?lecture=ten_minutes            the projector
//   ?presenter=ID, ?projector=ID    joins the lecture of another window

import { html, render } from 'lit-html';
import { fetchShipped } from '../app/shipped-scenarios.js';
import { FORMATS, isNewer } from '../model/formats.js';
import { LECTURES } from '../model/lectures.js';
import { lectureTexts } from './texts/lecture.js';
import { pageTexts } from '../texts/page.js';
import { pageUrl, replaceOptions } from '../ui/address.js';
import { toggleBlackScreen } from '../ui/projector.js';
import { randomId } from '../ui/random-id.js';
import { Lecture } from './lecture.js';
import { loadLecture } from './load-lecture.js';
import { Pen } from './pen.js';
import { PresenterPanel } from './presenter.js';
import { fitProjector, openChannel } from './windows.js';

export { isNewerLecture } from './load-lecture.js';

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../story/player.js').StoryPlayer} StoryPlayer */

/**
 * What windows tell each other besides steps.
 *
 * @typedef {object} Signal
 * @property {import('./pen.js').PenSignal} [pen]
 * @property {[width: number, height: number]} [size] of the projector's page
 * @property {true} [asksForSize]
 * @property {boolean} [isBlack]
 */

/** The lecture of this window. Another one takes its place, in all windows. @type {Lecture | undefined} */
let current;

/** The text of a shipped lecture. @param {string} name */
export const fetchLecture = async (name) => (await fetchShipped(`../lectures/${name}.toml`)).text();

/** A window that shows a lecture. */
class LectureWindow {
  #app;
  #page;
  #id;
  #isPresenter;
  /** The title page, or the last one. */
  #card = document.createElement('div');
  #partTitle = document.createElement('h2');
  #isBlack = false;
  /** @type {[width: number, height: number]} */
  #projectorSize = [1280, 720];
  #pen;
  /** @type {PresenterPanel | undefined} */
  #panel;
  #language;
  #stage;
  lecture;

  /**
   * @param {App} app
   * @param {StoryPlayer} stage
   * @param {HTMLElement} page the element of the stage
   * @param {{ id: string, isPresenter: boolean }} options windows with the same ID show the same lecture
   */
  constructor(app, stage, page, { id, isPresenter }) {
    this.#app = app;
    this.#page = page;
    this.#language = stage.language;
    this.#stage = stage;
    this.#id = id;
    this.#isPresenter = isPresenter;
    this.#card.className = 'lecture-card';
    this.#partTitle.className = 'lecture-part';
    page.append(this.#card, this.#partTitle);
    document.documentElement.dataset.lecture = isPresenter ? 'presenter' : 'projector';
    const channel = openChannel(id);
    const lecture = (this.lecture = new Lecture(app, stage, channel ?? NO_CHANNEL));
    this.#pen = new Pen(page, (pen) => this.#send({ pen }), app.signal);
    lecture.onSignal = (signal) => this.#receive(signal);
    lecture.onPlace = (steps) => {
      // A reload reads the lecture file again, which its author may have changed.
      const stripped = steps.map((step) => ({ ...step, lecture: undefined }));
      stored('lecture-place', JSON.stringify({ format: FORMATS.lecture, id, steps: stripped }));
    };
    lecture.subscribe(() => this.#update());
    app.addPanel('pen', () => this.#pen.takeNextTool());
    app.addPanel('black-screen', () => this.#setBlack(!this.#isBlack));
    app.addPanel('presenter', () =>
      channel
        ? this.#openOther(isPresenter ? 'projector' : 'presenter')
        : stage.setError(lectureTexts(this.#language.tag).needsStorage),
    );
    if (isPresenter) {
      const { tag } = this.#language;
      const buttons = /** @type {const} */ ([
        [pageTexts(tag).questions, 'questions'],
        [lectureTexts(tag).pen, 'pen'],
        [lectureTexts(tag).black, 'black-screen'],
        [lectureTexts(tag).openProjector, 'presenter'],
      ]);
      const actions = buttons.map(([label, panel]) => ({ label, run: () => app.show(panel) }));
      this.#panel = new PresenterPanel(page, lecture, stage, actions, app.signal);
      this.#send({ asksForSize: true });
      this.#fit(this.#projectorSize);
      addEventListener('resize', () => this.#fit(this.#projectorSize), { signal: app.signal });
    } else {
      const sendSize = () => this.#send({ size: [this.#page.offsetWidth, this.#page.offsetHeight] });
      addEventListener('resize', sendSize, { signal: app.signal });
      sendSize();
    }
  }

  /** @param {Signal} signal */
  #send(signal) {
    this.lecture.signal(signal);
  }

  /** @param {Signal} signal */
  #receive({ pen, size, asksForSize, isBlack }) {
    if (pen) this.#pen.show(pen);
    if (size && this.#isPresenter) this.#fit(size);
    if (asksForSize && !this.#isPresenter) this.#send({ size: [this.#page.offsetWidth, this.#page.offsetHeight] });
    if (isBlack !== undefined) this.#showBlack(isBlack);
  }

  #update() {
    const { lecture, isPage, place } = this.lecture;
    this.#pen.clear();
    this.#page.toggleAttribute('data-card', isPage);
    const isTitle = (place?.part ?? -1) < 0;
    const { tag, translate } = this.#language;
    const part = place && place.text === undefined ? lecture?.parts[place.part] : undefined;
    this.#partTitle.hidden = !part;
    if (part && place && lecture)
      this.#partTitle.textContent = lectureTexts(tag)
        .partOf(place.part + 1, lecture.parts.length, translate(part.title))
        .replace(/: $/, '');
    render(
      !isPage || !lecture
        ? ''
        : isTitle
          ? html`<h1>${translate(lecture.title)}</h1>
              <p>${translate(lecture.subtitle)}</p>
              ${lecture.warnings?.map((warning) => html`<small role="alert">${warning}</small>`)}
              ${this.#cardButtons('title')}`
          : html`<h1>${translate(lecture.end)}</h1>
              ${this.#cardButtons('end')}`,
      this.#card,
    );
  }

  /** The card covers the buttons of the stage, and a phone has no keys. @param {'title' | 'end'} card */
  #cardButtons(card) {
    const isTitle = card === 'title';
    const { tag, texts } = this.#language;
    const { start, keys, learn } = lectureTexts(tag);
    const placeOf = (/** @type {string} */ name) =>
      document.querySelector(`.site-header[lang="${tag}"] [data-place="${name}"]`)?.getAttribute('href');
    const step = () => (isTitle ? this.#stage.next() : this.#stage.back());
    return html`<div class="lecture-buttons" data-for=${card}>
      <button type="button" @click=${step}>${isTitle ? start : texts.back}</button>
      <a href=${pageUrl().href}>${pageTexts(tag).home}</a>
      ${isTitle ? '' : html`<a href=${placeOf('learn')}>${learn}</a>`} ${this.#linksToOthers()}
      ${isTitle ? html`<span>${keys}</span>` : ''}
    </div>`;
  }

  /** A shipped lecture leads to the other ones. */
  #linksToOthers() {
    const shown = new URLSearchParams(location.search).get('lecture') ?? '';
    const others = Object.hasOwn(LECTURES, shown) ? Object.entries(LECTURES).filter(([name]) => name !== shown) : [];
    const { tag, translate } = this.#language;
    return others.map(([name, title]) => {
      const url = pageUrl();
      url.searchParams.set('lecture', name);
      return html`<a href=${url.href}>${lectureTexts(tag).other(translate(title))}</a>`;
    });
  }

  /** @param {boolean} isBlack */
  #setBlack(isBlack) {
    this.#showBlack(isBlack);
    this.#send({ isBlack });
  }

  /** @param {boolean} isBlack */
  #showBlack(isBlack) {
    if (isBlack === this.#isBlack) return;
    this.#isBlack = isBlack;
    if (!this.#panel) return toggleBlackScreen(() => this.#setBlack(false));
    this.#panel.isBlack = isBlack;
    this.#panel.render();
  }

  /** Opens the window of the presenter, or that of the projector if it was closed. @param {string} role */
  #openOther(role) {
    const url = pageUrl();
    url.searchParams.set(role, this.#id);
    const other = open(url, `raft-playground-${role}`, 'popup,width=1100,height=700');
    if (!other) this.#app.setFeedback('caption', lectureTexts(this.#language.tag).blocked);
  }

  /** @param {[width: number, height: number]} size */
  #fit(size) {
    this.#projectorSize = size;
    fitProjector(size);
  }
}

/** For a window that can reach no other. @type {import('./shared-steps.js').Channel} */
const NO_CHANNEL = { postMessage() {}, close() {}, onmessage: null };

/** The lecture file of this tab, or the place in it. @param {'lecture' | 'lecture-place'} name @param {string} [text] takes its place */
function stored(name, text) {
  try {
    if (text !== undefined) sessionStorage.setItem(`raft-playground.${name}`, text);
    return sessionStorage.getItem(`raft-playground.${name}`) ?? undefined;
  } catch {
    // The storage is forbidden or full. After a reload, the lecture can still come from the other window.
    return undefined;
  }
}

/** The steps that led to this tab's place before a reload. @param {string} id @returns {import('./lecture.js').LectureStep[] | undefined} */
function storedSteps(id) {
  try {
    const place = JSON.parse(stored('lecture-place') ?? '');
    return place.id === id && !isNewer('lecture', place.format) && place.steps[0].do === 'open'
      ? place.steps
      : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Lets a reload open this lecture and join the other window, whatever the address has opened before.
 *
 * @param {string | null | undefined} name of a shipped lecture
 * @param {[role: string, id: string]} [window]
 */
function markAddress(name, window) {
  replaceOptions({
    view: 'stage',
    story: undefined,
    scene: undefined,
    lecture: name ?? undefined,
    ...(window && { [window[0]]: window[1] }),
  });
}

/**
 * Opens a lecture in this window.
 *
 * @param {App} app
 * @param {StoryPlayer} stage
 * @param {HTMLElement} page
 * @param {{ name?: string | null, text?: string, warning?: string, presenter?: string | null, projector?: string | null }} source a lecture file
 *   with its name if it is a shipped one, or the ID of a lecture in another window. With both, the file opens only if there is no other window.
 */
export async function openLecture(app, stage, page, { name, text, warning, presenter, projector }) {
  const isPresenter = Boolean(presenter);
  // After a reload, the text of a lecture that was made here is no longer in the URL.
  const saved = isPresenter ? undefined : (text ?? stored('lecture'));
  const file = saved === undefined ? undefined : await loadLecture(saved, app.session.wasm);
  if (warning) file?.warnings?.unshift(warning);
  if (saved !== undefined) stored('lecture', saved);
  if (current && file) {
    markAddress(name);
    await current.start(file);
    return current;
  }
  const known = presenter ?? projector;
  const id = known ?? randomId();
  const { lecture } = new LectureWindow(app, stage, page, { id, isPresenter });
  current = lecture;
  markAddress(name, [isPresenter ? 'presenter' : 'projector', id]);
  const hasJoined = known ? await lecture.join(file ? 500 : 10_000) : false;
  if (!hasJoined && !file) throw new Error(lectureTexts(stage.language.tag).noOtherWindow);
  if (!hasJoined && file) {
    const steps = storedSteps(id);
    await (steps ? lecture.resume(file, steps) : lecture.start(file));
  }
  return lecture;
}
