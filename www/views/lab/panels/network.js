// The whole network: split it, and change what all links do to messages. Values are written as in scripts:
// `10ms..20ms`.

import { html, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { localName } from '../../../core/model/names.js';
import { displayName, partitionStep } from '../../../core/model/selectors.js';
import { withCode } from '../../../core/widgets/code.js';
import { panelTexts } from '../texts/panels.js';

/** @typedef {import('../../../core/session/app.js').App} App */

/** The properties of a link, named as in steps. */
const PROPERTIES = /** @type {const} */ (['latency', 'loss', 'duplication', 'reordering']);

export class NetworkPanel {
  #host;
  #app;
  /** What the user has typed and not applied yet. @type {Map<string, string>} */
  #drafts = new Map();
  /** The nodes to cut off. @type {Set<string>} */
  #chosen = new Set();
  #runId = 0;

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
    return panelTexts(this.#tag).network;
  }

  focus() {
    this.render();
    /** @type {HTMLElement | null} */ (this.#host.querySelector('.partition-form input'))?.focus();
  }

  render() {
    const { runId } = this.#app.session;
    if (this.#runId !== runId) {
      this.#runId = runId;
      this.#drafts.clear();
      this.#chosen.clear();
    }
    render([this.#partitionForm(), this.#propertiesForm(), this.#linkTable()], this.#host);
  }

  #partitionForm() {
    const { view } = this.#app.session;
    const texts = this.#texts;
    const step = partitionStep(view, [...this.#chosen]);
    const toggle = (/** @type {string} */ id) => {
      if (!this.#chosen.delete(id)) this.#chosen.add(id);
      this.render();
    };
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      if (step) this.#app.apply('partition', step);
    };
    const heal = () => {
      if (view.links.some(({ cut }) => cut)) this.#app.apply('partition', 'heal');
      else this.#app.setFeedback('partition', texts.noCut);
    };
    return html`<form class="row partition-form" @submit=${submit}>
      <fieldset>
        <legend>${texts.choose}</legend>
        ${view.nodes.map(
          ({ id, name }) =>
            html`<label class="check"
              ><input
                type="checkbox"
                .checked=${live(this.#chosen.has(id))}
                @change=${() => toggle(id)}
              />${localName(name, this.#tag)}</label
            >`,
        )}
      </fieldset>
      <button type="submit" ?disabled=${step === undefined}>${texts.cut}</button>
      <button type="button" title=${texts.healHint} @click=${heal}>${texts.heal}</button>
      <p class="error" role="alert">${withCode(this.#app.feedback('partition'))}</p>
    </form>`;
  }

  #propertiesForm() {
    const { network } = this.#app.session.view;
    const texts = this.#texts;
    const rememberDraft = (/** @type {Event} */ event) => {
      const { name, value } = /** @type {HTMLInputElement} */ (event.currentTarget);
      this.#drafts.set(name, value);
    };
    return html`<form class="fields" novalidate @submit=${this.#applyProperties}>
      ${PROPERTIES.map(
        (name) =>
          html`<label title=${texts.example({ example: texts.examples[name] })}
            >${texts.properties[name]}
            <input
              name=${name}
              autocomplete="off"
              spellcheck="false"
              .value=${live(this.#drafts.get(name) ?? network[name])}
              @input=${rememberDraft}
          /></label>`,
      )}
      <div class="row"><button type="submit">${texts.apply}</button></div>
      <p class="error" role="alert">${withCode(this.#app.feedback('network'))}</p>
    </form>`;
  }

  #linkTable() {
    const { view } = this.#app.session;
    const texts = this.#texts;
    if (view.links.length === 0) return html`<p class="note">${texts.allEqual}</p>`;
    return html`<div class="scroll" tabindex="0" role="group" aria-label=${texts.differing}>
      <table class="plain">
        <thead>
          <tr>
            <th scope="col">${texts.link}</th>
            ${PROPERTIES.map((name) => html`<th scope="col">${texts.properties[name]}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${view.links.map(
            (link) =>
              html`<tr>
                <th scope="row">
                  ${displayName(view, link.from, this.#tag)} → ${displayName(view, link.to, this.#tag)}
                </th>
                ${
                  link.cut
                    ? html`<td colspan=${PROPERTIES.length}><b>${texts.isCut}</b></td>`
                    : PROPERTIES.map((name) => html`<td>${link[name]}</td>`)
                }
              </tr>`,
          )}
        </tbody>
      </table>
    </div>`;
  }

  /** Applies all changes or none: after an error the earlier ones are reverted, and the fields keep their texts. */
  #applyProperties = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const { network } = this.#app.session.view;
    const changed = PROPERTIES.filter((name) => {
      const draft = this.#drafts.get(name);
      return draft !== undefined && draft.trim() !== network[name];
    });
    const empty = changed.find((name) => this.#drafts.get(name)?.trim() === '');
    if (empty) {
      const texts = this.#texts;
      return this.#app.setFeedback(
        'network',
        texts.empty({ label: texts.properties[empty], example: texts.examples[empty] }),
      );
    }
    const steps = changed.map((name) => `${name} all ${this.#drafts.get(name)?.trim()}`);
    for (const [i, step] of steps.entries()) {
      const error = this.#app.tryApply(step);
      if (error === undefined) continue;
      this.#app.tryApply(...changed.slice(0, i).map((earlier) => `${earlier} all ${network[earlier]}`));
      return this.#app.setFeedback('network', error);
    }
    this.#drafts.clear();
    this.#app.setFeedback('network', steps.map((step) => this.#app.session.stepWarning(step)).find(Boolean));
  };
}
