// The only markup that a lecturer's own words have: inline code between backticks.

import { html } from 'lit-html';

/**
 * Shows each span between two backticks as code. Everything else stays text, also a backtick without a partner.
 *
 * @param {string} text
 */
export function withInlineCode(text) {
  // With a group in the pattern, `split` puts the spans at the odd indexes.
  const pieces = text.split(/`([^`\n]+)`/);
  return pieces.map((piece, index) => (index % 2 === 1 ? html`<code class="inline-code">${piece}</code>` : piece));
}
