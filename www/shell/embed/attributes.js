// The attributes that describe a cluster. A wrong value is refused, and only that one: its attribute keeps the last
// good value.

import { parseOptions } from '../../core/session/url-options.js';

export class ClusterAttributes {
  #element;
  /** @type {Map<string, string>} */
  #accepted = new Map();
  /** Each wrong value is reported once. @type {Map<string, string>} */
  #refused = new Map();

  /** @param {HTMLElement} element */
  constructor(element) {
    this.#element = element;
  }

  /**
   * @param {import('../../core/session/wasm.js').Wasm} wasm
   * @param {readonly string[]} [panelNames]
   * @returns {import('../../core/session/url-options.js').PageOptions} the errors are those of new values
   */
  read(wasm, panelNames = []) {
    const element = this.#element;
    const accepted = this.#accepted;
    const parse = (/** @type {(name: string) => string | undefined} */ get) => parseOptions(get, wasm, panelNames, []);
    // What the others may contain depends on the protocol.
    const names = ['protocol', ...element.getAttributeNames().filter((name) => name !== 'protocol')];
    const errors = [];
    for (const name of names) {
      const value = element.getAttribute(name) ?? '';
      // Each attribute is checked alone, so that one wrong value doesn't reject the others.
      const alone = new Map([
        ['protocol', accepted.get('protocol')],
        [name, value],
      ]);
      const ownErrors = parse((each) => alone.get(each)).errors;
      if (ownErrors.length === 0) {
        accepted.set(name, value);
        this.#refused.delete(name);
      } else {
        const isReported = this.#refused.get(name) === value;
        if (!isReported) errors.push(...ownErrors);
        this.#refused.set(name, value);
      }
    }
    for (const name of accepted.keys()) if (!names.includes(name)) accepted.delete(name);
    return { ...parse((name) => accepted.get(name)), errors };
  }
}
