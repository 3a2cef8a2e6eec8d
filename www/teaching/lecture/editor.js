// The dialog "Prepare a lecture": choose stories and scenes, order them, write own slides, sentences, notes and
// questions, save, make a link.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import {
  directionOfKey,
  historyButtons,
  ignoreRepeatedClicks,
  otherDrafts,
  storageNotice,
  watchOtherTabs,
} from '../../core/drafts/controls.js';
import { draftTexts } from '../../core/drafts/texts.js';
import { checksum } from '../../core/session/saved-session.js';
import { encodeLink } from '../../core/session/share-link.js';
import { fetchShipped } from '../../core/session/shipped-scenarios.js';
import { loadWasm } from '../../core/session/wasm.js';
import { errorMessage } from '../../core/model/errors.js';
import { LECTURES } from '../../core/model/lectures.js';
import { copyText } from '../../core/widgets/clipboard.js';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { focusContextOf } from '../../core/widgets/focus-context.js';
import { icon } from '../../core/widgets/icons.js';
import { pageUrl } from '../../core/widgets/address.js';
import { withCode } from '../../core/widgets/code.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { adoptEarlierLectures, findDraftOf, lectureDrafts, readForEditing } from './drafts.js';
import { MAX_PARTS, findUnmarkedQuestion, writeLecture } from './lecture-file.js';
import { fetchStories } from './load-lecture.js';
import { partDetails, titleOf } from './part-editor.js';
import { fetchLecture } from './present.js';
import { fetchLessons, focusChoices } from './question-editor.js';
import { newSlide } from './slide-editor.js';
import { bindText } from './text-field.js';
import { editorTexts } from './texts/editor.js';
import { tellRun } from './told-run.js';
import { stored } from './windows.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../core/model/types.js').ListedScenario} ListedScenario */
/** @typedef {import('./lecture-file.js').LectureFile} LectureFile */
/** @typedef {import('./lecture-file.js').Part} Part */
/** @typedef {import('./part-editor.js').Story} Story */
/** @typedef {import('./drafts.js').LectureDraft} LectureDraft */
/** @typedef {import('../../core/drafts/drafts.js').Drafts<LectureDraft>} Drafts */

/** What the dialog begins with, unless the user has stored a lecture. */
const [FIRST_LECTURE] = Object.keys(LECTURES);

/** That of a slide, or of a part that cannot be read. @type {Story} */
const NO_STORY = { title: '', scenes: [], lines: [] };

/** They outlive the dialog, so that closing it loses nothing even without storage. @type {Drafts | undefined} */
let pageDrafts;

/**
 * What identifies the story of a part. A slide has none.
 *
 * @param {Part} part
 */
