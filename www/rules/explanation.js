// Answers to "Why?" in the Lab, with the events that led to the current state. A click on an event goes there.
//
// The answer stays during time travel, until the user selects something else or goes to a branch that is not one of
// its futures.

import { html, nothing } from 'lit-html';
import { explain } from '../app/explain.js';
import { Future } from './future.js';
import { errorMessage, formatCount, formatMoment } from '../model/format.js';
import { thingKey } from '../model/labels.js';
import { reword } from '../model/names.js';
import { findLeader } from '../model/selectors.js';
import { citation } from './citation.js';
import { hasFuture, reasonsTemplate } from './reasons.js';
import { withCode } from '../ui/code.js';
import { prefersStillness } from '../ui/motion.js';

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../app/app.js').Causes} Causes */
/** @typedef {import('../app/explain.js').Origin} Origin */
/** @typedef {import('../model/labels.js').Thing} Thing */
/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').Answer} Answer */
/** @typedef {import('../model/types.js').AnswerClaim} AnswerClaim */
/** @typedef {import('../model/types.js').ChainLink} ChainLink */

/**
 * The questions about a thing, or about the whole cluster.
 *
 * @param {Thing | undefined} thing
 * @param {View} view
 * @returns {[question: string, label: string][]}
 */
export function questionsAbout(thing, view) {
  /** @type {[string, string][]} */
  const general = [
    ['leader', findLeader(view) ? 'Why this leader?' : 'Why no leader?'],
    ['changes', 'Why does the leader keep changing?'],
  ];
  if (view.violation) general.push(['violation', 'Why this violation?']);
  switch (thing?.kind) {
    case 'node':
      return [[`node ${thing.id}`, 'Why this state?'], [`refusal ${thing.id}`, 'Why did it refuse?'], ...general];
    case 'client':
      return [[`client ${thing.id}`, 'Why this answer?'], ...general];
    case 'message':
      return [[`message ${thing.id}`, 'Why was it sent?']];
    default:
      return general;
  }
}

/**
 * What other panels highlight.
 *
 * @param {ChainLink[]} chain
 * @returns {Causes}
 */
export function findCauses(chain) {
  const numbers = chain.flatMap(({ event_numbers: [first, last] }) =>
    first > 0 ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : [],
  );
  return { numbers: new Set(numbers), times: [...new Set(chain.map(({ at }) => at))] };
}

/**
 * The same question at the same moment has the same futures.
 *
 * @param {Origin} origin
 * @param {AnswerClaim} claim
 */
const futureKey = ({ script }, { schedule, experiment }) => `${script}${experiment?.script ?? schedule}`;

/**
 * The time of each cause, or its number, as the bar counts, if the one before it shows the same time.
 *
 * @param {ChainLink[]} chain
 */
export const momentLabels = (chain) =>
  chain.map(({ at, steps }, index) =>
    index > 0 && formatMoment(chain[index - 1].at) === formatMoment(at) ? `event ${steps}` : formatMoment(at),
  );

