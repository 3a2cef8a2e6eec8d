// Records a story: each action on the stage becomes a scene, whose caption is edited where the audience will read it.
//
// The recorder takes the place of the page's view and has a cluster of its own, so the run of the page is still there
// when it closes.

import { html, nothing, render } from 'lit-html';
import {
  directionOfKey,
  historyButtons,
  ignoreRepeatedClicks,
  storageNotice,
  watchOtherTabs,
} from '../../core/drafts/controls.js';
import { fileTexts } from '../../core/model/texts/files.js';
import { headingOf } from '../../core/session/menus.js';
import { Session } from '../../core/session/session.js';
import { loadWasm } from '../../core/session/wasm.js';
import { errorMessage } from '../../core/model/errors.js';
import { thingLabel } from '../../core/model/labels.js';
import { stepForGroups } from '../../core/model/partitions.js';
import { shortenMenu } from '../../core/model/short-menu.js';
import { lengthOf } from '../../core/model/text-length.js';
import { actionsFor } from '../../core/model/thing-actions.js';
import { currentEntry, updateEntry } from '../../core/widgets/address.js';
import { withCode } from '../../core/widgets/code.js';
import { ScenePlayer } from '../../views/stage/scene-player.js';
import { recorderTexts } from './texts.js';
import { icon } from '../../core/widgets/icons.js';
import { focusContextOf } from '../../core/widgets/focus-context.js';
import { openMenu } from '../../core/widgets/menu.js';
import { sceneCards } from './cards.js';
import { askAboutLater, askForQuestion, askForStory, showResult } from './dialogs.js';
import { Draft } from './draft.js';
import { offerActions, offerWrite, writeStep } from './offers.js';
import { storyDrafts } from './storage.js';
import { MAX_TEXT, newStory } from './story-file.js';

/** @typedef {import('../../views/stage/stage.js').Thing} Thing */
/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {import('./story-file.js').Question} Question */

const SERVERS = 5;

/**
 * They outlive the recorder, so that closing it loses nothing even without storage.
 *
 * @type {ReturnType<typeof storyDrafts> | undefined}
 */
let pageDrafts;

class Recorder {
  #root;
  #session;
  #language;
  #words;
  #draft;
  #motion;
  #addToLecture;
  /** What the user does waits for what they did before. @type {Promise<unknown>} */
  #work = Promise.resolve();
  /** The scene that the figure shows. @type {import('./draft.js').Played | undefined} */
  #shown;
  #drafts = (pageDrafts ??= storyDrafts());
  /** An error or a hint, until the next action. */
  #message = '';
  /** Whether an action ends its scene at once, without its consequences. */
  #holdsTime = false;

  /**
   * @param {HTMLDialogElement} root
   * @param {Session} session
   * @param {import('../../core/texts/languages.js').Language} language
   * @param {AbortSignal} signal
   * @param {(text: string) => void} addToLecture
   */
  constructor(root, session, language, signal, addToLecture) {
    this.#root = root;
    this.#session = session;
    this.#language = language;
    this.#addToLecture = addToLecture;
    this.#words = recorderTexts(language.tag);
    this.#draft = new Draft(session, language, this.#drafts);
    this.#render();
    /** @type {import('../../views/stage/stage.js').StageHandlers} */
    const handlers = {
      onSelect() {},
      onMenu: (thing, at) => this.#openMenu(thing, at),
      labelOf: (thing) => thingLabel(thing, this.#view, session.vocabulary, language.tag),
      onPartition: (groups) => this.#act(() => stepForGroups(groups)),
    };
    this.#motion = new ScenePlayer(this.#find('.stage'), handlers, signal, { language, onChange() {}, onRest() {} });
    root.addEventListener('keydown', (event) => this.#handleKey(event));
    watchOtherTabs(root, () => this.#render());
  }

  async start() {
    await this.#do(async () => {
      await this.#draft.open(this.#drafts.current ?? newStory(SERVERS));
      this.#resume();
      this.#show({ isFinished: true });
      return this.#draft.played.length > 1 ? this.#words.resumed : this.#words.hint;
    });
    this.#find('.write')?.focus();
  }

  /** After a reload or Back, returns to the user's scene and "Hold time". */
  #resume() {
    const saved = currentEntry()?.recorder;
    // A recorder that opens from the menu gets its address later, and begins at the last scene.
    const isInAddress = new URLSearchParams(location.search).has('record');
    if (!saved || !isInAddress) return;
    this.#draft.current = Math.min(saved.scene, this.#draft.played.length - 1);
    this.#holdsTime = saved.holdsTime;
  }

