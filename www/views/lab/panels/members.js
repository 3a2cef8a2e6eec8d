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
import { startNodeAction } from '../../../core/model/operator-actions.js';
import { findLeader } from '../../../core/model/selectors.js';
import { withCode } from '../../../core/widgets/code.js';
import { roleOrProblem, vocabularyOf } from '../model/local-words.js';
import { panelTexts } from '../texts/panels.js';
import { stateTexts } from '../texts/state.js';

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

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return panelTexts(this.#tag).members;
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
    const { view } = this.#app.session;
    const vocabulary = vocabularyOf(this.#app);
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
            <th scope="col">${this.#texts.server}</th>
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
    const { id, name } = card;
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
        ${name}${isChanged ? html` <span title=${this.#texts.pending}>*</span>` : nothing}
        <span class="muted">${roleOrProblem(card, this.#tag)}</span>
      </th>
      ${vocabularyOf(this.#app).membership_labels.map(radioButton)}
    </tr>`;
  }

  /**
   * @param {NodeCard | undefined} leader
   * @param {Map<string, number>} wanted
   * @param {string[]} steps
   */
  #buttons(leader, wanted, steps) {
    const command = this.#commandForAll();
    const texts = this.#texts;
    const startAction = startNodeAction(this.#app.session.view, this.#tag);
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
        title="${command?.sentence ?? ''} ${command?.section}"
        @click=${() => leader && this.#apply(changeAllStep(leader.id, wanted, this.#staysJoint))}
      >
        ${texts.changeAll}
      </button>
      <label class="check" title=${texts.stayJointHint}
        ><input type="checkbox" .checked=${live(this.#staysJoint)} @change=${toggleJoint} /> ${texts.stayJoint}</label
      >
      <button
        type="button"
        ?disabled=${steps.length === 0}
        title=${texts.changeOneHint}
        @click=${() => this.#apply(steps[0])}
      >
        ${texts.changeOne}
      </button>
      <button type="button" ?disabled=${this.#chosen.size === 0} @click=${discard}>${texts.discard}</button>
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
    return vocabularyOf(this.#app).admin_commands.find(({ names }) => names === 'all');
  }

  /**
   * @param {NodeCard | undefined} leader
   * @param {string[]} steps
   */
  #describeSteps(leader, steps) {
    if (!leader) return stateTexts(this.#tag).resize.noLeader;
    const names = steps.map((step) => step.split(' ').slice(2).join(' '));
    const texts = this.#texts;
    if (names.length > 0) {
      const sequence = names.reduce((first, second) => texts.sequence({ first, second }));
      return texts.steps({ steps: sequence });
    }
    const command = this.#commandForAll();
    return html`${command?.sentence ?? ''}
      <cite>${this.#app.language.translate(command?.section ?? '', 'citation')}</cite>`;
  }

  /**
   * @param {NodeCard | undefined} leader
   * @param {NodeCard} observer
   */
  #changeInProgress(leader, observer) {
    const texts = this.#texts;
    const [after, before] = quorumsOf(observer).map(({ voters, needed }) =>
      texts.quorum({ needed, servers: voters.join(' ') }),
    );
    const command = vocabularyOf(this.#app).admin_commands.find(({ verb }) => verb === 'leave');
    return html`<p><b>${texts.inProgress}</b> ${texts.mustAgree({ before, after })}</p>
      <div class="row">
        <button
          type="button"
          class="primary"
          ?disabled=${!leader}
          title=${command?.sentence ?? ''}
          @click=${() => leader && this.#apply(`tell ${leader.id} leave`)}
        >
          ${command?.label ?? texts.end}
        </button>
        <cite>${this.#app.language.translate(command?.section ?? '', 'citation')}</cite>
      </div>`;
  }

  /** @param {string | undefined} step */
  #apply(step) {
    if (step) this.#app.apply('members', step);
  }
}
