// The dialog "Prepare a lecture": choose stories and scenes, order them, write own slides, sentences, notes and
// questions, save, make a link.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { encodeLink } from '../../core/session/share-link.js';
import { fetchShipped } from '../../core/session/shipped-scenarios.js';
import { loadWasm } from '../../core/session/wasm.js';
import { errorMessage } from '../../core/model/errors.js';
import { LECTURES } from '../../core/model/lectures.js';
import { copyText } from '../../core/widgets/clipboard.js';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { icon } from '../../core/widgets/icons.js';
import { pageUrl } from '../../core/widgets/address.js';
import { withCode } from '../../core/widgets/code.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { Drafts, readForEditing } from './drafts.js';
import { MAX_PARTS, findUnmarkedQuestion, writeLecture } from './lecture-file.js';
import { fetchStories } from './load-lecture.js';
import { partDetails, titleOf, valueOf } from './part-editor.js';
import { fetchLecture } from './present.js';
import { fetchLessons, focusChoices } from './question-editor.js';
import { newSlide } from './slide-editor.js';
import { editorTexts } from './texts/editor.js';
import { tellRun } from './told-run.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../core/model/types.js').ListedScenario} ListedScenario */
/** @typedef {import('./lecture-file.js').LectureFile} LectureFile */
/** @typedef {import('./lecture-file.js').Part} Part */
/** @typedef {import('./part-editor.js').Story} Story */
/** @typedef {() => LectureFile | Promise<LectureFile>} LectureSource */

/** What the dialog begins with, unless the user has stored a lecture. */
const [FIRST_LECTURE] = Object.keys(LECTURES);

/** That of a slide, or of a part that cannot be read. @type {Story} */
const NO_STORY = { title: '', scenes: [], lines: [] };

/**
 * A story that cannot be read has no scenes, so that the user can still remove it.
 *
 * @param {string} text
 * @param {App} app
 * @returns {Story}
 */
function readStory(text, app) {
  try {
    return app.session.wasm.read_outline(text);
  } catch {
    return NO_STORY;
  }
}

class LectureEditor {
  #app;
  #language;
  #words;
  #body;
  #stories;
  #lessons;
  #drafts;
  /** The scenes of each part, in the order of the parts. @type {Story[]} */
  #parts = [];
  /** What the last button has done. */
  #result = '';
  /** The lecture file that the page has open, if any. */
  #openFile;

  /**
   * @param {App} app
   * @param {HTMLElement} body
   * @param {Drafts} drafts
   * @param {{ stories: ListedScenario[], lessons: import('./question-editor.js').Lesson[], openFile?: string }} offers
   */
  constructor(app, body, drafts, { stories, lessons, openFile }) {
    this.#openFile = openFile;
    this.#app = app;
    this.#language = app.language;
    this.#words = editorTexts(app.language.tag);
    this.#body = body;
    this.#stories = stories;
    this.#lessons = lessons;
    this.#drafts = drafts;
  }

  async open() {
    this.#parts = await this.#fetchParts(this.#lecture);
    this.draw();
  }

  /** @param {LectureFile} lecture */
  async #fetchParts(lecture) {
    const stories = await fetchStories(lecture, this.#language.tag);
    return stories.map((text) => (text === '' ? NO_STORY : readStory(text, this.#app)));
  }

  get #lecture() {
    return this.#drafts.current;
  }

  get #text() {
    return writeLecture(this.#lecture);
  }

  /**
   * Changes the lecture, and keeps it for the next time.
   *
   * @param {() => void} change
   */
  #change(change) {
    this.#drafts.edit(change);
    this.#tell('');
  }

  /**
   * @param {number} at
   * @param {number} to
   */
  #move(at, to) {
    const focused = document.activeElement;
    this.#change(() => {
      for (const list of [this.#lecture.part, this.#parts])
        list.splice(to, 0, .../** @type {any[]} */ (list.splice(at, 1)));
    });
    // An element that is moved loses the focus, but the next press must move the same part again.
    if (focused instanceof HTMLElement) focused.focus();
  }

  /** @param {Pick<Part, 'scenario' | 'text'>} story */
  async add(story) {
    const { length } = this.#lecture.part;
    if (length >= MAX_PARTS) return this.#tell(this.#words.full({ max: MAX_PARTS }));
    this.#change(() => this.#lecture.part.push({ ...story, skip: [], say: {}, note: {} }));
    this.#parts = await this.#fetchParts(this.#lecture);
    const title = this.#language.translate(this.#parts[length].title);
    this.#tell(this.#words.added({ title, part: length + 1 }));
    this.#body.querySelectorAll('details')[length].scrollIntoView({ block: 'center' });
  }

