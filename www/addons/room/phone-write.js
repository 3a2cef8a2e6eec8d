// The form with which a participant writes a key, and what becomes of that write.

import { html } from 'lit-html';
import { cache } from 'lit-html/directives/cache.js';
import { problemOf } from '../../core/model/key-value-rules.js';
import { labelText } from '../../core/model/protocol-words.js';
import { textAt } from '../../views/stage/text.js';
import { phoneTexts } from './texts/phone.js';
import { onSubmit } from './on-submit.js';
import { errorText } from './server-text.js';

/** @import { Language } from '../../core/texts/languages.js' */

export class PhoneWrite {
  #connection;
  #onChange;
  #isSending = false;
  /** @type {{ field?: 'key' | 'value', isOffline?: boolean, text: (language: Language) => string } | undefined} */
  #error;
  /** The last scene that came before the answer, which is the one that shows it. @type {number | undefined} */
  #scene;
  /** @type {{ name: string, look: import('../../views/stage/animation.js').Look } | undefined} */
  #marked;
  /** Where in each list the choice begins, from 0 to 1. Otherwise most of a class would write the same. */
  #start = { key: Math.random(), value: Math.random() };

  /**
   * @param {Pick<import('./connection.js').Connection, 'room' | 'scene' | 'you' | 'isOnline' | 'send'>} connection
   * @param {() => void} onChange
   */
  constructor(connection, onChange) {
    this.#connection = connection;
    this.#onChange = onChange;
  }

  get #isWaiting() {
    const write = this.#connection.you?.write;
    return this.#isSending || (write !== undefined && write.answer === undefined);
  }

  /** @param {HTMLFormElement} form */
  async submit(form) {
    if (this.#isWaiting) return;
    const input = (/** @type {string} */ name) => /** @type {HTMLInputElement} */ (form.elements.namedItem(name));
    // Keyboards add a space after a suggested word.
    const words = { key: input('key').value.trim(), value: input('value').value.trim() };
    const field = /** @type {const} */ (['key', 'value']).find((name) => problemOf(words[name]));
    const problem = field && problemOf(words[field]);
    this.#error = field && problem && { field, text: ({ tag }) => phoneTexts(tag).write.problems[problem]({ field }) };
    this.#isSending = !field;
    this.#onChange();
    if (field) return input(field).focus();
    try {
      await this.#connection.send({ do: 'write', ...words });
      if (this.#connection.room?.freeText && input('value').value.trim() === words.value) input('value').value = '';
      // The keyboard of a phone would hide the picture, in which the write now travels.
      if (matchMedia('(pointer: coarse)').matches) form.querySelector('button')?.focus();
    } catch (error) {
      this.#error = { text: (language) => errorText(error, language), isOffline: !this.#connection.isOnline };
    }
    this.#isSending = false;
    this.#onChange();
  }

  /**
   * The room server knows the answer before the picture has shown it, so it waits for the end of that motion.
   *
   * @param {Language} language
   * @param {{ isMoving: boolean }} picture
   * @returns {import('./phone-poll.js').Status}
   */
  status(language, { isMoving }) {
    const texts = phoneTexts(language.tag).write;
    const write = this.#connection.you?.write;
    // The room server then tells whether the write has arrived.
    if (this.#error?.isOffline && this.#connection.isOnline) this.#error = undefined;
    // The field that was wrong has gone.
    if (this.#error?.field && !this.#connection.room?.freeText) this.#error = undefined;
    if (this.#error) return { text: this.#error.text(language), tone: 'failed' };
    if (this.#isSending) return { text: texts.sending };
    if (!write) return { text: this.#connection.room?.freeText ? texts.invitation : texts.choose };
    const command = `${write.key}=${write.value}`;
    const clientNumber = write.client?.slice(1);
    const isAnswerStillPlaying = clientNumber && isMoving && this.#connection.scene?.id === this.#scene;
    if (write.answer === undefined || isAnswerStillPlaying) {
      if (clientNumber) return { text: texts.sent({ command, number: clientNumber }) };
      return { text: texts.queued({ command, place: write.place ?? 1 }) };
    }
    if (write.isOk) return { text: texts.done({ command }), tone: 'ok' };
    if (!clientNumber) return { text: texts.notSent({ command }), tone: 'failed' };
    if (write.phrase?.kind === 'no-answer') return { text: texts.noAnswer({ command }), tone: 'failed' };
    return {
      text: texts.failed({ command, answer: labelText(write.answer, language.tag, write.phrase) }),
      tone: 'failed',
    };
  }

  /**
   * Names the client in the picture that carries the write, up to the scene with its answer.
   *
   * @param {Language} language
   */
  look(language) {
    const { client, answer } = this.#connection.you?.write ?? {};
    const { scene } = this.#connection;
    if (answer === undefined) this.#scene = scene?.id;
    if (!client || scene?.id !== this.#scene || (answer !== undefined && scene?.isFinished)) return undefined;
    const word = phoneTexts(language.tag).write.you;
    const name = `${client} ${word}`;
    if (this.#marked?.name !== name)
      this.#marked = { name, look: { paintMore: (canvas) => paintName(canvas, client, word) } };
    return this.#marked.look;
  }

  /**
   * The form is only hidden, and its fields are cached while lists replace them, so that it keeps what the user has
   * typed.
   *
   * @param {Language} language
   * @param {{ isOpen: boolean, isMoving: boolean }} state
   */
  template(language, { isOpen, isMoving }) {
    const texts = phoneTexts(language.tag).write;
    const status = this.status(language, { isMoving });
    const { freeText, keys = [], values = [] } = this.#connection.room ?? {};
    const input = (/** @type {'key' | 'value'} */ name) =>
      html`<input
        id="write-${name}"
        name=${name}
        aria-invalid=${this.#error?.field === name}
        aria-describedby="write-status"
        autocomplete="off"
        autocapitalize="none"
        autocorrect="off"
        spellcheck="false"
      />`;
    /**
     * @param {'key' | 'value'} name
     * @param {string[]} words
     */
    const list = (name, words) => {
      const first = words[Math.floor(this.#start[name] * words.length)];
      return html`<select id="write-${name}" name=${name} aria-describedby="write-status">
        ${words.map((word) => html`<option value=${word} ?selected=${word === first}>${word}</option>`)}
      </select>`;
    };
    /**
     * @param {'key' | 'value'} name
     * @param {string[]} words
     */
    const field = (name, words) =>
      html`<div>
        <label for="write-${name}">${texts[name]}</label>${cache(freeText ? input(name) : list(name, words))}
      </div>`;
    const submit = onSubmit((_, form) => this.submit(form));
    return html`<form class="phone-panel phone-write" ?hidden=${!isOpen} @submit=${submit}>
      ${field('key', keys)} ${field('value', values)}
      <button class="primary" aria-disabled=${this.#isWaiting}>${texts.submit}</button>
      <p id="write-status" role="status" class=${status.tone ?? ''}>${status.text}</p>
    </form>`;
  }
}

/**
 * A disc over the figure of a client.
 *
 * @param {import('../../views/stage/canvas.js').Canvas} canvas
 * @param {string} client
 * @param {string} word
 */
function paintName(canvas, client, word) {
  const { transform } = canvas.marks.find(({ key }) => key === `client ${client}`) ?? {};
  if (!transform) return;
  canvas.add({
    key: 'mine',
    layer: 'hints',
    classes: 'mine',
    transform,
    content: word,
    draw: () => [['circle', { r: 4.2 }], textAt('mine-text', word, 0, 1.1, 3.6)],
  });
}
