// What was thrown: its message, and whether it is a refusal or a panic.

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
