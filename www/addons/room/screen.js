// The projector of a room. With the presenter's key it also steers.
//
//   screen.html?code=KQ7M               the projector
//   screen.html?code=KQ7M&view=notes    the presenter's window
//
// Both windows are this script, each with its own connection. Whatever the class must share, such as the scene or a
// poll, is a command to the room server, and shows only after its reply. The keys, the presenter's
// panel and what concerns only the projector are those of every lecture; see teaching/lecture/windows.js.

import { html, nothing, render } from 'lit-html';
import { thingLabel, thingName } from '../../core/model/labels.js';
import { stepForGroups } from '../../core/model/partitions.js';
import { actionsFor } from '../../core/model/thing-actions.js';
import { button, fitSentence, layOutAnswer } from '../../views/story/controls.js';
import { keyName } from '../../teaching/lecture/actions.js';
import { pollAnswer } from '../../teaching/lecture/poll.js';
import { diagramHtml } from '../../teaching/diagrams/diagrams.js';
import { fitSlide, slideTemplate } from '../../teaching/lecture/slide.js';
import { TalkWindow } from '../../teaching/lecture/windows.js';
import { loadFormerSentences } from '../../core/texts/languages.js';
import { plainText } from '../../core/texts/plain-text.js';
import { screenTexts } from './texts/screen.js';
import { actionBar } from '../../core/widgets/action-bar.js';
import { withCode } from '../../core/widgets/code.js';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { focusContextOf } from '../../core/widgets/focus-context.js';
import { watchLoadErrors } from '../../core/widgets/load-errors.js';
import { isMenuOpen, openMenu } from '../../core/widgets/menu.js';
import { recedeWhenIdle } from '../../core/widgets/projector.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { applyTheme } from '../../core/widgets/theme.js';
import { Connection } from './connection.js';
import { loadPageLanguage } from './page-language.js';
import { RoomStage } from './room-stage.js';
import { roundTemplate } from './round.js';
import { forwardAction, screenActions } from './screen-actions.js';
import { fitCard, isPage, joinTemplate, placeText, statusText, titleOf } from './screen-page.js';
import { barsOf, paintBars } from './screen-poll.js';
import { stepForm } from './screen-step.js';
import { errorText, failureText } from './server-text.js';
import { takeHome } from './take-home.js';

/** @typedef {import('./protocol.js').Room} Room */
/** @typedef {import('./protocol.js').Command} Command */
/** @typedef {import('../../views/stage/stage.js').Thing} Thing */
/** @typedef {import('../../core/texts/languages.js').Language} Language */
/** @typedef {'large' | 'small' | 'hidden'} CodeSize */

/** How long a refusal stays, in milliseconds. */
const NOTICE_DURATION = 6000;
/**
 * A hasty press must neither end the room nor close a poll without answers. So both ignore the forward key this long.
 */
const CONFIRM_DELAY = 1000;

class RoomScreen {
  #page = /** @type {HTMLElement} */ (document.querySelector('.stage-page'));
  #overlay = document.createElement('div');
  #language;
  #isPresenter;
  #connection;
  #stage;
  #window;
  /** Until the room moves between a page and a scene. @type {CodeSize | undefined} */
  #chosenSize;
  #notice = { text: '', timer: 0 };
  /** @type {{ key: string, look: import('../../views/stage/animation.js').Look }} */
  #bars = { key: '', look: {} };
  /** @type {Room | undefined} */
  #shown;
  /** @type {Thing | undefined} */
  #selected;
  /** @type {Promise<unknown>} */
  #lastForward = Promise.resolve();
  #askedAt = -Infinity;

