// The search of Break it, with the bugs of the Lab's run. What it finds from the current moment opens as a branch.

import { html, nothing, render } from 'lit-html';
import { openAsBranch } from '../../../core/session/open-as-branch.js';
import { withCode } from '../../../core/widgets/code.js';
import { scenarioOf, seekVerdict } from '../../break-it/counterexample.js';
import { listRules, rulesOffIn } from '../../break-it/rules.js';
import { METHODS, methodSelect, searchButton, searchOptions } from '../../break-it/search-form.js';
import { searchProgress } from '../../break-it/search-progress.js';
import { Search } from '../../break-it/search.js';
import { brokenTitle, runTitle } from '../../break-it/words.js';
import { loadBreakStyles } from '../../../core/widgets/styles.js';
import { panelTexts } from '../texts/panels.js';

/** @typedef {import('../../break-it/counterexample.js').Counterexample} Counterexample */

export class FindPanel {
  #host;
  #app;
  #rules;
  #search;
  /**
   * The branch of the last result, to open it again.
   *
   * @type {{ scenario: string, runId: number, id?: number } | undefined}
   */
  #branch;

  /**
   * @param {HTMLElement} host
   * @param {import('../../../core/session/app.js').App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    this.#rules = listRules(app.session.wasm);
    this.#search = new Search(app, () => this.render());
    loadBreakStyles();
  }

  get #texts() {
    return panelTexts(this.#app.language.tag).find;
  }

  /** @param {import('../../../core/session/panels.js').SearchRequest} [request] */
  focus({ mode, bug, invariant } = {}) {
    const search = this.#search;
    if (mode) this.#choose(mode === 'explore' ? 'here' : mode);
    if (invariant !== undefined) search.chooseBound('invariant', invariant);
    if (bug) {
      search.suggestBounds(bug);
      search.start();
    }
    /** @type {HTMLElement | null} */ (this.#host.querySelector('.search-button'))?.focus();
  }

  /** @param {Search['method']} method */
  #choose(method) {
    this.#search.end();
    this.#search.method = method;
    this.render();
  }

  render() {
    const search = this.#search;
    const { session } = this.#app;
    search.rules = rulesOffIn(this.#rules, session);
    const subject = runTitle(search.subject?.rules ?? search.rules, search.tag) || this.#texts.allOn;
    render(
      html`<div class="break-panel">
        <div class="break-row">
          ${methodSelect(METHODS, search.method, (method) => this.#choose(method), search.tag)}
          ${searchButton(search, (go) => go())}
        </div>
        <p class="muted">${this.#texts.sentence({ text: subject })}</p>
        <div class="break-row search-progress">${searchProgress(search)}</div>
        ${search.found ? this.#result(search.found) : nothing} ${searchOptions(search, this.#app.id)}
      </div>`,
      this.#host,
    );
  }

  /** @param {Counterexample} found */
  #result(found) {
    const { subject } = this.#search;
    const isBranch = subject?.method === 'here' && subject.runId === this.#app.session.runId;
    const error = this.#app.feedback('find');
    const verdict = this.#texts.sentence({ text: brokenTitle(found.invariant, this.#search.tag) });
    return html`<section aria-label=${this.#texts.result}>
      <p><strong class="failed">${verdict}</strong></p>
      <button type="button" class="primary" @click=${() => (isBranch ? this.#openBranch(found) : this.#open(found))}>
        ${isBranch ? this.#texts.openBranch : this.#texts.open}
      </button>
      ${error ? html`<p class="error" role="alert">${withCode(error)}</p>` : nothing}
    </section>`;
  }

  /**
   * Opens it where its guarantee breaks, because its start has nothing to see.
   *
   * @param {Counterexample} found
   */
  async #open(found) {
    const app = this.#app;
    const text = scenarioOf(app.session.wasm, found, this.#search.subject?.rules ?? []);
    if (!(await app.open('find', text))) return;
    app.finish('find', await app.player.travel(seekVerdict));
  }

  /** @param {Counterexample} found */
  async #openBranch({ invariant, scenario }) {
    const { runId } = this.#app.session;
    const known = this.#branch?.runId === runId && this.#branch.scenario === scenario ? this.#branch.id : undefined;
    const name = brokenTitle(invariant, this.#search.tag);
    const id = await openAsBranch(this.#app, 'find', { name, text: scenario }, known);
    this.#branch = { scenario, runId, id };
  }
}
