// Compares protocols: the same clients, seed and faults side by side. One clock moves all clusters, and each step of
// the user applies to all. A cluster that refuses a step says so. Panels show only the first cluster.

import { html, nothing, render } from 'lit-html';
import { App } from '../app/app.js';
import { Session } from '../app/session.js';
import { ClusterView } from './cluster-view.js';
import { formatCount } from '../model/format.js';
import { keptSettings } from '../model/selectors.js';
import { closeDialog, openDialog } from '../ui/dialog.js';

/** @typedef {{ session: Session, view: ClusterView, title: HTMLElement, element: HTMLElement }} Column */

/** More clusters do not fit next to the first one. */
const MAX_OTHERS = 2;

export class Comparison {
  #rings;
  #app;
  /** The title of the first cluster. */
  #title = document.createElement('p');
  /** @type {Column[]} */
  #columns = [];
  #runId = -1;
  /** The protocols next to the first one. @type {string[]} */
  protocols = [];

  /** @param {HTMLElement} rings contains the column of the first cluster @param {App} app */
  constructor(rings, app) {
    this.#rings = rings;
    this.#app = app;
    this.#title.className = 'column-title';
    app.subscribe(() => this.#update());
  }

  /** Restarts the cluster next to others. An empty list ends the comparison. @param {string[]} protocols */
  async show(protocols) {
    const { session } = this.#app;
    this.protocols = protocols.filter((name) => name !== session.vocabulary.protocol).slice(0, MAX_OTHERS);
    this.#runId = -1;
    if (this.protocols.length > 0) await this.#app.start({ ...session.settings, traffic: session.view.traffic });
    this.#update();
  }

  #update() {
    const { session } = this.#app;
    if (this.#runId !== session.runId) {
      this.#runId = session.runId;
      this.#rebuild();
    }
    if (this.protocols.length === 0) return;
    renderTitle(this.#title, session);
    for (const column of this.#columns) renderTitle(column.title, column.session);
  }

  #rebuild() {
    const { session, player } = this.#app;
    player.removeOtherSessions();
    for (const column of this.#columns) {
      column.view.destroy();
      column.session.close();
      column.element.remove();
    }
    this.#columns = [];
    this.#title.remove();
    if (session.scenario.lines.length > 0 && this.protocols.length > 0) {
      this.protocols = [];
      this.#app.setFeedback('caption', 'A scenario is for one protocol, so the comparison has ended.');
    }
    this.protocols = this.protocols.filter((name) => name !== session.vocabulary.protocol);
    this.#rings.dataset.columns = String(1 + this.protocols.length);
    this.#rings.closest('.layout')?.classList.toggle('is-comparing', this.protocols.length > 0);
    if (this.protocols.length === 0) return;
    this.#rings.firstElementChild?.prepend(this.#title);
    this.#columns = this.protocols.map((protocol) => this.#createColumn(protocol));
  }

  /** @param {string} protocol @returns {Column} */
  #createColumn(protocol) {
    const { session, player } = this.#app;
    const { seed, clients } = session.view;
    const other = new Session(session.wasm, { protocol, seed, ...keptSettings(session), num_clients: clients.length });
    const app = new App(other, player);
    player.addSession(other, (error) => app.setFeedback('caption', error));
    const element = document.createElement('div');
    element.className = 'column';
    element.setAttribute('role', 'group');
    element.setAttribute('aria-label', other.vocabulary.title);
    element.innerHTML = `<p class="column-title"></p><div class="ring-host"></div>
      <div class="caption-host"></div><div class="menus"></div>`;
    this.#rings.append(element);
    const title = /** @type {HTMLElement} */ (element.firstElementChild);
    return { session: other, view: new ClusterView(app, element, []), title, element };
  }
}

/** @param {HTMLElement} host @param {Session} session */
function renderTitle(host, { vocabulary, view }) {
  const answers = view.clients.reduce((sum, client) => sum + client.answered, 0);
  render(
    html`<strong>${vocabulary.title}</strong>
      <span class="muted">${formatCount(answers, 'answer')}, ${formatCount(view.steps, 'event')}</span>`,
    host,
  );
}

/** The dialog that chooses the protocols. @param {HTMLElement} host @param {App} app @param {Comparison} comparison */
export function openComparison(host, app, comparison) {
  const body = openDialog(host, 'Compare protocols', 'comparison');
  const { protocols, vocabulary } = app.session;
  const others = protocols.filter(({ protocol }) => protocol !== vocabulary.protocol);
  const isComparing = comparison.protocols.length > 0;
  const show = (/** @type {string[]} */ chosen) => {
    comparison.show(chosen);
    closeDialog(body);
  };
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    show(data.getAll('protocol').map(String));
  };
  render(
    html`<form @submit=${submit} @change=${() => limitChoices(body)}>
      <p>Up to two other protocols run next to ${vocabulary.title}, with the same clients, seed and faults.</p>
      ${others.map(
        ({ protocol, title, sentence }, at) =>
          html`<label class="check comparison-choice"
            ><input
              type="checkbox"
              name="protocol"
              value=${protocol}
              ?checked=${isComparing ? comparison.protocols.includes(protocol) : at < MAX_OTHERS}
            />
            <span><strong>${title}</strong> <span class="muted">${sentence}</span></span></label
          >`,
      )}
      <div class="row">
        <button type="submit" class="primary">Restart side by side</button>
        ${
          isComparing
            ? html`<button type="button" @click=${() => show([])}>Show only ${vocabulary.title}</button>`
            : nothing
        }
      </div>
    </form>`,
    body,
  );
  limitChoices(body);
}

/** Disables the other boxes while no more clusters fit. @param {HTMLElement} form */
function limitChoices(form) {
  const boxes = [...form.querySelectorAll('input')];
  const isFull = boxes.filter((box) => box.checked).length >= MAX_OTHERS;
  for (const box of boxes) box.disabled = isFull && !box.checked;
}
