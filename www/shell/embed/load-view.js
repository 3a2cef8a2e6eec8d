// Loads the code that draws a figure, even if its site has been redeployed.
//
// Most built files have a checksum in their name. After a redeploy, a cached raft-playground.js therefore asks for
// files that no longer exist, and a reload doesn't help because browsers revalidate only the page itself.

import { besideScript } from './script-url.js';

/** @typedef {typeof import('./view.js').ElementView} ViewClass */

/** The files whose names are the same in every build. */
const UNVERSIONED = [
  'raft-playground.js',
  'latest-view.js',
  'raft.js',
  'raft_bg.wasm',
  'worker.js',
  'fast.js',
  'fast_bg.wasm',
];

/** @type {Promise<ViewClass | undefined> | undefined} */
let latest;

/**
 * The response's headers are enough to evict an outdated copy from the HTTP cache.
 *
 * @param {string} name
 */
async function revalidate(name) {
  const response = await fetch(besideScript(name), { cache: 'no-cache' });
  await response.body?.cancel();
}

/** The view that the server has now, or undefined if that doesn't load either. */
export function loadLatestView() {
  latest ??= Promise.allSettled(UNVERSIONED.map(revalidate))
    .then(() => import('./latest-view.js'))
    .then(({ ElementView }) => ElementView)
    .catch(() => undefined);
  return latest;
}

/** @returns {Promise<ViewClass | undefined>} */
export const loadView = () => import('./view.js').then(({ ElementView }) => ElementView, loadLatestView);