  /**
   * @param {string} code
   * @param {Language} language
   * @param {{ isPresenter: boolean }} window
   */
  constructor(code, language, { isPresenter }) {
    this.#language = language;
    this.#isPresenter = isPresenter;
    this.#connection = new Connection({ code, as: 'presenter', onChange: () => this.#update() });
    this.#stage = new RoomStage(this.#page, { language, handlers: this.#handlers(), onChange: () => this.#render() });
    this.#page.append(this.#overlay);
    const { signal } = new AbortController();
    this.#window = new TalkWindow(this.#page, { id: `room ${code}`, isPresenter, signal }, this.#host(code));
    addEventListener('click', (event) => this.#handleClick(event));
    addEventListener('resize', () => this.#render());
    if (!isPresenter) recedeWhenIdle();
  }

  /**
   * @param {string} code
   * @returns {import('../../teaching/lecture/windows.js').Host<Command>}
   */
  #host(code) {
    const language = this.#language;
    return {
      language,
      shown: () => this.#forWindow,
      step: (direction) => (direction === '→' ? this.#forward() : this.#send({ do: 'back' })),
      send: (command) => this.#send(command),
      locals: {
        stop: () => this.#confirmStop(),
        home: () =>
          render(
            takeHome(this.#connection, language),
            openDialog(document.body, screenTexts(language.tag).home, 'home'),
          ),
        results: async () => {
          const reply = await this.#send({ do: 'results', spreadsheet: true });
          if (reply) saveFile(`answers-${code}.csv`, String(reply.result));
        },
        'qr-code': () => this.#window.share({ codeSize: this.#nextCodeSize }),
      },
      say: (text) => this.#say(text),
      other: this.#isPresenter ? { code } : { code, view: 'notes' },
      frontPage: '../',
      receive: (/** @type {{ codeSize?: CodeSize, finishes?: true }} */ { codeSize = this.#chosenSize, finishes }) => {
        if (finishes) this.#stage.finish();
        this.#chosenSize = codeSize;
        this.#render();
      },
      state: () => ({ codeSize: this.#chosenSize }),
    };
  }

  /** @returns {import('../../teaching/lecture/windows.js').Shown<Command> | undefined} */
  get #forWindow() {
    const { room, notes } = this.#connection;
    if (!room) return undefined;
    const maySteer = this.#maySteer;
    const { tag } = this.#language;
    const runs = maySteer && room.state !== 'stopped';
    const form = runs ? stepForm((step) => this.#send({ do: 'step', step }), tag) : nothing;
    return {
      talk: room,
      notes: runs ? notes : undefined,
      actions: screenActions(room, { maySteer, isPresenter: this.#isPresenter }, tag),
      forward: maySteer ? this.#forwardAction(room)?.label : undefined,
      tools: html`${this.#noticeTemplate} ${maySteer ? form : screenTexts(tag).watches}`,
    };
  }

  get #noticeTemplate() {
    return html`<p class="room-notice" role="alert">${withCode(this.#notice.text)}</p>`;
  }

  get #maySteer() {
    return this.#connection.hello?.role === 'presenter';
  }

  /** @returns {CodeSize} */
  get #codeSize() {
    return this.#chosenSize ?? this.#defaultCodeSize;
  }

  /** @returns {CodeSize} */
  get #defaultCodeSize() {
    return this.#shown && isPage(this.#shown) ? 'large' : 'small';
  }

  /** @returns {CodeSize} */
  get #nextCodeSize() {
    if (this.#codeSize === 'hidden') return this.#defaultCodeSize;
    return this.#codeSize === 'small' ? 'large' : 'hidden';
  }

  /** @param {Room} room */
  #forwardAction(room) {
    const { notes, tally } = this.#connection;
    return forwardAction(room, notes?.question?.after !== undefined || Boolean(tally?.joined), this.#language);
  }

  /** @returns {import('../../views/stage/stage.js').StageHandlers} */
  #handlers() {
    return {
      onSelect: (thing) => (this.#selected = thing),
      onMenu: (thing, at) => this.#openThingMenu(thing, at),
      onPartition: (groups) => this.#send({ do: 'step', step: stepForGroups(groups) }),
      labelOf: (thing) => {
        const { view } = this.#stage;
        const vocabulary = /** @type {import('../../core/model/types.js').Vocabulary} */ ({
          epoch: this.#connection.scene?.epoch,
        });
        return view ? thingLabel(thing, view, vocabulary, this.#language.tag) : '';
      },
    };
  }

  /**
   * @param {Thing} thing
   * @param {{ x: number, y: number }} at
   */
  async #openThingMenu(thing, at) {
    const { view } = this.#stage;
    if (!view || !this.#maySteer || thing.kind === 'entry' || thing.kind === 'link') return;
    const { tag } = this.#language;
    const actions = actionsFor(thing, view, undefined, tag).filter(({ form, isForExperts }) => !form && !isForExperts);
    if (actions.length === 0) return;
    const chosen = await openMenu(document.body, at, thingName(thing, view, tag), actions);
    if (chosen?.step) this.#send({ do: 'step', step: chosen.step });
  }

  /**
   * A click on a node opens its menu. A control gives the focus back, so that the next key is a shortcut again.
   *
   * @param {MouseEvent} event
   */
  #handleClick({ target, detail, clientX: x, clientY: y }) {
    const { isText, isModal } = focusContextOf(document.activeElement);
    const isFromKeyboard = detail === 0;
    if (isFromKeyboard || isText || isModal || isMenuOpen()) return;
    /** @type {HTMLElement | null} */ (document.activeElement)?.blur();
    const isInFigure = target instanceof Element && target.closest('.stage-figure');
    if (isInFigure && this.#selected) this.#openThingMenu(this.#selected, { x, y });
  }

  /** A press waits for the effect of the one before it. Else two quick ones would pass a question. */
  #forward() {
    const now = performance.now();
    /** @returns {unknown} */
    const press = () => {
      const { room, tally } = this.#connection;
      if (!room) return undefined;
      const showsScene = !isPage(room) && !room.slide;
      if (this.#stage.isMoving && showsScene) return this.#window.share({ finishes: true });
      if (!this.#maySteer) return this.#say(screenTexts(this.#language.tag).watches);
      const wouldCloseNewPoll = room.poll?.phase === 'open' && !tally?.answered && now - this.#askedAt < CONFIRM_DELAY;
      if (wouldCloseNewPoll) return undefined;
      const action = this.#forwardAction(room);
      return this.#window.run(action);
    };
    this.#lastForward = this.#lastForward.then(press, press);
  }

  /**
   * Shows a refusal, and returns nothing then.
   *
   * @param {Command} command
   */
  async #send(command) {
    if (!this.#maySteer) return this.#say(screenTexts(this.#language.tag).watches);
    if (command.do === 'ask' || command.do === 'again') this.#askedAt = performance.now();
    try {
      const result = await this.#connection.send(command);
      const warning = command.do === 'step' && result;
      this.#say(warning ? String(warning) : '');
      return { result };
    } catch (error) {
      return this.#say(plainText(errorText(error, this.#language), this.#language.texts.quotes));
    }
  }

  /**
   * @param {string} text
   * @returns {undefined}
   */
  #say(text) {
    clearTimeout(this.#notice.timer);
    this.#notice = { text, timer: text ? Number(setTimeout(() => this.#say(''), NOTICE_DURATION)) : 0 };
    this.#render();
  }

  #confirmStop() {
    const words = screenTexts(this.#language.tag);
    const body = openDialog(document.body, words.stopNow, 'stop');
    const opened = performance.now();
    const stop = () => {
      closeDialog(body);
      this.#send({ do: 'stop' });
    };
    body.closest('dialog')?.addEventListener('keydown', (event) => {
      const name = keyName(event.key.toLowerCase());
      if (event.repeat || !['←', '→'].includes(name)) return;
      event.stopPropagation();
      if (name === '←') closeDialog(body);
      else if (performance.now() - opened > CONFIRM_DELAY) stop();
    });
    render(
      html`<p>${words.stopWarning}</p>
        ${button(words.stopNow, stop, undefined, 'primary')}`,
      body,
    );
  }

  /**
   * Draws the scene, with bars above its nodes.
   *
   * @param {Room} room
   * @returns the answer, once the scene has shown it
   */
  #showScene(room) {
    const { scene } = this.#connection;
    const { poll } = room;
    // Whether the scene moves is known only once it is on the stage.
    this.#stage.show(scene, room, { look: this.#bars.look });
    const isAnswerStillPlaying = this.#stage.isMoving && poll?.graded?.is_now === false;
    const graded = isAnswerStillPlaying ? undefined : poll?.graded;
    const bars = poll?.kind === 'nodes' ? barsOf(poll.choices, poll.votes.at(-1)?.counts, graded) : [];
    const key = JSON.stringify(bars);
    if (key !== this.#bars.key) {
      this.#bars = { key, look: { paintMore: paintBars(bars, screenTexts(this.#language.tag).ofYou) } };
      this.#stage.show(scene, room, { look: this.#bars.look });
    }
    return graded;
  }

  #update() {
    const { room, scene, notes } = this.#connection;
    loadFormerSentences(JSON.stringify([room, scene?.sentence, notes]))?.then(() => this.#render());

    // With a used ticket, or the key of another room server, the audience should still see the room.
    if (this.#connection.bye?.reason !== 'wrong-key') return this.#render();
    this.#connection.reconnect();
    return this.#say(screenTexts(this.#language.tag).watches);
  }

  #render() {
    const { room, hello } = this.#connection;
    if (!room || !hello) return;
    const language = this.#language;
    this.#setShown(room);
    document.title = `${titleOf(room, language)} – ${room.code}`;

    const graded = this.#showScene(room);
    const answer = this.#pollAnswer(room, graded);
    this.#setLayoutAttributes(room);
    const question = layOutAnswer(this.#page, answer, language);
    render(this.#overlayTemplate(room, hello.url ?? '', question), this.#overlay);

    // Fitting a text measures it, so it must be in the document first.
    const find = (/** @type {string} */ name) => /** @type {HTMLElement} */ (this.#overlay.querySelector(name));
    fitCard(find('.join header'));
    fitSlide(this.#overlay);
    if (room.poll) fitSentence(find('.poll'));
    this.#window.render();
  }

  /**
   * Takes over the new state of the room, and resets what the presenter had chosen for the previous page or scene.
   *
   * @param {Room} room
   */
  #setShown(room) {
    const previous = this.#shown;
    const switchesBetweenPageAndScene = previous !== undefined && isPage(room) !== isPage(previous);
    if (switchesBetweenPageAndScene) this.#chosenSize = undefined;
    const hasMoved = room.scene !== previous?.scene || room.part !== previous?.part;
    if (hasMoved) this.#window.pen.clear();
    this.#shown = room;
  }

  /**
   * The question of the poll with its votes, which replaces the sentence of the scene.
   *
   * @param {Room} room
   * @param {NonNullable<Room['poll']>['graded']} graded the right answer, if it may be shown by now
   */
  #pollAnswer({ poll }, graded) {
    if (!poll) return undefined;
    // The answer takes the place of the caption of the scene that shows it.
    const sceneShowsAnswer = graded?.is_now === false;
    const outcome = sceneShowsAnswer && this.#stage.sentence ? this.#stage.sentence : undefined;
    // The bars above the nodes show one vote, so they can't compare a second vote with the first.
    const isInFigure = poll.kind === 'nodes' && poll.votes.length < 2;
    return pollAnswer({ ...poll, graded }, this.#language, { outcome, isInFigure });
  }

  /**
   * Sets the attributes by which the style sheet arranges the page.
   *
   * @param {Room} room
   */
  #setLayoutAttributes(room) {
    const { poll, round, failure } = room;
    const page = this.#page;
    Object.assign(page.dataset, { code: this.#codeSize, poll: poll?.phase ?? '', kind: poll?.kind ?? '' });
    page.toggleAttribute('data-card', isPage(room) || this.#codeSize === 'large');
    page.toggleAttribute('data-slide', Boolean(room.slide));
    page.toggleAttribute('data-failed', Boolean(failure));
    page.toggleAttribute('data-round', Boolean(round) && !poll);
  }

  /**
   * Everything around the figure.
   *
   * @param {Room} room
   * @param {string} site the address at which phones reach the room server
   * @param {unknown} question the template of the poll, if there is one
   */
  #overlayTemplate(room, site, question) {
    const language = this.#language;
    const { tag, texts } = language;
    const { tally } = this.#connection;
    const { poll, round, failure } = room;
    const openHelp = () => this.#window.run({ local: 'help' });
    const diagram = diagramHtml(room.diagram, tag);
    const slide =
      room.slide && slideTemplate({ title: room.parts[room.part].title, lines: room.slide, diagram }, language);
    return html`<div class="slide-area" aria-live="polite">${slide}</div>
      ${question ? html`<section class="sentence poll" aria-live="polite">${question}</section>` : nothing}
      ${round && !poll ? html`<div class="room-round">${roundTemplate(this.#connection, language)}</div>` : nothing}
      <div class="room-side">${joinTemplate(site, room, tally?.joined ?? 0, language)}</div>
      ${failure ? html`<p class="room-failure" role="alert">✗ ${plainText(failureText(room, language))}</p>` : nothing}
      <div class="room-footer">
        <p class="room-place">${isPage(room) ? '' : placeText(room, site, language)}</p>
        <p class="room-status">${isPage(room) ? '' : statusText(room, tally, tag)}</p>
        <small>${this.#maySteer ? nothing : screenTexts(tag).watches}</small>
        ${actionBar({ actions: [], time: this.#stepButtons(room), tools: [], openMenu: openHelp }, texts)}
      </div>
      ${this.#isPresenter ? nothing : this.#noticeTemplate}`;
  }

  /**
   * The back and forward buttons of the action bar. Its play button serves as the forward button.
   *
   * @param {Room} room
   */
  #stepButtons(room) {
    const forward = this.#forwardAction(room);
    if (!forward || !this.#maySteer) return undefined;
    return {
      position: nothing,
      isPlaying: false,
      invitation: forward.label,
      back: () => this.#send({ do: 'back' }),
      togglePlay: () => this.#forward(),
    };
  }
}

const query = new URLSearchParams(location.search);
const theme = query.get('theme');
applyTheme(theme === 'light' || theme === 'dark' ? theme : undefined);
watchLoadErrors();
loadPageLanguage().then((language) => {
  const code = query.get('code')?.trim().toUpperCase();
  if (code) return void new RoomScreen(code, language, { isPresenter: query.get('view') === 'notes' });
  const { noCode, allRooms } = screenTexts(language.tag);
  // The fragment may have a ticket.
  const link = html`<a href="steer.html${location.hash}">${allRooms}</a>`;
  render(html`<p class="failure" role="alert">${noCode} ${link}</p>`, document.body);
});
