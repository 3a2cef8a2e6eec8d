// The crowded network of frame.mjs and stalls.mjs.

/**
 * Runs in the page. It makes the network slower until so many messages are in flight.
 *
 * @param {number} count
 */
export function fillNetwork(count) {
  const { session } = /** @type {any} */ (window).raftPlayground;
  // The default budget of one frame would stop early, and give a slow computer a different run to measure.
  const advance = (/** @type {number} */ millis) => session.runUntil(session.view.now + millis * 1000, Infinity);
  advance(1000);
  // The links become slower step by step, so that the leader stays.
  for (let millis = 20; session.view.messages.length < count && millis < 2000; millis += 20) {
    session.apply(`latency all ${millis}ms..${millis + 10}ms`);
    advance(200);
  }
}
