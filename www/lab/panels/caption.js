// The caption above the ring: the latest important event, or a violation. Errors about keys appear below it.
//
// Screen readers read a second element with the same text. While time runs, it changes less often.

import { html, nothing, render } from 'lit-html';
import { ANNOUNCE_EVERY, eventSentence, eventsToAnnounce, nextCaption } from '../../model/captions.js';
import { readableName } from '../../model/format.js';
import { reword } from '../../model/names.js';
import { displayName, lacksMajority } from '../../model/selectors.js';
import { citation } from '../../rules/citation.js';
import { withCode } from '../../ui/code.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../../model/types.js').EventLine} EventLine */

/**
 * How long an error stays, in milliseconds: long enough to read it.
 *
 * @param {string} error
 */
const errorDuration = (error) => 3000 + 70 * error.length;

export class Caption {
  #host;
  #app;
  /** @type {import('../../model/captions.js').Caption | undefined} */
  #caption;
  /** What screen readers read. @type {EventLine[]} */
  #announced = [];
  #announcedAt = -Infinity;
  #jumpId = 0;
  /** The error that is shown, and since when. */
  #error = { text: '', since: 0 };
  /** What the last render has used: most frames change nothing. @type {unknown[]} */
  #rendered = [];

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    host.textContent = '';
  }

  /**
   * Call this in each frame.
   *
   * @param {number} wall
   */
  tick(wall) {
    const { session, player } = this.#app;
    if (this.#jumpId !== session.jumpId) {
      this.#jumpId = session.jumpId;
      this.#caption = undefined;
    }
    this.#caption = nextCaption(this.#caption, session.events, wall, player.isPlaying);
    const event = this.#caption?.event;
    const last = this.#announced.at(-1);
    if (event !== last && (!player.isPlaying || wall - this.#announcedAt >= ANNOUNCE_EVERY)) {
      this.#announced = event ? eventsToAnnounce(session.events, event, last?.number ?? 0) : [];
      this.#announcedAt = wall;
    }
    const error = this.#app.feedback('caption');
    if (error !== this.#error.text) this.#error = { text: error, since: wall };
    if (error !== '' && wall - this.#error.since > errorDuration(error)) return this.#app.setFeedback('caption');
    const { violation } = session.view;
    const isStuck = lacksMajority(session.view);
    const used = [event, this.#announced, error, violation?.at, session.vocabulary, isStuck];
    if (used.every((each, i) => each === this.#rendered[i])) return;
    this.#rendered = used;
    const isAlone = session.view.nodes.length === 1;
    render(
      html`${violation ? violationTemplate(violation) : nothing}
        <p class="caption ${event?.weight ?? ''}" ?hidden=${violation !== undefined}>
          <span>${this.#sentence(event) ?? reword(session.vocabulary.sentence)}</span> ${citation(event?.section ?? '')}
          ${
            isStuck
              ? html`<button type="button" @click=${() => this.#app.run('recover-all')}>
                  ${isAlone ? 'No server runs: restart it' : 'No majority is left: restart all servers'}
                </button>`
              : nothing
          }
        </p>
        <p class="feedback" role="status">${error}</p>
        <p class="visually-hidden" aria-live="polite">
          ${this.#announced.map((each) => this.#sentence(each)).join('. ')}
        </p>`,
      this.#host,
    );
  }

  /** @param {EventLine | undefined} event */
  #sentence(event) {
    const nameOf = (/** @type {string} */ id) => displayName(this.#app.session.view, id);
    return event && reword(eventSentence(event, nameOf)).replace(/`([^`]*)`/g, '“$1”');
  }
}

/** @param {import('../../model/types.js').ViolationCard} violation */
const violationTemplate = ({ invariant, sentence, text, section }) =>
  html`<p class="caption violation" role="alert">
    <span><strong>Violation: ${readableName(invariant)}.</strong> ${withCode(reword(`${text}. ${sentence}`))}</span>
    ${citation(section)}
  </p>`;
