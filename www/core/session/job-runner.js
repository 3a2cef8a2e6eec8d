// Runs one job at a time in slices, so that its worker can react to messages in between.

import { errorMessage } from '../model/errors.js';

/**
 * Something that takes long. worker.js lists the kinds of jobs.
 *
 * @typedef {object} Job
 * @property {(steps: number) => boolean} advance works for about so many steps; false when it is done
 * @property {() => object} status
 * @property {() => void} [skip] continues after a result
 * @property {() => void} [free] frees its memory
 */

/**
 * @typedef {{ command: 'start', kind: string, [option: string]: unknown } | { command: 'stop' | 'resume' | 'skip' }}
 *   JobCommand
 */

/**
 * `elapsed` is in milliseconds. `received` counts the commands so far, so the page can tell that a report is older than
 * its last command.
 *
 * @typedef {({ status: any, isRunning: boolean, elapsed: number } | { error: string }) & { received: number }}
 *   JobReport
 */

/** Steps between two looks at the clock. */
const STEPS = 20_000;
/** How long a slice takes, in milliseconds. After each slice the runner reports, and can receive a command. */
const SLICE = 100;

export class JobRunner {
  #kinds;
  #report;
  #clock;
  /** @type {Job | undefined} */
  #job;
  #isRunning = false;
  #isSliceScheduled = false;
  #elapsed = 0;
  #received = 0;

  /**
   * @param {Record<string, (options: any) => Job>} kinds
   * @param {(report: JobReport) => void} report
   * @param {{ now(): number, defer(work: () => void): void }} clock
   */
  constructor(kinds, report, clock) {
    this.#kinds = kinds;
    this.#report = report;
    this.#clock = clock;
  }

  /** @param {JobCommand} command */
  run(command) {
    this.#received += 1;
    this.#try(() => {
      if (command.command === 'stop') {
        this.#isRunning = false;
        if (this.#job) this.#reportStatus();
        return;
      }
      if (command.command === 'start') {
        this.#job?.free?.();
        this.#job = undefined;
        this.#job = this.#kinds[command.kind](command);
        this.#elapsed = 0;
      } else if (command.command === 'skip') {
        this.#job?.skip?.();
      }
      if (!this.#job) return;
      this.#isRunning = true;
      this.#scheduleSlice();
    });
  }

  #scheduleSlice() {
    if (this.#isSliceScheduled) return;
    this.#isSliceScheduled = true;
    this.#clock.defer(this.#runSlice);
  }

  #runSlice = () => {
    this.#isSliceScheduled = false;
    const job = this.#job;
    if (!this.#isRunning || !job) return;
    // Browsers delay repeated timers by 4 ms. This way, the delay passes during the work.
    this.#scheduleSlice();
    this.#try(() => {
      const began = this.#clock.now();
      let hasMore = true;
      while (hasMore && this.#clock.now() - began < SLICE) hasMore = job.advance(STEPS);
      this.#isRunning = hasMore;
      this.#elapsed += this.#clock.now() - began;
      this.#reportStatus();
    });
  };

  #reportStatus() {
    const status = this.#job?.status();
    this.#report({ status, isRunning: this.#isRunning, elapsed: this.#elapsed, received: this.#received });
  }

  /**
   * Reports what is thrown.
   *
   * @param {() => void} work
   */
  #try(work) {
    try {
      work();
    } catch (error) {
      this.#isRunning = false;
      this.#report({ error: errorMessage(error), received: this.#received });
    }
  }
}
