// Leads a page of the hosted site to the host's current version. After a reload it fetches that version, and it offers
// a reload when the service worker finds that the page is outdated.

/**
 * By language. tools/site/service-worker.mjs inserts them.
 *
 * @type {Record<string, { outdated: string, reload: string, close: string }>}
 */
const offerTexts = /** @type {any} */ (self).offerTexts;
const scriptUrl = /** @type {HTMLScriptElement} */ (document.currentScript).src;
/** A lesson can miss many pictures, and a reader who has closed the offer doesn't want it back for each. */
let hasOffered = false;
/** Once the reader has clicked or typed, the page must not reload by itself. */
let isInUse = false;

/**
 * @param {string} tag
 * @param {object} properties
 */
const createElement = (tag, properties) => Object.assign(document.createElement(tag), properties);

function offerReload() {
  if (hasOffered) return;
  hasOffered = true;

  const texts = offerTexts[document.documentElement.lang] ?? offerTexts.en;
  const offer = createElement('section', { className: 'reload-offer' });
  const reason = createElement('p', { textContent: texts.outdated });
  reason.setAttribute('role', 'alert');
  offer.append(
    reason,
    createElement('button', { className: 'primary', textContent: texts.reload, onclick: () => location.reload() }),
    createElement('button', { textContent: texts.close, onclick: () => offer.remove() }),
  );

  // Until its styles have loaded, the offer would push the page down.
  const show = () => document.body.prepend(offer);
  const href = new URL('reload-offer.css', scriptUrl);
  document.head.append(createElement('link', { rel: 'stylesheet', href, onload: show, onerror: show }));
}

/**
 * A reloaded page can still be outdated: in WebKit the worker cannot tell a reload from a link, and on a slow network it
 * stops waiting for the download. So the page asks for a new version itself, and loads once more if there is one.
 *
 * @param {ServiceWorkerContainer} workers
 * @param {ServiceWorkerRegistration} registration
 */
async function update(workers, registration) {
  if (!registration.waiting) await registration.update();
  const { installing } = registration;
  if (installing) await new Promise((done) => installing.addEventListener('statechange', done));
  if (!registration.waiting) return;

  if (isInUse) {
    offerReload();
    return;
  }
  workers.addEventListener('controllerchange', () => location.reload());
  workers.controller?.postMessage('reloaded');
}

/** @param {ServiceWorkerContainer} workers */
async function connect(workers) {
  const registration = await workers.getRegistration();
  // Before the first visit to the app, this can be the worker of another site on the same host.
  const isOurs = registration?.active?.scriptURL === new URL('service-worker.js', scriptUrl).href;
  if (!isOurs) return;

  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  // A hard reload bypasses the worker, which then can't check the files that the page loads later.
  if (!workers.controller) registration.active?.postMessage('claim');
  else if (navigation?.type === 'reload') await update(workers, registration);
}

for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (isInUse = true), { capture: true });

try {
  const workers = navigator.serviceWorker;
  workers.addEventListener('message', ({ data }) => {
    if (data === 'outdated') offerReload();
  });
  // Without a network, the page keeps its version.
  connect(workers).catch(() => {});
} catch {
  // A page on plain http or in a sandbox has no service worker.
}