  /** @param {string} selector */
  #find(selector) {
    return /** @type {HTMLInputElement} */ (this.#root.querySelector(selector));
  }

  /** The end of the current scene. */
  get #view() {
    return this.#draft.played[this.#draft.current].view;
  }

  // ------------------------------------------------------------------------------------------------ what the user does

  /** @param {() => string | void | Promise<string | void>} task returns what to tell the user */
  #do(task) {
    const run = async () => {
      try {
        this.#message = (await task()) ?? '';
        updateEntry({ recorder: { scene: this.#draft.current, holdsTime: this.#holdsTime } });
      } catch (error) {
        this.#message = errorMessage(error);
      }
      if (this.#draft.played[this.#draft.current] !== this.#shown) this.#show({ isFinished: false });
      this.#render();
    };
    return (this.#work = this.#work.then(run));
  }

  /**
   * @param {(view: View) => string | undefined} stepFor is asked when its turn comes
   * @param {string} [ifNone]
   */
  #act(stepFor, ifNone) {
    return this.#do(async () => {
      const draft = this.#draft;
      const step = stepFor(this.#view);
      if (step === undefined) return ifNone;
      const later = draft.played.length - 1 - draft.current;
      const keepsLater = later > 0 && (await askAboutLater(this.#root, this.#words, later));
      if (keepsLater === undefined) return undefined;
      return (await draft.add({ step, isHeld: this.#holdsTime && step !== '' }, keepsLater)) ?? this.#refusals;
    });
  }

  /** Names the scenes that cannot be played. */
  get #refusals() {
    const at = this.#draft.played.findIndex(({ refusal }) => refusal);
    return at < 0 ? undefined : this.#words.refused({ number: at + 1, reason: this.#draft.played[at].refusal });
  }

  /** @param {{ client?: string, to?: string }} [target] */
  #write(target) {
    const field = this.#find('.value');
    const stepFor = (/** @type {View} */ view) => {
      const step = writeStep(field.value || this.#offeredWrite, view, target);
      if (step) field.value = '';
      return step;
    };
    return this.#act(stepFor, this.#words.wrongValue);
  }

  get #offeredWrite() {
    return offerWrite(this.#draft.played);
  }

  /**
   * @param {Thing} thing
   * @param {{ x: number, y: number }} at
   */
  async #openMenu(thing, at) {
    if (thing.kind === 'entry') return;
    // The action comes after the end of the scene, so the user must see that.
    this.#motion.finish();
    const view = this.#view;
    const { vocabulary } = this.#session;
    const { tag } = this.#language;
    const writeLabel = this.#words.steps.put.label({ entry: this.#find('.value').value || this.#offeredWrite });
    const all = actionsFor(thing, view, vocabulary, tag);
    const actions = (thing.kind === 'node' ? shortenMenu(all, tag) : all)
      .filter(({ isForExperts, form, operation }) => !isForExperts && (!form || operation === 'put'))
      .map((action) => (action.form ? { ...action, label: writeLabel } : action));
    const { title, facts } = headingOf(this.#session, thing, tag);
    const chosen = await openMenu(this.#root, at, title, actions, facts);
    const action = chosen?.submenu ? await openMenu(this.#root, at, title, chosen.submenu) : chosen;
    if (action?.form && 'id' in thing) this.#write(thing.kind === 'client' ? { client: thing.id } : { to: thing.id });
    else if (action) this.#act(() => action.step);
  }

  /**
   * Plays a scene again.
   *
   * @param {(current: number) => number} choose
   */
  #goTo(choose) {
    return this.#do(() => {
      const draft = this.#draft;
      draft.current = Math.max(0, Math.min(choose(draft.current), draft.played.length - 1));
      this.#show({ isFinished: false });
    });
  }

  /** @param {number} at */
  async #remove(at) {
    ignoreRepeatedClicks();
    const { step } = this.#draft.story.scenes[at];
    await this.#do(async () => {
      if (this.#draft.story.scenes[at]?.step !== step) return undefined;
      await this.#draft.remove(at);
      this.#show({ isFinished: true });
      return this.#refusals ?? this.#words.removed({ number: at + 1 });
    });
    this.#find('[aria-current="true"]').focus();
  }

  /** @param {'undo' | 'redo'} direction */
  #travel(direction) {
    return this.#do(async () => {
      await this.#draft.travel(direction);
      this.#show({ isFinished: true });
    });
  }

  #editQuestion() {
    return this.#do(async () => {
      const draft = this.#draft;
      const own = draft.story.scenes[draft.current].question;
      this.#motion.finish();
      const onType = (/** @type {Question} */ question) => draft.setQuestion(question, { isTyped: true });
      const answer = await askForQuestion(this.#root, this.#language, await draft.questions(), own, onType);
      if (answer) draft.setQuestion(answer.question);
    });
  }

  #startAnother() {
    return this.#do(async () => {
      const { story, text, error } = (await askForStory(this.#root, this.#language.tag, this.#drafts)) ?? {};
      if (story) await this.#draft.open(story);
      if (text === undefined) return error;
      if (text.trim() === '') return fileTexts(this.#language.tag).file.nothingToRun;
      const isOpen = await this.#draft.openFile(text);
      return isOpen ? this.#draft.stepWarning : this.#words.another.notRecorded;
    });
  }

  #finish() {
    const addToLecture = () => this.#addToLecture(this.#draft.text);
    return this.#do(() => showResult(this.#root, this.#language.tag, this.#draft, addToLecture));
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const { key, target } = event;
    if (!(target instanceof Element) || target.closest('dialog') !== this.#root || event.isComposing) return;
    const step = { ArrowLeft: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 }[key];
    const direction = directionOfKey(event);
    if (focusContextOf(target).isText) {
      // Esc would close the recorder, and Enter would begin a second line.
      if (key !== 'Escape' && !(key === 'Enter' && target.matches('textarea'))) return;
      this.#find('.write').focus();
    } else if (key === 'Escape') this.#root.close();
    else if (direction) this.#travel(direction);
    else if (step && !event.altKey && !event.metaKey) this.#goTo((current) => current + step);
    else return;
    event.preventDefault();
  }

  // ------------------------------------------------------------------------------------------------ what the user sees

  /** @param {{ isFinished: boolean }} how a finished scene shows its end, without its motion */
  #show({ isFinished }) {
    const { played, current } = this.#draft;
    this.#shown = played[current];
    this.#motion.show(this.#shown.frames, this.#session.vocabulary.epoch, { isFinished });
    this.#render();
    this.#showCaption();
    this.#find('[aria-current="true"]').scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }

  /** A template would replace what is being typed with its cleaned text. */
  #showCaption() {
    this.#find('.record-caption').value = this.#draft.captionOf(this.#draft.current);
  }

  #render() {
    const draft = this.#draft;
    const words = this.#words;
    const scene = this.#shown;
    const type = () => {
      draft.setCaption(this.#find('.record-caption').value);
      this.#message = '';
      this.#render();
    };
    const caption = scene ? draft.captionOf(draft.current) : '';
    const problem = scene?.refusal
      ? words.refused({ number: draft.current + 1, reason: scene.refusal })
      : scene && draft.isOutdated(draft.current) && words.outdated({ caption: scene.caption });
    const cards = { choose: (/** @type {number} */ at) => this.#goTo(() => at), remove: this.#remove.bind(this) };
    render(
      html`<div class="record-head">
          <h2 id="recorder-title">${words.title}</h2>
          <button type="button" @click=${() => this.#startAnother()}>${words.another.button}</button>
          <button type="button" class="done" @click=${() => this.#finish()}>${words.done}</button>
          <button type="button" title=${words.close} aria-label=${words.close} @click=${() => this.#root.close()}>
            ${icon('close')}
          </button>
          ${storageNotice(this.#drafts, this.#language.tag, { otherTab: words.otherTab })}
        </div>
        <div class="record-figure">
          <textarea
            class="record-caption ${lengthOf(caption) > 64 ? 'is-long' : ''}"
            aria-label=${words.caption({ number: draft.current + 1 })}
            placeholder=${scene?.caption ?? ''}
            maxlength=${MAX_TEXT}
            enterkeyhint="done"
            ?disabled=${!scene}
            @input=${type}
            @blur=${() => this.#showCaption()}
          ></textarea>
          <div class="stage"></div>
          <p class="record-message" role="status">${withCode(this.#message || problem || '')}</p>
          <p class="visually-hidden" aria-live="polite">${scene && `${draft.current + 1}: ${scene.caption}`}</p>
        </div>
        <div class="record-tools action-bar">${scene ? this.#tools() : nothing}</div>
        <ol class="record-scenes" aria-label=${words.scenes}>
          ${scene ? sceneCards(draft, words, cards) : nothing}
        </ol>`,
      this.#root,
    );
  }

  #tools() {
    const draft = this.#draft;
    const words = this.#words;
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.#write();
    };
    const hold = () => {
      this.#holdsTime = !this.#holdsTime;
      this.#do(() => (this.#holdsTime ? words.holdHint : undefined));
    };
    // A disabled button would lose the focus.
    const button = (/** @type {unknown} */ label, /** @type {() => unknown} */ run, { isPossible = true } = {}) =>
      html`<button type="button" aria-disabled=${isPossible ? nothing : 'true'} @click=${() => isPossible && run()}>
        ${label}
      </button>`;
    const hasQuestion = draft.story.scenes[draft.current].question !== undefined;
    return html`<form class="bar-actions" @submit=${submit}>
        <button class="write">${words.actions.write}</button>
        <input
          class="value"
          aria-label=${words.value}
          placeholder=${this.#offeredWrite}
          autocapitalize="off"
          autocomplete="off"
          spellcheck="false"
        />
        ${offerActions(this.#view, words).map(({ label, step }, at) =>
          button(label, () => this.#act((view) => offerActions(view, words)[at].step), {
            isPossible: step !== undefined,
          }),
        )}
        <button type="button" class="hold" title=${words.holdHint} aria-pressed=${this.#holdsTime} @click=${hold}>
          ${words.hold}
        </button>
      </form>
      <div class="bar-tools">
        ${button(hasQuestion ? words.question.edit : words.question.button, () => this.#editQuestion())}
        ${historyButtons(this.#drafts, (direction) => this.#travel(direction), this.#language.tag)}
      </div>`;
  }
}

/**
 * @param {HTMLElement} host
 * @param {import('../../core/session/app.js').App} app
 * @param {import('../../views/story/player.js').StoryPlayer} stage of the page
 */
export async function openRecorder(host, app, stage) {
  const wasm = await loadWasm();
  if (host.querySelector('.recorder')) return;
  const { language, isVisible } = stage;
  const root = Object.assign(document.createElement('dialog'), { className: 'recorder' });
  root.setAttribute('aria-labelledby', 'recorder-title');
  host.append(root);
  // It is not modal, so that the header of the site still leads elsewhere.
  root.show();
  document.body.classList.add('is-recording');
  stage.setVisible(false);
  const session = new Session(wasm, {});
  const controller = new AbortController();
  root.addEventListener('close', () => {
    controller.abort();
    session.close();
    root.remove();
    document.body.classList.remove('is-recording');
    stage.setVisible(isVisible);
  });
  const addToLecture = (/** @type {string} */ text) => {
    root.close();
    app.show('edit-lecture', { text });
  };
  await new Recorder(root, session, language, controller.signal, addToLecture).start();
}
