// The cluster that a script gets from an element without attributes. It loads separately, because the element's story
// plays without the simulation.

import { Session } from '../../core/session/session.js';
import { parseOptions } from '../../core/session/url-options.js';
import { loadWasm } from '../../core/session/wasm.js';

export async function startDefaultSession() {
  const wasm = await loadWasm();
  return new Session(wasm, parseOptions(() => undefined, wasm, []).settings);
}
