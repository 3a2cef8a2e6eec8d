// The dialog "Share and open": the current moment as a link and a file, and a field to open one.

import { html, nothing, render } from 'lit-html';
import { readPastedText } from '../../../core/session/share-link.js';
import { errorMessage } from '../../../core/model/errors.js';
import { formatMoment } from '../../../core/model/format.js';
import { joinSentences } from '../../../core/model/punctuation.js';
import { copyText } from '../../../core/widgets/clipboard.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { saveFile } from '../../../core/widgets/save-file.js';
import { fileName, findHistory, readScenarioFile } from '../../../core/dialogs/files.js';
import { withCode } from '../../../core/widgets/code.js';
import { linkTo } from './links.js';
import { shareTexts } from './texts/share.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/session/share-link.js').TextOrError} TextOrError */
/** @typedef {import('../saving/saved-work.js').SavedWork} SavedWork */

/** Some programs cut longer links. */
const MAX_SAFE_LENGTH = 2000;

/** In characters. */
const LONG_DRAFT = 10_000;
/** What the user wants to open. It stays after the dialog closes. */
let draft = '';

/**
 * @param {HTMLElement} host
 * @param {object} request
 * @param {SavedWork} request.work
 * @param {import('./links.js').Shared} request.shared
 * @param {string} [request.refusedText] a scenario that could not be opened; the error is at the place `open`
 * @param {boolean} [request.wantsToOpen] whether the user has come for that, and not to share
 */
export function openShare(host, { work, shared: onScreen, refusedText = '', wantsToOpen = false }) {
  const { app } = onScreen.scenes;
  // What the user has typed is more important: they still have the file or the link.
  if (draft.trim() === '') draft = refusedText;
  const texts = shareTexts(app.language.tag);
  const body = openDialog(host, texts.title, 'share', () => app.feedback('open') && app.setFeedback('open'));
  const shared = app.session.failure ? undefined : new SharedMoment(app, work);
  // A long text takes a browser as long as the whole dialog. So it comes a little later.
  let showsDraft = draft.length < LONG_DRAFT;
  const draw = () =>
    render(
      html`${shared ? shared.template(body, draw) : html`<p>${texts.stopped}</p>`}
      ${openForm({ app, work }, body, draw, showsDraft)}`,
      body,
    );
  draw();
  const isOpening = wantsToOpen || app.feedback('open') !== '' || !shared;
  /** @type {HTMLElement | null} */ (body.querySelector(isOpening ? '[name="open"]' : '.copy-link'))?.focus();
  if (!showsDraft) {
    setTimeout(() => {
      showsDraft = true;
      draw();
    }, 50);
  }
  shared?.makeLink(onScreen).then(draw);
}

/** The moment at which the dialog was opened. The cluster may continue meanwhile. */
class SharedMoment {
  #app;
  #script;
  #file;
  #fileName;
  #time;
  #link = '';
  #linkError = '';
  /** What the last button has done. @type {{ part?: 'link' | 'text', result?: string }} */
  #done = {};

  /**
   * @param {App} app
   * @param {SavedWork} work
   */
  constructor(app, work) {
    const { session, player } = app;
    this.#app = app;
    this.#script = player.readNow((current) => current.script());
    this.#file = work.whole.writeFile();
    const { now } = session.view;
    this.#fileName = fileName(session.scenario.title || session.vocabulary.protocol, now);
    this.#time = formatMoment(now);
  }

  /** @param {import('./links.js').Shared} shared */
  async makeLink(shared) {
    try {
      this.#link = await linkTo(shared);
    } catch (error) {
      this.#linkError = errorMessage(error);
    }
  }

