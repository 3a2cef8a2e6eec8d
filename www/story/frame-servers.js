// What the Lab's table says about the servers in each frame of a live run. The session is at the end of a scene while
// that still moves, and a frame has only what the picture shows, because recordings store it.

import { frameOf } from '../stage/frame.js';

/** @typedef {import('../model/types.js').NodeCard} NodeCard */
/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {import('../model/types.js').ServerRow} ServerRow */

/** @type {WeakMap<Frame, ServerRow[]>} */
const rows = new WeakMap();

/**
 * Without the log, since a run keeps thousands of frames.
 *
 * @param {NodeCard} card
 * @returns {ServerRow}
 */
function rowOf({ id, name, up, paused, isolated, node }) {
  const { role, epoch, committed, store } = node;
  return { id, name, up, paused, isolated, node: { role, epoch, committed, store } };
}

/** @param {import('../model/types.js').View} view */
export function frameWithServers(view) {
  const frame = frameOf(view);
  rows.set(frame, view.nodes.map(rowOf));
  return frame;
}

/**
 * @param {Frame} frame
 * @returns {ServerRow[] | undefined} undefined for a frame of a recording
 */
export const serversIn = (frame) => rows.get(frame);
