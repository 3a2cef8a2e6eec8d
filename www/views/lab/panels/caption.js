// The caption above the ring: the latest important event, or a violation. Errors about keys appear below it.
//
// Screen readers read a second element with the same text. While time runs, it changes less often.

import { html, nothing, render } from 'lit-html';
import { mainEventOf, wordEvent, wordViolation } from '../../diagram/event-words.js';
import { ANNOUNCE_EVERY, eventsToAnnounce, nextCaption } from '../../../core/model/captions.js';
import { capitalize } from '../../../core/model/format.js';
import { reword } from '../../../core/model/names.js';
import { joinSentences } from '../../../core/model/punctuation.js';
import { lacksMajority } from '../../../core/model/selectors.js';
import { guaranteeName, guaranteeStatement } from '../../../core/texts/violations.js';
import { withMarkup } from '../../../core/texts/with-markup.js';
import { citation } from '../../why/citation.js';
import { withCode } from '../../../core/widgets/code.js';
import { vocabularyOf } from '../model/local-words.js';
import { lengthOf } from '../../../core/model/text-length.js';
import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').EventLine} EventLine */

/**
 * How long an error stays, in milliseconds: long enough to read it.
 *
 * @param {string} error
 */
const errorDuration = (error) => 3000 + 70 * lengthOf(error);

export class CaptionPanel {
  #host;
  #app;
  /** @type {import('../../../core/model/captions.js').ShownEvent | undefined} */
  #caption;
  /** The event that it tells, of the same step as that of `#caption`. @type {EventLine | undefined} */
  #event;
  /** The sentence about the violation, if there is one. @type {string | undefined} */
  #violation;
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
    const { session } = this.#app;
    // Which event a step tells is up to the simulation, which answers nothing during a travel.
    if (!session.isTravelling) this.#chooseEvent(wall);
    const event = this.#event;
    this.#announce(event, wall);

    const error = this.#app.feedback('caption');
    if (error !== this.#error.text) this.#error = { text: error, since: wall };
    const hasErrorExpired = error !== '' && wall - this.#error.since > errorDuration(error);
    // The next frame renders without the error.
    if (hasErrorExpired) return this.#app.setFeedback('caption');

    const isStuck = lacksMajority(session.view);
    const inputs = [event, this.#announced, error, this.#violation, session.vocabulary, isStuck];
    const isUnchanged = inputs.every((input, i) => input === this.#rendered[i]);
    if (isUnchanged) return;
    this.#rendered = inputs;
    render(this.#template(event, error, { isStuck }), this.#host);
  }

  /** @param {number} wall */
  #chooseEvent(wall) {
    const { session, player } = this.#app;
    if (this.#jumpId !== session.jumpId) {
      this.#jumpId = session.jumpId;
      this.#caption = undefined;
      this.#event = undefined;
      this.#violation = undefined;
    }

    const { violation } = session.view;
    if (violation) this.#violation ??= wordViolation(session, violation, this.#app.language);
    else this.#violation = undefined;

    const caption = nextCaption(this.#caption, session.events, wall, player.isPlaying);
    if (caption && caption !== this.#caption) this.#event = mainEventOf(session, caption.event, session.events);
    this.#caption = caption;
  }

  /**
   * Updates what screen readers read. While time runs that is throttled, because they could not keep up.
   *
   * @param {EventLine | undefined} event of the caption
   * @param {number} wall
   */
  #announce(event, wall) {
    const { session, player } = this.#app;
    const last = this.#announced.at(-1);
    const isTooSoon = player.isPlaying && wall - this.#announcedAt < ANNOUNCE_EVERY;
    if (event === last || isTooSoon) return;
    this.#announced = event ? eventsToAnnounce(session.events, event, last?.number ?? 0) : [];
    this.#announcedAt = wall;
  }

  /**
   * @param {EventLine | undefined} event
   * @param {string} error
   * @param {{ isStuck: boolean }} cluster whether too few servers run for a majority
   */
  #template(event, error, { isStuck }) {
    const { session, language } = this.#app;
    const { tag } = language;
    const { view } = session;
    const { violation } = view;
    const texts = labTexts(tag).caption;
    const announced = this.#announced.map((each) => wordEvent(session, each, language));
    const recoverButton = html`<button type="button" @click=${() => this.#app.run('recover-all')}>
      ${view.nodes.length === 1 ? texts.restartOne : texts.restartAll}
    </button>`;
    return html`${violation ? violationTemplate(violation, this.#violation, language) : nothing}
      <p class="caption ${event?.weight ?? ''}" ?hidden=${violation !== undefined}>
        <span>${event ? wordEvent(session, event, language) : vocabularyOf(this.#app).sentence}</span>
        ${citation(event?.section ?? '', language)} ${isStuck ? recoverButton : nothing}
      </p>
      <p class="feedback" role="status">${withCode(error)}</p>
      <p class="visually-hidden" aria-live="polite">${joinSentences(announced, tag)}</p>`;
  }
}

/**
 * What has happened, and what the guarantee says.
 *
 * @param {import('../../../core/model/types.js').ViolationCard} violation
 * @param {string | undefined} told the sentence of the stage
 * @param {import('../../../core/texts/languages.js').Language} language
 */
function violationTemplate({ invariant, sentence, section }, told, language) {
  const { tag } = language;
  const name = capitalize(guaranteeName(invariant, tag));
  const statement = withCode(guaranteeStatement(invariant, tag) ?? reword(sentence));
  return html`<p class="caption violation" role="alert">
    <span><strong>${told}</strong> ${withMarkup(labTexts(tag).caption.guarantee, { statement }, { name })}</span>
    ${citation(section, language)}
  </p>`;
}
