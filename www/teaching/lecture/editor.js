// The dialog "Prepare a lecture": choose stories and scenes, order them, write own slides, sentences, notes and
// questions, save, make a link.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { encodeLink } from '../../core/session/share-link.js';
import { fetchShipped } from '../../core/session/shipped-scenarios.js';
import { loadWasm } from '../../core/session/wasm.js';
import { errorMessage } from '../../core/model/format.js';
import { LECTURES } from '../../core/model/lectures.js';
import { texts as words } from './texts/en/editor.js';
import { copyText } from '../../core/widgets/clipboard.js';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { icon } from '../../core/widgets/icons.js';
import { pageUrl } from '../../core/widgets/address.js';
import { isNewerPreference, readPreference, savePreference } from '../../core/widgets/preferences.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { MAX_PARTS, writeLecture } from './lecture-file.js';
import { fetchStories, isNewerLecture } from './load-lecture.js';
import { fetchLecture } from './present.js';
import { fetchLessons, questionsTemplate } from './question-editor.js';
import { isTooLong, newSlide, slideFields } from './slide-editor.js';
import { storyQuestionTemplate, storyQuestions } from './story-question-editor.js';
import { tellRun } from './told-run.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../core/model/types.js').ListedScenario} ListedScenario */
/** @typedef {import('./lecture-file.js').LectureFile} LectureFile */
/** @typedef {import('./lecture-file.js').Part} Part */
/** @typedef {Pick<import('../../core/model/types.js').Outline, 'title' | 'scenes' | 'lines'>} Story */

/** What the dialog begins with, unless the user has stored a lecture. */
const [FIRST_LECTURE] = Object.keys(LECTURES);

/** That of a slide, or of a part that cannot be read. @type {Story} */
const NO_STORY = { title: '', scenes: [], lines: [] };

/** @param {Event} event */
const valueOf = (event) => /** @type {HTMLInputElement} */ (event.currentTarget).value;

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

/**
 * `5 of 6 scenes, 2 questions`, which counts the story's questions and the lecturer's.
 *
 * @param {Part} part
 * @param {Story} story
 */
function summaryOf(part, story) {
  const asked = storyQuestions(part, story).filter(({ isAsked }) => isAsked);
  const questions = words.questions(asked.length + (part.question?.length ?? 0));
  if (part.slide) return `${isTooLong(part.slide.text) ? words.longSlide : words.slide}${questions}`;
  const { length } = story.scenes;
  return `${words.scenesOf(length - part.skip.length, length)}${questions}`;
}

class LectureEditor {
  #app;
  #body;
  #stories;
  #lessons;
  /** @type {LectureFile} */
  #lecture;
  /** The scenes of each part, in the order of the parts. @type {Story[]} */
  #parts = [];
  /** What the last button has done. */
  #result = '';
  /** Whether a newer version has stored the lecture of the last time. Then this one is not stored. */
  #isLocked = false;
  /** The lecture that a shipped one has replaced, until the next change. @type {LectureFile | undefined} */
  #replaced;
  /** The lecture file that the page has open, if any. */
  #openFile;

  /**
   * @param {App} app
   * @param {HTMLElement} body
   * @param {string} example
   * @param {{ stories: ListedScenario[], lessons: import('./question-editor.js').Lesson[], openFile?: string }} offers
   */
  constructor(app, body, example, { stories, lessons, openFile }) {
    this.#openFile = openFile;
    this.#app = app;
    this.#body = body;
    this.#stories = stories;
    this.#lessons = lessons;
    this.#lecture = app.session.wasm.read_lecture(example);
  }

  /**
   * Opens the lecture of the last time, or the example.
   *
   * @param {string | null} saved
   */
  async open(saved) {
    const { wasm } = this.#app.session;
    this.#isLocked = isNewerPreference('lecture') || isNewerLecture(saved, wasm);
    try {
      wasm.read_lecture(saved ?? '');
    } catch {
      // There is none, it has no parts, or it is of a newer version.
      return this.#loadParts();
    }
    return this.#load(saved ?? '');
  }

