// Shows a lecture in this window: on the projector, or in the presenter's window.
//
//   ?lecture=ten_minutes            the projector
//   ?presenter=ID, ?projector=ID    joins the lecture of another window

import { html, render } from 'lit-html';
import { fetchScenario, fetchShipped } from '../../core/session/shipped-scenarios.js';
import { LECTURES } from '../../core/model/lectures.js';
import { button } from '../../views/story/controls.js';
import { diagramHtml } from '../diagrams/diagrams.js';
import { lectureTexts } from './texts/lecture.js';
import { pageTexts } from '../../core/texts/page.js';
import { pageUrl, replaceOptions } from '../../core/widgets/address.js';
import { withCode } from '../../core/widgets/code.js';
import { randomId } from '../../core/widgets/random-id.js';
import { watchSize } from '../../core/widgets/resize.js';
import { joinGroups, stepActions, windowActions } from './actions.js';
import { Handout } from './handout.js';
import { openHandoutDialog } from './handout-dialog.js';
import { Lecture } from './lecture.js';
import { loadLecture } from './load-lecture.js';
import { isUnanswered } from './poll.js';
import { handsForm, partText } from './presenter.js';
import { fitSlide, slideTemplate } from './slide.js';
import { TalkWindow, openChannel, stored, storedFor } from './windows.js';

export { isNewerLecture } from './load-lecture.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../views/story/player.js').StoryPlayer} StoryPlayer */

/**
 * A lecture file, or the ID of a lecture in another window. With both, the file opens only if there is no other window.
 *
 * @typedef {object} LectureSource
 * @property {string | null} [name] of a shipped lecture
 * @property {string} [text] of the file
 * @property {string | null} [presenter] the ID of a lecture to join as its presenter's window
 * @property {string | null} [projector] the ID of a lecture to join as its projector
 */

/** How long to wait for another window, in milliseconds. A window that has the file can start without one. */
const JOIN_TIMEOUT = { withFile: 500, withoutFile: 10_000 };

/** The lecture of this window. Another one takes its place, in all windows. @type {Lecture | undefined} */
let current;

/**
 * The text of a shipped lecture.
 *
 * @param {string} name
 * @param {string} tag of the language for an error
 */
export const fetchLecture = async (name, tag) => (await fetchShipped(`../lectures/${name}.toml`, tag)).text();

