// Numbers and names as text.

/**
 * A moment with three digits after the point, so that times in a column line up: `1.234 s`.
 *
 * @param {number} micros
 */
export const formatMoment = (micros) => `${(micros / 1e6).toFixed(3)} s`;

/**
 * A duration, as short as possible: `250 µs`, `12.3 ms`, `1.5 s`.
 *
 * @param {number} micros
 */
export function formatDuration(micros) {
  if (micros < 1000) return `${Math.round(micros)} µs`;
  if (micros < 1e6) return `${Number((micros / 1000).toFixed(micros < 1e5 ? 1 : 0))} ms`;
  return `${Number((micros / 1e6).toFixed(2))} s`;
}

/**
 * A count with its noun: `1 event`, `1,200 events`.
 *
 * @param {number} count
 * @param {string} noun
 */
export const formatCount = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/**
 * A panic arrives as a trap that says only "unreachable", and src/panics.rs leaves its text in a global. This moves the
 * text into the error, so that a later trap with another cause does not get it too.
 *
 * @param {Error} error
 * @returns {boolean} whether there was a text for this error
 */
export function takePanicText(error) {
  const scope = /** @type {{ __raftPlaygroundPanic?: string }} */ (globalThis);
  if (error.name !== 'RuntimeError' || !scope.__raftPlaygroundPanic) return false;
  error.message = scope.__raftPlaygroundPanic;
  delete scope.__raftPlaygroundPanic;
  return true;
}

/**
 * The message of whatever was thrown.
 *
 * @param {unknown} error
 */
export function errorMessage(error) {
  if (!(error instanceof Error)) return String(error);
  takePanicText(error);
  return error.message;
}

/**
 * Whether something was refused, with a message for the user. Panics are a `WebAssembly.RuntimeError`, and
 * mistakes in this page are a `TypeError` or the like.
 *
 * @param {unknown} error
 * @returns {error is Error}
 */
export const isRefusal = (error) => error instanceof Error && error.constructor === Error;

/**
 * `election-safety` as `election safety`.
 *
 * @param {string} name
 */
export const readableName = (name) => name.replaceAll('-', ' ');

/** @param {string} text */
export const capitalize = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * @param {string} text
 * @param {number} max
 */
export function truncate(text, max) {
  const letters = [...text];
  return letters.length > max ? `${letters.slice(0, max - 1).join('')}…` : text;
}
