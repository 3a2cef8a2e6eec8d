// The clients with their requests, and the form for a new request.

import { html, nothing, render } from 'lit-html';
import { findFreeClient } from '../../../core/model/clients.js';
import { commandText, contentText } from '../../../core/model/commands.js';
import { localName } from '../../../core/model/names.js';
import { labelText } from '../../../core/model/protocol-words.js';
import { joinItems } from '../../../core/model/punctuation.js';
import { displayName, findLastKey, suggestWrite } from '../../../core/model/selectors.js';
import { choiceName } from '../../../core/model/vocabulary.js';
import { withCode } from '../../../core/widgets/code.js';
import { withAsciiSigns } from '../model/typed-request.js';
import { panelTexts } from '../texts/panels.js';
import { describeStore } from './store.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').ClientCard} ClientCard */

/** @type {(value: string, label: string) => unknown} */
const option = (value, label) => html`<option value=${value}>${label}</option>`;

export class ClientsPanel {
  #host;
  #app;
  /** Whether the form has filled the field itself. The text can't tell, because the user may type just the same. */
  #isSuggested = true;
  /** What the user has typed and not yet sent. */
  #draft = '';

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return panelTexts(this.#tag).clients;
  }

  /**
   * Prepares the form for a request.
   *
   * @param {import('../../../core/session/panels.js').ClientFormRequest} [request]
   */
  focus({ client, to, operation } = {}) {
    const { elements } = /** @type {HTMLFormElement} */ (this.#host.querySelector('form'));
    for (const [name, value] of Object.entries({ client, to })) {
      const field = /** @type {HTMLSelectElement | null} */ (elements.namedItem(name));
      if (value !== undefined && field) field.value = value;
    }
    if (this.#draft) this.#offerDraft(operation);
    else if (operation || this.#isSuggested) this.#suggest(operation);
    this.#field?.focus();
    this.#field?.select();
  }

  get #field() {
    return this.#host.querySelector('input');
  }

  /** @param {string} text as it was typed */
  #readRequest(text) {
    const { wasm } = this.#app.session;
    return wasm.read_request(withAsciiSigns(text, wasm));
  }

  /**
   * Another operation takes only the draft's key, and the whole draft returns with its own operation.
   *
   * @param {string | undefined} operation
   */
  #offerDraft(operation) {
    const request = this.#readRequest(this.#draft);
    if (request && operation && operation !== request.operation) this.#suggest(operation, request.key);
    else this.#fill(this.#draft, { isSuggested: false });
  }

