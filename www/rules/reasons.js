// The reasons of an answer, in the Lab and beside the stage.

import { html, nothing } from 'lit-html';

/**
 * Whether "Show me" can play a claim.
 *
 * @param {import('../model/types.js').AnswerClaim} claim
 */
export const hasFuture = ({ schedule, experiment }) => schedule.length > 0 || experiment !== undefined;

/** @param {unknown[]} reasons */
const list = (reasons) =>
  html`<ul class="reasons">
    ${reasons.map((reason) => html`<li>${reason}</li>`)}
  </ul>`;

/**
 * @param {unknown[]} reasons a template for each claim
 * @param {number} detailsFrom the index of the first one that is folded away
 * @param {string} summary
 */
export function reasonsTemplate(reasons, detailsFrom, summary) {
  const details = html`<details class="more-reasons">
    <summary>${summary}</summary>
    ${list(reasons.slice(detailsFrom))}
  </details>`;
  return html`${list(reasons.slice(0, detailsFrom))} ${detailsFrom < reasons.length ? details : nothing}`;
}
