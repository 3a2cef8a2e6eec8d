// How full the ring of each election timer is during a scene: it drains evenly from one restart to the next.

import { clamp01, lerp } from './curves.js';

/** @typedef {import('./frame.js').Frame} Frame */
/**
 * Keyframes of what is left of a timer, from 1 to 0; undefined while it does not run.
 *
 * @typedef {{ at: number, left: number | undefined }[]} TimerTrack
 */
/**
 * `expired` is the node whose timer caused the step.
 *
 * @typedef {{ at: number, frame: Frame, expired?: string }} TimedStep
 */

/** A ring fills up in this time when its timer restarts. */
const REFILL_MS = 250;

/**
 * The share of a timer that is left in a frame, from 1 to 0. Undefined if there is no timer.
 *
 * @param {[started: number, due: number] | undefined} timer
 * @param {Frame} frame
 */
export function shareLeft(timer, { time }) {
  if (!timer) return undefined;
  const [started, due] = timer;
  return clamp01((due - time) / (due - started || 1));
}

/**
 * The keyframes of a node's timer ring. It drains between steps, and refills in `REFILL_MS` when the timer restarts.
 *
 * @param {string} id of a node
 * @param {TimedStep[]} steps the first is the start of the scene
 * @param {number} end of the scene
 * @returns {TimerTrack}
 */
export function trackTimer(id, steps, end) {
  let timer = steps[0].frame.timers[id];
  const track = [{ at: steps[0].at, left: shareLeft(timer, steps[0].frame) }];
  const lastAt = () => track[track.length - 1].at;
  // A refill can last beyond the next step, but the times of a track must not decrease.
  const addKeyframe = (/** @type {number} */ at, /** @type {number | undefined} */ left) =>
    track.push({ at: Math.max(at, lastAt()), left });

  for (const { at, frame, expired } of steps) {
    const newTimer = frame.timers[id];
    const isUnchanged = String(newTimer) === String(timer);
    if (isUnchanged) continue;
    if (timer) {
      // Restarts that follow closely, as after heartbeats that are not shown, fill the ring once.
      const isStillRefilling = at < lastAt();
      if (isStillRefilling) track.pop();
      else addKeyframe(at, expired === id ? 0 : shareLeft(timer, frame));
    }
    // A timer that starts or stops appears or vanishes at once.
    const isRestart = timer && newTimer;
    addKeyframe(isRestart ? at + REFILL_MS : at, shareLeft(newTimer, frame));
    timer = newTimer;
  }
  addKeyframe(end, shareLeft(timer, steps[steps.length - 1].frame));
  return track;
}

/**
 * The share of a timer that is left at a time, interpolated between two keyframes. Undefined while it does not run.
 *
 * @param {TimerTrack} track
 * @param {number} time
 */
export function timerAt(track, time) {
  const next = track.findIndex(({ at }) => at > time);
  if (next < 0) return track.at(-1)?.left;
  const from = track.at(next - 1);
  const to = track[next];
  if (from?.left === undefined || to.left === undefined) return from?.left;
  return lerp(from.left, to.left, (time - from.at) / (to.at - from.at));
}
