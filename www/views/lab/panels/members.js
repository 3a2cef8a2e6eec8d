// The form that changes the members: all at once, or one server after another.

import { html, nothing, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import {
  FULL_MEMBER,
  changeAllStep,
  changeOneByOneSteps,
  membershipsOf,
  quorumsOf,
} from '../../../core/model/membership.js';
import { reword } from '../../../core/model/names.js';
import { startNodeAction } from '../../../core/model/operator-actions.js';
import { findLeader, nodeProblem } from '../../../core/model/selectors.js';
import { withCode } from '../../../core/widgets/code.js';
import { NO_LEADER } from '../model/resize-cluster.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').NodeCard} NodeCard */

export class MembersPanel {
  #host;
  #app;
  #runId = 0;
  /** The memberships that the user has chosen and not applied yet. @type {Map<string, number>} */
  #chosen = new Map();
  #staysJoint = false;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  focus() {
    /** @type {HTMLElement | null} */ (this.#host.querySelector('input[type="radio"]:checked'))?.focus();
  }

  render() {
    const { runId } = this.#app.session;
    if (this.#runId !== runId) this.#reset();
    this.#runId = runId;
    render(this.#template(), this.#host);
  }

  #reset() {
    this.#chosen.clear();
    this.#staysJoint = false;
  }

  #template() {
    const { view, vocabulary } = this.#app.session;
    const leader = findLeader(view);
    const observer = leader ?? view.nodes.find((card) => card.up) ?? view.nodes[0];
    const current = membershipsOf(view, observer);
    for (const [id, membership] of this.#chosen) {
      if (!current.has(id) || current.get(id) === membership) this.#chosen.delete(id);
    }
    const wanted = new Map([...current].map(([id, membership]) => [id, this.#chosen.get(id) ?? membership]));
    const steps = leader ? changeOneByOneSteps(leader.id, current, wanted) : [];
    const isChanging = observer.node.quorums.length > 1;
    return html` <table class="plain members">
        <thead>
          <tr>
            <th scope="col">server</th>
            ${vocabulary.membership_labels.map((name) => html`<th scope="col">${name}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${view.nodes.map((card) => this.#row(card, wanted.get(card.id) ?? FULL_MEMBER))}
        </tbody>
      </table>
      ${isChanging ? this.#changeInProgress(leader, observer) : this.#buttons(leader, wanted, steps)}
      <p class="error" role="alert">${withCode(this.#app.feedback('members'))}</p>
      ${isChanging ? nothing : html`<p class="note">${this.#describeSteps(leader, steps)}</p>`}`;
  }

  /**
   * @param {NodeCard} card
   * @param {number} membership
   */
  #row(card, membership) {
    const { id, name, node } = card;
    const isChanged = this.#chosen.has(id);
    const radioButton = (/** @type {string} */ label, /** @type {number} */ value) => {
      const choose = () => {
        this.#chosen.set(id, value);
        this.render();
      };
      return html`<td>
        <input
          type="radio"
          name="${this.#app.id}-member-${id}"
          aria-label="${name} ${label}"
          .checked=${live(membership === value)}
          @change=${choose}
        />
      </td>`;
    };
    return html`<tr class=${isChanged ? 'changed' : ''}>
      <th scope="row">
        ${name}${isChanged ? html` <span title="Not applied yet">*</span>` : nothing}
        <span class="muted">${nodeProblem(card) || node.role}</span>
      </th>
      ${this.#app.session.vocabulary.membership_labels.map(radioButton)}
    </tr>`;
  }

  /**
   * @param {NodeCard | undefined} leader
   * @param {Map<string, number>} wanted
   * @param {string[]} steps
   */
  #buttons(leader, wanted, steps) {
    const command = this.#commandForAll();
    const startAction = startNodeAction(this.#app.session.view);
    const toggleJoint = () => {
      this.#staysJoint = !this.#staysJoint;
      this.render();
    };
    const discard = () => {
      this.#reset();
      this.render();
    };
    return html`<div class="row">
      <button
        type="button"
        class="primary"
        ?disabled=${steps.length === 0}
        title="${reword(command?.sentence ?? '')} ${command?.section}"
        @click=${() => leader && this.#apply(changeAllStep(leader.id, wanted, this.#staysJoint))}
      >
        Change all at once
      </button>
      <label class="check" title="Old and new members both count until you end the change"
        ><input type="checkbox" .checked=${live(this.#staysJoint)} @change=${toggleJoint} /> Stop half way</label
      >
      <button
        type="button"
        ?disabled=${steps.length === 0}
        title="Applies only the first change"
        @click=${() => this.#apply(steps[0])}
      >
        Change one server
      </button>
      <button type="button" ?disabled=${this.#chosen.size === 0} @click=${discard}>Discard</button>
      <button
        type="button"
        ?disabled=${startAction.disabledReason !== undefined}
        title=${startAction.hint}
        @click=${() => this.#apply(startAction.step)}
      >
        ${startAction.label}
      </button>
    </div>`;
  }

  #commandForAll() {
    return this.#app.session.vocabulary.admin_commands.find(({ names }) => names === 'all');
  }

  /**
   * @param {NodeCard | undefined} leader
   * @param {string[]} steps
   */
  #describeSteps(leader, steps) {
    if (!leader) return NO_LEADER;
    const names = steps.map((step) => step.split(' ').slice(2).join(' '));
    if (names.length > 0) return `One at a time: ${names.join(', then ')}.`;
    const command = this.#commandForAll();
    return html`${reword(command?.sentence ?? '')} <cite>${command?.section}</cite>`;
  }

  /**
   * @param {NodeCard | undefined} leader
   * @param {NodeCard} observer
   */
  #changeInProgress(leader, observer) {
    const [after, before] = quorumsOf(observer).map(({ voters, needed }) => `${needed} of ${voters.join(' ')}`);
    const command = this.#app.session.vocabulary.admin_commands.find(({ verb }) => verb === 'leave');
    return html`<p><b>Change in progress:</b> ${before} and ${after} must agree.</p>
      <div class="row">
        <button
          type="button"
          class="primary"
          ?disabled=${!leader}
          title=${reword(command?.sentence ?? '')}
          @click=${() => leader && this.#apply(`tell ${leader.id} leave`)}
        >
          ${command?.label ?? 'End the change'}
        </button>
        <cite>${command?.section}</cite>
      </div>`;
  }

  /** @param {string | undefined} step */
  #apply(step) {
    if (step) this.#app.apply('members', step);
  }
}