  /** @param {string} text a valid lecture file */
  async #load(text) {
    const { wasm } = this.#app.session;
    const stories = await fetchStories(wasm.read_lecture(text));
    // It is saved again in the present format, in which its numbers may mean less than they did.
    this.#lecture = wasm.prepare_lecture(text, stories).file;
    this.#showParts(stories);
  }

  async #loadParts() {
    this.#showParts(await fetchStories(this.#lecture));
  }

  /** @param {string[]} stories the scenario file of each part */
  #showParts(stories) {
    this.#parts = stories.map((text) => (text === '' ? NO_STORY : readStory(text, this.#app)));
    this.draw();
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
    change();
    this.#result = '';
    this.#replaced = undefined;
    this.#store(this.#text);
    this.draw();
  }

  /** @param {string | undefined} text */
  #store(text) {
    if (!this.#isLocked) savePreference('lecture', text);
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
    if (length >= MAX_PARTS) return this.#tell(words.full(MAX_PARTS));
    this.#change(() => this.#lecture.part.push({ ...story, skip: [], say: {}, note: {} }));
    await this.#loadParts();
    this.#tell(words.added(this.#parts[length].title, length + 1));
  }

  /** @param {number} at its place among the parts */
  #addSlide(at) {
    if (this.#lecture.part.length >= MAX_PARTS) return this.#tell(words.full(MAX_PARTS));
    this.#change(() => {
      this.#lecture.part.splice(at, 0, newSlide());
      this.#parts.splice(at, 0, NO_STORY);
    });
    const details = this.#body.querySelectorAll('details')[at];
    details.open = true;
    const title = details.querySelector('input');
    title?.focus();
    return title?.select();
  }

  async #addCurrent() {
    try {
      const wasm = await loadWasm();
      const text = await this.#app.player.readNow((session) => tellRun(wasm, session));
      if (text === undefined) this.#tell(words.emptyRun);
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

  async #copyLink() {
    const url = pageUrl();
    url.searchParams.set('view', 'stage');
    try {
      this.#result = await copyText(`${url.href}${await encodeLink(this.#text)}`, null);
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
      html`${this.#isLocked ? html`<p class="error" role="alert">${words.locked}</p>` : nothing}
        <div class="lecture-texts">
          ${this.#textField('title')} ${this.#textField('subtitle')} ${this.#textField('end')}
        </div>
        <ol class="lecture-parts">
          ${rows}
        </ol>
        ${this.#addPartForm()} ${this.#addSlideForm()} ${this.#buttonRow()}`,
      this.#body,
    );
  }

  /** @param {'title' | 'subtitle' | 'end'} name */
  #textField(name) {
    const change = (/** @type {Event} */ event) => this.#change(() => (this.#lecture[name] = valueOf(event)));
    return html`<label>${words[name]} <input .value=${this.#lecture[name]} @change=${change} /></label>`;
  }

  /** Adds a shipped story, or the run on screen, as a new part. */
  #addPartForm() {
    const addChosenStory = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const scenario = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('story'));
      this.#app.load(() => this.add({ scenario }));
    };
    return html`<form class="row" @submit=${addChosenStory}>
      <label
        >${words.addStory}
        <select name="story">
          ${this.#stories.map((story) => html`<option value=${story.name}>${story.title}</option>`)}
        </select></label
      >
      <button type="submit">${words.add}</button>
      <button type="button" @click=${() => this.#addCurrent()}>${words.addCurrent}</button>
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
    const option = (/** @type {Story} */ story, /** @type {number} */ at) =>
      html`<option value=${at}>${words.slideBefore(at + 1, part[at].title || story.title)}</option>`;
    return html`<form class="row" @submit=${addAtChosenPlace}>
      <label
        >${words.addSlide}
        <select name="before">
          <option value="">${words.slideAtEnd}</option>
          ${this.#parts.map(option)}
        </select></label
      >
      <button type="submit">${words.addTheSlide}</button>
    </form>`;
  }

  /** The buttons that act on the whole lecture, and the result of the last one. */
  #buttonRow() {
    const isEmpty = this.#lecture.part.length === 0;
    const save = () => saveFile('lecture.toml', this.#text);
    const undoStart = () => this.#app.load(() => this.#undoStart());
    const editOpenFile = () => this.#app.load(() => this.#editOpenFile());
    const offersOpenFile = this.#openFile !== undefined && this.#openFile !== this.#text;
    const startFromButtons = Object.entries(LECTURES).map(([name, title]) => {
      const startFrom = () => this.#app.load(() => this.#startFrom(name));
      return html`<button type="button" class="link" @click=${startFrom}>${words.startFrom(title)}</button>`;
    });
    return html`<div class="row">
      <button type="button" class="primary" ?disabled=${isEmpty} @click=${() => this.#start()}>${words.start}</button>
      <button type="button" ?disabled=${isEmpty} @click=${save}>${words.save}</button>
      <button type="button" ?disabled=${isEmpty} @click=${() => this.#copyLink()}>${words.copyLink}</button>
      ${offersOpenFile ? html`<button type="button" @click=${editOpenFile}>${words.editOpenFile}</button>` : nothing}
      ${startFromButtons}
      ${this.#replaced ? html`<button type="button" @click=${undoStart}>${words.undo}</button>` : nothing}
      <span role="status">${this.#result}</span>
    </div>`;
  }

  /** @param {string} name of a shipped lecture */
  async #startFrom(name) {
    const text = await fetchLecture(name);
    this.#store(name === FIRST_LECTURE ? undefined : text);
    this.#replaced ??= this.#lecture;
    this.#lecture = this.#app.session.wasm.read_lecture(text);
    await this.#loadParts();
  }

  async #editOpenFile() {
    this.#replaced ??= this.#lecture;
    await this.#load(this.#openFile ?? '');
    this.#store(this.#text);
  }

  async #undoStart() {
    this.#lecture = this.#replaced ?? this.#lecture;
    this.#replaced = undefined;
    this.#store(this.#text);
    await this.#loadParts();
  }

  /**
   * @param {Part} part
   * @param {Story} story
   * @param {number} at
   */
  #partTemplate(part, story, at) {
    const { title: original, scenes } = story;
    const change = (/** @type {() => unknown} */ edit) => this.#change(edit);
    const title = part.title || original;
    const rename = (/** @type {Event} */ event) => {
      const typed = valueOf(event).trim();
      const isOwnTitle = typed !== '' && typed !== original;
      return this.#change(() => (part.title = isOwnTitle ? typed : undefined));
    };
    const button = (
      /** @type {'higher' | 'lower' | 'close'} */ shape,
      /** @type {string} */ label,
      /** @type {() => void} */ run,
      { isPossible = true } = {},
    ) =>
      html`<button
        type="button"
        class="icon-button ${shape}"
        aria-label="${label}: ${title}"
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
      <details>
        <summary>${title} <span class="muted">${summaryOf(part, story)}</span></summary>
        <label class="part-title">${words.partTitle} <input .value=${title} @change=${rename} /></label>
        ${part.slide ? slideFields(part.slide, change) : this.#scenesTemplate(part, story)}
        ${questionsTemplate(part, scenes, this.#lessons, change)}
      </details>
      ${button('lower', words.up, () => this.#move(at, at - 1), { isPossible: at > 0 })}
      ${button('higher', words.down, () => this.#move(at, at + 1), { isPossible: at + 1 < this.#parts.length })}
      ${button('close', words.remove, remove)}
    </li>`;
  }

  /**
   * The scenes of a story, each with its question below it.
   *
   * @param {Part} part
   * @param {Story} story
   */
  #scenesTemplate(part, story) {
    const questions = storyQuestions(part, story);
    const rowsOf = (/** @type {Story['scenes'][number]} */ scene) => {
      const question = questions.find((each) => each.scene === scene.id);
      return html`${this.#sceneTemplate(part, scene)}
      ${question ? storyQuestionTemplate(part, question, (edit) => this.#change(edit)) : nothing}`;
    };
    return html`<ul>
      ${story.scenes.map(rowsOf)}
    </ul>`;
  }

  /**
   * @param {Part} part
   * @param {Story['scenes'][number]} scene
   */
  #sceneTemplate(part, { id, sentence, notes }) {
    const number = Number(id) || id;
    const isShown = !part.skip.includes(number);
    const toggle = () =>
      this.#change(() => {
        const others = part.skip.filter((each) => each !== number);
        part.skip = isShown ? [...others, number].sort((a, b) => parseInt(`${a}`) - parseInt(`${b}`)) : others;
      });
    /** An empty field, or the original text, restores the scenario's own text. */
    const write =
      (/** @type {'say' | 'note'} */ name, /** @type {string} */ original) => (/** @type {Event} */ event) =>
        this.#change(() => {
          const others = { ...part[name] };
          delete others[number];
          const value = valueOf(event).trim();
          part[name] = value === '' || value === original ? others : { ...others, [number]: value };
        });
    const note = notes.join(' ');
    return html`<li class=${isShown ? nothing : 'is-skipped'}>
      <input type="checkbox" aria-label="${words.show}: ${sentence}" .checked=${isShown} @change=${toggle} />
      <input
        aria-label="${words.sentence} ${number}"
        .value=${part.say[number] ?? sentence}
        ?disabled=${!isShown}
        @change=${write('say', sentence)}
      />
      <input
        aria-label="${words.note} ${number}"
        placeholder=${words.note}
        .value=${part.note[number] ?? note}
        ?disabled=${!isShown}
        @change=${write('note', note)}
      />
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
  const [response, example, lessons] = await Promise.all([
    fetchShipped('index.json'),
    fetchLecture(FIRST_LECTURE),
    fetchLessons(),
  ]);
  /** @type {ListedScenario[]} */
  const all = await response.json();
  const body = openDialog(host, words.edit, 'lecture');
  const stories = all.filter(({ scenes = 0 }) => scenes > 0);
  const editor = new LectureEditor(app, body, example, { stories, lessons, openFile });
  await editor.open(readPreference('lecture'));
  if (story !== undefined) await editor.add({ text: story });
}