  /**
   * @param {HTMLElement} body
   * @param {() => void} draw
   */
  template(body, draw) {
    const texts = shareTexts(this.#app.language.tag);
    const { part, result } = this.#done;
    const finish = (/** @type {'link' | 'text'} */ donePart, /** @type {string} */ doneResult) => {
      this.#done = { part: donePart, result: doneResult };
      draw();
    };
    const { clipboard } = this.#app.language.texts;
    const copyLink = async () => {
      if (this.#link !== '') finish('link', await copyText(this.#link, body.querySelector('[name="link"]'), clipboard));
    };
    const copyScript = async () =>
      finish('text', await copyText(this.#script, body.querySelector('[name="script"]'), clipboard));
    const save = () => {
      saveFile(this.#fileName, this.#file.text);
      finish('text', texts.file[this.#file.isWhole ? 'saved' : 'savedInPart']({ file: this.#fileName }));
    };
    const selectAll = (/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target).select();
    return html`<section aria-labelledby="share-link-title">
        <h3 id="share-link-title">${texts.link.title({ time: this.#time })}</h3>
        <div class="row">
          <input
            class="link-field"
            name="link"
            readonly
            aria-label=${texts.link.field}
            aria-describedby="share-link-note"
            .value=${this.#link}
            @focus=${selectAll}
          />
          <button type="button" class="primary copy-link" aria-label=${texts.link.copy} @click=${copyLink}>
            ${texts.copy}
          </button>
        </div>
        <p class="note">
          <span id="share-link-note">${this.#linkNote()}</span>
          <span role="status">${part === 'link' ? result : ''}</span>
        </p>
      </section>
      <section aria-labelledby="share-text-title">
        <h3 id="share-text-title">${texts.file.title}</h3>
        <textarea
          class="scenario-text"
          name="script"
          rows="7"
          readonly
          wrap="off"
          spellcheck="false"
          aria-label=${texts.file.field}
          .value=${this.#script}
        ></textarea>
        <div class="row">
          <button type="button" aria-label=${texts.file.copy} @click=${copyScript}>${texts.copy}</button>
          <button type="button" title=${this.#fileName} @click=${save}>${texts.file.save}</button>
          ${
            this.#app.canShow('embed')
              ? html`<button
                  type="button"
                  @click=${() => {
                    closeDialog(body);
                    this.#app.show('embed');
                  }}
                >
                  ${texts.file.embed}
                </button>`
              : nothing
          }
          <span class="note" role="status">${part === 'text' ? result : ''}</span>
        </div>
      </section>`;
  }

  #linkNote() {
    if (this.#linkError) return html`<span class="error">${this.#linkError}</span>`;
    const { tag } = this.#app.language;
    const texts = shareTexts(tag).link;
    if (this.#link === '') return texts.waiting;
    const length = texts.length({ count: this.#link.length });
    return this.#link.length > MAX_SAFE_LENGTH ? joinSentences([length, texts.tooLong], tag) : length;
  }
}

/**
 * @param {{ app: App, work: SavedWork }} page
 * @param {HTMLElement} body
 * @param {() => void} draw
 * @param {boolean} showsDraft
 */
function openForm({ app, work }, body, draw, showsDraft) {
  const { tag } = app.language;
  const texts = shareTexts(tag).open;
  const fail = (/** @type {string} */ error) => {
    app.setFeedback('open', error);
    draw();
    /** @type {HTMLElement | null} */ (body.querySelector('[name="open"]'))?.focus();
    body.querySelector('#share-open-error')?.scrollIntoView({ block: 'nearest' });
  };
  const open = async (/** @type {TextOrError} */ { text, error }, /** @type {string} */ file = '') => {
    if (text === undefined) return fail(error);
    if (!(await work.openText(text, file))) return fail(app.feedback('open'));
    draft = '';
    closeDialog(body);
  };
  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    if (draft.trim() === '') fail(texts.empty);
    else open(await readPastedText(draft, tag));
  };
  const check = (/** @type {import('../../../core/session/panels.js').CheckRequest} */ request) => {
    closeDialog(body);
    return app.show('check', request);
  };
  const readChosenFile = async (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.currentTarget);
    const file = input.files?.[0];
    if (!file) return;
    if (await findHistory({ files: [file], text: '' })) return check({ file });
    const result = await readScenarioFile(app.session.wasm, file, tag);
    // Otherwise the browser ignores the same file after a correction.
    input.value = '';
    // The text appears above the error, unless the user has typed something else.
    if (draft.trim() === '' && result.text !== undefined) draft = result.text;
    open(result, file.name);
  };
  const browse = () => /** @type {HTMLElement | null} */ (body.querySelector('input[type="file"]'))?.click();
  const [error, ...errorLines] = app.feedback('open').split('\n');
  return html`<section aria-labelledby="share-open-title">
    <h3 id="share-open-title">${texts.title}</h3>
    <form novalidate @submit=${submit}>
      <textarea
        class="scenario-text"
        name="open"
        rows="4"
        wrap="off"
        spellcheck="false"
        autocomplete="off"
        aria-label=${texts.field}
        placeholder=${texts.placeholder}
        aria-invalid=${error ? 'true' : nothing}
        aria-describedby=${error ? 'share-open-error' : nothing}
        .value=${showsDraft ? draft : ''}
        @input=${(/** @type {Event} */ event) => {
          draft = /** @type {HTMLTextAreaElement} */ (event.target).value;
        }}
      ></textarea>
      <div class="row">
        <button type="submit">${texts.submit}</button>
        <button type="button" @click=${browse}>${texts.browse}</button>
        <input
          type="file"
          hidden
          accept=".toml,.txt,text/plain"
          aria-label=${texts.fileField}
          @change=${readChosenFile}
        />
        <span class="note">${texts.effect}</span>
        <button type="button" @click=${() => check({})}>${texts.check}</button>
      </div>
      <div id="share-open-error" role="alert">
        <p class="error">${withCode(error)}</p>
        ${
          errorLines.length > 0
            ? html`<pre tabindex="0" class="scroll" aria-label=${texts.errorLine}>${errorLines.join('\n')}</pre>`
            : nothing
        }
      </div>
    </form>
  </section>`;
}
