// Explores all schedules from the current moment in the background, within bounds. A violation opens as a branch.

import { html, nothing, render } from 'lit-html';
import { WorkerJob } from '../../app/job.js';
import { openAsBranch } from '../../app/open-scenario.js';
import { formatCount, formatMoment, readableName } from '../../model/format.js';
import { findLeader } from '../../model/selectors.js';
import { boundsForm } from './explore-bounds.js';
import { defaultBounds, describeBounds, describeProgress, describeResult, formatMemory } from './explore-text.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../../model/types.js').Bug} Bug */
/** @typedef {import('../../model/types.js').ExploreOptions} ExploreOptions */
/** @typedef {import('../../model/types.js').Counterexample} Counterexample */
/** @typedef {import('./explore-text.js').Bounds} Bounds */
/** @typedef {import('./explore-text.js').JobStatus} JobStatus */

/**
 * What was started: the run, the moment and the bounds.
 *
 * @typedef {{ runId: number, time: string, bounds: Bounds, text: string }} Start
 */

/** Screen readers get the progress this often, in milliseconds. */
const ANNOUNCE_EVERY = 5000;

export class ExploreForm {
  #host;
  #app;
  /** @type {WorkerJob<JobStatus>} */
  #job = new WorkerJob(() => this.render());
  /** What the user has chosen; the rest is at its default. @type {Bounds} */
  #chosen = {};
  /** @type {Start | undefined} */
  #start;
  /**
   * The branch of the last result, to open it again.
   *
   * @type {{ scenario: string, branch?: number, runId: number } | undefined}
   */
  #opened;
  /** What screen readers read. */
  #announced = { text: '', at: -Infinity };

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    app.signal.addEventListener('abort', () => this.#job.terminate());
  }

  /**
   * With a bug the search starts at once, within bounds that show it.
   *
   * @param {{ bug?: Bug, invariant?: string }} [request]
   */
  focus(request) {
    this.render();
    /** @type {HTMLElement | null} */ (this.#host.querySelector('.start-button'))?.focus();
    if (request?.invariant !== undefined) this.#choose('invariant', request.invariant);
    if (!request?.bug) return;
    const options = this.#options;
    const { name, breaks } = request.bug;
    const recipe = options.suggested_bounds.find(({ bug }) => bug === name);
    this.#chosen = { ...this.#chosen, invariant: breaks, ...Object.fromEntries(recipe?.bounds ?? []) };
    // Without a leader, the exploration first needs one.
    if (!findLeader(this.#app.session.view)) {
      this.#chosen.epochs = String(Number(this.#bounds(options).epochs) + 1);
    }
    this.#explore(options);
  }

  /** @returns {ExploreOptions} */
  get #options() {
    const { wasm, vocabulary } = this.#app.session;
    return wasm.explore_options(vocabulary.protocol);
  }

  /** The chosen bounds, as far as this protocol has them. @param {ExploreOptions} options @returns {Bounds} */
  #bounds({ limits, invariants }) {
    const bounds = defaultBounds(limits);
    for (const name of Object.keys(bounds)) bounds[name] = this.#chosen[name] ?? bounds[name];
    if (!invariants.some(({ name }) => name === bounds.invariant)) bounds.invariant = '';
    return bounds;
  }

