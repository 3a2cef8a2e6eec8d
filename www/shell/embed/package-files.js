// Locates the files that a live figure needs. The build keeps this module beside them instead of in a chunk: a user's
// bundler may put all scripts into one directory without adjusting their URLs, and `../` would lead out of it.

import { scenarioUrls } from '../../pkg/scenario-urls.js';

export { createWorker } from '../../core/session/create-worker.js';

/**
 * A site may have added its own files to the built-in ones.
 *
 * @param {string} name
 */
export function urlOfScenario(name) {
  // After bundling, the inner URL can be relative.
  const wasm = new URL(new URL('./raft_bg.wasm', import.meta.url), document.baseURI);
  return scenarioUrls.get(name) ?? new URL(`scenarios/${encodeURIComponent(name)}.toml`, wasm);
}
