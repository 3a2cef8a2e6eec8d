// The dialog "Check a history": the verdict on a file from a real system, and a chart of its requests.
//
// A worker reads and keeps the file, and hands out a window of it. Each check has its own worker, because only ending a
// worker stops a search and frees its memory.

import { html, nothing, render, svg } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { WorkerJob } from '../../core/session/job.js';
import { titleAsName } from '../../core/dialogs/files.js';
import { errorMessage } from '../../core/model/errors.js';
import { capitalize } from '../../core/model/format.js';
import { WINDOW_SIZE, cutMiddle, describeWindow, layoutWindow } from './history-window.js';
import { toPng } from '../../views/stage/export.js';
import { withCode } from '../../core/widgets/code.js';
import { openDialog } from '../../core/widgets/dialog.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { EXAMPLE } from './example-history.js';
import { historyPicture } from './history-picture.js';
import { barClasses, barShapes, chartTemplate } from '../../views/diagram/request-bars.js';

/** @typedef {import('./history-window.js').FileReport} FileReport */
/** @typedef {{ file: File, model?: string, effort: number }} Input `effort` multiplies the limit of steps */

const MODELS = ['register', 'kv', 'create'];
const MARKS = { linearizable: '✓', not_linearizable: '✗', undecided: '?' };

/** @type {CheckDialog | undefined} */
let current;

/**
 * @param {HTMLElement} host
 * @param {{ file?: File, isExample?: boolean }} [request]
 */
export function openCheck(host, { file, isExample } = {}) {
  current ??= new CheckDialog(host);
  if (file || isExample) current.open(file);
}

/**
 * @param {string} label
 * @param {() => unknown} action
 */
const button = (label, action, { isOff = false } = {}) =>
  // Unlike `disabled`, this leaves the focus where it is.
  html`<button type="button" aria-disabled=${isOff} @click=${() => isOff || action()}>${label}</button>`;

const isNarrow = () => innerWidth < 600;

/** @param {(value: string) => void} action */
const withValue = (action) => (/** @type {Event} */ event) =>
  action(/** @type {HTMLInputElement} */ (event.target).value);

/**
 * The requests of a chart as a list. It is the explanation of a contradiction, and otherwise folded away.
 *
 * @param {FileReport} report
 * @param {import('../../core/model/request-chart.js').RequestChart} chart
 */
function requestsAsText({ isConflict, heading, why }, chart) {
  const lines = html`<ul class="request-lines">
    ${chart.bars.map(({ description }) => html`<li>${description}</li>`)}
  </ul>`;
  if (isConflict) {
    return html`<p>${withCode(heading ?? '')}</p>
      ${lines}
      <p><b>${withCode(why ?? '')}</b></p>`;
  }
  return html`<details>
    <summary>These requests as text</summary>
    ${lines}
  </details>`;
}

