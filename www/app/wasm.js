// Loads the simulation. Only this file and worker.js import the wasm packages.
//
// The page has two packages, made from one source. The small one runs Raft and is all that most visits need. The full one
// runs every protocol, can inject bugs and answers questions; it loads when the small one refuses a run for that reason.
// Workers have a third one, which is built for speed instead of size.

import { errorMessage } from '../model/format.js';
import init, { Playground, protocols } from '../pkg/raft/raft.js';

/** @typedef {import('../model/types.js').ProtocolCard} ProtocolCard */
/** @typedef {import('../model/types.js').Bug} Bug */
/** @typedef {import('../model/types.js').ExploreOptions} ExploreOptions */

/** @typedef {Playground} Core one run of the simulation */
/** @typedef {typeof Playground} CoreClass */

/**
 * @typedef {object} WasmPackage
 * @property {CoreClass} Playground
 * @property {() => ProtocolCard[]} protocols
 * @property {(protocol: string) => Bug[]} [bugs]
 * @property {(protocol: string) => ExploreOptions} [explore_options]
 * @property {(text: string) => string} [tidy_toml]
 * @property {(text: string) => string} [tidy_scenario]
 * @property {(typed: string, names: string[]) => string} [did_you_mean]
 * @property {WebAssembly.Memory} [memory]
 */

/**
 * Whether the simulation refused something, with a message for the user. Panics are a `WebAssembly.RuntimeError`, and
 * mistakes in this page are a `TypeError` or the like.
 *
 * @param {unknown} error
 * @returns {error is Error}
 */
export const isRefusal = (error) => error instanceof Error && error.constructor === Error;

/** Whether the small package refused something that the full one may accept. @param {unknown} error */
export const needsFullPackage = (error) => isRefusal(error) && 'kind' in error && error.kind === 'needs-full-package';

/** Adds the protocols that a list lacks, and returns it. @param {ProtocolCard[]} list @param {ProtocolCard[]} more */
export function addProtocols(list, more) {
  list.push(...more.filter(({ protocol }) => !list.some((known) => known.protocol === protocol)));
  return list;
}

/** Both packages. */
export class Wasm {
  #small;
  /** The names of the protocols in the small package. */
  #inSmall;
  #fetchFull;
  /** @type {WasmPackage | undefined} */
  #full;
  /** @type {Promise<WasmPackage> | undefined} */
  #loading;

  /** The protocols that are known so far; protocol-list.js adds all others. @type {ProtocolCard[]} */
  protocols;
  /** The memory of the small package, for benchmarks. */
  memory;

  /** @param {WasmPackage} small @param {() => Promise<WasmPackage>} fetchFull */
  constructor(small, fetchFull) {
    this.#small = small.Playground;
    this.#fetchFull = fetchFull;
    this.protocols = small.protocols();
    this.#inSmall = this.protocols.map(({ protocol }) => protocol);
    this.memory = small.memory;
  }

  /**
   * Loads what a run needs. After an error the next call tries again.
   *
   * @param {string} [protocol] Raft by default
   * @param {boolean} [withBugs] whether it needs the full package even for Raft
   * @throws {Error} if it cannot be loaded
   */
  async load(protocol = this.protocols[0].protocol, withBugs = false) {
    if (this.#full || (!withBugs && this.#inSmall.includes(protocol))) return;
    try {
      this.#loading ??= this.#fetchFull();
      this.#full = await this.#loading;
      addProtocols(this.protocols, this.#full.protocols());
    } catch (error) {
      this.#loading = undefined;
      const other = this.protocols.slice(this.#inSmall.length).find((each) => each.protocol === protocol);
      const what = other?.title ?? 'The full simulation';
      throw new Error(`${what} could not be loaded: ${errorMessage(error)}`, { cause: error });
    }
  }

  /**
   * The class that makes runs of a protocol. It refuses an unknown protocol, and one that `load` has not loaded.
   *
   * @param {string} [protocol] Raft by default
   * @param {boolean} [withBugs]
   * @returns {CoreClass}
   */
  coreClass(protocol = this.protocols[0].protocol, withBugs = false) {
    const isSmall = !withBugs && this.#inSmall.includes(protocol);
    return isSmall ? this.#small : (this.#full?.Playground ?? this.#small);
  }

  /** The full package. @returns {Promise<WasmPackage>} */
  async loadFull() {
    await this.load(undefined, true);
    return /** @type {WasmPackage} */ (this.#full);
  }
}

/**
 * Says what to do if the page forbids WebAssembly.
 *
 * @param {unknown} error
 * @returns {never}
 */
function explainFailure(error) {
  const isForbidden = error instanceof WebAssembly.CompileError && /security policy|\bcsp\b/i.test(error.message);
  const advice = "This page forbids WebAssembly. Add 'wasm-unsafe-eval' to script-src in its Content-Security-Policy";
  throw isForbidden ? new Error(advice, { cause: error }) : error;
}

async function fetchFull() {
  const full = await import('../pkg/all_protocols/all_protocols.js');
  await full.default().catch(explainFailure);
  return full;
}

/** @type {Promise<Wasm> | undefined} */
let wasm;

/** Loads the small package, once for the whole document. After an error the next call tries again. */
export function loadWasm() {
  wasm ??= init()
    .catch(explainFailure)
    .then(({ memory }) => new Wasm({ protocols, Playground, memory }, fetchFull));
  wasm.catch(() => (wasm = undefined));
  return wasm;
}
