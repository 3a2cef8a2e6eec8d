// A poll on a phone. Each tap is sent, so nobody can forget to submit, and it is sent again until the room server has
// it.

import { html, nothing } from 'lit-html';
import { withInlineCode } from '../../teaching/lecture/inline-code.js';
import { joinSentences } from '../../core/model/punctuation.js';
import { Quiz, SIGNS, choiceLabel, takesOneChoice } from '../../views/story/quiz.js';
import { phoneTexts } from './texts/phone.js';
import { Disconnected } from './connection.js';
import { errorText } from './server-text.js';

/** @import { Language } from '../../core/texts/languages.js' */

/**
 * A line about the user's answer. `tone` is its CSS class.
 *
 * @typedef {{ text: string, tone?: 'ok' | 'failed' }} Status
 */

export class PhonePoll {
  #connection;
  #onChange;
  /** @type {number | undefined} */
  #id;
  /** What the user has chosen, until the room server has confirmed it. @type {{ choices?: string[] } | undefined} */
  #pending;
  #isSending = false;
  /** The error with which the room server has rejected the last answer. @type {unknown} */
  #refusal;
  /** The choice whose reason the user has asked for. */
  #explained = '';

  /**
   * @param {Pick<import('./connection.js').Connection, 'room' | 'you' | 'isOnline' | 'send'>} connection
   * @param {() => void} onChange
   */
  constructor(connection, onChange) {
    this.#connection = connection;
    this.#onChange = onChange;
  }

