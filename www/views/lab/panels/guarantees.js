// What the cluster guarantees, and whether it holds. After a violation the panel shows which servers contradict each
// other.

import { html, nothing, render } from 'lit-html';
import { capitalize, formatCount, formatMoment, readableName } from '../../../core/model/format.js';
import { guaranteeRows, guaranteeSummary } from '../model/guarantees.js';
import { reword, rewordValue } from '../../../core/model/names.js';
import { displayName } from '../../../core/model/selectors.js';
import { citation } from '../../why/citation.js';
import { withCode } from '../../../core/widgets/code.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../model/guarantees.js').GuaranteeRow} GuaranteeRow */
/** @typedef {import('../../../core/model/types.js').ViolationCard} ViolationCard */

const STATE_CLASSES = { broken: 'broken', 'not fully checked': 'unchecked', holds: 'intact' };

export class GuaranteesPanel {
  #host;
  #app;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  render() {
    const { session } = this.#app;
    const rows = guaranteeRows(session.invariants(), session.gaps());
    const isBroken = rows.some(({ state }) => state === 'broken');
    render(
      html`<div class="guarantees">
        <p class=${isBroken ? 'error' : 'muted'} role="status">${guaranteeSummary(rows)}</p>
        <ul>
          ${rows.map((row) => this.#row(row))}
        </ul>
      </div>`,
      this.#host,
    );
  }

  /** @param {GuaranteeRow} row */
  #row({ invariant, state, check, gaps }) {
    const name = capitalize(readableName(invariant));
    const canExplore = check && !check.violation && this.#app.canShow('find');
    const explore = () => this.#app.show('find', { mode: 'explore', invariant });
    const until = check?.violation ? ', until it broke' : '';
    return html`<li class=${STATE_CLASSES[state]}>
      <p>
        <b>${name}</b> <span class="state">${state}</span>
        ${check ? html`<span class="note">checked ${formatCount(check.checked, 'time')}${until}</span>` : nothing}
        ${
          canExplore
            ? html`<button type="button" class="link" aria-label="${name}: explore from here" @click=${explore}>
                Explore from here
              </button>`
            : nothing
        }
      </p>
      ${check ? html`<p class="note">${withCode(reword(check.sentence))} ${citation(check.section)}</p>` : nothing}
      ${gaps.map((text) => html`<p>${withCode(reword(text))}</p>`)}
      ${check?.violation ? this.#violation(check.violation) : nothing}
    </li>`;
  }

  /** @param {ViolationCard} violation */
  #violation({ text, claims, at, steps }) {
    const { view, vocabulary } = this.#app.session;
    const goThere = () => this.#app.seekStep(steps);
    return html`<p>
        ${withCode(reword(text))}.
        ${
          view.steps === steps
            ? html`<span class="muted">This is the moment.</span>`
            : html`<button type="button" class="link" @click=${goThere}>Go to ${formatMoment(at)}</button>`
        }
      </p>
      <table class="plain">
        <caption class="visually-hidden">
          Contradicting facts
        </caption>
        <thead>
          <tr>
            <th scope="col">server</th>
            <th scope="col">${vocabulary.slot}</th>
            <th scope="col">fact</th>
          </tr>
        </thead>
        <tbody>
          ${claims.map(
            ({ node, slot, value }) =>
              html`<tr>
                <th scope="row">${node ? displayName(view, node) : '–'}</th>
                <td>${slot ?? '–'}</td>
                <td>${withCode(rewordValue(value))}</td>
              </tr>`,
          )}
        </tbody>
      </table>`;
  }
}
