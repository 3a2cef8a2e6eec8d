// The dialog "Type logs": a line per server, from which a paused run starts or to which a story leads.

import { html, nothing, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { historyButtons, otherDrafts, storageNotice, watchOtherTabs } from '../../../core/drafts/controls.js';
import { Drafts } from '../../../core/drafts/drafts.js';
import { errorMessage } from '../../../core/model/errors.js';
import { withOpeningScene, writeCurrentLogs } from '../../../core/session/typed-logs.js';
import { withCode } from '../../../core/widgets/code.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { logsGrid } from './logs-grid.js';
import { inputTexts } from './texts/input.js';

/** @import { App } from '../../../core/session/app.js' */
/** @import { Wasm } from '../../../core/session/wasm.js' */
/** @typedef {ReturnType<Wasm['read_logs']>} TypedLogs */
/** @typedef {TypedLogs['problems'][number]} Problem */

/** In milliseconds. Half-typed lines are often wrong, so the text is checked only when the user pauses. */
const TYPING_PAUSE = 400;
const MIN_ROWS = 5;
/** A longer field would push the button out of reach. No valid text needs that many lines, except for comments. */
const MAX_ROWS = 40;
const MAX_LISTED_LINES = 20;
/** Of a text in the list of drafts. */
const MAX_NAME_LENGTH = 100;

/** They outlive the dialog, so that closing it loses nothing even without storage. @type {Drafts<string> | undefined} */
let pageDrafts;

class LogsDialog {
  #app;
  #words;
  #onStart;
  #body;
  #drafts = (pageDrafts ??= new Drafts('logs', (text) => typeof text === 'string'));
  /** Those of the run on screen. */
  #currentLogs;
  /** The text that the user had typed before the dialog opened. */
  #resumedText;
  #logs;
  /** Why the run could not be opened. */
  #refusal = '';
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #checkTimer;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   * @param {() => unknown} onStart
   */
  constructor(host, app, onStart) {
    this.#app = app;
    this.#words = inputTexts(app.language.tag).logs;
    this.#onStart = onStart;
    this.#currentLogs = writeCurrentLogs(app.session);
    if (this.#drafts.isEdited) this.#resumedText = this.#text;
    else this.#drafts.open(this.#currentLogs.text);
    this.#logs = app.session.wasm.read_logs(this.#text);
    this.#body = openDialog(host, this.#words.title, 'logs', () => clearTimeout(this.#checkTimer));
  }

  get #text() {
    return this.#drafts.current ?? '';
  }

  /** Why the field doesn't show the entries of the current logs. */
  get #remark() {
    const { text, remark } = this.#currentLogs;
    if (this.#text === text) return remark && this.#words.remarks[remark];
    return this.#text === this.#resumedText ? this.#words.resumed : undefined;
  }

  get #field() {
    return /** @type {HTMLTextAreaElement} */ (this.#body.querySelector('textarea'));
  }

  open() {
    this.#render();
    watchOtherTabs(this.#body, () => this.#render());
    this.#field.focus();
    // The first key or paste then replaces an example, and the arrow keys keep it.
    const { text, remark } = this.#currentLogs;
    if (this.#text === text && remark && remark !== 'empty') this.#field.select();
    else this.#goToEndOf(1);
  }

  /** @param {number} line from 1 */
  #goToEndOf(line) {
    const end = this.#text.split('\n', line).join('\n').length;
    this.#field.focus();
    this.#field.setSelectionRange(end, end);
  }

  #check() {
    clearTimeout(this.#checkTimer);
    this.#logs = this.#app.session.wasm.read_logs(this.#text);
    this.#refusal = '';
    this.#render();
  }

  #edit = () => {
    this.#drafts.change(this.#field.value, this.#field);
    clearTimeout(this.#checkTimer);
    this.#checkTimer = setTimeout(() => this.#check(), TYPING_PAUSE);
    this.#render();
  };

  /** @param {string} text */
  #switchTo(text) {
    this.#drafts.open(text);
    this.#check();
    this.#goToEndOf(1);
  }

  #travel = (/** @type {'undo' | 'redo'} */ direction) => {
    this.#drafts[direction]();
    this.#check();
  };

  #startOnCtrlEnter = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) this.#start(event);
  };

  #start = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const app = this.#app;
    const seenWarnings = this.#warnings;
    const seenTerms = this.#inferredTerms;
    this.#check();
    const { scenario, problems } = this.#logs;
    const firstError = problems.find(({ severity }) => severity === 'error');
    if (scenario === undefined) return this.#goToEndOf(firstError?.line ?? 1);
    // Whoever pastes and starts at once must still see that the state is impossible.
    if (this.#warnings.some((warning) => !seenWarnings.includes(warning))) return;

    if (await app.open('open', withOpeningScene(app.session.wasm, scenario), { isPaused: true })) {
      // The run's notice would cover the picture, only to repeat what the dialog has said.
      const unseenTerms = this.#inferredTerms === seenTerms ? undefined : this.#inferredTerms;
      app.setFeedback(app.defaultPlace, unseenTerms);
      closeDialog(this.#body);
      this.#onStart();
    } else {
      this.#showRefusalOfApp();
    }
  };

  #openHistory = async () => {
    const app = this.#app;
    // The user may have typed since the last check.
    this.#check();
    const { scenario, verdict } = this.#logs;
    if (scenario === undefined || verdict !== 'reachable') return this.#field.focus();

    let story;
    try {
      story = app.session.wasm.history_of_logs(scenario);
    } catch (error) {
      return this.#showRefusal(errorMessage(error));
    }
    if (!(await app.open('open', story, { isPaused: true }))) return this.#showRefusalOfApp();
    // The story begins with empty logs, so even a text that wasn't typed is worth returning to.
    this.#drafts.change(this.#text);
    closeDialog(this.#body);
    app.show('stage');
  };

  /** @param {string} text */
  #showRefusal(text) {
    this.#refusal = text;
    this.#render();
  }

  /** Moves the app's reason for not opening a run into the dialog. */
  #showRefusalOfApp() {
    this.#showRefusal(this.#app.feedback('open'));
    this.#app.setFeedback('open');
  }

  get #warnings() {
    return this.#logs.problems.filter(({ severity }) => severity === 'warning').map(({ text }) => text);
  }

  /** The English sentence about the inferred terms, or an empty text. */
  get #inferredTerms() {
    return this.#logs.inferred?.sentence ?? '';
  }

  #render() {
    const words = this.#words;
    const isDoubtful = this.#logs.scenario !== undefined && this.#warnings.length > 0;
    render(
      html`<form novalidate @submit=${this.#start}>
        <label for="logs-text">${words.label}</label>
        ${this.#editor()}
        <p id="logs-hint" class="note">${withCode(words.hint)}</p>
        ${this.#draftButtons()}
        <p id="logs-remark" role="status">${this.#remark} ${this.#app.language.translate(this.#inferredTerms)}</p>
        <p class="error" role="alert">${withCode(this.#refusal)}</p>
        <div class="row">
          <button type="submit" class="primary" aria-keyshortcuts="Control+Enter">
            ${isDoubtful ? words.startAnyway : words.start}
          </button>
          <span class="note">${words.effect}</span>
        </div>
        ${storageNotice(this.#drafts, this.#app.language.tag)} ${this.#draftList()}
      </form>`,
      this.#body,
    );
  }

  #draftButtons() {
    const { text } = this.#currentLogs;
    const useCurrent = html`<button type="button" @click=${() => this.#switchTo(text)}>
      ${this.#words.useCurrent}
    </button>`;
    return html`<div class="row">
      ${historyButtons(this.#drafts, this.#travel, this.#app.language.tag)}
      ${this.#text === text ? nothing : useCurrent}
    </div>`;
  }

  #draftList() {
    const nameOf = (/** @type {string} */ text) =>
      text.trim().slice(0, MAX_NAME_LENGTH).replaceAll('\n', ' / ') || this.#words.emptyDraft;
    const open = (/** @type {string} */ text) => this.#switchTo(text);
    return otherDrafts(this.#drafts, { nameOf, open, draw: () => this.#render() }, this.#app.language.tag);
  }

  /** The field, with line numbers on one side and on the other what was read from it. */
  #editor() {
    const lineCount = this.#text.split('\n').length;
    const rows = Math.min(MAX_ROWS, Math.max(MIN_ROWS, lineCount + 1));
    const numbers = Array.from({ length: Math.min(lineCount, rows) }, (_, at) => at + 1);
    const { problems, logs } = this.#logs;
    const notes = problems.filter(({ severity }) => severity === 'note');
    const faults = problems.filter(({ severity }) => severity !== 'note');
    const number = (/** @type {number} */ line) => {
      const severities = faults.filter((problem) => problem.line === line).map(({ severity }) => `has-${severity}`);
      return html`<div class=${severities.join(' ')}>${line}</div>`;
    };
    // A field that scrolls would move its lines away from their numbers.
    const scrolls = lineCount > rows;
    return html`<div class="logs-editor">
      <div class="logs-field">
        <div class="logs-numbers" aria-hidden="true">${scrolls ? nothing : numbers.map(number)}</div>
        <textarea
          id="logs-text"
          rows=${rows}
          wrap="off"
          spellcheck="false"
          autocomplete="off"
          autocapitalize="off"
          aria-invalid=${this.#logs.scenario === undefined ? 'true' : nothing}
          aria-describedby="logs-problems logs-notes logs-remark logs-hint"
          .value=${live(this.#text)}
          @input=${this.#edit}
          @keydown=${this.#startOnCtrlEnter}
        ></textarea>
      </div>
      <div class="logs-reading">
        <div id="logs-problems" role="status">${this.#problemList(faults)}</div>
        ${logsGrid(logs, this.#words.grid)} ${this.#verdict()}
      </div>
      <div id="logs-notes" role="status">${this.#problemList(notes)}</div>
    </div>`;
  }

  /** Whether Raft can reach the logs. Empty logs need no verdict. */
  #verdict() {
    const { logs, verdict } = this.#logs;
    const shown = logs.some((log) => log.length > 0) ? verdict : undefined;
    const historyButton = html`<button type="button" @click=${this.#openHistory}>${this.#words.history}</button>`;
    return html`<div class="logs-verdict">
      <p role="status">${shown ? this.#words.verdicts[shown] : nothing}</p>
      ${shown === 'reachable' ? historyButton : nothing}
    </div>`;
  }

  /**
   * A text that applies to several lines, such as the note about a heading, appears once with all of them.
   *
   * @param {Problem[]} problems
   */
  #problemList(problems) {
    /** @type {Map<string, { severity: Problem['severity'], lines: Set<number> }>} */
    const byText = new Map();
    for (const { line, severity, text } of problems.sort((one, other) => one.line - other.line)) {
      const group = byText.get(text) ?? { severity, lines: new Set() };
      group.lines.add(line);
      byText.set(text, group);
    }
    return [...byText].map(([text, { severity, lines }]) => {
      const listed = [...lines].slice(0, MAX_LISTED_LINES).join(', ') + (lines.size > MAX_LISTED_LINES ? ', …' : '');
      const heading = this.#words.severities[severity]({ lines: listed, count: lines.size });
      return html`<p class="has-${severity}"><b>${heading}</b> <span lang="en">${withCode(text)}</span></p>`;
    });
  }
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @param {() => unknown} onStart called once the new run has opened
 */
export const openLogs = (host, app, onStart) => new LogsDialog(host, app, onStart).open();
