// How full the ring of each election timer is during a scene: it drains evenly from one restart to the next.

import { clamp, mix } from './curves.js';

/** @typedef {import('./frame.js').Frame} Frame */
/**
 * What is left of a timer, from 1 to 0; undefined while it does not run.
 *
 * @typedef {{ at: number, left: number | undefined }[]} TimerTrack
 */
/**
 * `expired` is the node whose timer caused the step.
 *
 * @typedef {{ at: number, frame: Frame, expired?: string }} TimedStep
 */

/** In milliseconds. */
const REFILL = 250;

/**
 * @param {[number, number] | undefined} timer
 * @param {Frame} frame
 */
export const leftOf = (timer, { time }) => timer && clamp((timer[1] - time) / (timer[1] - timer[0] || 1));

/**
 * @param {string} id of a node
 * @param {TimedStep[]} steps the first is the start of the scene
 * @param {number} end
 * @returns {TimerTrack}
 */
export function trackTimer(id, steps, end) {
  let timer = steps[0].frame.timers[id];
  const track = [{ at: 0, left: leftOf(timer, steps[0].frame) }];
  const lastAt = () => track[track.length - 1].at;
  const add = (/** @type {number} */ at, /** @type {number | undefined} */ left) =>
    track.push({ at: Math.max(at, lastAt()), left });
  for (const { at, frame, expired } of steps) {
    const next = frame.timers[id];
    if (String(next) === String(timer)) continue;
    // Restarts that follow closely, as after heartbeats that are not shown, fill the ring once.
    if (timer && at < lastAt()) track.pop();
    else if (timer) add(at, expired === id ? 0 : leftOf(timer, frame));
    add(timer && next ? at + REFILL : at, leftOf(next, frame));
    timer = next;
  }
  add(end, leftOf(timer, steps[steps.length - 1].frame));
  return track;
}

/**
 * @param {TimerTrack} track
 * @param {number} time
 */
export function timerAt(track, time) {
  const next = track.findIndex(({ at }) => at > time);
  const from = track.at(next < 0 ? -1 : next - 1);
  const to = track[next];
  if (from?.left === undefined || to?.left === undefined) return from?.left;
  return mix(from.left, to.left, (time - from.at) / (to.at - from.at));
}
