// Follows the logs through a scene: when each entry appears, is committed, is overwritten or joins a snapshot.

import { APPEND_MS, FALL_MS, MERGE_MS, OVERWRITE_MS } from './timing.js';

/** @typedef {import('./frame.js').Entry} Entry */
/** @typedef {import('./frame.js').FrameNode} FrameNode */

/**
 * An entry or a snapshot in the log of a node, with the times of its life in milliseconds. -Infinity means before the
 * scene, and Infinity means not in this scene.
 *
 * @typedef {object} StoredEntry
 * @property {string} node
 * @property {Entry} entry as it was when it appeared
 * @property {number} appearsAt when it appears
 * @property {number} overwrittenAt when it is overwritten
 * @property {number} committedAt
 * @property {number} refusedAt when the store refuses its command
 * @property {number} mergedAt `MERGE_MS` before it vanishes, under a snapshot or under the same entry with another
 *   epoch
 * @property {boolean} isSnapshot
 */

/**
 * Starts the record of an entry that has appeared in a node's log.
 *
 * @param {FrameNode} node
 * @param {Entry} entry one of its entries, or its snapshot
 * @param {number} appearsAt
 * @returns {StoredEntry}
 */
const storedEntry = (node, entry, appearsAt) => ({
  node: node.id,
  entry,
  appearsAt,
  overwrittenAt: Infinity,
  mergedAt: Infinity,
  committedAt: entry.isCommitted ? appearsAt : Infinity,
  refusedAt: entry.isRefused ? appearsAt : Infinity,
  isSnapshot: entry === node.snapshot,
});

/**
 * What a node holds when the scene begins.
 *
 * @param {FrameNode} node
 */
export function initialLog(node) {
  const entries = node.snapshot ? [node.snapshot, ...node.entries] : node.entries;
  return entries.map((entry) => storedEntry(node, entry, -Infinity));
}

/**
 * Whether a log still has the entry that it had. Committed entries are also compared by their text, because a user's
 * protocol may give one a later epoch, and with it another digest.
 *
 * @param {StoredEntry} stored
 * @param {Entry} current at the same index
 */
function isSameEntry({ entry, committedAt }, current) {
  const areCommitted = committedAt < Infinity && current.isCommitted;
  return entry.digest === current.digest || (areCommitted && entry.text === current.text);
}

/**
 * Whether a node has removed or replaced an entry that it held.
 *
 * @param {StoredEntry} stored
 * @param {Entry | undefined} current what the frame has at that index now. A frame has only the newest entries, so a
 *   missing one need not be gone.
 * @param {FrameNode} node as it is now
 */
function isOverwritten(stored, current, node) {
  const { index } = stored.entry;
  const isCompacted = index < node.first;
  const isTruncated = index > node.last;
  const isReplaced = current !== undefined && !isSameEntry(stored, current);
  return !isCompacted && (isTruncated || isReplaced);
}

/**
 * Records what one step did to the log of a node.
 *
 * @param {StoredEntry[]} allEntries of all nodes so far. This updates their times, and appends the new ones.
 * @param {FrameNode} old the node before the step
 * @param {FrameNode} node the node after it
 * @param {number} at when the change begins
 * @returns {number} how long the change takes on screen, in milliseconds
 */
export function recordLogChange(allEntries, old, node, at) {
  const currentEntries = new Map(node.entries.map((entry) => [entry.index, entry]));
  const newSnapshot = node.snapshot?.digest === old.snapshot?.digest ? undefined : node.snapshot;

  // First, what becomes of the entries that the node held.
  const keptIndexes = new Set();
  /** @type {StoredEntry[]} */
  const renewed = [];
  let hasOverwritten = false;
  for (const stored of allEntries) {
    const wasHeld = stored.node === node.id && stored.overwrittenAt === Infinity && stored.mergedAt === Infinity;
    if (!wasHeld) continue;
    const { index } = stored.entry;
    const current = currentEntries.get(index);
    if (isOverwritten(stored, current, node)) {
      stored.overwrittenAt = at;
      hasOverwritten = true;
      continue;
    }
    keptIndexes.add(index);
    if (newSnapshot && index < node.first) stored.mergedAt = at;
    if (current?.isCommitted) stored.committedAt = Math.min(stored.committedAt, at);
    if (current?.isRefused) stored.refusedAt = Math.min(stored.refusedAt, at);
    // An acceptor can accept the same command again in a higher ballot. The old box goes when the new one lands on it.
    if (current && current.epoch.text !== stored.entry.epoch.text) {
      renewed.push({ ...stored, entry: current, appearsAt: at });
      stored.mergedAt = at + FALL_MS - MERGE_MS;
    }
  }
  allEntries.push(...renewed);

  // Then, what it has gained. New entries wait until the overwritten ones have been struck out.
  if (newSnapshot) allEntries.push(storedEntry(node, newSnapshot, at));
  const delay = hasOverwritten ? OVERWRITE_MS : 0;
  const newEntries = node.entries.filter(({ index }) => !keptIndexes.has(index));
  for (const entry of newEntries) allEntries.push(storedEntry(node, entry, at + delay));

  const entryTime = newEntries.length + renewed.length > 0 || hasOverwritten ? delay + APPEND_MS : 0;
  return Math.max(entryTime, newSnapshot ? MERGE_MS : 0);
}
