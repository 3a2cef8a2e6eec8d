// Locates the files that a live figure needs. The build keeps this module beside them instead of in a chunk: a user's
// bundler may put all scripts into one directory without adjusting their URLs, and `../` would lead out of it.

import { besideSimulator } from '../../core/session/create-worker.js';
import { scenarioUrls } from '../../pkg/scenario-urls.js';

export { createWorker } from '../../core/session/create-worker.js';

/**
 * A site may have added its own files to the built-in ones.
 *
 * @param {string} name
 */
export const urlOfScenario = (name) =>
  scenarioUrls.get(name) ?? besideSimulator(`scenarios/${encodeURIComponent(name)}.toml`);
