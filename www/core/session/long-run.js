// Travels that need many slices. Between slices the page draws, shows the progress and can cancel.

import { runSlice } from './time-slice.js';

/** @typedef {Pick<import('./wasm.js').Core, 'continue_seek' | 'seek_progress'>} TravellingCore */

/** The browser can draw after this time, in milliseconds. */
const SLICE = 12;
/** The progress is shown after this time, in milliseconds. */
const SHOW_AFTER = 300;

/** The progress of a long travel, for the dialog that shows it. */
export class LongRun {
  #core;
  #isCancelled = false;
  hasEnded = false;
  /** In thousandths; undefined if unknown. @type {number | undefined} */
  progress;
  /** @type {(() => void) | undefined} called when it ends or is cancelled */
  onEnd;

  /** @param {TravellingCore} core */
  constructor(core) {
    this.#core = core;
  }

  cancel() {
    this.#isCancelled = true;
  }

  /**
   * Updates the progress.
   *
   * @returns {boolean} whether it continues
   */
  update() {
    if (!this.#isCancelled) this.progress = this.#core.seek_progress();
    return !this.#isCancelled;
  }

  end() {
    this.hasEnded = true;
    this.onEnd?.();
  }
}

/** Lets the browser draw and handle input. Unlike a timer, this is not slowed down in a hidden tab. */
const yieldToBrowser = () =>
  new Promise((done) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      done(undefined);
    };
    port2.postMessage(0);
  });

/**
 * Starts work of many small pieces, during which the page must keep responding.
 *
 * @param {number} [length] of a slice, in milliseconds
 * @returns {() => Promise<void>} to await between two pieces; it yields to the browser whenever a slice is over
 */
export function startSlicing(length = SLICE) {
  let sliceStart = performance.now();
  return async () => {
    if (performance.now() - sliceStart < length) return;
    await yieldToBrowser();
    sliceStart = performance.now();
  };
}

/**
 * Runs until the goal that `start_seek` has set.
 *
 * @param {TravellingCore} core
 * @param {() => boolean} [isWanted] asked before each slice except the first
 * @param {(run: LongRun) => void} [onLongRun] called if it takes long
 * @returns {Promise<boolean | undefined>} whether the goal exists; undefined if it was cancelled
 */
export async function runToGoal(core, isWanted = () => true, onLongRun = () => {}) {
  const run = new LongRun(core);
  const timer = setTimeout(() => onLongRun(run), SHOW_AFTER);
  try {
    for (let isFirst = true; ; isFirst = false) {
      const arrived = runSlice(core);
      if (arrived !== undefined && isFirst) return arrived;
      // Also after the last slice: what comes next, such as reading the view, takes its own time.
      await yieldToBrowser();
      if (!isWanted() || !run.update()) return undefined;
      if (arrived !== undefined) return arrived;
    }
  } finally {
    clearTimeout(timer);
    run.end();
  }
}

/**
 * What `convert` makes of the view after each of these steps, the last of which is the current one.
 *
 * @template T
 * @param {import('./wasm.js').Core} core
 * @param {number} from
 * @param {number} to
 * @param {(view: import('../model/types.js').View) => T} convert
 */
export async function recordViews(core, from, to, convert) {
  /** @type {T[]} */
  const views = [];
  const yieldIfDue = startSlicing();
  for (let step = from; step <= to; step++) {
    core.start_seek('steps', step);
    await runToGoal(core);
    views.push(convert(/** @type {import('../model/types.js').View} */ (core.view(undefined))));
    await yieldIfDue();
  }
  return views;
}
