// Loads the simulation. Only this file, worker.js and sim.js import a wasm package.
//
// There are two packages, made from one source. `raft` is that of the page: it runs every protocol, reads files,
// injects bugs and answers questions, and it is built for size. `fast` adds the searches, the exercises and the readers
// of histories, is built for speed, and loads only in a worker. Until `raft` has arrived, stories and the front page
// play recordings.

import init, * as exported from '../../pkg/raft/raft.js';

/**
 * What the package exports, and its memory.
 *
 * @typedef {typeof exported & { memory: WebAssembly.Memory }} Wasm
 */
/** @typedef {exported.Playground} Core one run of the simulation */

/**
 * Says what to do if the page forbids WebAssembly.
 *
 * @param {unknown} error
 * @returns {never}
 */
function explainFailure(error) {
  const isForbidden = error instanceof WebAssembly.CompileError && /security policy|\bcsp\b/i.test(error.message);
  const advice = "This page blocks WebAssembly. Add 'wasm-unsafe-eval' to script-src in its Content-Security-Policy";
  throw isForbidden ? new Error(advice, { cause: error }) : error;
}

/** @type {Promise<Wasm> | undefined} */
let wasm;

/** Loads the package, once for the whole document. After an error the next call tries again. */
export function loadWasm() {
  wasm ??= init().then(({ memory }) => ({ ...exported, memory }), explainFailure);
  wasm.catch(() => (wasm = undefined));
  return wasm;
}

/** The package of the workers, for the tester's page, which reads saved runs with it. */
export async function loadWorkerPackage() {
  const fast = await import('../../pkg/fast/fast.js');
  await fast.default().catch(explainFailure);
  return fast;
}
