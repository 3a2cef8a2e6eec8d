// Starts the service worker once the web app is ready, so that its downloads don't delay the simulation. Without a
// worker the app works too, but needs the network.

async function registerIfReady() {
  if (!document.documentElement.dataset.ready) return;
  try {
    const { installing, active } = await navigator.serviceWorker.register('./service-worker.js');
    (active ?? installing)?.postMessage({ language: document.documentElement.lang });
  } catch {
    // The page is on plain http or in a sandbox, or may store nothing.
  }
}

new MutationObserver(registerIfReady).observe(document.documentElement, { attributeFilter: ['data-ready'] });
registerIfReady();
