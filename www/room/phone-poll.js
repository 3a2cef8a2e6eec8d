// A poll on a phone. Each tap is sent, so nobody can forget to submit, and it is sent again until the master has it.

import { html, nothing } from 'lit-html';
import { errorMessage } from '../model/format.js';
import { Quiz, SIGNS, choiceLabel } from '../story/quiz.js';
import { phoneTexts } from './texts/phone.js';
import { Disconnected } from './connection.js';

/** @import { Language } from '../texts/languages.js' */

export class PhonePoll {
  #master;
  #onChange;
  /** @type {number | undefined} */
  #id;
  /** What the user has chosen, until the master has confirmed it. @type {{ choices?: string[] } | undefined} */
  #wanted;
  #isSending = false;
  #refusal = '';
  /** The choice whose reason the user has asked for. */
  #explained = '';

  /**
   * @param {Pick<import('./connection.js').Connection, 'room' | 'you' | 'isOnline' | 'send'>} master
   * @param {() => void} onChange
   */
  constructor(master, onChange) {
    this.#master = master;
    this.#onChange = onChange;
  }

  get #poll() {
    return this.#master.room?.poll;
  }

  /**
   * Once the poll is closed, only what has arrived counts.
   *
   * @returns {string[] | undefined}
   */
  get chosen() {
    return this.#poll?.phase === 'open' && this.#wanted ? this.#wanted.choices : this.#master.you?.answer;
  }

  get #takesOne() {
    return this.#poll?.kind === 'yes-no' || this.#poll?.kind === 'one';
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
    if (poll?.id !== this.#id) [this.#id, this.#wanted, this.#refusal, this.#explained] = [poll?.id, undefined, '', ''];
    if (poll?.phase === 'open' && this.#wanted && this.#master.isOnline && !this.#isSending) this.#send(this.#wanted);
  }

  /** @param {{ choices?: string[] }} wanted */
  async #send(wanted) {
    this.#isSending = true;
    try {
      await this.#master.send({ do: 'answer', poll: this.#id, ...wanted });
      if (this.#wanted === wanted) this.#wanted = undefined;
    } catch (error) {
      if (!(error instanceof Disconnected) && this.#poll?.phase === 'open' && this.#wanted === wanted)
        [this.#wanted, this.#refusal] = [undefined, errorMessage(error)];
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
    /** @type {string[]} */
    const chosen = this.chosen ?? [];
    if (id !== undefined && !choices.includes(id)) return;
    if (phase === 'revealed') this.#explained = id ?? '';
    if (phase === 'open') {
      const keeps = (/** @type {string} */ each) => !this.#takesOne && chosen.includes(each);
      const left = id === undefined ? [] : choices.filter((each) => keeps(each) !== (each === id));
      // Who takes back the last choice, as a double tap does, has not answered "None".
      this.#wanted = id === undefined || left.length > 0 ? { choices: left } : {};
      this.#refusal = '';
    }
    this.#onChange();
  }

  /** @param {import('../stage/stage.js').Thing | undefined} thing in the picture */
  select(thing) {
    if (thing && 'id' in thing) this.choose(thing.kind === 'entry' ? String(thing.index) : thing.id);
  }

  /**
   * What has become of the user's answer, and whether that is good.
   *
   * @param {Language} language
   * @returns {[string, '' | 'ok' | 'failed']}
   */
  status(language) {
    const texts = phoneTexts(language.tag).poll;
    const { phase, vote } = this.#poll ?? {};
    const answer = this.#master.you?.answer;
    if (phase === 'open') {
      if (this.#refusal) return [texts.refused(this.#refusal), 'failed'];
      if (this.#wanted) return this.#master.isOnline ? [texts.sending, ''] : [texts.waiting, 'failed'];
      const how = this.#takesOne ? texts.chooseOne : texts.chooseAll;
      return answer ? [texts.arrived, 'ok'] : [vote === 2 ? `${texts.discuss} ${how}` : how, ''];
    }
    const isLate = this.#wanted !== undefined && JSON.stringify(this.#wanted.choices) !== JSON.stringify(answer);
    if (isLate && (phase === 'closed' || !answer)) return [answer ? texts.changeLate : texts.late, 'failed'];
    if (!answer) return [texts.noAnswer, ''];
    if (phase === 'closed') return [texts.closed, ''];
    return this.#quiz?.isRight ? [language.texts.quiz.right, 'ok'] : [language.texts.quiz.wrong, 'failed'];
  }

  /** @param {Language} language */
  template(language) {
    const poll = this.#poll;
    const quiz = this.#quiz;
    const { chosen } = this;
    if (!poll || !quiz) return nothing;
    const texts = phoneTexts(language.tag).poll;
    const words = language.texts.quiz;
    const [status, mood] = this.status(language);
    const result = poll.votes.at(-1);
    const share = (/** @type {number | undefined} */ count) =>
      count === undefined ? nothing : html`<small>${language.texts.sceneOf(count, result?.answered)}</small>`;
    const button = (/** @type {{ id: string, is_right: boolean }} */ choice, /** @type {number} */ at) => {
      const tick = quiz.tickOf(choice);
      const label = poll.labels?.[at];
      const name = label ? `${choice.id}) ${label}` : choiceLabel(choice.id, words);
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
      <h2 id="question">${poll.labels ? poll.text : language.translate(poll.text)}</h2>
      <div class="phone-choices" role="group" aria-labelledby="question">
        ${quiz.question.choices.map(button)} ${this.#takesOne ? nothing : none}
      </div>
      <p role="status"><b class=${mood}>${status}</b> ${poll.graded ? quiz.reason(language) : nothing}</p>
    </section>`;
  }
}
