// Runs the simulation in slices of a few milliseconds, so that the page never freezes.
//
// Where a slice ends has no influence on the run. core/session/long-run.js puts slices together for long travels.

/** @typedef {import('./wasm.js').Core} Core */

/** How long the simulation may take in one frame, in milliseconds. */
const FRAME_BUDGET = 12;
/** Each slice simulates at least this many events, so that a short travel ends in one slice on slow computers, too. */
const MIN_EVENTS = 64;
const MAX_EVENTS_PER_CALL = 2048;

/**
 * Continues towards the goal that `start_seek` has set.
 *
 * @param {Pick<Core, 'continue_seek'>} core
 * @param {number} [budget] in milliseconds
 * @returns {boolean | undefined} whether the goal exists; undefined if it takes more slices
 */
export function runSlice(core, budget = FRAME_BUDGET) {
  let now = performance.now();
  const end = now + budget;
  for (let events = 0, batch = 16; ;) {
    const began = now;
    const arrived = core.continue_seek(batch);
    now = performance.now();
    events += batch;
    if (arrived !== undefined || (now >= end && events >= MIN_EVENTS)) return arrived;
    // One call takes about an eighth of the budget, however slow an event is.
    batch = now - began > budget / 8 ? 16 : Math.min(MAX_EVENTS_PER_CALL, batch * 2);
  }
}

/**
 * Like `await`, but a value that is no promise is used at once.
 *
 * @template T, U
 * @param {T | Promise<T>} value
 * @param {(value: T) => U} use
 * @returns {U | Promise<U>}
 */
export const whenReady = (value, use) => (value instanceof Promise ? value.then(use) : use(value));
