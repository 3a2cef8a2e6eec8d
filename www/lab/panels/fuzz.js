// Random faults: runs clusters in the background, on all cores, until a guarantee breaks. The failing run is shrunk,
// and then opens as a scenario.

import { html, nothing, render } from 'lit-html';
import { SwarmJob } from '../model/job-swarm.js';
import { formatCount, readableName } from '../../model/format.js';
import { overwrites } from '../../model/selectors.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../../model/types.js').Bug} Bug */
/** @typedef {import('../../model/types.js').FoundFailure} FoundFailure */
/** @typedef {import('../../model/types.js').FuzzerStatus} FuzzerStatus */

const MAX_SEED = 0xffffffff;
const rateFormat = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 });

export class FuzzForm {
  #host;
  #app;
  #job = new SwarmJob(() => this.render());
  #seedText = '1';
  /** What the job tests. @type {{ protocol: string, bugLabel: string } | undefined} */
  #subject;
  #seedError = '';
  /** The failing run that was opened last. */
  #openedScenario = '';

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    app.signal.addEventListener('abort', () => this.#job.terminate());
  }

  /** @param {{ bug?: Bug }} [request] */
  focus(request) {
    if (request?.bug) this.#start([request.bug.name], request.bug.label);
    /** @type {HTMLElement | null} */ (this.#host.querySelector('.start-button'))?.focus();
  }

  render() {
    const { status, error } = this.#job;
    const shownError = this.#seedError || error;
    render(
      html`<div class="row toolbar">${this.#controls()}</div>
        <div class="find-result">
          ${shownError ? html`<p class="error" role="alert">${shownError}</p>` : nothing} ${this.#progress()}
          ${status?.found ? this.#failingRun(status.found) : nothing}
        </div>`,
      this.#host,
    );
  }

  #controls() {
    const { isRunning, status } = this.#job;
    const canResume = !isRunning && status && !status.found;
    const changeSeed = (/** @type {Event} */ event) => {
      this.#seedText = /** @type {HTMLInputElement} */ (event.currentTarget).value;
    };
    const toggle = () => (isRunning ? this.#job.stop() : this.#start(this.#app.session.activeBugs));
    return html`<label
        >First seed
        <input
          type="number"
          min="0"
          max=${MAX_SEED}
          step="1"
          .value=${this.#seedText}
          ?disabled=${isRunning}
          @input=${changeSeed}
      /></label>
      <button type="button" class="start-button" @click=${toggle}>${isRunning ? 'Stop' : 'Start'}</button>
      ${canResume ? html`<button type="button" @click=${() => this.#job.resume()}>Resume</button>` : nothing}
      <span class="muted">Each seed runs another cluster with random faults.</span>`;
  }

  /** @param {string[]} bugs @param {string} [bugLabel] */
  #start(bugs, bugLabel = bugs.join(', ').replaceAll('_', ' ')) {
    const seed = Number(this.#seedText);
    const isValid = this.#seedText !== '' && Number.isInteger(seed) && seed >= 0 && seed <= MAX_SEED;
    this.#seedError = isValid ? '' : `First seed must be a whole number from 0 to ${MAX_SEED}.`;
    if (!isValid) return this.render();
    const { protocol } = this.#app.session.vocabulary;
    this.#subject = { protocol, bugLabel };
    this.#openedScenario = '';
    // The searches for injected bugs are made for the default store.
    const store = overwrites(this.#app.session.settings) && { overwrite: true };
    const settings = bugs.length > 0 ? { protocol, bug: bugs.join(' ') } : { protocol, ...store };
    this.#job.start(settings, seed);
  }

  #progress() {
    if (!this.#subject) return html`<p class="muted">Without injected bugs, no guarantee should break.</p>`;
    const { status, isRunning } = this.#job;
    const { protocol, bugLabel } = this.#subject;
    const title = this.#app.session.protocols.find((each) => each.protocol === protocol)?.title ?? protocol;
    const result = isRunning || status?.found ? '' : ' No violation found so far.';
    return html`<p>
        ${title}, ${bugLabel ? html`with the bug <strong>${bugLabel}</strong>` : 'without bugs'}.${result}
      </p>
      ${status ? this.#statusTemplate(status) : html`<p class="muted">Loading…</p>`}`;
  }

  /** @param {FuzzerStatus} status */
  #statusTemplate({ seeds, steps, seed, states, depth = 0 }) {
    const { elapsed } = this.#job;
    const rate = elapsed && (seeds * 1000) / elapsed;
    return html`<p class="muted">
        <span class="cluster-count">${seeds.toLocaleString('en')}</span> ${seeds === 1 ? 'cluster' : 'clusters'},
        ${rate ? `${rateFormat.format(rate)} per second, ` : ''}${formatCount(steps, 'event')}, seed ${seed}.
      </p>
      ${
        states === undefined
          ? nothing
          : html`<p class="muted">
              Also all schedules of a small cluster: ${formatCount(states, 'state')}, up to
              ${formatCount(depth, 'step')}.
            </p>`
      }`;
  }

  /** @param {FoundFailure} run */
  #failingRun({ invariant, seed, done, from: stepsBefore, left: steps, text, scenario }) {
    const size = done
      ? `Shrunk from ${stepsBefore.toLocaleString('en')} to ${formatCount(steps, 'step')}.`
      : `Shrinking: ${steps.toLocaleString('en')} of ${formatCount(stepsBefore, 'step')} left…`;
    const error = this.#openedScenario === scenario ? this.#app.feedback('fuzz') : '';
    return html`<section class="finding" aria-label="Result">
      <p role="status">
        <strong>${readableName(invariant)}</strong> breaks
        ${seed === undefined ? 'in one of all schedules' : `with seed ${seed}`}.
      </p>
      <p>${text}</p>
      <p>${size}</p>
      <div class="row">
        <button type="button" ?disabled=${!done} @click=${() => this.#open(scenario)}>Open this run</button>
        <button type="button" ?disabled=${!done} @click=${() => this.#job.skip()}>Find another one</button>
      </div>
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
    </section>`;
  }

  /** Opens paused, so that the user can play it line by line. @param {string} scenario */
  async #open(scenario) {
    this.#openedScenario = scenario;
    if (await this.#app.open('fuzz', scenario)) this.#app.player.pause();
    this.render();
  }
}
