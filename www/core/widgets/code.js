// The simulation marks steps, options and values with backticks, as Markdown does.

import { html } from 'lit-html';

/** A backtick within a word is part of a user's key or value. */
const QUOTED = /\B`([^`]+)`\B/;

/**
 * A sentence of the simulation as a template, with `<code>` in place of backticks.
 *
 * @param {string} text
 */
export const withCode = (text) =>
  text.split(QUOTED).map((part, index) => (index % 2 === 1 ? html`<code>${part}</code>` : part));