const sourceOf = ({ scenario, text }) => scenario ?? text ?? '';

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
  /** What the fields show and modify. @type {LectureDraft} */
  #draft = { lecture: { title: '', subtitle: '', end: '', part: [] } };
  /** The stories that have been loaded, by `sourceOf`. @type {Map<string, Story>} */
  #outlines = new Map([['', NO_STORY]]);
  /** The part that the last change has removed. @type {{ at: number, title: string } | undefined} */
  #removed;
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

  /** Shows the lecture that the page has open, or else the current draft, or else an example. */
  async open() {
    const openFile = this.#openFile;
    const { current } = this.#drafts;
    if (current) this.#draft = current;
    if (openFile !== undefined) {
      await this.#switchTo(() => findDraftOf(this.#drafts, openFile) ?? this.#copyOfOpen(openFile));
      const isContinued = this.#draft.origin === checksum(openFile) && this.#differsFromOpenFile;
      if (isContinued) this.#result = this.#words.editedVersion;
    } else if (!current) {
      await this.#switchTo(() => this.#copyOfShipped(FIRST_LECTURE));
    }
    await this.#drawWithStories();
    watchOtherTabs(this.#body, () => this.draw());
    this.#body.closest('dialog')?.addEventListener('keydown', (event) => this.#handleKey(event));
  }

  /** @param {LectureFile} lecture */
  async #loadStories(lecture) {
    if (lecture.part.every((part) => this.#outlines.has(sourceOf(part)))) return;
    const sources = lecture.part.map(sourceOf);
    const texts = await fetchStories(lecture, this.#language.tag);
    for (const [at, source] of sources.entries()) {
      if (!this.#outlines.has(source)) this.#outlines.set(source, readStory(texts[at], this.#app));
    }
  }

  /** If a story can't be loaded, the lecture still shows, so that the user can save it or remove that part. */
  async #drawWithStories() {
    await this.#loadStories(this.#lecture).catch((error) => (this.#result = errorMessage(error)));
    this.draw();
  }

  /** @param {Part} part */
  #storyOf(part) {
    return this.#outlines.get(sourceOf(part)) ?? { ...NO_STORY, title: part.scenario ?? '' };
  }

  /** @param {Part} part */
  #titleOf(part) {
    return titleOf(part, this.#storyOf(part), this.#language);
  }

  get #lecture() {
    return this.#draft.lecture;
  }

  get #text() {
    return writeLecture(this.#lecture);
  }

  /** @type {import('./question-editor.js').Change} */
  #change = (change, { field, result = '' } = {}) => {
    this.#removed = undefined;
    // The open lecture must lead back to this draft, even once the two differ.
    if (this.#openFile === this.#text) this.#draft.origin = checksum(this.#openFile);
    change();
    this.#drafts.change(this.#draft, field);
    this.#tell(result);
  };

  /**
   * Undoes or redoes a change, and shows the part that it concerns.
   *
   * @param {'undo' | 'redo'} direction
   */
  async #travel(direction) {
    const before = this.#lecture.part;
    const wasShown = (/** @type {Part} */ part) => before.includes(part);
    this.#drafts[direction]();
    this.#draft = this.#drafts.current ?? this.#draft;
    this.#lecture.part = reuseEqualParts(this.#lecture.part, before);
    this.#removed = undefined;
    this.#tell('');

    const { part } = this.#lecture;
    const changed = part.filter((each) => !wasShown(each));
    if (changed.length === 1) {
      const details = this.#detailsOf(part.indexOf(changed[0]));
      details.open = part.length === before.length;
      details.scrollIntoView({ block: 'nearest' });
      // The focus is lost if it was in a row that has been replaced.
      if (!this.#body.contains(document.activeElement)) details.querySelector('summary')?.focus();
    }
    await this.#drawWithStories();
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const direction = directionOfKey(event);
    const isTyping = focusContextOf(event.target).isText && !(event.target instanceof HTMLSelectElement);
    if (!direction || isTyping) return;
    event.preventDefault();
    this.#travel(direction);
  }

  /** @param {number} at */
  #remove(at) {
    ignoreRepeatedClicks();
    this.#change(() => {
      const [part] = this.#lecture.part.splice(at, 1);
      this.#removed = { at, title: this.#titleOf(part) };
    });
    /** @type {HTMLElement} */ (this.#body.querySelector('.removed-part button')).focus();
  }

  /**
   * @param {number} at
   * @param {number} to
   */
  #move(at, to) {
    const focused = document.activeElement;
    const { part } = this.#lecture;
    this.#change(() => part.splice(to, 0, ...part.splice(at, 1)));
    // An element that is moved loses the focus, but the next press must move the same part again.
    if (focused instanceof HTMLElement) focused.focus();
  }

  /** @param {Pick<Part, 'scenario' | 'text'>} story */
  async add(story) {
    const { length } = this.#lecture.part;
    if (length >= MAX_PARTS) return this.#tell(this.#words.full({ max: MAX_PARTS }));
    const part = { ...story, skip: [], say: {}, note: {} };
    this.#change(() => this.#lecture.part.push(part));
    await this.#loadStories(this.#lecture);
    this.#tell(this.#words.added({ title: this.#titleOf(part), part: length + 1 }));
    this.#detailsOf(length)?.scrollIntoView({ block: 'center' });
  }

  /** @param {number} at its place among the parts */
  #addSlide(at) {
    if (this.#lecture.part.length >= MAX_PARTS) return this.#tell(this.#words.full({ max: MAX_PARTS }));
    this.#change(() => this.#lecture.part.splice(at, 0, newSlide(this.#language.tag)));
    const title = this.#expandPart(at).querySelector('input');
    title?.focus();
    return title?.select();
  }

  /** @param {number} at */
  #detailsOf(at) {
    return /** @type {HTMLDetailsElement} */ (this.#body.querySelectorAll('.lecture-parts details')[at]);
  }

  /** @param {number} at */
  #expandPart(at) {
    const details = this.#detailsOf(at);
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
    /** @type {(Part | 'removed')[]} */
    const items = [...part];
    if (this.#removed) items.splice(this.#removed.at, 0, 'removed');
    // With the part as its key, a row stays open when it moves.
    const rows = repeat(
      items,
      (item) => item,
      (item) => (item === 'removed' ? this.#removedRow() : this.#partTemplate(item, part.indexOf(item))),
    );
    render(
      html`<div class="lecture-fields">
          <div class="lecture-sources">${this.#startOverForm()} ${this.#draftList()}</div>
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
    const write = (/** @type {string} */ typed) => (this.#lecture[name] = typed);
    const text = this.#language.translate(this.#lecture[name]);
    return html`<label>${this.#words[name]} <input ${bindText(text, write, this.#change)} /></label>`;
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
    const option = (/** @type {Part} */ each, /** @type {number} */ at) =>
      html`<option value=${at}>${this.#words.slideBefore({ part: at + 1, title: this.#titleOf(each) })}</option>`;
    return html`<form class="row" @submit=${addAtChosenPlace}>
      <label
        >${this.#words.addSlide}
        <select name="before">
          <option value="">${this.#words.slideAtEnd}</option>
          ${part.map(option)}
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
    const { tag } = this.#language;
    const storageNote = this.#drafts.notice
      ? storageNotice(this.#drafts, tag)
      : html`<p class="muted">${this.#words.onlyInBrowser}</p>`;
    // Messages come first, so that no button moves when one appears.
    return html`<div class="lecture-actions">
      ${storageNote}
      <p role="status">${withCode(this.#result)}</p>
      <div class="row">
        <button type="button" class="primary" @click=${start}>${this.#words.start}</button>
        <button type="button" @click=${save}>${this.#words.save}</button>
        <button type="button" @click=${copyLink}>${this.#words.copyLink}</button>
        <span class="lecture-history"
          >${historyButtons(this.#drafts, (direction) => this.#travel(direction), tag)}</span
        >
      </div>
    </div>`;
  }

  /** The controls that replace the whole lecture. */
  #startOverForm() {
    const { translate } = this.#language;
    const startOver = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const name = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('lecture'));
      const blank = { lecture: { ...this.#words.blankLecture, subtitle: '', part: [] } };
      this.#switchAndFocus(() => (name === '' ? blank : this.#copyOfShipped(name)));
    };
    const copies = Object.entries(LECTURES).map(
      ([name, title]) => html`<option value=${name}>${this.#words.copyOf({ title: translate(title) })}</option>`,
    );
    return html`<form class="row" @submit=${startOver}>
      <label
        >${this.#words.newLecture}
        <select name="lecture">
          <option value="">${this.#words.blank}</option>
          ${copies}
        </select></label
      >
      <button type="submit">${this.#words.create}</button>
      ${this.#openFileButton()}
    </form>`;
  }

  get #differsFromOpenFile() {
    const file = this.#openFile;
    if (file === undefined || file === this.#text) return false;
    // A handwritten file also differs from what the editor would write for an untouched copy of it.
    return this.#drafts.isEdited || this.#draft.origin !== checksum(file);
  }

  /** Leads to the lecture that the page has open, as it is there. */
  #openFileButton() {
    const file = this.#openFile;
    if (file === undefined || !this.#differsFromOpenFile) return nothing;
    const edit = () => this.#switchAndFocus(() => this.#copyOfOpen(file));
    return html`<button type="button" @click=${edit}>${this.#words.editOpenFile}</button>`;
  }

  #draftList() {
    const nameOf = (/** @type {LectureDraft} */ { lecture }) =>
      this.#words.draft({ title: this.#nameOf(lecture), count: lecture.part.length });
    const open = (/** @type {LectureDraft} */ draft) => this.#switchAndFocus(() => draft);
    return otherDrafts(this.#drafts, { nameOf, open, draw: () => this.#tell('') }, this.#language.tag);
  }

  /**
   * @param {string} file
   * @returns {Promise<LectureDraft>}
   */
  async #copyOfOpen(file) {
    const lecture = await readForEditing(file, this.#app.session.wasm, this.#language.tag);
    return { lecture, origin: checksum(file) };
  }

  /** @param {string} name */
  async #copyOfShipped(name) {
    const { tag } = this.#language;
    return { lecture: await readForEditing(await fetchLecture(name, tag), this.#app.session.wasm, tag) };
  }

  /** @param {LectureFile} lecture */
  #nameOf({ title }) {
    return title ? this.#language.translate(title) : this.#words.untitled;
  }

  /** @param {() => LectureDraft | Promise<LectureDraft>} source */
  async #switchTo(source) {
    try {
      const draft = await source();
      // The second click of a double click finds the switch already made.
      if (JSON.stringify(draft) === JSON.stringify(this.#drafts.current)) return;
      this.#result = this.#drafts.isEdited ? this.#words.setAside({ title: this.#nameOf(this.#lecture) }) : '';
      this.#drafts.open(draft);
      this.#draft = draft;
      this.#removed = undefined;
      await this.#drawWithStories();
    } catch (error) {
      this.#tell(this.#words.cannotLoad({ reason: errorMessage(error) }));
    }
  }

  /** @param {() => LectureDraft | Promise<LectureDraft>} source */
  async #switchAndFocus(source) {
    await this.#switchTo(source);
    /** @type {HTMLElement} */ (this.#body.querySelector('.lecture-texts input')).focus();
  }

  /** Takes the place of a part until the next change. */
  #removedRow() {
    const undo = () => {
      ignoreRepeatedClicks();
      this.#travel('undo');
    };
    return html`<li class="removed-part">
      <span id="removed-part" class="muted">${this.#words.partRemoved({ title: this.#removed?.title ?? '' })}</span>
      <button type="button" aria-describedby="removed-part" @click=${undo}>
        ${draftTexts(this.#language.tag).undo}
      </button>
    </li>`;
  }

  /**
   * @param {Part} part
   * @param {number} at
   */
  #partTemplate(part, at) {
    const title = this.#titleOf(part);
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
    const isLast = at + 1 === this.#lecture.part.length;
    return html`<li>
      ${partDetails(part, this.#storyOf(part), this.#lessons, this.#change, this.#language)}
      ${button('lower', this.#words.up, () => this.#move(at, at - 1), { isPossible: at > 0 })}
      ${button('higher', this.#words.down, () => this.#move(at, at + 1), { isPossible: !isLast })}
      ${button('close', this.#words.remove, () => this.#remove(at))}
    </li>`;
  }
}

/**
 * Rows are keyed by their parts, so those that Undo hasn't changed must stay the same objects, or they would collapse.
 *
 * @param {Part[]} parts
 * @param {Part[]} shown
 */
function reuseEqualParts(parts, shown) {
  const unused = shown.map((part) => ({ part, text: JSON.stringify(part) }));
  return parts.map((part) => {
    const text = JSON.stringify(part);
    const at = unused.findIndex((each) => each.text === text);
    return at < 0 ? part : unused.splice(at, 1)[0].part;
  });
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {object} files
 * @param {string} [files.story] a scenario file that becomes its last part
 * @param {{ file?: string }} [files.openLecture] the lecture that the page has open, which the dialog begins with
 */
export async function openLectureEditor(host, app, { story, openLecture }) {
  const { tag } = app.language;
  const drafts = (pageDrafts ??= lectureDrafts());
  const [response, lessons] = await Promise.all([
    fetchShipped('index.json', tag),
    fetchLessons(tag),
    adoptEarlierLectures(drafts, app.session.wasm, tag),
  ]);
  /** @type {ListedScenario[]} */
  const all = await response.json();
  const stories = all.filter(({ scenes = 0 }) => scenes > 0);
  // After a reload, only the tab's storage has the file of a lecture that was made here.
  const openFile = openLecture && (openLecture.file ?? stored('lecture'));
  const body = openDialog(host, editorTexts(tag).edit, 'lecture');
  const editor = new LectureEditor(app, body, drafts, { stories, lessons, openFile });
  await editor.open();
  if (story !== undefined) await editor.add({ text: story });
}
