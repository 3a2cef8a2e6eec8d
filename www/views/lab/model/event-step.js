// Finds the step in which an event has happened. An event knows only its time, which many steps can share.

/**
 * @param {import('../../../core/session/session.js').Session} session
 * @param {number} number of an event up to the session's moment
 * @returns {number} how many steps the run has had just after it
 */
export function stepOfEvent(session, number) {
  let low = 0;
  let high = session.view.steps;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const count = session.query((core) => core.read_steps(middle, 0)[0].event_count) ?? 0;
    if (count >= number) high = middle;
    else low = middle + 1;
  }
  return high;
}
