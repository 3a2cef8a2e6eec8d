// Starts the background worker, even if its script is on another server.

/** @returns {Worker} */
export function createWorker() {
  // After bundling, the inner URL can be relative.
  const { origin, href } = new URL(new URL('./worker.js', import.meta.url), document.baseURI);
  // Bundlers look for exactly this expression.
  if (origin === location.origin) return new Worker(new URL('./worker.js', import.meta.url), { type: 'module' });
  // A browser refuses to start a worker from another server, but a worker may import from there.
  const script = new Blob([`import ${JSON.stringify(href)};`], { type: 'text/javascript' });
  return new Worker(URL.createObjectURL(script), { type: 'module' });
}
