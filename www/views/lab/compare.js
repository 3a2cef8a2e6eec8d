// Compares protocols: the same size, clients, seed and faults side by side. One clock moves all clusters, and each step
// of the user applies to all, by role. A cluster that refuses a step says so. The State tab shows all clusters,
// and the other tabs show the first.

import { html, render } from 'lit-html';
import { App } from '../../core/session/app.js';
import { Session } from '../../core/session/session.js';
import { ClusterView } from './cluster-view.js';
import { joinItems } from '../../core/model/punctuation.js';
import { keptSettings } from '../../core/model/selectors.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { comparedApps } from './model/compared-apps.js';
import { sizesBeside, spareLeaders } from './model/compared-sizes.js';
import { counterpartStep } from './model/counterparts.js';
import { vocabularyOf } from './model/local-words.js';
import { labTexts } from './texts/lab.js';

/** @typedef {{ app: App, session: Session, view: ClusterView, title: HTMLElement, element: HTMLElement }} Column */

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
  #menuHost;
  /** The servers that a step has crashed or paused together, newest last. @type {Map<Session, string>[]} */
  #stopped = [];

  /**
   * @param {HTMLElement} rings contains the column of the first cluster
   * @param {HTMLElement} menuHost
   * @param {App} app
   */
  constructor(rings, menuHost, app) {
    this.#menuHost = menuHost;
    this.#rings = rings;
    this.#app = app;
    this.#title.className = 'column-title';
    app.subscribe(() => this.#update());
    app.signal.addEventListener('abort', () => this.#removeColumns());
  }

  /**
   * Restarts the cluster next to others. An empty list ends the comparison.
   *
   * @param {string[]} protocols
   */
  async show(protocols) {
    const { session } = this.#app;
    this.#app.compared = protocols.filter((name) => name !== session.vocabulary.protocol).slice(0, MAX_OTHERS);
    this.#runId = -1;
    if (this.#app.compared.length > 0) await this.#restart();
    this.#app.update();
  }

  /** New clusters have nothing to compare until time runs, so a pause of the previous run does not carry over. */
  async #restart() {
    const { session, player } = this.#app;
    const settings = { ...session.settings, ...spareLeaders(session), traffic: session.view.traffic };
    const hasStarted = await this.#app.start(settings);
    if (!hasStarted) return;
    if (prefersStillness()) player.rest();
    else player.play();
  }

  #update() {
    const { session } = this.#app;
    if (this.#runId !== session.runId) {
      this.#runId = session.runId;
      this.#rebuild();
    }
    if (this.#app.compared.length === 0) return;
    renderTitle(this.#title, this.#app);
    for (const column of this.#columns) renderTitle(column.title, column.app);
  }

  #removeColumns() {
    const { player } = this.#app;
    player.removeOtherSessions();
    for (const column of this.#columns) {
      column.view.destroy();
      column.session.close();
      column.element.remove();
    }
    this.#columns = [];
    comparedApps.delete(this.#app);
    this.#stopped = [];
    player.planStep = undefined;
    this.#title.remove();
  }

  #rebuild() {
    const { session, player } = this.#app;
    this.#removeColumns();
    if (session.scenario.lines.length > 0 && this.#app.compared.length > 0) {
      this.#app.compared = [];
      this.#app.setFeedback('caption', labTexts(this.#app.language.tag).comparison.ended);
    }
    this.#app.compared = this.#app.compared.filter((name) => name !== session.vocabulary.protocol);
    if (this.#app.compared.length === 0) return;
    this.#rings.firstElementChild?.prepend(this.#title);
    this.#columns = this.#app.compared.map((protocol) => this.#createColumn(protocol));
    const apps = this.#columns.map(({ app }) => app);
    comparedApps.set(this.#app, apps);
    player.planStep = (step, own) => this.#planStep(step, own);
  }

  /**
   * @param {string} step
   * @param {Session} own
   * @returns {(session: Session) => string | undefined}
   */
  #planStep(step, own) {
    const { tag } = this.#app.language;
    const planFor = (/** @type {Session} */ session) =>
      session === own ? { step } : counterpartStep(step, own.view, session.view, this.#stoppedWith(own, session), tag);
    const plans = new Map([this.#app, ...this.#columns].map(({ session }) => [session, planFor(session)]));
    /** @type {Map<Session, string>} */
    const stopped = new Map();
    if (/^(crash|tear|pause) /.test(step)) this.#stopped.push(stopped);
    return (session) => {
      const plan = plans.get(session) ?? { step };
      if ('error' in plan) return plan.error;
      const error = session.apply(plan.step);
      if (error === undefined) stopped.set(session, plan.step.split(' ')[1]);
      return error;
    };
  }

  /**
   * A server that has stopped leads no longer, so only this tells what to restart with it.
   *
   * @param {Session} own
   * @param {Session} other
   */
  #stoppedWith(own, other) {
    const ids = own.view.nodes.filter(({ up, paused }) => !up || paused).map(({ id }) => id);
    const pairs = this.#stopped.map((group) => /** @type {const} */ ([group.get(own) ?? '', group.get(other) ?? '']));
    return new Map(pairs.filter(([id]) => ids.includes(id)));
  }

  /**
   * @param {string} protocol
   * @returns {Column}
   */
  #createColumn(protocol) {
    const { session, player } = this.#app;
    const { seed, clients } = session.view;
    const card = session.protocols.find((each) => each.protocol === protocol);
    const sizes = { ...(card && sizesBeside(card, session)), num_clients: clients.length };
    const other = new Session(session.wasm, { protocol, seed, ...keptSettings(session), ...sizes });
    const app = new App(other, player);
    app.language = this.#app.language;
    // The panels render with the first cluster.
    app.subscribe(() => this.#app.update());
    player.addSession(other, (error) => app.setFeedback('caption', error));
    const element = document.createElement('div');
    element.className = 'column';
    element.setAttribute('role', 'group');
    element.setAttribute('aria-label', vocabularyOf(app).title);
    const title = Object.assign(document.createElement('p'), { className: 'column-title' });
    element.append(title);
    this.#rings.append(element);
    return { app, session: other, view: new ClusterView(app, element, this.#menuHost), title, element };
  }
}

/**
 * @param {HTMLElement} host
 * @param {App} app
 */
function renderTitle(host, app) {
  const { view } = app.session;
  const { tag } = app.language;
  const { summary } = labTexts(tag);
  const answers = view.clients.reduce((sum, client) => sum + client.answered, 0);
  const counts = [summary.answers({ count: answers }), summary.events({ count: view.steps })];
  render(html`<strong>${vocabularyOf(app).title}</strong> <span class="muted">${joinItems(counts, tag)}</span>`, host);
}
