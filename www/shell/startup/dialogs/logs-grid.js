// The logs that were read from a text, as a grid with a row per server and a column per index.

import { html, nothing } from 'lit-html';
import { epochClass } from '../../../core/model/epoch-colors.js';

/** @typedef {ReturnType<typeof import('./texts/input.js').inputTexts>['logs']['grid']} Words */

/** A pasted log can have thousands of entries, and the grid is drawn anew for every key. */
const MAX_COLUMNS = 60;

/**
 * @param {number[][]} logs the terms of n1, n2 and so on
 * @param {Words} words
 */
export function logsGrid(logs, words) {
  if (logs.length === 0) return nothing;
  const longest = Math.max(...logs.map(({ length }) => length));
  const indexes = Array.from({ length: Math.min(longest, MAX_COLUMNS) }, (_, at) => at + 1);
  return html`<p id="logs-count" role="status">${words.count({ servers: logs.length })}</p>
    <div class="logs-grid" tabindex="0" role="group" aria-labelledby="logs-count">
      <table>
        ${indexes.length > 0 ? indexRow(indexes, words) : nothing}
        ${logs.map(
          (terms, at) =>
            html`<tr>
              <th scope="row">n${at + 1}</th>
              ${cells(terms, indexes.length, words)}
            </tr>`,
        )}
      </table>
    </div>`;
}

/**
 * @param {number[]} indexes
 * @param {Words} words
 */
const indexRow = (indexes, words) =>
  html`<tr>
    <th scope="row">${words.index}</th>
    ${indexes.map((index) => html`<th scope="col">${index}</th>`)}
  </tr>`;

/**
 * @param {number[]} terms
 * @param {number} columnCount
 * @param {Words} words
 */
function cells(terms, columnCount, words) {
  if (terms.length === 0) return html`<td class="logs-aside" colspan=${Math.max(1, columnCount)}>${words.empty}</td>`;
  const entries = terms.slice(0, columnCount).map((number) => html`<td class=${epochClass({ number })}>${number}</td>`);
  const hiddenCount = terms.length - columnCount;
  if (hiddenCount <= 0) return entries;
  return html`${entries}
    <td class="logs-aside">${words.more({ entries: hiddenCount })}</td>`;
}