export class ExplanationView {
  #app;
  /** What the answer is about. Undefined if the view is closed. @type {string | undefined} */
  #subject;
  #question = '';
  /** The slot that the question is about, as the user has typed it. @type {string | undefined} */
  #slot;
  /** @type {Answer & { origin: Origin } | undefined} */
  #answer;
  /** The branch on which the question was asked. */
  #branch = 0;
  /** What "Show me" has opened since the view did, by `futureKey`. @type {Map<string, Future>} */
  #futures = new Map();
  #error = '';
  /** What `#sharedSteps` was when the causes were highlighted. */
  #highlightedSteps = Infinity;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
  }

  /** @param {Thing | undefined} thing */
  #subjectOf(thing) {
    return `${thing ? thingKey(thing) : ''} ${this.#app.session.runId}`;
  }

  /**
   * @param {string} question see `explain`
   * @param {string} [slot] which it names
   * @param {Answer & { origin: Origin }} [answer] if it is known
   */
  ask(question, slot, answer) {
    this.#subject = this.#subjectOf(this.#app.selection);
    this.#branch = this.#app.session.view.timeline.branch;
    this.#question = question;
    this.#slot = slot;
    this.#error = '';
    this.#answer = undefined;
    this.#highlight(undefined);
    try {
      this.#answer = answer ?? explain(this.#app.session, question);
      this.#highlightCauses();
    } catch (error) {
      this.#error = errorMessage(error);
      this.#app.update();
    }
  }

  /** @param {Causes | undefined} causes */
  #highlight(causes) {
    this.#app.causes = causes;
    this.#app.update();
  }

  /** Only those that the visible branch has, too. */
  #highlightCauses() {
    const last = this.#sharedSteps;
    this.#highlightedSteps = last;
    if (this.#answer) this.#highlight(findCauses(this.#answer.chain.filter(({ steps }) => steps <= last)));
  }

  #close = () => {
    this.#subject = undefined;
    this.#answer = undefined;
    for (const future of this.#futures.values()) future.stop();
    this.#futures.clear();
    this.#highlight(undefined);
  };

  /** The future whose branch is visible. */
  get #shownFuture() {
    return [...this.#futures.values()].find(({ branch }) => branch === this.#app.session.view.timeline.branch);
  }

  /** For how many steps the visible branch is the run of the answer. An experiment can leave it in the past. */
  get #sharedSteps() {
    const future = this.#shownFuture;
    return future && this.#belongsToAnswer(future) ? future.start : Infinity;
  }

  /**
   * Whether this moment of the answer's run is on screen.
   *
   * @param {number} steps
   */
  #isAt(steps) {
    return this.#app.session.view.steps === steps && steps <= this.#sharedSteps;
  }

  /** @param {number} steps of the answer's run */
  #goTo(steps) {
    return steps <= this.#sharedSteps ? this.#app.seekStep(steps) : this.#shownFuture?.leave(steps);
  }

  /** @param {Future | undefined} future */
  #belongsToAnswer(future) {
    return future !== undefined && future.origin.script === this.#answer?.origin.script;
  }

  /**
   * @param {AnswerClaim} claim
   * @param {Origin} origin
   * @param {HTMLElement} button
   */
  async #showFuture(claim, origin, button) {
    const future = this.#futures.get(futureKey(origin, claim)) ?? new Future(this.#app, origin, claim);
    this.#futures.set(futureKey(origin, claim), future);
    if (future.isPlaying) return future.stop();
    this.#app.show('single-steps');
    // On a phone the picture, in which it all happens, is above the screen by now.
    button.closest('.lab')?.querySelector('.cluster')?.scrollIntoView({ block: 'nearest' });
    const listening = new AbortController();
    const stop = (/** @type {Event} */ event) => {
      const key = event instanceof KeyboardEvent ? event.key : undefined;
      // The button stops by itself.
      const pressesButton = event.composedPath().includes(button) && [undefined, ' ', 'Enter'].includes(key);
      if (pressesButton || key === 'Tab' || key === 'Shift' || !future.isPlaying) return;
      // These keys mean "stop" now, and not "close" or "play".
      if (key === 'Escape' || key === ' ') event.preventDefault();
      future.stop();
    };
    for (const type of ['click', 'contextmenu', 'keydown']) {
      document.addEventListener(type, stop, { capture: true, signal: listening.signal });
    }
    await future.play(prefersStillness() ? undefined : (pause) => new Promise((done) => setTimeout(done, pause)));
    listening.abort();
  }

  /** @param {Thing} [thing] the selection */
  template(thing) {
    if (this.#subject === undefined) return nothing;
    const isElsewhere =
      this.#branch !== this.#app.session.view.timeline.branch && !this.#belongsToAnswer(this.#shownFuture);
    if (isElsewhere || this.#subject !== this.#subjectOf(thing)) {
      this.#close();
      return nothing;
    }
    if (this.#highlightedSteps !== this.#sharedSteps) this.#highlightCauses();
    const questions = questionsAbout(thing, this.#app.session.view);
    const canAskAboutSlot = thing?.kind !== 'message' && thing?.kind !== 'client';
    return html`<section class="explanation" aria-label="Why?">
      <button
        type="button"
        class="icon-button close"
        aria-label="Close the explanation"
        title="Close the explanation"
        @click=${this.#close}
      >
        ×
      </button>
      ${this.#futureTemplate()}
      <div role="status" aria-atomic="false">${this.#answerTemplate()}</div>
      <div class="row" role="group" aria-label="Questions">
        ${questions.map(
          ([question, label]) =>
            html`<button type="button" aria-pressed=${question === this.#question} @click=${() => this.ask(question)}>
              ${label}
            </button>`,
        )}
        ${canAskAboutSlot ? this.#slotForm(thing) : nothing}
      </div>
      ${this.#answer && this.#answer.chain.length > 0 ? this.#causesTemplate(this.#answer) : nothing}
    </section>`;
  }

  /** @param {Thing | undefined} thing */
  #slotForm(thing) {
    const { vocabulary, view } = this.#app.session;
    const node = thing?.kind === 'node' ? `${thing.id} ` : '';
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const data = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
      const slot = String(data.get('slot'));
      this.ask(`entry ${node}${slot}`, slot);
    };
    return html`<form class="row" @submit=${submit}>
      <label>
        ${vocabulary.slot}
        <input name="slot" type="number" min="1" required value=${this.#slot ?? Math.max(1, view.last_slot)} />
      </label>
      <button type="submit">Is this entry safe?</button>
    </form>`;
  }

  #futureTemplate() {
    const future = this.#shownFuture;
    if (!future) return nothing;
    const leave = async (/** @type {Event} */ { currentTarget }) => {
      // The button is about to go, and the focus should stay nearby.
      const button = /** @type {HTMLElement} */ (currentTarget);
      if (button.matches(':focus-visible')) button.closest('section')?.querySelector('button')?.focus();
      const isAnswered = this.#belongsToAnswer(future);
      if ((await future.leave()) && !isAnswered) this.ask(this.#question, this.#slot);
    };
    return html`<p class="future">
      <span
        >New branch “${future.name}”${future.length > 0 ? `, step ${future.position} of ${future.length}` : ''}.</span
      >
      <button type="button" @click=${leave}>Back to my branch</button>
    </p>`;
  }

  #answerTemplate() {
    if (this.#error) return html`<p class="error">${withCode(this.#error)}</p>`;
    if (!this.#answer) return nothing;
    const { claims, details_from: detailsFrom, origin } = this.#answer;
    const { steps, at } = origin;
    const moment = `${formatMoment(at)}, after ${formatCount(steps, 'event')}`;
    const hasMoved = !this.#isAt(steps);
    const goBack = () => this.#goTo(steps);
    const showMe = (/** @type {AnswerClaim} */ claim) =>
      html`<button
        type="button"
        class="show-me"
        value=${claims.indexOf(claim)}
        aria-description=${claim.text}
        @click=${(/** @type {Event} */ event) => this.#showFuture(claim, origin, /** @type {HTMLElement} */ (event.currentTarget))}
      >
        ${this.#futures.get(futureKey(origin, claim))?.isPlaying ? 'Stop' : 'Show me'}
      </button>`;
    const reasons = claims.map(
      (claim) =>
        html`${withCode(reword(claim.text))} ${citation(claim.section)} ${hasFuture(claim) ? showMe(claim) : nothing}`,
    );
    return html`<p class="muted">
        ${hasMoved ? html`True at ${moment}. <button type="button" @click=${goBack}>Go there</button>` : html`At ${moment}:`}
      </p>
      ${reasonsTemplate(reasons, detailsFrom, 'Details')}`;
  }

  /** @param {Answer} explanation */
  #causesTemplate({ chain, more }) {
    const labels = momentLabels(chain);
    return html`<h3>What led to this</h3>
      <ol class="causes">
        ${chain.map(
          ({ steps, text, section }, index) =>
            html`<li aria-current=${this.#isAt(steps) ? 'true' : 'false'}>
              <button type="button" title="Go to this moment" @click=${() => this.#goTo(steps)}>
                ${labels[index]}
              </button>
              <span>${withCode(reword(text))} ${citation(section)}</span>
            </li>`,
        )}
      </ol>
      ${more > 0 ? html`<p class="muted">${formatCount(more, 'more event')} contributed.</p>` : nothing}`;
  }
}