  /** @param {string} name @param {string} value */
  #choose(name, value) {
    this.#chosen = { ...this.#chosen, [name]: value };
    this.render();
  }

  /** @param {ExploreOptions} options */
  #explore(options) {
    const { player, session } = this.#app;
    const bounds = this.#bounds(options);
    const script = player.readNow((current) => current.script());
    player.pause();
    const time = formatMoment(session.view.now);
    this.#start = { runId: session.runId, time, bounds, text: describeBounds(options.limits, bounds) };
    this.#opened = undefined;
    this.#announced = { text: '', at: -Infinity };
    this.#app.setFeedback('explore');
    // A worker never returns memory, so each exploration starts a new one.
    this.#job.terminate();
    this.#job.start('explore', { script, bounds });
    this.#host.querySelector('.find-result')?.scrollTo(0, 0);
  }

  render() {
    render(this.#template(this.#options), this.#host);
  }

  /** @param {ExploreOptions} options */
  #template(options) {
    const { error, isRunning } = this.#job;
    const bounds = this.#bounds(options);
    const { epoch } = this.#app.session.vocabulary;
    return html`<div class="row toolbar">${this.#controls(options, bounds)}</div>
      <div class="find-result scroll" tabindex="0" role="group" aria-label="Exploration">
        ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
        ${this.#start && !error ? this.#progress(this.#start) : nothing}
        ${boundsForm(options, bounds, isRunning, this.#app.id, epoch, (name, value) => this.#choose(name, value))}
      </div>`;
  }

  /** @param {ExploreOptions} options @param {Bounds} bounds */
  #controls(options, bounds) {
    const { isRunning } = this.#job;
    const toggle = () => (isRunning ? this.#job.stop() : this.#explore(options));
    const choose = (/** @type {Event} */ event) =>
      this.#choose('invariant', /** @type {HTMLSelectElement} */ (event.currentTarget).value);
    return html`<button type="button" class="start-button" @click=${toggle}>
        ${isRunning ? 'Stop' : 'Explore from here'}
      </button>
      <label
        >Guarantee to test
        <select ?disabled=${isRunning} @change=${choose}>
          <option value="" ?selected=${bounds.invariant === ''}>all</option>
          ${options.invariants.map(
            ({ name, sentence }) =>
              html`<option value=${name} title=${sentence} ?selected=${bounds.invariant === name}>
                ${readableName(name)}
              </option>`,
          )}
        </select></label
      >`;
  }

  /** @param {Start} start */
  #progress({ time, bounds, text }) {
    const { status, isRunning } = this.#job;
    const title = html`<p>From ${time}: ${text}.</p>`;
    if (!status)
      return html`${title}
        <p class="muted" role="status">Loading…</p>`;
    const result = describeResult(status, isRunning, bounds);
    const isStopped = status.status === 'running' && !isRunning;
    const isFull = status.status === 'full';
    const button = (/** @type {string} */ label, /** @type {() => void} */ click) =>
      html`<button type="button" @click=${click}>${label}</button>`;
    return html`${title}
      ${
        status.found
          ? this.#findingTemplate(status.found, result)
          : html`<p role="status"><strong>${result}</strong></p>`
      }
      ${status.found ? nothing : status.gaps.map(({ text }) => html`<p class="muted">${text}</p>`)}
      ${isStopped ? button('Resume', () => this.#job.resume()) : nothing}
      ${isFull ? button(`Continue up to ${(2 * status.max_states).toLocaleString('en')}`, () => this.#job.skip()) : nothing}
      <progress max=${status.max_states} .value=${status.states} aria-label="States visited"></progress>
      <dl class="explore-numbers">
        ${describeProgress(status, this.#job.ratePerSecond(status.states)).map(
          ([name, value]) =>
            html`<div>
              <dt>${name}</dt>
              <dd>${value}</dd>
            </div>`,
        )}
      </dl>
      <p class="visually-hidden" aria-live="polite">${isRunning ? this.#announce(status) : ''}</p>`;
  }

  /** @param {JobStatus} status */
  #announce({ states, memory }) {
    const now = performance.now();
    if (now - this.#announced.at > ANNOUNCE_EVERY) {
      this.#announced = { text: `${formatCount(states, 'state')}, ${formatMemory(memory)}`, at: now };
    }
    return this.#announced.text;
  }

  /** @param {Counterexample} found @param {string} result */
  #findingTemplate(found, result) {
    const { sentence, section, text, scenario } = found;
    const error = this.#opened?.scenario === scenario ? this.#app.feedback('explore') : '';
    return html`<section class="finding" aria-label="Result">
      <p role="status"><strong>${result}</strong></p>
      <p>${text}.</p>
      <div class="row">
        <button type="button" @click=${() => this.#open(found)}>Open as a branch</button>
        <span class="muted">You can play its ${formatCount(found.steps, 'step')} one by one.</span>
      </div>
      <p class="muted">Guarantee: ${sentence} (${section})</p>
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
    </section>`;
  }

  /** @param {Counterexample} found */
  async #open({ invariant, scenario }) {
    const app = this.#app;
    const { runId } = app.session;
    const isSameRun = this.#start?.runId === runId;
    const known = this.#opened?.runId === runId && this.#opened.scenario === scenario ? this.#opened.branch : undefined;
    this.#opened = { scenario, runId };
    if (isSameRun) {
      const run = { name: `${readableName(invariant)} breaks`, text: scenario };
      this.#opened.branch = await openAsBranch(app, 'explore', run, known);
    } else if (await app.open('explore', scenario)) {
      app.player.pause();
    }
    this.render();
  }
}