/** A window that shows a lecture without a room. */
class LectureWindow {
  #page;
  #app;
  #isPresenter;
  /** The title page, or the last one. */
  #card = document.createElement('div');
  #slide = document.createElement('div');
  #partTitle = document.createElement('h2');
  #window;
  #handout;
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
    this.#isPresenter = isPresenter;
    this.#card.className = 'lecture-card';
    this.#partTitle.className = 'lecture-part';
    this.#slide.className = 'lecture-slide';
    const panelNote = document.createElement('p');
    panelNote.className = 'lecture-panel-note';
    panelNote.textContent = lectureTexts(stage.language.tag).panelWaits;
    page.append(this.#card, this.#slide, this.#partTitle, panelNote);
    stage.subscribe(() => page.toggleAttribute('data-hides-verdicts', stage.hidesVerdicts));
    watchSize(this.#slide, app.signal, () => fitSlide(this.#slide));
    const channel = openChannel(id);
    const lecture = new Lecture(app, stage, channel ?? NO_CHANNEL);
    this.lecture = lecture;
    this.#handout = new Handout(app, stage);
    const say = (/** @type {string} */ text) => app.setFeedback('caption', text);
    /** @type {import('./windows.js').Host<import('./actions.js').TalkCommand>} */
    const host = {
      language: stage.language,
      shown: () => this.#shown,
      // A remote control also steps while a field has the focus, where deferred-input.js holds back no key.
      step: (direction) =>
        app.inputs.add(() => (direction === '→' ? stage.navigation.next() : stage.navigation.back())),
      send: (command) => app.load(() => lecture.command(command)),
      locals: {
        'qr-code': () => app.show('qr-code'),
        questions: () => app.show('questions'),
        handout: () => this.#openHandoutDialog(),
        undo: () => app.run('undo'),
        play: () => stage.playback.toggle(),
        'event-back': () => stage.navigation.stepEvent(-1),
        'event-forward': () => stage.navigation.stepEvent(1),
        ...(!channel && { presenter: () => say(lectureTexts(stage.language.tag).needsStorage) }),
      },
      say,
      other: { [isPresenter ? 'projector' : 'presenter']: id },
      frontPage: location.pathname,
    };
    this.#window = new TalkWindow(page, { id, isPresenter, signal: app.signal }, host);
    // A reload reads the lecture file again, which its author may have changed.
    lecture.onPlace = (steps) =>
      storedFor('lecture-place', id, { steps: steps.map((step) => ({ ...step, lecture: undefined })) });
    lecture.subscribe(() => this.#update());
    // The presenter's button says Pause while a scene moves.
    if (isPresenter) stage.subscribe(() => this.#window.render());
    // For the menu, and for the keys in the Lab.
    for (const local of /** @type {const} */ (['pen', 'black-screen', 'presenter']))
      app.addPanel(local, () => this.#window.run({ local }));
  }

  /** @returns {import('./windows.js').Shown<import('./actions.js').TalkCommand> | undefined} */
  get #shown() {
    const { talk, scenes, question, isPage } = this.lecture;
    if (!talk || !this.#stage.isVisible) return undefined;
    const { poll } = talk;
    const { tag, translate } = this.#language;
    const next = isPage ? undefined : scenes.nextSentence;
    const isAsked = poll && isUnanswered(poll);
    return {
      talk,
      notes: {
        notes: this.#notes,
        next: next && translate(next, scenes.nextEvent),
        question,
        votes: poll?.votes ?? [],
      },
      actions: joinGroups([
        [...stepActions(talk, tag), { label: pageTexts(tag).questions, key: '/', local: 'questions' }],
        isPage ? [] : this.#timeActions,
        windowActions({ maySteer: true, isPresenter: this.#isPresenter }, tag),
        [{ label: lectureTexts(tag).handout.open, local: 'handout' }],
      ]),
      forward: this.#forwardLabel(talk),
      tools: isAsked ? handsForm(poll, (...hands) => this.lecture.countHands(...hands), this.#language) : undefined,
    };
  }

  /** Of the slide or the scene on screen. */
  get #notes() {
    const { lecture, place, scenes, isPage } = this.lecture;
    if (!isPage) return scenes.current?.notes ?? [];
    const slide = lecture?.parts[place?.part ?? -1];
    return [slide?.note ?? '', slide?.answer ?? ''].filter((text) => text !== '');
  }

  /** The presenter's window has no bar, so it needs these as buttons of its own. */
  get #timeActions() {
    const { pause, play, eventBack, eventForward, task } = this.#language.texts;
    return [
      { label: this.#stage.playback.isRunning ? pause : play, key: 'Space', local: 'play' },
      { label: eventBack, key: '<', local: 'event-back' },
      { label: eventForward, key: '>', local: 'event-forward' },
      this.lecture.scenes.app.canUndo && { label: task.undo, key: 'U', local: 'undo' },
    ];
  }

  /**
   * What the forward key does next.
   *
   * @param {import('./actions.js').Talk} talk
   */
  #forwardLabel({ poll, place }) {
    const { audience, start } = lectureTexts(this.#language.tag);
    if (isUnanswered(poll)) return audience.reveal;
    if (this.lecture.asksNext) return audience.ask;
    return place === 'title' ? start : this.#language.texts.next;
  }

  #openHandoutDialog() {
    const host = /** @type {HTMLElement} */ (document.querySelector('.dialogs'));
    openHandoutDialog(host, this.#handout, this.#language.tag);
  }

  #update() {
    const { isPage, talk, lecture } = this.lecture;
    if (lecture) this.#handout.prepare(lecture);
    this.#window.pen.clear();
    this.#window.render();
    const isCard = isPage && !talk?.slide;
    this.#page.toggleAttribute('data-card', isCard);
    this.#page.toggleAttribute('data-slide', Boolean(talk?.slide));
    // Beside an answer the title has no room, and a slide has a footer of its own.
    const hasRoom = !this.#stage.answer && !isPage;
    const partTitle = talk && hasRoom ? partText(talk, this.#language) : '';
    render(html`<span>${partTitle}</span>`, this.#partTitle);
    this.#partTitle.hidden = !partTitle;
    render(isCard ? this.#cardTemplate() : '', this.#card);
    render(talk ? this.#slideTemplate(talk) : '', this.#slide);
    fitSlide(this.#slide);
  }

  /**
   * The slide on screen. It covers the buttons of the stage, so it brings its own.
   *
   * @param {import('./actions.js').Talk} talk
   */
  #slideTemplate(talk) {
    if (!talk.slide) return '';
    const language = this.#language;
    const { title } = talk.parts[talk.part];
    const slide = { title, lines: talk.slide, diagram: diagramHtml(talk.diagram, language.tag) };
    return html`<div class="slide-area" aria-live="polite">${slideTemplate(slide, language)}</div>
      <footer>
        <span>${partText(talk, language)}</span>
        ${button(language.texts.back, () => this.#stage.navigation.back())}
        ${button(this.#forwardLabel(talk), () => this.#stage.navigation.next())}
      </footer>`;
  }

  /** The title page or the last page. */
  #cardTemplate() {
    const { lecture, talk } = this.lecture;
    if (!lecture) return '';
    const { translate } = this.#language;
    if (talk?.place === 'title') {
      return html`<h1>${translate(lecture.title)}</h1>
        <p>${translate(lecture.subtitle)}</p>
        ${lecture.warnings?.map((warning) => html`<small role="alert">${withCode(warning)}</small>`)}
        ${this.#cardButtons('title')}`;
    }
    return html`<h1>${translate(lecture.end)}</h1>
      ${this.#cardButtons('end')}`;
  }

  /**
   * The card covers the buttons of the stage, and a phone has no keys.
   *
   * @param {'title' | 'end'} card
   */
  #cardButtons(card) {
    const isTitle = card === 'title';
    const { tag, texts } = this.#language;
    const { start, keys, learn } = lectureTexts(tag);
    const placeOf = (/** @type {string} */ name) =>
      document.querySelector(`.site-header[lang="${tag}"] [data-place="${name}"]`)?.getAttribute('href');
    const step = () => (isTitle ? this.#stage.navigation.next() : this.#stage.navigation.back());
    return html`<div class="lecture-buttons" data-for=${card}>
      <button type="button" @click=${step}>${isTitle ? start : texts.back}</button>
      <button type="button" @click=${() => this.#openHandoutDialog()}>${lectureTexts(tag).handout.open}</button>
      ${isTitle ? button(pageTexts(tag).editLecture, () => this.#app.show('edit-lecture')) : ''}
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
      return html`<a href=${url.href}>${lectureTexts(tag).other({ title: translate(title) })}</a>`;
    });
  }
}

/** For a window that can reach no other. @type {import('./shared-steps.js').Channel} */
const NO_CHANNEL = { postMessage() {}, close() {}, onmessage: null };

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
 * @param {LectureSource} source
 */
export async function openLecture(app, stage, page, { name, text, presenter, projector }) {
  const isPresenter = Boolean(presenter);
  // After a reload, the text of a lecture that was made here is no longer in the URL.
  const saved = isPresenter ? undefined : (text ?? stored('lecture'));
  const file =
    saved === undefined ? undefined : await loadLecture(saved, app.session.wasm, fetchScenario, stage.language.tag);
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
  const hasJoined = known ? await lecture.join(file ? JOIN_TIMEOUT.withFile : JOIN_TIMEOUT.withoutFile) : false;
  if (!hasJoined && !file) throw new Error(lectureTexts(stage.language.tag).noOtherWindow);
  if (!hasJoined && file) {
    const steps = storedFor('lecture-place', id)?.steps;
    await (steps?.[0]?.do === 'open' ? lecture.resume(file, steps) : lecture.start(file));
  }
  return lecture;
}
