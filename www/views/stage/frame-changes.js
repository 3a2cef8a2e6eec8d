// What one step has changed, found by comparing the frames before and after it. scheduler.js gives those changes times.

import { ROLE_MARK } from './role-marks.js';
import { sameData } from './same-data.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameClient} FrameClient */

/**
 * Results of `findMessageChanges`, by the frame after the step. A scene is scheduled several times, and can have
 * hundreds of messages in each frame.
 *
 * @type {WeakMap<Frame, { earlier: Frame['messages'], changes: ReturnType<typeof findMessageChanges> }>}
 */
const knownSteps = new WeakMap();

/**
 * `findMessageChanges` with a cache.
 *
 * @type {typeof findMessageChanges}
 */
export function compareMessages(before, after) {
  const known = knownSteps.get(after);
  if (known?.earlier === before.messages) return known.changes;
  const changes = findMessageChanges(before, after);
  knownSteps.set(after, { earlier: before.messages, changes });
  return changes;
}

/**
 * What a step did to the messages. A lost message stays in the frames for a while, so one that vanishes without being
 * marked as lost has arrived. If there are several of those, the first counts as the cause of the step.
 *
 * @param {Frame} before
 * @param {Frame} after
 */
function findMessageChanges(before, after) {
  const earlier = new Map(before.messages.map((message) => [message.id, message]));
  const remaining = new Set(after.messages.map(({ id }) => id));
  // A disconnected client retries forever, which is not worth showing.
  const disconnected = after.clients.filter(({ isDisconnected }) => isDisconnected).map(({ id }) => id);
  return {
    arrivals: before.messages.filter(({ id, isLost }) => !isLost && !remaining.has(id)),
    sent: after.messages.filter(({ id, from }) => !earlier.has(id) && !disconnected.includes(from)),
    lost: after.messages.filter(({ id, isLost }) => isLost && !earlier.get(id)?.isLost),
  };
}

/**
 * The ID of the node whose election timer runs out in a step that no message causes. That is a node whose timer has
 * changed, and which is now a candidate or a leader.
 *
 * @param {Frame} before
 * @param {Frame} after
 */
export function findExpiredTimer(before, after) {
  const node = after.nodes.find(({ id, isUp, mark }) => {
    // A node that needs no other vote leads at once.
    const hasStartedElection = isUp && (mark === ROLE_MARK.candidate || mark === ROLE_MARK.leader);
    const oldTimer = before.timers[id];
    return hasStartedElection && oldTimer && String(oldTimer) !== String(after.timers[id]);
  });
  return node?.id;
}

/**
 * Whether a step changes anything in the picture besides messages and timers.
 *
 * @param {Frame} before
 * @param {Frame} after
 */
export const hasVisibleChange = (before, after) =>
  before.committed !== after.committed ||
  before.cuts.join() !== after.cuts.join() ||
  before.nodes.length !== after.nodes.length ||
  after.nodes.some((node, i) => !sameData(before.nodes[i], node)) ||
  after.clients.some((client, i) => !sameClient(before.clients[i], client));

/**
 * @param {FrameClient | undefined} a
 * @param {FrameClient} b
 */
export const sameClient = (a, b) =>
  a?.request === b.request &&
  a?.answer === b.answer &&
  a?.read?.node === b.read?.node &&
  a?.isDisconnected === b.isDisconnected;