class CheckDialog {
  #body;
  /** @type {WorkerJob<FileReport>} */
  #job = new WorkerJob(() => this.#handleReport());
  /** @type {Input | undefined} */
  #input;
  /** @type {FileReport | undefined} */
  #report;
  /** What the worker does, while that may take long. */
  #work = '';
  #message = '';
  #isCancelled = false;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#body = openDialog(host, 'Check a history', 'check', () => {
      this.#job.terminate();
      current = undefined;
    });
    this.#render();
    this.#body.querySelector('button')?.focus();
  }

  open(file = new File([EXAMPLE.text], EXAMPLE.name)) {
    this.#check({ file, effort: 1 });
  }

  /** @param {Input} input */
  #check(input) {
    this.#job.terminate();
    this.#input = input;
    this.#report = undefined;
    this.#ask({ open: input }, 'Checking…');
  }

  /** @param {object} request see addons/history/history-job.js */
  #ask(request, work = '') {
    this.#work = work;
    this.#message = '';
    this.#isCancelled = false;
    this.#job.start('historyFile', { size: WINDOW_SIZE, ...request });
  }

  #handleReport() {
    const { status, isRunning } = this.#job;
    if (!isRunning) this.#work = '';
    this.#report = status ?? this.#report;
    if (status?.verdict === 'not_linearizable' && status.why === undefined) {
      return this.#ask({ findsConflict: true }, 'Looking for the requests that contradict each other…');
    }
    this.#render();
    // A new window starts at its first contradicting request, or else at its left edge.
    const scroll = this.#body.querySelector('.scroll');
    const bar = this.#body.querySelector('.bar.contradiction');
    if (!status || !scroll) return;
    scroll.scrollLeft = 0;
    if (bar) scroll.scrollLeft = bar.getBoundingClientRect().left - scroll.getBoundingClientRect().left - 24;
  }

  #cancel() {
    this.#job.terminate();
    this.#work = '';
    this.#message = 'Cancelled.';
    this.#isCancelled = true;
    this.#render();
  }

  /**
   * @param {'svg' | 'png'} type
   * @param {FileReport} report
   */
  async #save(type, report) {
    const { name = '' } = this.#input?.file ?? {};
    const picture = historyPicture(
      this.#body.closest('dialog') ?? this.#body,
      name,
      report,
      layoutWindow(report, isNarrow()),
    );
    const saved = `${titleAsName(name.replace(/\.\w+$/, ''))}.${type}`;
    try {
      saveFile(saved, type === 'png' ? await toPng(picture) : new Blob([picture.text], { type: 'image/svg+xml' }));
      this.#message = `Saved as ${saved}.`;
    } catch (error) {
      this.#message = `The picture could not be saved: ${errorMessage(error)}.`;
    }
    this.#render();
  }

  #render() {
    const input = this.#input;
    const report = this.#report;
    const choose = (/** @type {Event} */ event) => {
      const picker = /** @type {HTMLInputElement} */ (event.target);
      if (picker.files?.[0]) this.open(picker.files[0]);
      // Otherwise the browser ignores the same file after a correction.
      picker.value = '';
    };
    const { verdict = '' } = report ?? {};
    const error = this.#job.error.replace(/use --model (\w+)$/, 'choose the model $1');
    render(
      html`<div class="row">
          ${button('Open a file…', () => this.#body.querySelector('input')?.click())}
          <input type="file" hidden aria-label="A history" @change=${choose} />
          ${input ? this.#inputTemplate(input) : button('Try an example', () => this.open())}
        </div>
        <div role="status">
          ${report ? html`<p class="judgement ${verdict}">${MARKS[report.verdict]} ${withCode(capitalize(report.sentence))}</p>` : nothing}
          <p class="muted">${this.#work}</p>
        </div>
        <p class="error" role="alert">${withCode(error)}</p>
        ${report && !this.#work && !this.#isCancelled && !this.#job.error ? this.#windowTemplate(report) : nothing}
        ${report?.notes.map((note) => html`<p>${withCode(note)}</p>`)}
        <p class="muted" role="status">${this.#message}</p>
        <p class="muted" ?hidden=${Boolean(report)}>
          Drop a history here to see whether it is linearizable: Jepsen’s EDN, JSON or log, Porcupine’s EDN, or our JSON
          lines. The file stays on this device; nothing is uploaded.
          <a href="docs/histories/reference.html" target="_blank">Formats and models</a>
        </p>`,
      this.#body,
    );
  }

  /** @param {Input} input */
  #inputTemplate(input) {
    const model = this.#report?.model ?? input.model ?? '';
    return html`<b>${cutMiddle(input.file.name, 40)}</b>
      <label>
        Model
        <select @change=${withValue((name) => this.#check({ ...input, model: name }))}>
          ${['', ...MODELS].map((name) => html`<option ?hidden=${!name} .selected=${live(name === model)}>${name}</option>`)}
        </select>
      </label>
      ${this.#nextStep(input)}`;
  }

  /** @param {Input} input */
  #nextStep(input) {
    const { verdict, fits } = this.#report ?? {};
    if (this.#work) return button('Cancel', () => this.#cancel());
    if (this.#isCancelled) return button('Check again', () => this.#check(input));
    if (fits) return button(`Check by the model ${fits}`, () => this.#check({ ...input, model: fits }));
    const more = { ...input, effort: input.effort * 10 };
    return verdict === 'undecided' ? button('Try ten times as many steps', () => this.#check(more)) : nothing;
  }

  /**
   * The requests that are in view: the buttons that choose them, their chart, and the same as text.
   *
   * @param {FileReport} report
   */
  #windowTemplate(report) {
    const { key, isConflict, requests } = report;
    if (requests.length === 0 && key === '') return nothing;
    const chart = layoutWindow(report, isNarrow());
    const bars = chart.bars.map((bar) => svg`<g class=${barClasses(bar)}>${barShapes(bar)}</g>`);
    const longestName = Math.max(0, ...chart.lanes.map(({ label }) => label.length));
    const widthWithNames = chart.width + 8 + 10 * longestName;
    return html`<div class="row">
        ${this.#keyChooser(report)} ${this.#conflictToggle(report)} ${this.#pager(report)}
        ${button('Save as SVG', () => this.#save('svg', report))}
        ${button('Save as PNG', () => this.#save('png', report))}
      </div>
      <div .style="--chart-width: ${widthWithNames}; --smallest: ${isConflict ? 0.4 : 0.65}rem">
        ${chartTemplate(chart, bars, { label: 'The requests as bars' })}
      </div>
      <p class="muted window" role="status">${describeWindow(report)}</p>
      ${requestsAsText(report, chart)}`;
  }

  /**
   * A menu of the keys, or a text field if there are too many to list. A single key needs neither.
   *
   * @param {FileReport} report
   */
  #keyChooser({ key, keys }) {
    if (keys.length === 1) return nothing;
    const chooseKey = withValue((chosen) => this.#ask({ key: chosen }));
    const menu = html`<select @change=${chooseKey}>
      ${keys.map((each) => html`<option value=${each} .selected=${live(each === key)}>${cutMiddle(each, 40)}</option>`)}
    </select>`;
    const field = html`<input .value=${key} @change=${chooseKey} autocapitalize="off" />`;
    return html`<label>Key ${keys.length > 0 ? menu : field}</label>`;
  }

  /**
   * Switches between all requests and those that contradict each other, once these are found.
   *
   * @param {FileReport} report
   */
  #conflictToggle({ why, isConflict }) {
    if (why === undefined) return nothing;
    const label = isConflict ? 'Show all requests' : 'Show the contradiction';
    return button(label, () => this.#ask({ all: isConflict }));
  }

  /**
   * Moves the window through the requests, unless it holds them all.
   *
   * @param {FileReport} report
   */
  #pager({ key, from, total, isConflict, requests }) {
    const lastStart = total - requests.length;
    if (lastStart <= 0) return nothing;
    const moveTo = (/** @type {number} */ start) => this.#ask({ key, from: Math.max(0, start), all: !isConflict });
    // The slider counts from 1, and the report from 0.
    return html`${button('Earlier', () => moveTo(from - requests.length), { isOff: from === 0 })}
      ${button('Later', () => moveTo(from + requests.length), { isOff: from >= lastStart })}
      <input
        type="range"
        aria-label="First request in view"
        min="1"
        max=${lastStart + 1}
        .value=${live(`${from + 1}`)}
        @change=${withValue((first) => moveTo(Number(first) - 1))}
      />`;
  }
}
