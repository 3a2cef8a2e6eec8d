// The search with random faults, on all cores. It finds what one worker would find, in the same order.
//
// One worker begins. As long as it also explores schedules it stays alone, because the order of its results depends on
// how it takes turns. Then each of n workers runs every n-th seed, and waits at its first failure. A failure counts
// once no worker is at a lower seed.

import { WorkerJob } from '../../core/session/job.js';

/** @typedef {import('../../core/model/types.js').FuzzerStatus} FuzzerStatus */
/** @typedef {WorkerJob<FuzzerStatus>} Part */

/** Each worker has a wasm instance with its own memory. */
const MAX_WORKERS = 32;
const NO_WORK = { seeds: 0, steps: 0, elapsed: 0 };

/** @param {Part} part */
const seedOf = (part) => part.status?.seed ?? 0;

export class SwarmJob {
  #onChange;
  #cores;
  #createPart;
  /** @type {Part[]} */
  #parts;
  #settings = {};
  /** What was done before the parts got their seeds. */
  #before = NO_WORK;
  #hasShared = false;
  #isStopped = false;
  /** Each command makes its part call back at once, while other parts still lack theirs. */
  #isCommanding = false;

  /**
   * @param {() => void} onChange
   * @param {number} [cores]
   * @param {() => import('../../core/session/job.js').JobWorker} [createWorker]
   * @param {string} [tag] the language of errors
   */
  constructor(onChange, cores = navigator.hardwareConcurrency, createWorker = undefined, tag = 'en') {
    this.#onChange = onChange;
    this.#cores = Math.min(cores || 1, MAX_WORKERS);
    /** @returns {Part} */
    this.#createPart = () => new WorkerJob(() => this.#isCommanding || this.#command(), createWorker, tag);
    this.#parts = [this.#createPart()];
  }

  /**
   * The counts are those of all workers, so they include seeds above a failure.
   *
   * @returns {FuzzerStatus | undefined}
   */
  get status() {
    const { status } = this.#lowest();
    const total = (/** @type {'seeds' | 'steps'} */ name) =>
      this.#parts.reduce((sum, part) => sum + (part.status?.[name] ?? 0), this.#before[name]);
    return status && { ...status, seeds: total('seeds'), steps: total('steps') };
  }

  /** How long it has worked, in milliseconds. */
  get elapsed() {
    return this.#before.elapsed + Math.max(...this.#parts.map((part) => part.elapsed));
  }

  get isRunning() {
    return this.#lowest().isRunning;
  }

  /** Empty if there is none. */
  get error() {
    return this.#parts[0].error;
  }

  /**
   * @param {Record<string, unknown>} settings
   * @param {number} seed the first one
   */
  start(settings, seed) {
    this.#command(() => {
      for (const part of this.#parts.splice(1)) part.terminate();
      this.#settings = settings;
      this.#before = NO_WORK;
      this.#hasShared = false;
      this.#isStopped = false;
      this.#parts[0].start('fuzz', { settings, seed });
    });
  }

  stop() {
    this.#isStopped = true;
    this.#command(() => this.#parts.forEach((part) => part.stop()));
  }

  /** Continues after `stop`. */
  resume() {
    this.#isStopped = false;
    this.#command(() => this.#parts.forEach((part) => part.resume()));
  }

  /** Continues after a failure. */
  skip() {
    const lowest = this.#lowest();
    const { status } = lowest;
    if (!status?.found) return;
    const seed = status.seed + (status.found.seed === undefined ? 0 : this.#parts.length);
    this.#isStopped = false;
    lowest.status = { ...status, seed, found: undefined };
    this.#command(() => this.#parts.forEach((part) => (part === lowest ? part.skip() : part.resume())));
  }

  /** Ends the workers, which frees their memory. */
  terminate() {
    for (const part of this.#parts) part.terminate();
  }

  /** All seeds below that of this part have passed, or were skipped. */
  #lowest() {
    return this.#parts.reduce((lowest, part) => (seedOf(part) < seedOf(lowest) ? part : lowest));
  }

  /**
   * Sends commands, and then those that the state of the parts calls for.
   *
   * @param {() => void} [send]
   */
  #command(send) {
    this.#isCommanding = true;
    send?.();
    const { status, isRunning } = this;
    const hasOnlySeeds = status && !status.found && status.states === undefined;
    if (isRunning && hasOnlySeeds && !this.#hasShared && this.#cores > 1) this.#share(status, this.#cores);
    if (status && this.#parts.length > 1 && this.#parts.some((part) => part.error)) {
      // Memory may be short, or the error belongs to a seed after the next failure. One worker goes on, or meets it
      // again.
      this.terminate();
      this.#share(status, 1);
      if (this.#isStopped) this.#parts[0].stop();
    }
    const lowest = this.#lowest();
    if (lowest.status?.found) for (const part of this.#parts) if (part !== lowest && part.isRunning) part.stop();
    this.#isCommanding = false;
    this.#onChange();
  }

  /**
   * Deals out the seeds from the current one on.
   *
   * @param {FuzzerStatus} status
   * @param {number} stride how many workers
   */
  #share({ seed, seeds, steps }, stride) {
    this.#before = { seeds, steps, elapsed: this.elapsed };
    this.#hasShared = true;
    this.#parts = Array.from({ length: stride }, (_, index) => this.#parts[index] ?? this.#createPart());
    for (const [index, part] of this.#parts.entries()) {
      part.start('fuzz', { settings: this.#settings, seed: 0, only: { first: seed + index, stride } });
      part.status = { seeds: 0, steps: 0, seed: seed + index };
    }
  }
}
