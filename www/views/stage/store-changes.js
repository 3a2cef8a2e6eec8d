// Follows the key-value stores through a scene: what changes in them, and which keys matter most.

import { sameData } from './same-data.js';

/** @typedef {import('./animation.js').Animation} Animation */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').Pair} Pair */

/**
 * The pairs that a store has gained, or whose value or timestamp has changed.
 *
 * @param {Pair[]} before
 * @param {Pair[]} after
 */
export function newPairs(before, after) {
  const oldPairs = new Map(before.map((pair) => [pair.key, pair]));
  return after.filter((pair) => !sameData(oldPairs.get(pair.key), pair));
}

/**
 * The keys that a node set in the last change of its store up to this time. None if that was before the scene.
 *
 * @param {import('./animation.js').Track<FrameNode>} track
 * @param {number} time
 */
export function changedKeys(track, time) {
  for (let i = track.length - 1; i > 0; i--) {
    if (track[i].at > time) continue;
    const { store, isUp } = track[i].value;
    const before = track[i - 1].value.store;
    // A crash can bring back older values, but it applies nothing.
    if (!isUp || !store || !before) return [];
    if (!sameData(before, store)) return newPairs(before, store).map(({ key }) => key);
  }
  return [];
}

/**
 * The keys that the logs have written so far, the newest first. All stores that are too long for their strip prefer
 * these keys, so that they can be compared.
 *
 * @param {Animation} animation
 * @param {number} time
 */
export function recentKeys({ entries }, time) {
  const written = entries.filter(({ appearsAt }) => appearsAt <= time).map(({ entry }) => entry);
  written.sort((a, b) => b.index - a.index);
  return [...new Set(written.flatMap(({ key }) => key ?? []))];
}
