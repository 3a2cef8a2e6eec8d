// What the buttons and fields of the start page have in common: an outcome appears next to the control that caused it.

import { html } from 'lit-html';
import { withCode } from '../../core/widgets/code.js';
import { errorText } from './server-text.js';

export class Actions {
  /** @type {{ place: string, text: string, isError: boolean } | undefined} */
  #outcome;
  /** The places that wait for the room server. There, a double click acts once. @type {Set<string>} */
  #busy = new Set();

  /**
   * @param {import('./connection.js').Connection} connection
   * @param {() => void} draw
   * @param {import('../../core/texts/languages.js').Language} language
   */
  constructor(connection, draw, language) {
    this.connection = connection;
    this.draw = draw;
    this.language = language;
  }

  /**
   * @param {string} place
   * @param {() => Promise<unknown>} action its result is shown if it is a text
   */
  async run(place, action) {
    if (this.#busy.has(place)) return;
    this.#busy.add(place);
    try {
      const result = await action();
      this.#outcome = typeof result === 'string' ? { place, text: result, isError: false } : undefined;
    } catch (error) {
      this.#outcome = { place, text: errorText(error, this.language), isError: true };
    }
    this.#busy.delete(place);
    this.draw();
    document.querySelector('.outcome:not(:empty)')?.scrollIntoView({ block: 'nearest' });
  }

  /** @param {string} place */
  outcome(place) {
    const { text = '', isError = false } = this.#outcome?.place === place ? this.#outcome : {};
    const classes = `outcome ${isError ? 'error' : 'ok'} ${text.includes('\n') ? 'has-lines' : ''}`;
    // The lines below an error quote the file, and a mark points at one of its columns.
    const content = isError && text.includes('\n') ? text : withCode(text);
    return html`<p role="status" class=${classes}>${content}</p>`;
  }
}
