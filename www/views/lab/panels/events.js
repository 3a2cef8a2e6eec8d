// The list of events, newest last. It follows the end until the user scrolls up, and a click on a row goes to its step.
//
// The list is one stop for the Tab key. Inside it, up and down move between the times of the rows, which are buttons.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { wordEvent } from '../../diagram/event-words.js';
import { filterEvents } from '../../../core/model/event-list.js';
import { formatMoment } from '../../../core/model/format.js';
import { watchSize } from '../../../core/widgets/resize.js';
import { travelAndShow } from '../model/hand-over.js';
import { stepOfEvent } from '../model/event-step.js';
import { panelTexts } from '../texts/panels.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').EventLine} EventLine */

/** A new run first shows so many rows, and then more in each frame: all of them at once would take too long. */
const ROWS_PER_FRAME = 80;
/** About as many rows as are in sight. Wording an event takes about a millisecond. */
const MAX_NEW_ROWS = 40;
/** Closer to the end than this, the list follows it; in pixels. */
const END_TOLERANCE = 24;

export class EventsPanel {
  #host;
  #app;
  #stage;
  #showsDetails = false;
  #query = '';
  #followsEnd = true;
  #lastScrollTop = 0;
  /** @type {number | undefined} */
  #lastNumber;
  #rowCount = 0;
  #runId = 0;
  #rowLimit = ROWS_PER_FRAME;
  #hasMoreRows = false;
  /** The number of the first event that gets a row. */
  #firstNumber = 0;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   * @param {import('../../story/player.js').StoryPlayer} [stage]
   */
  constructor(host, app, stage) {
    this.#stage = stage;
    this.#host = host;
    this.#app = app;
    watchSize(host, app.signal, () => this.#followsEnd && this.#scrollToEnd());
  }

  render() {
    const { session, language } = this.#app;
    const { events, runId } = session;
    const texts = panelTexts(language.tag).events;
    if (this.#runId !== runId) {
      this.#runId = runId;
      this.#rowLimit = ROWS_PER_FRAME;
      requestAnimationFrame(() => this.#addRows());
    }
    const matching = filterEvents(events, this.#showsDetails, this.#query, (event) =>
      wordEvent(session, event, language),
    );
    const found = this.#skipUnreadable(matching);
    const shown = found.slice(-this.#rowLimit);
    this.#hasMoreRows = found.length > shown.length;
    const toggleDetails = () => {
      this.#showsDetails = !this.#showsDetails;
      this.render();
    };
    const filter = (/** @type {Event} */ event) => {
      this.#query = /** @type {HTMLInputElement} */ (event.currentTarget).value;
      this.render();
    };
    render(
      html`<div class="row">
          <input type="search" aria-label=${texts.filter} placeholder=${texts.filter} size="8" @input=${filter} />
          <button type="button" role="switch" class="switch" aria-checked=${this.#showsDetails} @click=${toggleDetails}>
            ${texts.details}
          </button>
        </div>
        <ol
          class="events scroll follows-end"
          tabindex="0"
          aria-label=${texts.label}
          aria-description=${texts.keys}
          @scroll=${this.#handleScroll}
          @keydown=${moveFocus}
        >
          ${repeat(
            shown,
            (event) => `${runId} ${event.number}`,
            (event) => this.#row(event),
          )}
          ${shown.length === 0 ? html`<li class="muted">${events.length === 0 ? texts.none : texts.noMatch}</li>` : nothing}
        </ol>`,
      this.#host,
    );
    const last = shown.at(-1)?.number;
    if (last === this.#lastNumber && shown.length === this.#rowCount) return;
    this.#lastNumber = last;
    this.#rowCount = shown.length;
    // Scrolling forces a layout. In the next frame it costs less, because nothing else has changed by then.
    if (this.#followsEnd) requestAnimationFrame(() => this.#scrollToEnd());
  }

  /**
   * At a high speed, most rows would scroll out of sight before anybody sees them. They appear once time stops.
   *
   * @param {EventLine[]} events
   */
  #skipUnreadable(events) {
    const isRushing = this.#app.player.isPlaying && this.#followsEnd;
    const fresh = events.filter(({ number }) => number > (this.#lastNumber ?? 0));
    const hasGoneBack = (events.at(-1)?.number ?? 0) < (this.#lastNumber ?? 0);
    if (!isRushing || hasGoneBack) this.#firstNumber = 0;
    else if (fresh.length > MAX_NEW_ROWS) this.#firstNumber = fresh[fresh.length - MAX_NEW_ROWS].number;
    return events.filter(({ number }) => number >= this.#firstNumber);
  }

  /** @param {EventLine} event */
  #row(event) {
    const { number, at, section, weight } = event;
    const isCause = this.#app.causes?.numbers.has(number);
    const sentence = wordEvent(this.#app.session, event, this.#app.language);
    const source = this.#app.language.translate(section, 'citation');
    const handleClick = (/** @type {MouseEvent} */ { detail }) => {
      // Selecting a sentence to copy it ends with a click, too. A key counts no clicks.
      const isSelecting = detail > 0 && getSelection()?.type === 'Range';
      if (!isSelecting) this.#goTo(number);
    };
    return html`<li class="${weight} ${isCause ? 'cause' : ''}" @click=${handleClick}>
      <button type="button" tabindex="-1" aria-description=${sentence}><time>${formatMoment(at)}</time></button>
      <span>${sentence}</span>
      <cite title=${source}>${source.replace(/^Raft (?=§)/, '')}</cite>
    </li>`;
  }

  /** @param {number} number of an event */
  #goTo(number) {
    const app = this.#app;
    travelAndShow(app, this.#stage, () => app.seekStep(stepOfEvent(app.session, number)));
  }

  #addRows() {
    this.#rowLimit = this.#hasMoreRows ? this.#rowLimit + ROWS_PER_FRAME : Infinity;
    if (!this.#hasMoreRows) return;
    this.render();
    if (this.#followsEnd) this.#scrollToEnd();
    requestAnimationFrame(() => this.#addRows());
  }

  #scrollToEnd() {
    const list = this.#host.querySelector('ol');
    if (list) list.scrollTop = list.scrollHeight;
  }

  // The browser reports a scroll one frame late. The list may have grown since: a distance to the end does not mean
  // that the user has scrolled, but a smaller scroll position does.
  #handleScroll = () => {
    const list = this.#host.querySelector('ol');
    if (!list) return;
    const { scrollTop, scrollHeight, clientHeight } = list;
    if (scrollHeight - scrollTop - clientHeight < END_TOLERANCE) this.#followsEnd = true;
    else if (scrollTop < this.#lastScrollTop) this.#followsEnd = false;
    this.#lastScrollTop = scrollTop;
    list.classList.toggle('follows-end', this.#followsEnd);
  };
}

/**
 * Moves the focus to the row above or below. From the list itself, it goes to the lowest row in sight.
 *
 * @param {KeyboardEvent} event
 */
function moveFocus(event) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const hasModifier = event.ctrlKey || event.altKey || event.metaKey || event.shiftKey;
  if (!step || hasModifier) return;
  event.preventDefault();
  const list = /** @type {HTMLElement} */ (event.currentTarget);
  const buttons = [...list.querySelectorAll('button')];
  const at = buttons.findIndex((button) => button === event.target);
  const { bottom } = list.getBoundingClientRect();
  const lowestInSight = () => buttons.filter((button) => button.getBoundingClientRect().top < bottom).at(-1);
  const next = at < 0 ? lowestInSight() : buttons[at + step];
  next?.focus();
}
