// Remembers how a run came about, so that the report of a panic can repeat it.

import { errorMessage } from '../model/errors.js';
import { momentText } from '../model/selectors.js';

/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').Settings} Settings */
/** @typedef {{ moment: string, text: string }} UserStep `moment` is as the command line reads it */

/**
 * What is left after a panic.
 *
 * @typedef {object} PanicReport
 * @property {string} message
 * @property {number} at the virtual time
 * @property {Settings} settings
 * @property {UserStep[]} steps
 * @property {string} [scenario] the run, if settings and steps do not repeat it
 */

export class StepLog {
  /** @type {UserStep[]} */
  #steps = [];
  /** @type {string | undefined} */
  #scenario;

  /** For a new run. */
  clear() {
    this.#steps = [];
    this.#scenario = undefined;
  }

  /**
   * @param {View} view the moment before the step
   * @param {string} text
   */
  add(view, text) {
    this.#steps.push({ moment: momentText(view), text });
  }

  /** After a step that was refused. */
  removeLast() {
    this.#steps.pop();
  }

  /**
   * Keeps the whole run from now on: after time travel or a switch of branches, steps alone do not repeat it.
   *
   * @param {string} scenario
   */
  keepScenario(scenario) {
    this.#scenario = scenario;
  }

  get hasScenario() {
    return this.#scenario !== undefined;
  }

  /**
   * @param {unknown} error
   * @param {View} view
   * @param {Settings} settings
   * @returns {PanicReport}
   */
  failure(error, view, settings) {
    const message = errorMessage(error);
    return { message, at: view.now ?? 0, settings, steps: [...this.#steps], scenario: this.#scenario };
  }
}