  /** @param {number} at its place among the parts */
  #addSlide(at) {
    if (this.#lecture.part.length >= MAX_PARTS) return this.#tell(this.#words.full({ max: MAX_PARTS }));
    this.#change(() => {
      this.#lecture.part.splice(at, 0, newSlide(this.#language.tag));
      this.#parts.splice(at, 0, NO_STORY);
    });
    const title = this.#expandPart(at).querySelector('input');
    title?.focus();
    return title?.select();
  }

  /** @param {number} at */
  #expandPart(at) {
    const details = this.#body.querySelectorAll('details')[at];
    details.open = true;
    return details;
  }

  async #addCurrent() {
    try {
      const wasm = await loadWasm();
      const text = await this.#app.player.readNow((session) => tellRun(wasm, session, this.#language.tag));
      if (text === undefined) this.#tell(this.#words.emptyRun);
      else await this.add({ text });
    } catch (error) {
      this.#tell(errorMessage(error));
    }
  }

  /** @param {string} result */
  #tell(result) {
    this.#result = result;
    this.draw();
  }

  /**
   * Runs an action that needs a valid lecture file, or else takes the user to what is missing.
   *
   * @param {() => unknown} action
   */
  #runIfComplete(action) {
    const unmarked = findUnmarkedQuestion(this.#lecture);
    if (this.#lecture.part.length === 0) {
      this.#tell(this.#words.needsPart);
      /** @type {HTMLElement} */ (this.#body.querySelector('[name=story]')).focus();
    } else if (unmarked) {
      this.#tell(this.#words.needsRightChoice({ part: unmarked.part + 1, question: unmarked.question + 1 }));
      focusChoices(this.#expandPart(unmarked.part), unmarked.question);
    } else {
      action();
    }
  }

  async #copyLink() {
    const url = pageUrl();
    url.searchParams.set('view', 'stage');
    try {
      const link = url.href + (await encodeLink(this.#text, this.#language.tag));
      this.#result = await copyText(link, null, this.#language.texts.clipboard);
    } catch (error) {
      this.#result = errorMessage(error);
    }
    this.draw();
  }

  #start() {
    const text = this.#text;
    closeDialog(this.#body);
    this.#app.show('lecture', { text });
  }

  draw() {
    const { part } = this.#lecture;
    // With the part as its key, a row stays open when it moves.
    const rows = repeat(
      this.#parts,
      (_, at) => part[at],
      (story, at) => this.#partTemplate(part[at], story, at),
    );
    render(
      html`${this.#drafts.isLocked ? html`<p class="error" role="alert">${this.#words.locked}</p>` : nothing}
        <div class="lecture-fields">
          ${this.#startOverForm()}
          <div class="lecture-texts">
            ${this.#textField('title')} ${this.#textField('subtitle')} ${this.#textField('end')}
          </div>
          <ol class="lecture-parts">
            ${rows}
          </ol>
          ${part.length === 0 ? html`<p class="muted">${this.#words.noParts}</p>` : nothing} ${this.#addPartForm()}
          ${this.#addSlideForm()}
        </div>
        ${this.#actionBar()}`,
      this.#body,
    );
  }

  /** @param {'title' | 'subtitle' | 'end'} name */
  #textField(name) {
    const change = (/** @type {Event} */ event) => this.#change(() => (this.#lecture[name] = valueOf(event)));
    const text = this.#language.translate(this.#lecture[name]);
    return html`<label>${this.#words[name]} <input .value=${text} @change=${change} /></label>`;
  }

  /** Adds a shipped story, or the run on screen, as a new part. */
  #addPartForm() {
    const { translate } = this.#language;
    const addChosenStory = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const scenario = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('story'));
      this.#app.load(() => this.add({ scenario }));
    };
    return html`<form class="row" @submit=${addChosenStory}>
      <label
        >${this.#words.addStory}
        <select name="story">
          ${this.#stories.map(({ name, title }) => html`<option value=${name}>${translate(title)}</option>`)}
        </select></label
      >
      <button type="submit">${this.#words.add}</button>
      <button type="button" @click=${() => this.#addCurrent()}>${this.#words.addCurrent}</button>
    </form>`;
  }

  #addSlideForm() {
    const { part } = this.#lecture;
    const addAtChosenPlace = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const form = /** @type {HTMLFormElement} */ (event.currentTarget);
      const before = new FormData(form).get('before');
      form.reset();
      this.#addSlide(before ? Number(before) : part.length);
    };
    const option = (/** @type {Story} */ story, /** @type {number} */ at) => {
      const title = titleOf(part[at], story, this.#language);
      return html`<option value=${at}>${this.#words.slideBefore({ part: at + 1, title })}</option>`;
    };
    return html`<form class="row" @submit=${addAtChosenPlace}>
      <label
        >${this.#words.addSlide}
        <select name="before">
          <option value="">${this.#words.slideAtEnd}</option>
          ${this.#parts.map(option)}
        </select></label
      >
      <button type="submit">${this.#words.addTheSlide}</button>
    </form>`;
  }

  /** The buttons that act on the whole lecture, and the result of the last one. */
  #actionBar() {
    const start = () => this.#runIfComplete(() => this.#start());
    const save = () => this.#runIfComplete(() => saveFile('lecture.toml', this.#text));
    const copyLink = () => this.#runIfComplete(() => this.#copyLink());
    const storageNote = this.#drafts.hasFailedToStore
      ? html`<p class="error" role="alert">${this.#words.notStored}</p>`
      : html`<p class="muted">${this.#words.onlyInBrowser}</p>`;
    // Messages come first, so that no button moves when one appears.
    return html`<div class="lecture-actions">
      ${storageNote}
      <p role="status">${withCode(this.#result)}</p>
      <div class="row">
        <button type="button" class="primary" @click=${start}>${this.#words.start}</button>
        <button type="button" @click=${save}>${this.#words.save}</button>
        <button type="button" @click=${copyLink}>${this.#words.copyLink}</button>
      </div>
    </div>`;
  }

  /** The controls that replace the whole lecture. */
  #startOverForm() {
    const { wasm } = this.#app.session;
    const { tag, translate } = this.#language;
    const { previous } = this.#drafts;
    const openFile = this.#openFile === this.#text ? undefined : this.#openFile;
    const startOver = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const name = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('lecture'));
      if (name === '') this.#switchTo(() => ({ ...this.#words.blankLecture, subtitle: '', part: [] }));
      else this.#switchTo(async () => readForEditing(await fetchLecture(name, tag), wasm, tag));
    };
    const button = (/** @type {string} */ label, /** @type {LectureSource} */ source) =>
      html`<button type="button" @click=${() => this.#switchTo(source)}>${label}</button>`;
    const copies = Object.entries(LECTURES).map(
      ([name, title]) => html`<option value=${name}>${this.#words.copyOf({ title: translate(title) })}</option>`,
    );
    return html`<form class="row lecture-sources" @submit=${startOver}>
      <label
        >${this.#words.newLecture}
        <select name="lecture">
          <option value="">${this.#words.blank}</option>
          ${copies}
        </select></label
      >
      <button type="submit">${this.#words.create}</button>
      ${openFile ? button(this.#words.editOpenFile, () => readForEditing(openFile, wasm, tag)) : nothing}
      ${previous ? button(this.#words.backTo({ title: this.#nameOf(previous) }), () => previous) : nothing}
    </form>`;
  }

  /** @param {LectureFile} lecture */
  #nameOf({ title }) {
    return title ? this.#language.translate(title) : this.#words.untitled;
  }

  /** @param {LectureSource} source */
  async #switchTo(source) {
    try {
      // Everything is fetched first, so that a network failure changes nothing.
      const lecture = await source();
      const parts = await this.#fetchParts(lecture);
      const replaced = this.#lecture;
      // The second click of a double click finds the switch already made.
      if (lecture === replaced) return;
      const discarded = this.#drafts.discardedBy(lecture);
      const title = this.#nameOf(replaced);
      if (discarded && !confirm(this.#words.confirmDiscard({ older: this.#nameOf(discarded), newer: title }))) return;

      this.#drafts.switchTo(lecture);
      this.#parts = parts;
      this.#tell(this.#drafts.previous === replaced ? this.#words.setAside({ title }) : '');
      /** @type {HTMLElement} */ (this.#body.querySelector('.lecture-texts input')).focus();
    } catch (error) {
      this.#tell(this.#words.cannotLoad({ reason: errorMessage(error) }));
    }
  }

  /**
   * @param {Part} part
   * @param {Story} story
   * @param {number} at
   */
  #partTemplate(part, story, at) {
    const title = titleOf(part, story, this.#language);
    const button = (
      /** @type {'higher' | 'lower' | 'close'} */ shape,
      /** @type {string} */ label,
      /** @type {() => void} */ run,
      { isPossible = true } = {},
    ) =>
      html`<button
        type="button"
        class="icon-button ${shape}"
        aria-label=${this.#words.actionOnPart({ action: label, title })}
        title=${label}
        ?disabled=${!isPossible}
        @click=${run}
      >
        ${icon(shape)}
      </button>`;
    const remove = () =>
      this.#change(() => {
        for (const list of [this.#lecture.part, this.#parts]) list.splice(at, 1);
      });
    return html`<li>
      ${partDetails(part, story, this.#lessons, (edit) => this.#change(edit), this.#language)}
      ${button('lower', this.#words.up, () => this.#move(at, at - 1), { isPossible: at > 0 })}
      ${button('higher', this.#words.down, () => this.#move(at, at + 1), { isPossible: at + 1 < this.#parts.length })}
      ${button('close', this.#words.remove, remove)}
    </li>`;
  }
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {object} files
 * @param {string} [files.story] a scenario file that becomes its last part
 * @param {string} [files.openFile] the lecture that the page has open, which the dialog offers to edit
 */
export async function openLectureEditor(host, app, { story, openFile }) {
  const { tag } = app.language;
  const [response, example, lessons] = await Promise.all([
    fetchShipped('index.json', tag),
    fetchLecture(FIRST_LECTURE, tag),
    fetchLessons(tag),
  ]);
  /** @type {ListedScenario[]} */
  const all = await response.json();
  const drafts = await Drafts.open(example, app.session.wasm, tag);
  const body = openDialog(host, editorTexts(tag).edit, 'lecture');
  const stories = all.filter(({ scenes = 0 }) => scenes > 0);
  const editor = new LectureEditor(app, body, drafts, { stories, lessons, openFile });
  await editor.open();
  if (story !== undefined) await editor.add({ text: story });
}
