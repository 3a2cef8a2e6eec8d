// How an action on a session ended. The app passes a tagged `Result` around, while the public methods of `Session`
// and `SessionPlayer` return an `ErrorText`. The two functions at the end of this file convert between them.

/** @typedef {{ status: 'done' }} Done */

/**
 * The simulation or the app rejected the action, and `message` tells the user why.
 *
 * @typedef {{ status: 'refused', message: string }} Refused
 */

/**
 * The user cancelled a long travel, or a newer request replaced this one.
 *
 * @typedef {{ status: 'cancelled' }} Cancelled
 */

/**
 * A travel found no moment that matches its goal, such as a next event in a cluster that has none.
 *
 * @typedef {{ status: 'no-such-moment' }} NoSuchMoment
 */

/**
 * The simulation can no longer be called: it panicked, in this action or earlier, or the session was closed.
 *
 * @typedef {{ status: 'stopped' }} Stopped
 */

/** @typedef {Done | Refused | Cancelled | NoSuchMoment | Stopped} Result */

/**
 * A `Result` as scripts get it: undefined if the action worked or the simulation has stopped, the message if it was
 * refused, and empty if it was cancelled or had nowhere to go.
 *
 * @typedef {string | undefined} ErrorText
 */

/** @type {Done} */
export const DONE = { status: 'done' };
/** @type {Cancelled} */
export const CANCELLED = { status: 'cancelled' };
/** @type {NoSuchMoment} */
export const NO_SUCH_MOMENT = { status: 'no-such-moment' };
/** @type {Stopped} */
export const STOPPED = { status: 'stopped' };

/**
 * @param {string} message
 * @returns {Refused}
 */
export const refused = (message) => ({ status: 'refused', message });

/**
 * Whether the caller should carry on as if the action had worked. That includes a panic, because the caller has nothing
 * to report: `Session.failure` is set, and core/dialogs/failure.js shows it.
 *
 * @param {Result} result
 */
export const isAccepted = ({ status }) => status === 'done' || status === 'stopped';

/**
 * The error to show to the user, if there is one.
 *
 * @param {Result} result
 */
export const messageOf = (result) => (result.status === 'refused' ? result.message : undefined);

/**
 * @param {Result} result
 * @returns {ErrorText}
 */
export function toErrorText(result) {
  switch (result.status) {
    case 'done':
    case 'stopped':
      return undefined;
    case 'refused':
      return result.message;
    case 'cancelled':
    case 'no-such-moment':
      return '';
  }
}

/**
 * Reads what a public method has returned. The text carries less information, so `stopped` comes back as `done`, and
 * `no-such-moment` as `cancelled`.
 *
 * @param {ErrorText} text
 * @returns {Result}
 */
export function fromErrorText(text) {
  if (text === undefined) return DONE;
  return text === '' ? CANCELLED : refused(text);
}
