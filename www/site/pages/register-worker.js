// Starts the service worker after the page has loaded. Without one the page works too, but needs the network.

addEventListener('load', async () => {
  try {
    await navigator.serviceWorker.register('./service-worker.js');
  } catch {
    // The page is on plain http or in a sandbox, or may store nothing.
  }
});
