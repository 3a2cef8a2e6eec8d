// The causes, beside the stage and in the Lab: a question, its answer, and the events that led to it.

import { html, nothing, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { formatMoment } from '../../core/model/format.js';
import { localName } from '../../core/model/names.js';
import { withCode } from '../../core/widgets/code.js';
import { focusedElement } from '../../core/widgets/focus.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { momentLabels } from './answer.js';
import { AnswerDelay } from './answer-delay.js';
import { citation } from './citation.js';
import { Inquiry } from './inquiry.js';
import { entryOf, entryQuestion } from './questions.js';
import { whyTexts } from './texts/why.js';
import { isAboutEntry } from './watched-entry.js';

/** @import { App } from '../../core/session/app.js' */
/** @import { AnswerClaim, View } from '../../core/model/types.js' */
/** @import { Cause, Reason, WordedAnswer } from './answer.js' */
/** @import { Future } from './future.js' */
/** @import { Menu } from './inquiry.js' */

/**
 * @typedef {object} CausesOptions
 * @property {import('../../core/texts/languages.js').Language} language
 * @property {AbortSignal} signal
 * @property {import('../story/player.js').StoryPlayer} [stage] an element's Lab has none
 * @property {(inquiry: Inquiry) => void} [onUpdate]
 * @property {(request: import('../../core/session/panels.js').WhyRequest) => void} [playElsewhere] takes over "Show me"
 */

/** @param {AnswerClaim} claim */
const hasFuture = ({ schedule, experiment }) => schedule.length > 0 || experiment !== undefined;

/**
 * No line breaks between a time and its unit.
 *
 * @param {string} text
 */
const sentenceTemplate = (text) => withCode(text.replace(/(\d) (m?s)\b/g, '$1\u00a0$2'));

/**
 * Plays a future until it ends, or until a click or a key stops it.
 *
 * @param {Future} future
 * @param {HTMLElement} button which stops it by itself
 * @param {() => void} onShown when its first picture is there
 */
async function playUntilInput(future, button, onShown) {
  const listening = new AbortController();
  const stop = (/** @type {Event} */ event) => {
    const { key } = /** @type {Partial<KeyboardEvent>} */ (event);
    const pressesButton = event.composedPath().includes(button) && [undefined, ' ', 'Enter'].includes(key);
    if (pressesButton || key === 'Tab' || key === 'Shift' || !future.isPlaying) return;
    // These keys mean "stop" now, and not "close" or "play".
    if (key === 'Escape' || key === ' ') event.preventDefault();
    future.stop();
  };
  const options = { capture: true, signal: listening.signal };
  for (const type of ['click', 'contextmenu', 'keydown']) button.ownerDocument.addEventListener(type, stop, options);
  // An embedded figure keeps its right clicks from the document.
  button.getRootNode().addEventListener('contextmenu', stop, options);
  const wait = (/** @type {number} */ pause) => new Promise((done) => setTimeout(done, pause));
  await future.play(prefersStillness() ? undefined : wait, onShown);
  listening.abort();
}

export class Causes {
  #host;
  #app;
  #options;
  #words;
  #inquiry;
  #delay = new AnswerDelay(() => this.update());

  /**
   * @param {HTMLElement} host
   * @param {App} app
   * @param {CausesOptions} options
   */
  constructor(host, app, options) {
    const { language, stage, signal } = options;
    this.#host = host;
    this.#app = app;
    this.#options = options;
    this.#words = whyTexts(language.tag);
    this.#inquiry = new Inquiry(app, language, stage);
    const update = () => this.update();
    // The next scene can begin as soon as one ends, so only a watcher sees that end.
    const stops = [app.subscribe(update), stage?.subscribe(update), stage?.watch(update)];
    signal.addEventListener('abort', () => stops.forEach((stop) => stop?.()));
    signal.addEventListener('abort', () => this.#delay.cancel());
  }

  get #isVisible() {
    return this.#host.isConnected && !this.#host.closest('[hidden], details:not([open])');
  }

  /** An answer can take long, so none is computed for a hidden panel. */
  update() {
    this.#inquiry.notice();
    if (this.#isVisible) {
      this.#inquiry.update(this.#delay);
      this.#render();
    } else {
      this.#delay.cancel();
    }
    this.#options.onUpdate?.(this.#inquiry);
  }

  /** A new answer may lack the control that has the focus, which then stays in the panel. */
  #render() {
    const host = this.#host;
    const hadFocus = host.contains(focusedElement());
    render(this.#template(), host);
    if (!hadFocus || host.contains(focusedElement())) return;
    // The list of questions would swallow the keys for stepping. So might a panel that every click could focus.
    host.tabIndex = -1;
    host.addEventListener('blur', () => host.removeAttribute('tabindex'), { once: true });
    host.focus({ preventScroll: true });
  }

  /**
   * Asks a question from elsewhere, and takes the focus.
   *
   * @param {import('../../core/session/panels.js').WhyRequest} request
   */
  open({ question, future }) {
    this.#inquiry.notice();
    if (future) this.#inquiry.takeOver(question, future.answer);
    else this.#inquiry.choose(question);
    this.update();
    const selector = future ? `.show-me[value="${future.answer.claims.indexOf(future.claim)}"]` : 'select';
    const control = /** @type {HTMLElement | null} */ (this.#host.querySelector(selector));
    control?.closest('.more-reasons')?.setAttribute('open', '');
    control?.focus();
    if (future) control?.click();
  }

  /** @param {string} question */
  #ask(question) {
    this.#inquiry.choose(question);
    this.update();
  }

  /**
   * @param {AnswerClaim} claim
   * @param {HTMLElement} button
   */
  async #showFuture(claim, button) {
    const { question, answer } = this.#inquiry.reply ?? {};
    if (!question || !answer) return;
    const { playElsewhere } = this.#options;
    if (playElsewhere) return playElsewhere({ question, future: { answer, claim } });
    const future = this.#inquiry.openFuture(claim, answer.origin);
    if (future.isPlaying) return future.stop();
    // Only the columns draw the logs. An element's Lab has none, and neither does a comparison.
    const hasColumns = this.#options.stage !== undefined && this.#app.compared.length === 0;
    if (isAboutEntry(claim) && hasColumns) this.#app.show('picture', { name: 'columns' });
    await playUntilInput(future, button, () => this.#scrollToPicture());
  }

  /** On a phone, the picture and its caption are above the screen while the reader is at the answer. */
  #scrollToPicture() {
    const host = this.#host;
    host.closest('.lab')?.querySelector('.cluster')?.scrollIntoView({ block: 'nearest' });
    const caption = this.#options.stage?.isVisible ? host.ownerDocument.querySelector('.sentence') : undefined;
    caption?.scrollIntoView({ block: 'nearest' });
  }

  // ------------------------------------------------------------------------------------------------ templates

  get #isPlaying() {
    return this.#options.stage?.playState.isPlaying || this.#app.player.isPlaying;
  }

  /** The old answer stays in place while a new one is pending, which preserves the layout and the focus. */
  #template() {
    const { reply, menu, isPending } = this.#inquiry;
    const worded = reply?.worded;
    // Screen readers would otherwise read a whole answer after each scene that plays by itself.
    const politeness = this.#isPlaying ? 'off' : 'polite';
    return html`<p class="causes-withheld">${this.#words.withheld}</p>
      <div class="explanation ${isPending ? 'is-pending' : ''}">
        ${menu ? this.#questions(menu) : nothing} ${this.#futureNote()}
        <div role="status" aria-atomic="false" aria-live=${politeness}>${this.#answer()}</div>
        ${worded ? this.#events(worded) : nothing}
      </div>`;
  }

  /** @param {Menu} menu */
  #questions({ question: asked, offered }) {
    const choose = (/** @type {Event} */ { target }) => this.#ask(/** @type {HTMLSelectElement} */ (target).value);
    const option = (/** @type {Menu['offered'][number]} */ { question, label }) =>
      html`<option value=${question} .selected=${live(question === asked)}>${label}</option>`;
    const entry = entryOf(asked);
    return html`<div class="questions">
      <select aria-label=${this.#words.question} @change=${choose}>
        ${offered.map(option)}
      </select>
      ${entry ? html`<div class="entry-fields">${this.#indexField(entry)} ${this.#holderField(entry)}</div>` : nothing}
    </div>`;
  }

  /** @param {{ index: number, node?: string }} entry */
  #indexField(entry) {
    const choose = (/** @type {Event} */ { target }) => {
      const field = /** @type {HTMLInputElement} */ (target);
      if (field.reportValidity()) this.#ask(entryQuestion({ ...entry, index: field.valueAsNumber }));
    };
    return html`<label>
      ${this.#words.index}
      <input type="number" min="1" required .value=${String(entry.index)} @change=${choose} />
    </label>`;
  }

  /**
   * Logs can differ at an index, and then only a server tells which entry is meant.
   *
   * @param {{ index: number, node?: string }} entry
   */
  #holderField({ index, node = '' }) {
    const words = this.#words;
    const { tag } = this.#options.language;
    const choose = (/** @type {Event} */ { target }) =>
      this.#ask(entryQuestion({ index, node: /** @type {HTMLSelectElement} */ (target).value }));
    // For a server without this entry, the answer would be about that of another server.
    const option = (/** @type {View['nodes'][number]} */ { id, name, node: log }) =>
      html`<option value=${id} ?disabled=${log.last_slot < index} .selected=${live(id === node)}>
        ${localName(name, tag)}
      </option>`;
    return html`<label>
      ${words.holder}
      <select @change=${choose}>
        <option value="" .selected=${live(node === '')}>${words.anyHolder}</option>
        ${this.#app.session.view.nodes.map(option)}
      </select>
    </label>`;
  }

  #futureNote() {
    const future = this.#inquiry.shownFuture;
    if (!future) return nothing;
    const leave = (/** @type {Event} */ { currentTarget }) => {
      // The button is about to go, and the focus should stay nearby.
      if (/** @type {HTMLElement} */ (currentTarget).matches(':focus-visible'))
        this.#host.querySelector('select')?.focus();
      future.leave();
    };
    const { name, position: step, length: steps } = future;
    return html`<p class="future">
      ${steps > 0 ? this.#words.branchAtStep({ name, step, steps }) : this.#words.branch({ name })}
      ${this.#options.stage?.isVisible ? nothing : future.ending}
      <button type="button" @click=${leave}>${this.#words.leaveBranch}</button>
    </p>`;
  }

  #answer() {
    const { reply, menu, isPending } = this.#inquiry;
    const words = this.#words;
    if (isPending && !reply?.answer) return html`<p class="muted">${menu ? words.coming : words.waiting}</p>`;
    if (!reply?.answer || !reply.worded) return html`<p class="error">${withCode(reply?.error ?? '')}</p>`;

    const { claims, origin } = reply.answer;
    const { reasons } = reply.worded;
    const list = (/** @type {Reason[]} */ some) =>
      html`<ul class="reasons">
        ${some.map((reason) => this.#reason(reason, claims.indexOf(reason.claim)))}
      </ul>`;

    const mainReasons = reasons.filter(({ isDetail }) => !isDetail);
    const details = reasons.filter(({ isDetail }) => isDetail);
    const folded = html`<details class="more-reasons">
      <summary>${words.details}</summary>
      ${list(details)}
    </details>`;

    return html`${this.#statusLine(origin)} ${list(mainReasons)} ${details.length > 0 ? folded : nothing}`;
  }

  /**
   * Says which moment the answer is about, or that another answer is coming.
   *
   * @param {import('../../core/session/explain.js').Origin} origin
   */
  #statusLine({ at, steps }) {
    const { isPending, isWaiting, isOutdated } = this.#inquiry;
    const words = this.#words;
    const wordMoment = isOutdated ? words.trueAt : words.at;
    const moment = wordMoment({ time: formatMoment(at), steps });
    const notice = this.#isPlaying && !isWaiting ? words.outdatedUntilPause : words.outdated;
    const goBack = html`<button type="button" title=${moment} @click=${() => this.#inquiry.visit(steps)}>
      ${isPending ? words.goBack : words.goThere}
    </button>`;
    return html`<p class="moment muted">${isPending ? notice : moment} ${isOutdated ? goBack : nothing}</p>`;
  }

  /**
   * @param {Reason} reason
   * @param {number} index of its claim
   */
  #reason({ claim, text, section, link }, index) {
    const words = this.#words;
    const showMe = html`<button
      type="button"
      class="show-me"
      value=${index}
      title=${words.showMeHint}
      aria-description=${text}
      @click=${(/** @type {Event} */ { currentTarget }) => this.#showFuture(claim, /** @type {HTMLElement} */ (currentTarget))}
    >
      ${this.#inquiry.futureOf(claim)?.isPlaying ? words.stop : words.showMe}
    </button>`;
    return html`<li>
      ${sentenceTemplate(text)}
      ${link ? this.#momentButton(link.steps, words.event({ steps: link.steps }), text) : nothing}
      ${citation(section, this.#options.language)} ${hasFuture(claim) ? showMe : nothing}
    </li>`;
  }

  /**
   * @param {number} steps
   * @param {string} label
   * @param {string} event what happens then
   */
  #momentButton(steps, label, event) {
    const visit = () => this.#inquiry.visit(steps);
    return html`<button type="button" title=${this.#words.show} aria-description=${event} @click=${visit}>
      ${label}
    </button>`;
  }

  /** @param {WordedAnswer} worded */
  #events({ causes }) {
    if (causes.length === 0) return nothing;
    const words = this.#words;
    const labels = momentLabels(
      causes.map(({ link }) => link),
      words,
    );
    const item = (/** @type {Cause} */ { link, text, section }, /** @type {number} */ index) =>
      html`<li aria-current=${this.#inquiry.isAt(link.steps) ? 'true' : 'false'}>
        ${this.#momentButton(link.steps, labels[index], text)}
        <span>${sentenceTemplate(text)} ${citation(section, this.#options.language)}</span>
      </li>`;
    return html`<h2>${words.events}</h2>
      <ol class="causes">
        ${causes.map(item)}
      </ol>`;
  }
}
