// Metrics of each node as charts and as a table. A click on a chart goes to that time.
//
// uPlot draws lines and bars on a canvas. A canvas does not know CSS variables, so this panel reads the colors, and
// draws again when they change.
//
// The library spares us axes and scales, and loads only with this panel, which few visitors open.

import { html, nothing, render } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import uPlot from 'uplot';
import { epochClass } from '../../../core/model/epoch-colors.js';
import { formatDuration, formatMoment } from '../../../core/model/format.js';
import { localName } from '../../../core/model/names.js';
import { travelAndShow } from '../model/hand-over.js';
import { buildCharts, describePoint, layoutLeaderships } from '../model/metric-charts.js';
import { seenEnd } from '../model/seen-end.js';
import { watchSize } from '../../../core/widgets/resize.js';
import { vocabularyOf } from '../model/local-words.js';
import { plotTexts } from '../texts/plots.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../model/metric-charts.js').Chart} Chart */
/** @typedef {import('../../../core/model/types.js').Metrics} Metrics */

/** While time runs, the charts change at most this often, in milliseconds. */
const RENDER_EVERY = 250;
/** Further nodes have the same colors with dashed lines. */
const COLOR_COUNT = 8;
/** In pixels. */
const CHART_HEIGHT = 100;
/** The y axis ends a tenth above the highest value. */
const Y_HEADROOM = 1.1;
/** The simulation counts microseconds, and the charts show seconds. */
const MICROS_PER_SECOND = 1e6;
/** The time axis of a new run, in microseconds. */
const SHORTEST_AXIS = 1000;

/**
 * A chart with its canvas.
 *
 * @typedef {object} DrawnChart
 * @property {Chart} chart
 * @property {HTMLElement} [host]
 * @property {HTMLElement} [caption]
 * @property {uPlot} [plot]
 * @property {string} [plotKey] another key needs another plot
 * @property {number} width
 * @property {number} [pointed] the index of the point under the pointer
 */

export class PlotsPanel {
  #host;
  #app;
  #stage;
  /** @type {Map<string, DrawnChart>} */
  #charts = new Map();
  #renderedAt = -Infinity;
  #renderedMoment = '';
  #isWaiting = false;
  /** Takes on each color, to find out its value. */
  #colorProbe = document.createElement('i');
  /** The colors of the lines, of text and of the grid. @type {string[]} */
  #colors = [];