  get #poll() {
    return this.#connection.room?.poll;
  }

  /**
   * Once the poll is closed, only what has arrived counts.
   *
   * @returns {string[] | undefined}
   */
  get chosen() {
    return this.#poll?.phase === 'open' && this.#pending ? this.#pending.choices : this.#connection.you?.answer;
  }

  get #takesOne() {
    return this.#poll !== undefined && takesOneChoice(this.#poll);
  }

  get #quiz() {
    if (!this.#poll) return undefined;
    const { graded, kind, text, choices } = this.#poll;
    const unknown = choices.map((id) => ({ id, is_right: false, reason: '' }));
    const quiz = new Quiz(graded ?? { kind, text, choices: unknown });
    for (const id of this.chosen ?? []) quiz.toggle(id);
    if (!graded) return quiz;
    quiz.check();
    quiz.toggle(this.#explained);
    return quiz;
  }

  get ticks() {
    return this.#quiz?.ticks;
  }

  /** Call it after each change of the connection. */
  update() {
    const poll = this.#poll;
    if (poll?.id !== this.#id) {
      this.#id = poll?.id;
      this.#pending = undefined;
      this.#refusal = undefined;
      this.#explained = '';
    }
    const canSend = poll?.phase === 'open' && this.#connection.isOnline && !this.#isSending;
    if (canSend && this.#pending) this.#send(this.#pending);
  }

  /** @param {{ choices?: string[] }} answer */
  async #send(answer) {
    this.#isSending = true;
    try {
      await this.#connection.send({ do: 'answer', poll: this.#id, ...answer });
      if (this.#pending === answer) this.#pending = undefined;
    } catch (error) {
      // After a lost connection, `update` sends the answer again. After the poll has closed, `status` calls it late.
      const isRefused = !(error instanceof Disconnected) && this.#poll?.phase === 'open';
      if (isRefused && this.#pending === answer) {
        this.#pending = undefined;
        this.#refusal = error;
      }
    }
    this.#isSending = false;
    this.#onChange();
  }

  /**
   * Chooses something or takes it back; after the poll, asks for its reason.
   *
   * @param {string} [id] without one: nothing
   */
  choose(id) {
    const { phase, choices = [] } = this.#poll ?? {};
    if (id !== undefined && !choices.includes(id)) return;
    if (phase === 'revealed') this.#explained = id ?? '';
    if (phase === 'open') {
      this.#pending = this.#answerAfterTap(id, choices);
      this.#refusal = undefined;
    }
    this.#onChange();
  }

  /**
   * @param {string | undefined} id the tapped choice, or undefined for "None"
   * @param {string[]} choices all choices of the poll
   * @returns {{ choices?: string[] }} an empty list means "None", and no list takes the answer back
   */
  #answerAfterTap(id, choices) {
    if (id === undefined) return { choices: [] };
    if (this.#takesOne) return { choices: [id] };
    const chosen = new Set(this.chosen);
    if (chosen.has(id)) chosen.delete(id);
    else chosen.add(id);
    const inOrder = choices.filter((choice) => chosen.has(choice));
    // Someone who takes back the last choice, as a double tap does, has not answered "None".
    return inOrder.length > 0 ? { choices: inOrder } : {};
  }

  /** @param {import('../../views/stage/stage.js').Thing | undefined} thing in the picture */
  select(thing) {
    if (thing && 'id' in thing) this.choose(thing.kind === 'entry' ? String(thing.index) : thing.id);
  }

  /**
   * What has become of the user's answer.
   *
   * @param {Language} language
   * @returns {Status}
   */
  status(language) {
    return this.#poll?.phase === 'open' ? this.#statusWhileOpen(language) : this.#statusAfterClosing(language);
  }

  /**
   * @param {Language} language
   * @returns {Status}
   */
  #statusWhileOpen(language) {
    const texts = phoneTexts(language.tag).poll;
    if (this.#refusal) return { text: texts.refused({ reason: errorText(this.#refusal, language) }), tone: 'failed' };
    if (this.#pending)
      return this.#connection.isOnline ? { text: texts.sending } : { text: texts.waiting, tone: 'failed' };
    if (this.#connection.you?.answer) return { text: texts.arrived, tone: 'ok' };
    const instruction = this.#takesOne ? texts.chooseOne : texts.chooseAll;
    const isSecondVote = this.#poll?.vote === 2;
    return { text: isSecondVote ? joinSentences([texts.discuss, instruction], language.tag) : instruction };
  }

  /**
   * A poll is first `closed`, and then `revealed` together with the right answer.
   *
   * @param {Language} language
   * @returns {Status}
   */
  #statusAfterClosing(language) {
    const texts = phoneTexts(language.tag).poll;
    const countedAnswer = this.#connection.you?.answer;
    const isLastTapLate =
      this.#pending !== undefined && JSON.stringify(this.#pending.choices) !== JSON.stringify(countedAnswer);
    if (!countedAnswer) return isLastTapLate ? { text: texts.late, tone: 'failed' } : { text: texts.noAnswer };
    if (this.#poll?.phase === 'closed') {
      return isLastTapLate ? { text: texts.changeLate, tone: 'failed' } : { text: texts.closed };
    }
    const { right, wrong } = language.texts.quiz;
    return this.#quiz?.isRight ? { text: right, tone: 'ok' } : { text: wrong, tone: 'failed' };
  }

  /** @param {Language} language */
  template(language) {
    const poll = this.#poll;
    const quiz = this.#quiz;
    const { chosen } = this;
    if (!poll || !quiz) return nothing;
    const texts = phoneTexts(language.tag).poll;
    const words = language.texts.quiz;
    const status = this.status(language);
    const result = poll.votes.at(-1);
    const share = (/** @type {number | undefined} */ count) =>
      count === undefined || !result?.answered
        ? nothing
        : html`<small>${language.texts.sceneOf({ number: count, total: result.answered })}</small>`;
    const button = (/** @type {{ id: string, is_right: boolean }} */ choice, /** @type {number} */ at) => {
      const tick = quiz.tickOf(choice);
      const label = poll.labels?.[at];
      const name = label ? withInlineCode(`${choice.id}) ${label}`) : choiceLabel(choice.id, words);
      return html`<button
        type="button"
        class=${label ? `${tick} worded` : tick}
        aria-pressed=${chosen?.includes(choice.id) ?? false}
        aria-disabled=${poll.phase === 'closed'}
        aria-description=${poll.graded && tick !== 'open' ? words[/** @type {'right'} */ (tick)] : nothing}
        @click=${() => this.choose(choice.id)}
      >
        <b>${name}${poll.graded ? html`<span aria-hidden="true"> ${SIGNS[tick]}</span>` : nothing}</b>
        ${share(result?.counts[at])}
      </button>`;
    };
    const isNone = chosen?.length === 0;
    const none = html`<button
      type="button"
      class="none ${isNone ? 'chosen' : ''}"
      aria-pressed=${isNone}
      aria-disabled=${poll.phase !== 'open'}
      @click=${() => this.choose()}
    >
      <b>${texts.none}</b> ${share(result?.none)}
    </button>`;
    return html`<section class="phone-panel phone-poll">
      <h2 id="question">${poll.labels ? withInlineCode(poll.text) : language.translate(poll.text)}</h2>
      <div class="phone-choices" role="group" aria-labelledby="question">
        ${quiz.question.choices.map(button)} ${this.#takesOne ? nothing : none}
      </div>
      <p role="status">
        <b class=${status.tone ?? ''}>${status.text}</b>
        ${poll.graded ? withInlineCode(quiz.reason(language)) : nothing}
      </p>
    </section>`;
  }
}
