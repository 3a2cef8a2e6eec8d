// The history of the clients: their requests as bars, and whether it is linearizable. Each key is checked by itself.
//
// A worker checks a copy of the run. Its report stays during time travel, and is renewed when the run is longer.

import { html, nothing, render, svg } from 'lit-html';
import { WorkerJob } from '../../../core/session/job.js';
import { barClasses, barShapes, chartTemplate } from '../../diagram/request-bars.js';
import { commandText } from '../../../core/model/commands.js';
import { formatMoment } from '../../../core/model/format.js';
import { localName, reword } from '../../../core/model/names.js';
import {
  PAGE_SIZE,
  describeVerdict,
  firstOnPage,
  layoutRequests,
  nowPosition,
} from '../../../core/model/request-chart.js';
import { withCode } from '../../../core/widgets/code.js';
import { conflictText, excuseText } from '../model/local-facts.js';
import { panelTexts } from '../texts/panels.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/request-chart.js').Bar} Bar */
/** @typedef {import('../../../core/model/types.js').LinearizabilityReport} LinearizabilityReport */
/** @typedef {import('../../../core/model/types.js').KeyReport} KeyReport */

/** While time runs, checks start at most this often, in milliseconds. */
const CHECK_EVERY = 1000;
/** The pause between two checks is at least this many times as long as a check. */
const PAUSE_FACTOR = 4;

const VERDICT_MARKS = { linearizable: '✓', not_linearizable: '✗', undecided: '?' };

/**
 * @param {LinearizabilityReport} report
 * @param {string} tag
 * @returns {LinearizabilityReport}
 */
function withPageNames(report, tag) {
  const { requests, keys } = report;
  /**
   * A key and its values.
   *
   * @param {KeyReport} own
   */
  const wordsOf = (own) => own.requests.flatMap((index) => requests[index].text.split(' ').slice(1));
  return {
    ...report,
    requests: requests.map((each) => ({ ...each, client: localName(each.client, tag), text: commandText(each.text) })),
    keys: keys.map((each) => ({ ...each, why: each.why && reword(each.why, wordsOf(each)) })),
  };
}

export class HistoryPanel {
  #host;
  #app;
  /** @type {WorkerJob<LinearizabilityReport>} */
  #job;
  /**
   * The last report and the branch that it is about.
   *
   * @type {{ report: LinearizabilityReport, branch: string } | undefined}
   */
  #result;
  /** The branch that the job checks. */
  #checkedBranch = '';
  #startedAt = -Infinity;
  #isWaiting = false;
  /** @type {string | undefined} */
  #chosenKey;
  /** The first request on the page, if the user has turned it. @type {number | undefined} */
  #pageStart;
  /** The index of the chosen request. @type {number | undefined} */
  #chosenRequest;
  /** What was scrolled into view last. */
  #scrolledTo = '';

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    this.#job = new WorkerJob(() => this.#handleReport(), undefined, app.language.tag);
    app.signal.addEventListener('abort', () => this.#job.terminate());
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return panelTexts(this.#tag).history;
  }

  #handleReport() {
    const { status: report, isRunning } = this.#job;
    if (report && !isRunning) {
      const before = this.#result && this.#shownKey(this.#result.report)?.key;
      this.#result = { report: withPageNames(report, this.#tag), branch: this.#checkedBranch };
      if (this.#shownKey(report)?.key !== before) this.#chooseKey(undefined);
    }
    this.render();
  }

  /** Checks the run, if the last report does not cover all of it. */
  #check() {
    const { session } = this.#app;
    if (this.#job.isRunning) return;
    const branch = `${session.runId} ${session.view.timeline.branch}`;
    const result = this.#result?.branch === branch ? this.#result : undefined;
    if (result && session.view.steps <= result.report.now.steps) return;
    const hasFailed = this.#job.error && this.#checkedBranch === branch;
    if (hasFailed) return;
    const pause = result ? Math.max(CHECK_EVERY, this.#job.elapsed * PAUSE_FACTOR) : 0;
    const wait = this.#startedAt + pause - performance.now();
    if (wait > 0) return this.#renderAfter(wait);
    if (!result) {
      this.#result = undefined;
      this.#chooseKey(undefined);
    }
    this.#checkedBranch = branch;
    this.#startedAt = performance.now();
    this.#job.start('checkHistory', { script: session.script() });
  }

  /** @param {number} delay in milliseconds */
  #renderAfter(delay) {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    setTimeout(() => {
      this.#isWaiting = false;
      if (!this.#host.closest('[hidden], details:not([open])') && !this.#app.signal.aborted) this.render();
    }, delay);
  }

