// The causes beside a stage: a question, and its answer at the end of each scene. A click on an event shows it.

import { html, nothing, render } from 'lit-html';
import { explain } from '../app/explain.js';
import { errorMessage } from '../model/format.js';
import { withCode } from '../ui/code.js';
import { questionsAt, wordAnswer } from './causes.js';
import { citation } from './citation.js';
import { hasFuture, reasonsTemplate } from './reasons.js';

export class StageCauses {
  #host;
  #player;
  #words;
  #signal;
  /** The name of the question that the reader has chosen. @type {string | undefined} */
  #chosen;
  /** The scene that needs no new answer. */
  #answered = '';
  /** While the stage goes to an event of the answer, the answer stays. */
  #isVisiting = false;

  /**
   * @param {HTMLElement} host
   * @param {import('../story/player.js').StoryPlayer} player
   * @param {typeof import('./texts/en.js').texts.why} words
   * @param {AbortSignal} signal
   */
  constructor(host, player, words, signal) {
    this.#host = host;
    this.#player = player;
    this.#words = words;
    this.#signal = signal;
    render(html`<p class="muted">${player.language.texts.wait}</p>`, host);
    // The stage has chosen the entry by then.
    document.addEventListener('click', (event) => this.#followClick(event), { signal });
    player.whenLive(() => this.#answer(), false);
  }

  /** Rounds of heartbeats are all the same scene. */
  get #scene() {
    const { scenes } = this.#player;
    return 'app' in scenes ? `${scenes.app.session.runId} ${scenes.number} ${scenes.current?.from}` : '';
  }

  /**
   * The run is at the end of its scene already, so an earlier answer would tell what has not shown yet.
   *
   * @param {import('../stage/frame.js').Frame} frame on screen
   */
  follow(frame) {
    /** @type {{ frames?: (typeof frame)[], isIdle?: boolean }} */
    const { frames, isIdle } = this.#player.scenes.current ?? {};
    const hasEnded = isIdle || frame.step === frames?.at(-1)?.step;
    if (hasEnded && !this.#isVisiting && this.#scene !== this.#answered) this.#answer();
  }

  /**
   * A click on an entry asks about it.
   *
   * @param {Event} event
   */
  #followClick({ target }) {
    if (!(target instanceof SVGElement) || !this.#player.entry) return;
    this.#chosen = undefined;
    this.#answer();
  }

  async #answer() {
    await this.#player.whenReady();
    const { scenes, entry } = this.#player;
    if (!('app' in scenes) || this.#signal.aborted) return;
    const { app } = scenes;
    const { session } = app;
    this.#answered = this.#scene;
    const questions = questionsAt(session.view, this.#words, entry);
    const asked = questions.find(({ name }) => name === this.#chosen) ?? questions[0];
    const choose = (/** @type {Event} */ { target }) => {
      this.#chosen = /** @type {HTMLSelectElement} */ (target).value;
      this.#answer();
    };
    let answer;
    try {
      answer = this.#answerTemplate(app, asked.question, explain(session, asked.question));
    } catch (error) {
      answer = html`<p class="error">${withCode(errorMessage(error))}</p>`;
    }
    render(
      html`<select aria-label=${this.#words.question} @change=${choose}>
          ${questions.map(({ name, label }) => html`<option value=${name}>${label}</option>`)}
        </select>
        ${answer}`,
      this.#host,
    );
    /** @type {HTMLSelectElement} */ (this.#host.querySelector('select')).value = asked.name;
  }

  /**
   * @param {import('../app/app.js').App} app
   * @param {string} question
   * @param {ReturnType<typeof explain>} answer
   */
  #answerTemplate(app, question, answer) {
    const { reasons, events } = wordAnswer(answer, app.session, this.#player.language);
    const reason = (/** @type {(typeof reasons)[number]} */ { text, section }, /** @type {number} */ index) => {
      const claim = answer.claims[index];
      const show = () => app.show('future', { question, future: { answer, claim } });
      const button = html`<button type="button" class="show-me" aria-description=${text} @click=${show}>
        ${this.#words.showMe}
      </button>`;
      return html`${withCode(text)} ${citation(section)} ${hasFuture(claim) && app.canShow('future') ? button : nothing}`;
    };
    const event = (/** @type {(typeof events)[number]} */ { steps, text }) =>
      html`<li>
        <button type="button" title=${this.#words.show} @click=${() => this.#visit(steps)}>${withCode(text)}</button>
      </li>`;
    const list = html`<h2>${this.#words.events}</h2>
      <ol>
        ${events.map(event)}
      </ol>`;
    return html`${reasonsTemplate(reasons.map(reason), answer.details_from, this.#words.details)}
    ${events.length > 0 ? list : nothing}`;
  }

  /** @param {number} step */
  async #visit(step) {
    this.#isVisiting = true;
    await this.#player.goToStep(step);
    this.#answered = this.#scene;
    this.#isVisiting = false;
  }
}
