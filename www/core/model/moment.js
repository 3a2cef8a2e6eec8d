// A moment of a run, as people write it: a time such as `1.25 s` or `850 ms`, or an event such as `#312`.

/**
 * `time` is in microseconds.
 *
 * @typedef {{ time: number } | { step: number }} Moment
 */

/** In microseconds; a number without a unit is in seconds. */
const UNITS = { us: 1, µs: 1, ms: 1000, s: 1e6, '': 1e6 };

const EVENT = /^\s*#\s*(\d{1,15})\s*$/;

/**
 * Reads an event, a number of seconds, or any time that a script can have.
 *
 * @param {string} text
 * @param {{ read_time(text: string): number }} wasm
 * @returns {Moment}
 * @throws {Error} if it is none of these, or is ambiguous
 */
export function readMoment(text, wasm) {
  const event = EVENT.exec(text);
  if (event) return { step: Number(event[1]) };
  const hasNoUnit = /^[\d.,\s]+$/.test(text);
  return { time: wasm.read_time(hasNoUnit ? `${text.trim()} s` : text) };
}

/**
 * Reads the usual forms of the attribute `moment`, so that a recorded story opens without the wasm. Here a comma is
 * always a decimal comma, since published documents rely on that.
 *
 * @param {string} text
 * @returns {Moment | undefined}
 */
export function parsePlainMoment(text) {
  const event = EVENT.exec(text);
  if (event) return { step: Number(event[1]) };
  const time = /^\s*(\d{1,9}(?:[.,]\d{1,6})?)\s*(us|µs|ms|s|)\s*$/.exec(text);
  if (!time) return undefined;
  const unit = /** @type {keyof typeof UNITS} */ (time[2]);
  return { time: Math.round(Number(time[1].replace(',', '.')) * UNITS[unit]) };
}
