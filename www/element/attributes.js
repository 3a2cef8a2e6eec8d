// The attributes that describe a cluster. A wrong value is refused, and only that one: its attribute keeps the last
// good value.

import { parseOptions } from '../app/url-options.js';

/** @typedef {import('../model/types.js').ProtocolCard} ProtocolCard */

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
   * @param {ProtocolCard[]} protocols
   * @param {readonly string[]} [panelNames]
   * @returns {import('../app/url-options.js').PageOptions} the errors are those of new values
   */
  read(protocols, panelNames = []) {
    const element = this.#element;
    const accepted = this.#accepted;
    const parse = (/** @type {(name: string) => string | undefined} */ get) =>
      parseOptions(get, protocols, panelNames, []);
    // What the others may contain depends on the protocol.
    const names = ['protocol', ...element.getAttributeNames().filter((name) => name !== 'protocol')];
    const errors = [];
    for (const name of names) {
      const value = element.getAttribute(name) ?? '';
      const protocol = accepted.get('protocol');
      const found = parse((each) => (each === name ? value : each === 'protocol' ? protocol : undefined)).errors;
      if (found.length === 0) accepted.set(name, value);
      else if (this.#refused.get(name) !== value) errors.push(...found);
      if (found.length === 0) this.#refused.delete(name);
      else this.#refused.set(name, value);
    }
    for (const name of accepted.keys()) if (!names.includes(name)) accepted.delete(name);
    return { ...parse((name) => accepted.get(name)), errors };
  }
}
