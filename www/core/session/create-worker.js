// Starts the background worker, even if its script is on another server.

/**
 * The URL of a file beside the simulator. A bundler may turn the URL of a small file into a `data:` URL, but never that
 * of the simulator, which it may only make relative.
 *
 * @param {string} name
 */
export function besideSimulator(name) {
  const simulator = new URL(new URL('./raft_bg.wasm', import.meta.url), document.baseURI);
  return new URL(name, simulator);
}

/** @returns {Worker} */
export function createWorker() {
  const { origin, href } = besideSimulator('worker.js');
  // Bundlers look for exactly this expression.
  if (origin === location.origin) return new Worker(new URL('./worker.js', import.meta.url), { type: 'module' });
  // A browser refuses to start a worker from another server, but a worker may import from there.
  const script = new Blob([`import ${JSON.stringify(href)};`], { type: 'text/javascript' });
  return new Worker(URL.createObjectURL(script), { type: 'module' });
}
