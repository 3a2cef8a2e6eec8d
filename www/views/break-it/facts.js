// Named facts in two columns.

import { html } from 'lit-html';

/**
 * An empty value leaves its row out.
 *
 * @param {[name: string, value: unknown][]} facts
 */
export const factList = (facts) =>
  html`<dl class="break-facts">
    ${facts
      .filter(([, value]) => value !== '')
      .map(
        ([name, value]) =>
          html`<dt>${name}</dt>
            <dd>${value}</dd>`,
      )}
  </dl>`;