  /**
   * Writes a request into the field, by default one that will succeed.
   *
   * @param {string} [operation]
   * @param {string} [typedKey]
   */
  #suggest(operation = 'put', typedKey = undefined) {
    const { view, settings } = this.#app.session;
    const write = suggestWrite(view, settings);
    const request =
      operation === 'put'
        ? `put ${typedKey ?? write.key} ${write.value}`
        : `${operation} ${typedKey ?? findLastKey(view) ?? write.key}`;
    this.#fill(commandText(request), { isSuggested: true });
  }

  /**
   * @param {string} text
   * @param {{ isSuggested: boolean }} origin
   */
  #fill(text, { isSuggested }) {
    this.#isSuggested = isSuggested;
    if (this.#field) this.#field.value = text;
    this.render();
  }

  #onInput = () => {
    this.#isSuggested = false;
    this.#draft = this.#field?.value.trim() ?? '';
    this.render();
  };

  render() {
    const { view } = this.#app.session;
    const { label, columns } = this.#texts;
    const isNew = !this.#field;
    render(
      html`${this.#form()}
        <div class="scroll" tabindex="0" role="group" aria-label=${label}>
          <table class="plain clients">
            <thead>
              <tr>
                <th scope="col"><span class="visually-hidden">${columns.client}</span></th>
                <th scope="col">${columns.waits}</th>
                <th scope="col">${columns.answer}</th>
              </tr>
            </thead>
            <tbody>
              ${view.clients.map((client) => this.#row(client))}
            </tbody>
          </table>
        </div>
        <p class="note">${describeStore(this.#app)}</p>`,
      this.#host,
    );
    if (isNew) this.#suggest();
  }

  #form() {
    const { view, vocabulary } = this.#app.session;
    const texts = this.#texts;
    const tag = this.#tag;
    const isRead = this.#readRequest(this.#field?.value ?? '')?.operation === 'get';
    const toggleTraffic = () => this.#app.apply('clients', `traffic ${view.traffic ? 'off' : 'on'}`);
    const targets = view.nodes.filter((node) => node.accepts_clients);
    return html`<form class="request" novalidate @submit=${this.#submit}>
      <div class="row">
        <input
          name="request"
          aria-label=${texts.request}
          aria-describedby="${this.#app.id}-request-forms"
          size="6"
          autocomplete="off"
          autocapitalize="off"
          spellcheck="false"
          @input=${this.#onInput}
        />
        <select name="client" aria-label=${texts.client}>
          <option value="">${texts.anyClient}</option>
          ${view.clients.map(({ id }) => option(id, localName(id, tag)))}
        </select>
        <select name="to" aria-label=${texts.server}>
          <option value="">${texts.toLeader}</option>
          ${targets.map(({ id, name }) => option(id, texts.to({ name: localName(name, tag) })))}
        </select>
      </div>
      <p class="note" id="${this.#app.id}-request-forms">${texts.forms}</p>
      <div class="row">
        <button type="submit" class="primary">${texts.send}</button>
        <select name="by" aria-label=${texts.reads} ?hidden=${!isRead || vocabulary.reads.length === 0}>
          <option value="">${texts.byDefault}</option>
          ${vocabulary.reads.map((method) => option(method, texts.by({ method: choiceName(method, tag) })))}
        </select>
        <button type="button" role="switch" class="switch" aria-checked=${view.traffic} @click=${toggleTraffic}>
          ${texts.traffic}
        </button>
      </div>
      <p class="error" role="alert">${withCode(this.#app.feedback('clients'))}</p>
    </form>`;
  }

  /** @param {ClientCard} client */
  #row({ id, running, last, queued }) {
    const texts = this.#texts.state;
    const tag = this.#tag;
    const target = running?.to && texts.at({ name: displayName(this.#app.session.view, running.to, tag) });
    const notes = [target ?? (running?.busy ? texts.busy : texts.notSent)];
    if (running && running.attempts > 1) notes.push(texts.attempt({ number: running.attempts }));
    if (queued > 0) notes.push(texts.queued({ count: queued }));
    const state = running ? joinItems(notes, tag) : texts.nothing;
    return html`<tr>
      <th scope="row">${localName(id, tag)}</th>
      <td>${running && contentText(running)} <span class="muted">${state}</span></td>
      <td>${last ? html`${contentText(last)} → <b>${labelText(last.answer, tag, last.phrase)}</b>` : nothing}</td>
    </tr>`;
  }

  #submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    const text = (/** @type {string} */ name) => String(data.get(name) ?? '').trim();
    const { wasm } = this.#app.session;
    const typed = withAsciiSigns(text('request'), wasm);
    const request = wasm.read_request(typed);
    if (!request) return this.#app.setFeedback('clients', this.#texts.invalid({ text: text('request') }));
    // What is typed wins over what is chosen in the lists.
    const client = request.client ?? (text('client') || findFreeClient(this.#app.session.view));
    const target = request.to ?? text('to');
    const to = ['', 'leader'].includes(target) ? undefined : target;
    const chosenRead = request.operation === 'get' ? text('by') : '';
    const by = request.by ?? (chosenRead || undefined);
    const { warning, ...parts } = request;
    if (!this.#app.submit({ ...parts, client, to, by })) return;
    // Other warnings depend on the run. Only a text with a verb means the same in a script, where `t=2s` is suspect.
    const { session } = this.#app;
    const keyWarning = /^(put|get|delete) /i.test(typed) ? session.stepWarning(typed) : undefined;
    const readStep = `get ${client} ${request.key}${by ? ` by ${by}` : ''}`;
    const readWarning = request.operation === 'get' ? session.stepWarning(readStep) : undefined;
    this.#app.setFeedback('clients', warning ?? keyWarning ?? readWarning);
    this.#draft = '';
    if (request.operation === 'put' && this.#isSuggested) this.#suggest();
  };
}
