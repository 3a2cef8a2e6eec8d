// What the cluster guarantees, and whether it holds. After a violation the panel shows which servers contradict each
// other.

import { html, nothing, render } from 'lit-html';
import { capitalize, formatMoment } from '../../../core/model/format.js';
import { guaranteeRows, guaranteeSummary } from '../model/guarantees.js';
import { reword } from '../../../core/model/names.js';
import { displayName } from '../../../core/model/selectors.js';
import { guaranteeName, guaranteeStatement, violationValues, wordViolation } from '../../../core/texts/violations.js';
import { citation } from '../../why/citation.js';
import { withCode } from '../../../core/widgets/code.js';
import { claimText, gapNote } from '../model/local-facts.js';
import { vocabularyOf } from '../model/local-words.js';
import { stateTexts } from '../texts/state.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../model/guarantees.js').GuaranteeRow} GuaranteeRow */
/** @typedef {import('../../../core/model/types.js').ViolationCard} ViolationCard */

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

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return stateTexts(this.#tag).guarantees;
  }

  render() {
    const { session } = this.#app;
    const rows = guaranteeRows(session.invariants(), session.gaps());
    const isBroken = rows.some(({ state }) => state === 'broken');
    render(
      html`<div class="guarantees">
        <p class=${isBroken ? 'error' : 'muted'} role="status">${guaranteeSummary(rows, this.#tag)}</p>
        <ul>
          ${rows.map((row) => this.#row(row))}
        </ul>
      </div>`,
      this.#host,
    );
  }

  /** @param {GuaranteeRow} row */
  #row({ invariant, state, check, gaps }) {
    const texts = this.#texts;
    const name = capitalize(guaranteeName(invariant, this.#tag));
    const statement = check && (guaranteeStatement(invariant, this.#tag) ?? reword(check.sentence));
    const canExplore = check && !check.violation && this.#app.canShow('find');
    const explore = () => this.#app.show('find', { mode: 'explore', invariant });
    const checked = check && texts.checked({ count: check.checked, isBroken: state === 'broken' });
    return html`<li class=${state}>
      <p>
        <b>${name}</b> <span class="state">${texts.states[state]}</span>
        ${check ? html`<span class="note">${checked}</span>` : nothing}
        ${
          canExplore
            ? html`<button type="button" class="link" aria-label=${texts.exploreOne({ name })} @click=${explore}>
                ${texts.explore}
              </button>`
            : nothing
        }
      </p>
      ${check ? html`<p class="note">${withCode(statement ?? '')} ${citation(check.section, this.#app.language)}</p>` : nothing}
      ${gaps.map((gap) => html`<p>${withCode(gapNote(gap, this.#tag))}</p>`)}
      ${check?.violation ? this.#violation(check.violation) : nothing}
    </li>`;
  }

  /** @param {ViolationCard} violation */
  #violation(violation) {
    const { claims, at, steps } = violation;
    const text = wordViolation({ ...violationValues(violation), text: reword(violation.text) }, this.#tag);
    const { view } = this.#app.session;
    const texts = this.#texts;
    const goThere = () => this.#app.seekStep(steps);
    return html`<p>
        ${withCode(texts.violation({ text }))}
        ${
          view.steps === steps
            ? html`<span class="muted">${texts.isNow}</span>`
            : html`<button type="button" class="link" @click=${goThere}>
                ${texts.goTo({ time: formatMoment(at) })}
              </button>`
        }
      </p>
      <table class="plain">
        <caption class="visually-hidden">
          ${texts.facts}
        </caption>
        <thead>
          <tr>
            <th scope="col">${stateTexts(this.#tag).server}</th>
            <th scope="col">${vocabularyOf(this.#app).slot}</th>
            <th scope="col">${texts.fact}</th>
          </tr>
        </thead>
        <tbody>
          ${claims.map(
            (claim) =>
              html`<tr>
                <th scope="row">${claim.node ? displayName(view, claim.node, this.#tag) : '–'}</th>
                <td>${claim.slot ?? '–'}</td>
                <td>${withCode(claimText(claim, this.#tag))}</td>
              </tr>`,
          )}
        </tbody>
      </table>`;
  }
}