  /**
   * @param {HTMLElement} host
   * @param {App} app
   * @param {import('../../story/player.js').StoryPlayer} [stage]
   */
  constructor(host, app, stage) {
    this.#host = host;
    this.#app = app;
    this.#stage = stage;
    watchSize(host, app.signal, () => this.render());
    // uPlot keeps a plot in memory until it is destroyed.
    app.signal.addEventListener('abort', () => this.#charts.forEach(({ plot }) => plot?.destroy()));
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return plotTexts(this.#tag);
  }

  render() {
    if (this.#host.hidden || this.#app.signal.aborted) return;
    const wait = this.#renderedAt + RENDER_EVERY - performance.now();
    if (wait > 0) return this.#renderAfter(wait);
    const { session } = this.#app;
    const { runId, jumpId, view } = session;
    if (!this.#colorProbe.isConnected) this.#host.append(this.#colorProbe);
    this.#colors = this.#readColors();
    const position = [runId, jumpId, view.timeline.branch, view.now, view.steps, this.#axisEnd];
    const moment = [...position, this.#colors, this.#host.clientWidth].join(' ');
    if (moment === this.#renderedMoment) return;
    const metrics = session.metrics();
    if (!metrics) return;
    this.#renderedAt = performance.now();
    this.#renderedMoment = moment;
    this.#updateCharts(buildCharts(metrics, vocabularyOf(this.#app), this.#tag));
    render(this.#template(metrics), this.#host);
    for (const drawn of this.#charts.values()) {
      this.#draw(drawn);
      updateCaption(drawn, this.#tag);
    }
  }

  /** @param {number} delay in milliseconds */
  #renderAfter(delay) {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    setTimeout(() => {
      this.#isWaiting = false;
      this.render();
    }, delay);
  }

  #readColors() {
    const lines = Array.from({ length: COLOR_COUNT }, (_, i) => `--plot-${i}`);
    return [...lines, '--quiet', '--line', '--ink'].map((name) => {
      this.#colorProbe.style.color = `var(${name})`;
      return getComputedStyle(this.#colorProbe).color;
    });
  }

  /** @param {Chart[]} charts */
  #updateCharts(charts) {
    const ids = charts.map(({ id }) => id);
    for (const [id, { plot }] of this.#charts) {
      if (ids.includes(id)) continue;
      plot?.destroy();
      this.#charts.delete(id);
    }
    for (const chart of charts) {
      const drawn = this.#charts.get(chart.id);
      if (drawn) drawn.chart = chart;
      else this.#charts.set(chart.id, { chart, width: 0 });
    }
  }

  /** @param {Metrics} metrics */
  #template(metrics) {
    return html`<div class="scroll plots" tabindex="0" role="group" aria-label=${this.#texts.label}>
      <ul class="plot-legend" aria-label=${this.#texts.legend}>
        ${metrics.nodes.map(
          ({ name }, i) =>
            html`<li>
              <i
                class="plot-swatch ${i >= COLOR_COUNT ? 'dashed' : ''}"
                .style="--swatch: var(--plot-${i % COLOR_COUNT})"
              ></i
              >${localName(name, this.#tag)}
            </li>`,
        )}
      </ul>
      <div class="plot-grid">
        ${this.#leadershipTemplate(metrics)} ${[...this.#charts.values()].map((drawn) => this.#chartTemplate(drawn))}
      </div>
      ${this.#table(metrics)}
    </div>`;
  }

  /** @param {Metrics} metrics */
  #leadershipTemplate(metrics) {
    const { view } = this.#app.session;
    const texts = this.#texts.leaders;
    const { rows, summary } = layoutLeaderships(metrics, view, this.#axisEnd, this.#tag);
    const titleId = `${this.#app.id}-plot-leaders`;
    const seek = (/** @type {MouseEvent} */ event) => {
      const { left, width } = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
      this.#goTo(((event.clientX - left) / width) * this.#axisEnd);
    };
    /**
     * @param {string} name
     * @param {import('../model/metric-charts.js').LeadershipSpan} span
     */
    const block = (name, { from, to, period: { epoch, from: start, until = metrics.now } }) => {
      const span = { name, from: formatMoment(start), to: formatMoment(until) };
      const title = epoch
        ? texts.spanInEpoch({ ...span, epoch: vocabularyOf(this.#app).epoch, number: epoch.text })
        : texts.span(span);
      return html`<i
        class="leadership ${epochClass(epoch)}"
        .style="left: ${from * 100}%; width: ${(to - from) * 100}%"
        title=${title}
        >${epoch?.text ?? nothing}</i
      >`;
    };
    return html`<figure class="plot" aria-labelledby=${titleId}>
      <figcaption id=${titleId}><b>${texts.title}</b> <span class="muted">${texts.unit}</span></figcaption>
      <div class="leaderships">
        ${rows.map(
          ({ name, share, spans }) =>
            html`<span>${name}</span>
              <div class="leadership-track" @click=${seek}>${spans.map((span) => block(name, span))}</div>
              <span>${share}</span>`,
        )}
      </div>
      <p class="plot-summary">${summary}</p>
    </figure>`;
  }

  /** @param {DrawnChart} drawn */
  #chartTemplate(drawn) {
    const { id, title, unit } = drawn.chart;
    const titleId = `${this.#app.id}-plot-${id}`;
    const setHost = (/** @type {Element | undefined} */ element) => {
      drawn.host = /** @type {HTMLElement | undefined} */ (element);
    };
    const setCaption = (/** @type {Element | undefined} */ element) => {
      drawn.caption = /** @type {HTMLElement | undefined} */ (element);
    };
    return html`<figure class="plot" aria-labelledby=${titleId}>
      <figcaption id=${titleId}><b>${title}</b> <span class="muted">${unit}</span></figcaption>
      <div class="plot-canvas" aria-hidden="true" ${ref(setHost)}></div>
      <p class="plot-summary" ${ref(setCaption)}></p>
    </figure>`;
  }

  /** @param {Metrics} metrics */
  #table({ nodes, now }) {
    const { lead_attempts: attempts, committed } = vocabularyOf(this.#app);
    const texts = this.#texts.totals;
    const time = (/** @type {number | undefined} */ micros) => (micros === undefined ? '–' : formatDuration(micros));
    /** @type {[title: string, value: (node: Metrics['nodes'][number]) => number | string][]} */
    const columns = [
      [texts.led, ({ totals }) => time(totals.led)],
      [texts.messagesSent, ({ totals }) => totals.sent],
      [texts.received, ({ totals }) => totals.received],
      [texts.bytesSent, ({ totals }) => totals.sent_bytes],
      [texts.received, ({ totals }) => totals.received_bytes],
      [texts.highest({ committed }), ({ totals }) => totals.committed],
      [texts.median, ({ commit }) => time(commit.median)],
      [texts.p99, ({ commit }) => time(commit.p99)],
    ];
    if (attempts !== '') {
      columns.unshift(
        [texts.started({ attempts }), ({ totals }) => totals.lead_attempts],
        [texts.won, ({ totals }) => totals.lead_successes],
      );
    }
    return html`<table class="plain totals">
      <caption>
        ${texts.title({ time: formatMoment(now) })}
      </caption>
      <thead>
        <tr>
          <th scope="col">${texts.server}</th>
          ${columns.map(([title]) => html`<th scope="col">${title}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${nodes.map(
          (node) =>
            html`<tr>
              <th scope="row">${localName(node.name, this.#tag)}</th>
              ${columns.map(([, value]) => html`<td>${value(node).toLocaleString(this.#tag)}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>`;
  }

  /** @param {DrawnChart} drawn */
  #draw(drawn) {
    const { chart, host, plot } = drawn;
    const width = host?.clientWidth ?? 0;
    if (!host || width === 0) return;
    const plotKey = `${chart.lines.length} ${chart.bars !== undefined} ${this.#colors}`;
    const data = /** @type {uPlot.AlignedData} */ ([chart.xs, ...chart.lines.map(({ ys }) => ys)]);
    if (plot && drawn.plotKey === plotKey && host.contains(plot.root)) {
      if (drawn.width !== width) plot.setSize({ width, height: CHART_HEIGHT });
      plot.setData(data);
    } else {
      plot?.destroy();
      drawn.plotKey = plotKey;
      drawn.plot = new uPlot(this.#plotOptions(drawn, width), data, host);
      if (!chart.bars) this.#seekOnClick(drawn.plot);
    }
    drawn.width = width;
  }

  /** @param {number} time in microseconds */
  #goTo(time) {
    travelAndShow(this.#app, this.#stage, () => this.#app.seekTime(time));
  }

  /** @param {uPlot} plot */
  #seekOnClick(plot) {
    plot.over.addEventListener('click', ({ clientX }) => {
      const x = clientX - plot.over.getBoundingClientRect().left;
      this.#goTo(Math.max(0, plot.posToVal(x, 'x')) * MICROS_PER_SECOND);
    });
  }

  /**
   * @param {DrawnChart} drawn
   * @param {number} width
   * @returns {uPlot.Options}
   */
  #plotOptions(drawn, width) {
    // A plot outlives its data: `drawn.chart` is replaced at each update, so callbacks must read it when they run.
    const isHistogram = drawn.chart.bars !== undefined;
    const xRange = isHistogram ? () => histogramRange(drawn.chart) : () => this.#timeRange();
    return {
      width,
      height: CHART_HEIGHT,
      padding: [6, 8, 0, 0],
      legend: { show: false },
      cursor: {
        y: false,
        // By default uPlot hides clicks, because it takes them for the end of a drag.
        drag: { x: false, y: false, click: () => {} },
        points: { show: !isHistogram },
        // Charts over time show the same moment under the pointer.
        ...(isHistogram ? {} : { sync: { key: `${this.#app.id}-plots` } }),
      },
      scales: {
        x: { time: false, range: xRange },
        y: { range: (_plot, _min, max) => [0, Math.max(1, max ?? 0) * Y_HEADROOM] },
      },
      axes: this.#axes(isHistogram ? histogramTicks(drawn) : TIME_TICKS),
      // uPlot takes the first series for the x values.
      series: [{}, ...drawn.chart.lines.map((line, i) => this.#series(drawn.chart, line.node, i))],
      hooks: { setCursor: [(plot) => showPointedValue(drawn, plot.cursor, this.#tag)] },
    };
  }

  /** As far as the user has seen the run, which is later than the moment on screen after going back. */
  get #axisEnd() {
    const { session } = this.#app;
    return Math.max(SHORTEST_AXIS, seenEnd(session).time, session.view.now);
  }

  /** @returns {uPlot.Range.MinMax} in seconds */
  #timeRange() {
    return [0, this.#axisEnd / MICROS_PER_SECOND];
  }

  /**
   * @param {uPlot.Axis} xTicks where the x axis has labels, and their texts
   * @returns {uPlot.Axis[]} the x axis and the y axis
   */
  #axes(xTicks) {
    const [textColor, gridColor] = this.#colors.slice(COLOR_COUNT);
    const style = {
      stroke: textColor,
      font: `12px ${getComputedStyle(this.#host).fontFamily}`,
      ticks: { show: false },
    };
    const compact = new Intl.NumberFormat(this.#tag, { notation: 'compact', maximumFractionDigits: 1 });
    return [
      { ...style, size: 22, gap: 3, grid: { show: false }, ...xTicks },
      {
        ...style,
        size: 44,
        gap: 4,
        space: 30,
        grid: { stroke: gridColor, width: 1 },
        values: (_plot, ticks) => ticks.map((value) => compact.format(value)),
      },
    ];
  }

  /**
   * @param {Chart} chart
   * @param {number | undefined} node
   * @param {number} index
   * @returns {uPlot.Series}
   */
  #series({ bars, isStepped }, node, index) {
    const colorNumber = node ?? index;
    const stroke = this.#colors[colorNumber % COLOR_COUNT];
    const isDashed = colorNumber >= COLOR_COUNT || (node === undefined && index > 0);
    return {
      stroke,
      width: 1.5,
      points: { show: false },
      ...(isDashed ? { dash: [5, 3] } : {}),
      ...(isStepped ? { paths: uPlot.paths.stepped?.({ align: 1 }) } : {}),
      ...(bars ? { fill: stroke, width: 0, paths: uPlot.paths.bars?.({ size: [0.9, 40] }) } : {}),
    };
  }
}

/**
 * `space` is the smallest distance between two labels, in pixels.
 *
 * @type {uPlot.Axis}
 */
const TIME_TICKS = {
  space: 60,
  values: (_plot, ticks) => ticks.map((seconds) => `${Number(seconds.toFixed(3))} s`),
};

/**
 * In a histogram, x is the index of a bar, so labels stand only at whole numbers.
 *
 * @param {DrawnChart} drawn
 * @returns {uPlot.Axis}
 */
function histogramTicks(drawn) {
  const labelAt = (/** @type {number} */ index) => drawn.chart.bars?.[index] ?? '';
  return { space: 55, incrs: [1, 2, 4, 8, 16, 32, 64], values: (_plot, ticks) => ticks.map(labelAt) };
}

/**
 * Bars are centered on their index, so the range extends a little more than half a bar beyond the first and the last.
 *
 * @param {Chart} chart
 * @returns {uPlot.Range.MinMax}
 */
function histogramRange({ xs }) {
  const margin = 0.6;
  const lastIndex = Math.max(0, xs.length - 1);
  return [-margin, lastIndex + margin];
}

/**
 * @param {DrawnChart} drawn
 * @param {uPlot.Cursor} cursor its `left` is negative while the pointer is outside the plot
 * @param {string} tag
 */
function showPointedValue(drawn, { idx, left = -1 }, tag) {
  drawn.pointed = left >= 0 && typeof idx === 'number' ? idx : undefined;
  updateCaption(drawn, tag);
}

/**
 * Describes the point under the pointer, else the whole chart.
 *
 * @param {DrawnChart} drawn
 * @param {string} tag
 */
function updateCaption({ chart, caption, pointed }, tag) {
  if (!caption) return;
  const isPoint = pointed !== undefined && pointed < chart.xs.length;
  caption.textContent = isPoint ? describePoint(chart, pointed, tag) : chart.summary;
}
