// The dialog in which a visitor chooses the key and the value of a request.

import { html, render } from 'lit-html';
import { MAX_WORD_BYTES, problemOf } from '../../../core/model/key-value-rules.js';
import { findLeader, overwrites } from '../../../core/model/selectors.js';
import { withCode } from '../../../core/widgets/code.js';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { inputTexts } from './texts/input.js';

/** @import { App } from '../../../core/session/app.js' */
/** @typedef {'put' | 'get' | 'delete'} Operation */

/** @type {Operation[]} */
const OPERATIONS = ['put', 'get', 'delete'];

class RequestDialog {
  #app;
  #words;
  #body;
  /** A write that would succeed, sent to the leader. Time rests while the dialog is open, so it stays true. */
  #suggestion;
  /** The values in the store of the server that has applied the most. */
  #store;
  /** @type {Operation} */
  #operation = 'put';
  #key;
  #isKeyTyped = false;
  #value;
  #error = '';

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    const { view } = app.session;
    this.#app = app;
    this.#words = inputTexts(app.language.tag).request;
    this.#suggestion = app.suggestedWrite({ to: findLeader(view)?.id });
    this.#key = this.#suggestion.key;
    this.#value = this.#suggestion.value ?? '';
    const [latest] = view.nodes.map(({ node }) => node).sort((one, other) => other.applied - one.applied);
    this.#store = new Map(latest.store);
    this.#body = openDialog(host, this.#words.title, 'request');
  }

  open() {
    this.#render();
    const field = /** @type {HTMLInputElement} */ (this.#body.querySelector('[name="key"]'));
    field.focus();
    field.select();
  }

  /**
   * The key follows the operation, unless the visitor has typed their own.
   *
   * @param {Operation} operation
   */
  #choose(operation) {
    this.#operation = operation;
    if (!this.#isKeyTyped) this.#key = (operation === 'put' ? this.#suggestion : this.#app.suggestedRead()).key;
    this.#error = '';
    this.#render();
  }

  /** @param {string} key */
  #typeKey(key) {
    this.#key = key;
    this.#isKeyTyped = key.trim() !== '';
  }

  /** What the store is going to answer, if that may come as a surprise. */
  get #warning() {
    const key = this.#key.trim();
    const isTaken = this.#store.has(key) && !overwrites(this.#app.session.settings);
    return this.#operation === 'put' && isTaken ? this.#words.taken({ key, free: this.#suggestion.key }) : '';
  }

  /** @param {SubmitEvent} event */
  #submit(event) {
    event.preventDefault();
    this.#error = this.#send();
    if (this.#error) this.#render();
    else closeDialog(this.#body);
  }

  /** @returns {string} why the request was not sent, or nothing */
  #send() {
    const app = this.#app;
    const operation = this.#operation;
    const key = this.#key.trim();
    const value = operation === 'put' ? this.#value.trim() : undefined;

    const keyError = this.#checkWord(key, this.#words.keyIsNoWord);
    const valueError = value === undefined ? '' : this.#checkWord(value, this.#words.valueIsNoWord);
    if (keyError || valueError) return keyError || valueError;

    if (app.submit({ ...this.#suggestion, operation, key, value })) return '';
    const refusal = app.feedback('clients');
    app.clearFeedback('clients');
    return app.language.translate(refusal, app.session.refusalOf(refusal));
  }

  /**
   * @param {string} word a key or a value
   * @param {string} isNoWord the error for anything but a single word
   * @returns {string} the error, or nothing. Hidden characters are left to the store, which allows more than a room.
   */
  #checkWord(word, isNoWord) {
    const problem = problemOf(word);
    if (problem === 'empty' || problem === 'spaces') return isNoWord;
    return problem === 'long' ? this.#words.tooLong({ bytes: MAX_WORD_BYTES }) : '';
  }

  /**
   * @param {'key' | 'value'} name
   * @param {string} text
   * @param {(text: string) => void} onInput
   */
  #field(name, text, onInput) {
    const follow = (/** @type {Event} */ { target }) => {
      onInput(/** @type {HTMLInputElement} */ (target).value);
      this.#error = '';
      this.#render();
    };
    return html`<label>
      ${this.#words[name]}
      <input name=${name} .value=${text} autocomplete="off" autocapitalize="off" spellcheck="false" @input=${follow} />
    </label>`;
  }

  #render() {
    const words = this.#words;
    const choice = (/** @type {Operation} */ operation) =>
      html`<label>
        <input
          type="radio"
          name="operation"
          .checked=${operation === this.#operation}
          @change=${() => this.#choose(operation)}
        />
        ${words.operations[operation]}
      </label>`;
    const valueField = this.#field('value', this.#value, (text) => (this.#value = text));
    render(
      html`<form @submit=${(/** @type {SubmitEvent} */ event) => this.#submit(event)}>
        <div class="row" role="radiogroup" aria-label=${words.operation}>${OPERATIONS.map(choice)}</div>
        <div class="fields">
          ${this.#field('key', this.#key, (text) => this.#typeKey(text))} ${this.#operation === 'put' ? valueField : ''}
        </div>
        <button type="submit" class="primary">${words.send}</button>
        <p class="note" role="status">${this.#warning}</p>
        <p class="error" role="alert">${withCode(this.#error)}</p>
      </form>`,
      this.#body,
    );
  }
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 */
export const openRequest = (host, app) => new RequestDialog(host, app).open();
