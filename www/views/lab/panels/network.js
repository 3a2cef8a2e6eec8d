// The whole network: split it, and change what all links do to messages. Values are written as in scripts:
// `10ms..20ms`.

import { html, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { displayName, partitionStep } from '../../../core/model/selectors.js';
import { withCode } from '../../../core/widgets/code.js';

/** @typedef {import('../../../core/session/app.js').App} App */

/** The properties of a link, named as in steps. */
const PROPERTIES = /** @type {const} */ ([
  { name: 'latency', label: 'Delay', example: '20ms or 10ms..20ms' },
  { name: 'loss', label: 'Lost', example: '5%' },
  { name: 'duplication', label: 'Arrives twice', example: '2%' },
  { name: 'reordering', label: 'Can arrive out of order', example: '10%' },
]);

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
      else this.#app.setFeedback('partition', 'No link is cut.');
    };
    return html`<form class="row partition-form" @submit=${submit}>
      <fieldset>
        <legend>Cut these servers off</legend>
        ${view.nodes.map(
          ({ id, name }) =>
            html`<label class="check"
              ><input
                type="checkbox"
                .checked=${live(this.#chosen.has(id))}
                @change=${() => toggle(id)}
              />${name}</label
            >`,
        )}
      </fieldset>
      <button type="submit" ?disabled=${step === undefined}>Cut</button>
      <button type="button" title="Heals every link" @click=${heal}>Heal all</button>
      <p class="error" role="alert">${withCode(this.#app.feedback('partition'))}</p>
    </form>`;
  }

  #propertiesForm() {
    const { network } = this.#app.session.view;
    const rememberDraft = (/** @type {Event} */ event) => {
      const { name, value } = /** @type {HTMLInputElement} */ (event.currentTarget);
      this.#drafts.set(name, value);
    };
    return html`<form class="fields" novalidate @submit=${this.#applyProperties}>
      ${PROPERTIES.map(
        ({ name, label, example }) =>
          html`<label title="For example ${example}"
            >${label}
            <input
              name=${name}
              autocomplete="off"
              spellcheck="false"
              .value=${live(this.#drafts.get(name) ?? network[name])}
              @input=${rememberDraft}
          /></label>`,
      )}
      <div class="row"><button type="submit">Apply to all links</button></div>
      <p class="error" role="alert">${withCode(this.#app.feedback('network'))}</p>
    </form>`;
  }

  #linkTable() {
    const { view } = this.#app.session;
    if (view.links.length === 0) return html`<p class="note">All links are equal, and none is cut.</p>`;
    return html`<div class="scroll" tabindex="0" role="group" aria-label="Links that differ">
      <table class="plain">
        <thead>
          <tr>
            <th scope="col">link</th>
            ${PROPERTIES.map(({ label }) => html`<th scope="col">${label}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${view.links.map(
            (link) =>
              html`<tr>
                <th scope="row">${displayName(view, link.from)} → ${displayName(view, link.to)}</th>
                ${
                  link.cut
                    ? html`<td colspan=${PROPERTIES.length}><b>cut</b></td>`
                    : PROPERTIES.map(({ name }) => html`<td>${link[name]}</td>`)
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
    const changed = PROPERTIES.filter(({ name }) => {
      const draft = this.#drafts.get(name);
      return draft !== undefined && draft.trim() !== network[name];
    });
    const empty = changed.find(({ name }) => this.#drafts.get(name)?.trim() === '');
    if (empty) return this.#app.setFeedback('network', `“${empty.label}” is empty. Enter ${empty.example}.`);
    const steps = changed.map(({ name }) => `${name} all ${this.#drafts.get(name)?.trim()}`);
    for (const [i, step] of steps.entries()) {
      const error = this.#app.tryApply(step);
      if (error === undefined) continue;
      this.#app.tryApply(...changed.slice(0, i).map((earlier) => `${earlier.name} all ${network[earlier.name]}`));
      return this.#app.setFeedback('network', error);
    }
    this.#drafts.clear();
    this.#app.setFeedback('network', steps.map((step) => this.#app.session.stepWarning(step)).find(Boolean));
  };
}
