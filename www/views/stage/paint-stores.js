// The key-value store of each node, and the reads that it has answered.

import { changeAt } from './animation.js';
import { hasOldAnswer } from './paint-clients.js';
import { changedKeys, recentKeys } from './store-changes.js';
import { drawStore, drawStrip, pairText, storeOf } from './store-shapes.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */

/**
 * Paints each node's store below its log. It highlights the keys that have just changed, and outlines a store that has
 * answered a read.
 *
 * @param {Canvas} canvas
 */
export function paintStores(canvas) {
  const { animation, time, layout, pen } = canvas;
  const { y, height, lines } = layout.footer.store;
  if (height === 0) return;

  const strip = { width: canvas.toUnits(layout.entryWidth), height: canvas.toUnits(height), lines };
  const stripKey = JSON.stringify(strip);
  const reads = shownReads(canvas);
  const recent = recentKeysNow(canvas);

  for (const node of canvas.nodes.values()) {
    const { id, isUp, isOutside } = node;
    const store = storeOf(node);
    if (!store) continue;
    const transform = canvas.transformAt(canvas.heads.get(id)?.x ?? 0, y);
    for (const { client } of reads.filter((read) => read.node === id)) {
      const draw = () => [drawStrip('store-read', strip)];
      canvas.add({ key: `read ${client}`, layer: 'pointers', transform, content: stripKey, draw });
    }

    const changed = changedKeys(animation.nodes.get(id) ?? [], time);
    const recentChanges = recent.filter((key) => changed.includes(key));
    // If not all pairs fit, these keys are shown first, in this order.
    const important = [...reads.map(({ key }) => key), ...recentChanges, ...changed, ...recent];
    canvas.add({
      key: `store ${id}`,
      layer: 'statuses',
      classes: isUp && !isOutside ? 'store' : 'store faded',
      standsFor: `node ${id}`,
      transform,
      content: `${stripKey} ${store.pairs.map(pairText)} ${store.size} ${important} ${changed}`,
      draw: () => drawStore(store, { important, changed }, strip, pen),
    });
  }
}

/**
 * The last result for each scene, since it takes long to find and changes only when an entry is written.
 *
 * @type {WeakMap<object, { written: number, keys: string[] }>}
 */
const cache = new WeakMap();

/**
 * `recentKeys` with a cache.
 *
 * @param {Canvas} canvas
 */
function recentKeysNow({ animation, time }) {
  const written = animation.entries.filter(({ appearsAt }) => appearsAt <= time).length;
  const cached = cache.get(animation);
  if (cached?.written === written) return cached.keys;
  const keys = recentKeys(animation, time);
  cache.set(animation, { written, keys });
  return keys;
}

/**
 * The reads to mark, each with its client, node and key. A read stays marked for as long as its client shows the
 * request or the answer.
 *
 * @param {Canvas} canvas
 */
function shownReads(canvas) {
  return [...canvas.animation.clients].flatMap(([client, track]) => {
    const change = changeAt(track, canvas.time);
    const { read } = change.value;
    return read && !hasOldAnswer(canvas, change) ? [{ client, ...read }] : [];
  });
}
