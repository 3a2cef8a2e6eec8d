// Answers to "Why?" about the selected thing, or about the whole cluster.

import { html, nothing, render } from 'lit-html';
import { ExplanationView, questionsAbout } from '../../rules/explanation.js';

/** @typedef {import('../../app/app.js').App} App */

export class CausesPanel {
  #host;
  #app;
  #explanation;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    this.#explanation = new ExplanationView(app);
    // An answer that no longer applies must stop highlighting its causes, also while another tab is open.
    app.subscribe(() => app.causes && host.closest('[hidden], details:not([open])') && this.render());
    const [[first]] = questionsAbout(app.selection, app.session.view);
    if (!app.session.isTravelling) this.#explanation.ask(first);
  }

  /** @param {import('../../app/panels.js').WhyRequest} [request] */
  focus(request) {
    if (request?.future) this.#play(request.question, request.future);
    else if (request) this.#ask(request.question);
  }

  /**
   * Takes over an answer of the stage.
   *
   * @param {string} question
   * @param {import('../../app/panels.js').WantedFuture} future
   */
  #play(question, { answer, claim }) {
    this.#explanation.ask(question, undefined, answer);
    this.render();
    const button = /** @type {HTMLElement} */ (
      this.#host.querySelector(`.show-me[value="${answer.claims.indexOf(claim)}"]`)
    );
    button.closest('.more-reasons')?.setAttribute('open', '');
    button.focus();
    button.click();
  }

  /** @param {string} question */
  #ask(question) {
    this.#explanation.ask(question);
    this.render();
    // The button that asked is gone, or in another tab.
    /** @type {HTMLElement | null} */ (this.#host.querySelector('[aria-pressed="true"], button'))?.focus();
  }

  render() {
    const { selection, session } = this.#app;
    const answer = this.#explanation.template(selection);
    const button = (/** @type {[string, string]} */ [question, label]) =>
      html`<button type="button" @click=${() => this.#ask(question)}>${label}</button>`;
    const questions = html`<div class="row" role="group" aria-label="Questions">
        ${questionsAbout(selection, session.view).map(button)}
      </div>
      <p class="note">
        Select a server, a message or a client to ask about it, or click an entry in the table of logs.
      </p>`;
    render(answer === nothing ? questions : answer, this.#host);
  }
}
