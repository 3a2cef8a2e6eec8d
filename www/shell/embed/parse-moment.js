// Reads the attribute `moment`. Few figures have it, so this loads on demand.

import { parsePlainMoment, readMoment } from '../../core/model/moment.js';

/**
 * Loads the simulator only for a spelling that needs it.
 *
 * @param {string} text
 * @returns {Promise<import('../../core/model/moment.js').Moment | undefined>} undefined if the text is invalid
 */
export async function parseMoment(text) {
  const plain = parsePlainMoment(text);
  if (plain) return plain;

  const { loadWasm } = await import('../../core/session/wasm.js');
  const wasm = await loadWasm();
  try {
    return readMoment(text, wasm);
  } catch {
    return undefined;
  }
}
