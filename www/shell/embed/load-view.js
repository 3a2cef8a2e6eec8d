// Loads the code that draws a figure, even if its site has been redeployed.
//
// Most built files have a checksum in their name. After a redeploy, a cached raft-playground.js therefore asks for
// files that no longer exist, and a reload doesn't help because browsers revalidate only the page itself.

import { besideScript, scriptUrl } from './script-url.js';
import { LOAD_ERROR } from './shadow-root.js';

/** @typedef {typeof import('./view.js').ElementView} ViewClass */

/** The files whose names are the same in every build. */
const UNVERSIONED = [
  'raft-playground.js',
  'latest-view.js',
  'package-files.js',
  'raft.js',
  'raft_bg.wasm',
  'worker.js',
  'fast.js',
  'fast_bg.wasm',
];

/** An inline script has its page's URL. A slide show may already have changed the fragment. */
const IS_INLINED =
  scriptUrl().startsWith('data:') || scriptUrl().split('#')[0] === globalThis.document?.baseURI.split('#')[0];

/** @type {Promise<ViewClass | undefined> | undefined} */
let latest;
/** The files of `UNVERSIONED` that the server doesn't have. @type {Set<string>} */
const missing = new Set();

/**
 * The response's headers are enough to evict an outdated copy from the HTTP cache.
 *
 * @param {string} name
 */
async function revalidate(name) {
  const response = await fetch(besideScript(name), { cache: 'no-cache' });
  if (response.status === 404) missing.add(name);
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

/** What to tell the reader if `loadView` has failed. Reloading doesn't help a script that has lost its other files. */
export function describeLoadFailure() {
  const start = 'This figure could not be loaded, because';
  if (IS_INLINED) {
    return (
      `${start} its script was copied into the page without its other files. Load raft-playground.js from a web ` +
      'server. With pandoc or Quarto, add data-external="1" to the script tag.'
    );
  }
  // A bundler renames this script and its other files, so they are always missing under these names.
  const isAlone = scriptUrl().includes('/raft-playground.js') && missing.has('latest-view.js');
  return isAlone
    ? `${start} the files beside raft-playground.js are missing. Publish its whole directory.`
    : LOAD_ERROR;
}
