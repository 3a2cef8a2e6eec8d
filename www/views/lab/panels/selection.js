// The selected server, message, link or client in the inspector: what the user can do with it, and its facts.

import { html, nothing } from 'lit-html';
import { menuOf } from '../../../core/session/menus.js';
import { thingKey } from '../../../core/model/labels.js';
import { labTexts } from '../texts/lab.js';
import { stateTexts } from '../texts/state.js';
import { actionForm } from './action-form.js';
import { describeClient, describeLink, describeMessage, describeNode } from './inspector-facts.js';
import { applyTyped } from './typed-step.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/labels.js').Thing} Thing */
/** @typedef {import('../../../core/model/thing-actions.js').Action} Action */
/** @typedef {import('../../../core/model/types.js').MessageCard} MessageCard */
/** @typedef {import('../../../core/model/types.js').Fact} Fact */
/** @typedef {import('./inspector-facts.js').Description} Description */
/** @typedef {import('../../../core/session/panels.js').ActionRequest} ActionRequest */

export class SelectionView {
  #app;
  #update;
  /**
   * The selected message. It stays visible after its arrival.
   *
   * @type {{ message: MessageCard, contents: Fact[] } | undefined}
   */
  #message;
  /** The action whose form is open. @type {ActionRequest | undefined} */
  #form;

  /**
   * @param {App} app
   * @param {() => void} update renders the inspector
   */
  constructor(app, update) {
    this.#app = app;
    this.#update = update;
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return stateTexts(this.#tag).inspector;
  }

  /** @param {ActionRequest} request */
  openForm(request) {
    this.#form = request;
    this.#update();
  }

  /**
   * @param {Thing} thing
   * @returns {unknown} undefined if the thing no longer exists
   */
  template(thing) {
    if (this.#form && thingKey(thing) !== thingKey(this.#form.thing)) this.#form = undefined;
    const description = this.#describe(thing);
    if (!description) return undefined;
    const { title, state, facts } = description;
    const askWhy = () => 'id' in thing && this.#app.show('causes', { question: `${thing.kind} ${thing.id}` });
    const canAsk = thing.kind !== 'link' && this.#app.canShow('causes');
    return html`<p class="row">
        <span class="state">${state}</span>
        ${canAsk ? html`<button type="button" class="link" @click=${askWhy}>${this.#texts.why}</button>` : nothing}
      </p>
      ${this.#buttons(thing, title)} ${this.#form ? this.#formTemplate(this.#form) : nothing} ${facts}`;
  }

  /**
   * @param {Thing} thing
   * @returns {Description | undefined}
   */
  #describe(thing) {
    const { session } = this.#app;
    const { view } = session;
    if (thing.kind === 'link') return describeLink(thing.from, thing.to, view, this.#tag);
    if (thing.kind === 'node') {
      const card = view.nodes.find(({ id }) => id === thing.id);
      return card && describeNode(card, this.#app);
    }
    if (thing.kind === 'client') {
      const client = view.clients.find(({ id }) => id === thing.id);
      return client && describeClient(client, view, this.#tag);
    }
    const message = view.messages.find(({ id }) => id === thing.id);
    if (message) {
      const isKnown = this.#message?.message.id === thing.id;
      const contents = isKnown ? this.#message?.contents : session.messageDetails(thing.id)?.facts;
      this.#message = { message, contents: contents ?? [] };
    }
    if (this.#message?.message.id !== thing.id) return undefined;
    return describeMessage(this.#message.message, message !== undefined, this.#message.contents, this.#app);
  }

  /**
   * Buttons for the first group of the menu. "More" opens the whole menu.
   *
   * @param {Thing} thing
   * @param {string} title
   */
  #buttons(thing, title) {
    const actions = menuOf(this.#app, thing);
    const groupEnd = actions.findIndex((action) => action.startsGroup);
    const openMenu = (/** @type {MouseEvent} */ event) => {
      const { left, bottom } = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
      this.#app.show('menu', { thing, at: { x: left, y: bottom } });
    };
    return html`<div class="row actions" role="group" aria-label=${this.#texts.actions({ thing: title })}>
      ${(groupEnd < 0 ? actions : actions.slice(0, groupEnd)).map(
        (action) =>
          html`<button
            type="button"
            ?disabled=${action.disabledReason !== undefined}
            title=${tooltip(action, this.#tag)}
            @click=${() => this.#app.runAction(thing, action, 'inspector')}
          >
            ${action.label}
          </button>`,
      )}
      ${
        groupEnd < 0
          ? nothing
          : html`<button
              type="button"
              aria-haspopup="menu"
              aria-label=${this.#texts.more}
              title=${this.#texts.more}
              @click=${openMenu}
            >
              …
            </button>`
      }
    </div>`;
  }

  /** @param {{ thing: Thing, action: Action }} form */
  #formTemplate({ thing, action }) {
    const close = () => {
      this.#form = undefined;
      this.#update();
    };
    const submit = (/** @type {string} */ step) => applyTyped(this.#app, 'inspector', step) && close();
    return actionForm(thing, action, submit, close, this.#tag);
  }
}

/**
 * @param {Action} action
 * @param {string} tag
 */
function tooltip({ label, key, disabledReason }, tag) {
  if (disabledReason) return stateTexts(tag).inspector.impossible({ action: label, reason: disabledReason });
  return key ? labTexts(tag).withKey({ label, key }) : label;
}