  /** @param {string | undefined} key undefined chooses one automatically */
  #chooseKey(key) {
    this.#chosenKey = key;
    this.#pageStart = undefined;
    this.#chosenRequest = undefined;
    this.#scrolledTo = '';
  }

  render() {
    this.#check();
    const { error } = this.#job;
    const report = this.#result?.report;
    render(
      html`${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
      ${report ? this.#template(report) : html`<p class="muted">${error ? '' : this.#texts.checking}</p>`}
      ${this.#app.canShow('check') ? html`<p><button type="button" class="link" @click=${() => this.#app.show('check')}>${this.#texts.checkReal}</button></p>` : nothing}`,
      this.#host,
    );
    this.#scrollIntoView();
  }

  /**
   * The chosen key, else one with a contradiction, else the one with the newest request.
   *
   * @param {LinearizabilityReport} report
   */
  #shownKey({ keys }) {
    const newest = (/** @type {KeyReport} */ { requests }) => requests[requests.length - 1];
    return (
      keys.find(({ key }) => key === this.#chosenKey) ??
      keys.find(({ verdict }) => verdict === 'not_linearizable') ??
      [...keys].sort((one, other) => newest(other) - newest(one))[0]
    );
  }

  /** @param {LinearizabilityReport} report */
  #template(report) {
    const shown = this.#shownKey(report);
    if (!shown) return html`<p class="muted">${this.#texts.none}</p>`;
    const reason = shown.verdict === 'not_linearizable' && report.not_guaranteed_because;
    const excuse = reason && this.#texts.allowed({ reason: excuseText(reason, report.phrase, this.#tag) });
    return html`<div class="row key-buttons" role="group" aria-label=${this.#texts.keys}>
        <span class="muted">${this.#texts.key}</span>
        ${report.keys.map((keyReport) => this.#keyButton(keyReport, keyReport === shown))}
      </div>
      <p class="verdict ${shown.verdict}" role="status">
        <strong>${this.#verdictTemplate(shown)}</strong>
        ${excuse ? html`<span class="muted">${excuse}</span>` : nothing}
      </p>
      ${this.#chartTemplate(report, shown)} ${this.#requestTemplate(report, shown)}`;
  }

  /** @param {KeyReport} report */
  #verdictTemplate(report) {
    const why = conflictText(report.phrases, this.#tag) ?? report.why;
    return withCode(describeVerdict({ ...report, why }, this.#tag));
  }

  /**
   * @param {KeyReport} report
   * @param {boolean} isShown
   */
  #keyButton({ key, verdict, requests }, isShown) {
    const label = this.#texts.keyButton({ key, verdict: this.#texts.verdicts[verdict], count: requests.length });
    const choose = () => {
      this.#chooseKey(key);
      this.render();
    };
    return html`<button type="button" class=${verdict} aria-pressed=${isShown} aria-label=${label} @click=${choose}>
      ${key} <b aria-hidden="true">${VERDICT_MARKS[verdict]}</b>
    </button>`;
  }

  /**
   * @param {LinearizabilityReport} report
   * @param {KeyReport} shown
   */
  #chartTemplate(report, shown) {
    const from = this.#pageStart ?? firstOnPage(shown);
    const chart = layoutRequests(report, shown, from, this.#tag);
    const now = nowPosition(chart, this.#app.session.view.steps);
    const chosen = chart.bars.find(({ index }) => index === this.#chosenRequest);
    const tabStop = (chosen ?? chart.bars[0])?.index;
    const bars = chart.bars.map((bar) => this.#bar(bar, bar.index === tabStop));
    return html`${shown.requests.length > PAGE_SIZE ? this.#pageButtons(from, shown.requests.length) : nothing}
    ${chartTemplate(chart, bars, { label: this.#texts.chart({ key: shown.key }), now, onKey: this.#handleKey })}`;
  }

  /**
   * @param {number} from
   * @param {number} total
   */
  #pageButtons(from, total) {
    const turnTo = (/** @type {number} */ start) => {
      this.#pageStart = start;
      this.#chosenRequest = undefined;
      this.#scrolledTo = '';
      this.render();
    };
    const next = from + PAGE_SIZE;
    return html`<div class="row page-buttons">
      <button type="button" ?disabled=${from === 0} @click=${() => turnTo(Math.max(0, from - PAGE_SIZE))}>
        ${this.#texts.earlier}
      </button>
      <span>${this.#texts.page({ first: from + 1, last: Math.min(total, next), total })}</span>
      <button type="button" ?disabled=${next >= total} @click=${() => turnTo(Math.min(total - PAGE_SIZE, next))}>
        ${this.#texts.later}
      </button>
    </div>`;
  }

  /**
   * @param {Bar} bar
   * @param {boolean} isTabStop
   */
  #bar(bar, isTabStop) {
    const { description, index } = bar;
    return svg`<g
      class=${barClasses(bar)}
      role="button"
      tabindex=${isTabStop ? 0 : -1}
      aria-label=${description}
      aria-pressed=${index === this.#chosenRequest}
      data-index=${index}
      @click=${() => this.#goTo(index)}
    >
      ${barShapes(bar)}
    </g>`;
  }

  /**
   * The chosen request with buttons to its moments, or how to read the chart.
   *
   * @param {LinearizabilityReport} report
   * @param {KeyReport} shown
   */
  #requestTemplate({ requests }, shown) {
    const index = this.#chosenRequest;
    if (index === undefined || !shown.requests.includes(index)) {
      return html`<p class="note">${this.#texts.note}</p>`;
    }
    const { client, text, asked, ended } = requests[index];
    const { sentAt, answeredAt } = this.#texts;
    /** @type {(label: typeof sentAt, moment: { steps: number, at: number }) => unknown} */
    const button = (label, { steps, at }) =>
      html`<button type="button" @click=${() => this.#app.seekStep(steps)}>
        ${label({ time: formatMoment(at) })}
      </button>`;
    return html`<p class="row chosen-request">
      <b>${client} ${text}</b> ${button(sentAt, asked)} ${ended ? button(answeredAt, ended) : nothing}
    </p>`;
  }

  /** @param {number} index */
  #goTo(index) {
    this.#chosenRequest = index;
    const request = this.#result?.report.requests[index];
    if (request) this.#app.seekStep(request.asked.steps);
    this.render();
  }

  #handleKey = (/** @type {KeyboardEvent} */ event) => {
    const bars = [.../** @type {HTMLElement} */ (event.currentTarget).querySelectorAll('.bar')];
    const bar = /** @type {SVGElement | null} */ (/** @type {Element} */ (event.target).closest('.bar'));
    if (!bar) return;
    const at = bars.indexOf(bar);
    const last = bars.length - 1;
    const next = { ArrowRight: Math.min(last, at + 1), ArrowLeft: Math.max(0, at - 1), Home: 0, End: last }[event.key];
    const isClick = event.key === 'Enter' || event.key === ' ';
    if (next === undefined && !isClick) return;
    event.preventDefault();
    event.stopPropagation();
    if (next === undefined) return this.#goTo(Number(bar.dataset.index));
    const nextBar = /** @type {SVGElement} */ (bars[next]);
    this.#chosenRequest = Number(nextBar.dataset.index);
    this.render();
    nextBar.focus();
  };

  /** Scrolls to a new contradiction, or to new requests at the end. Otherwise the user's position stays. */
  #scrollIntoView() {
    const scroll = this.#host.querySelector('.history .scroll');
    const shown = this.#result && this.#shownKey(this.#result.report);
    if (!scroll || !shown) return;
    const isRefused = shown.verdict === 'not_linearizable';
    const target = `${this.#checkedBranch} ${shown.key} ${this.#pageStart} ${isRefused || shown.requests.length}`;
    if (target === this.#scrolledTo) return;
    const isFirst = this.#scrolledTo === '';
    this.#scrolledTo = target;
    const bar = scroll.querySelector('.bar.contradiction');
    if (bar) scroll.scrollLeft += bar.getBoundingClientRect().left - scroll.getBoundingClientRect().left - 24;
    else if (this.#chosenRequest === undefined || isFirst) scroll.scrollLeft = scroll.scrollWidth;
  }
}
