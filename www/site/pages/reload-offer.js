// Offers a reload when the service worker finds that the host has another version of the site than this page.

/**
 * By language. tools/site/service-worker.mjs inserts them.
 *
 * @type {Record<string, { outdated: string, reload: string, close: string }>}
 */
const offerTexts = /** @type {any} */ (self).offerTexts;
const scriptUrl = /** @type {HTMLScriptElement} */ (document.currentScript).src;
/** A lesson can miss many pictures, and a reader who has closed the offer doesn't want it back for each. */
let hasOffered = false;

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
 * A hard reload bypasses the worker, which then can't check the files that the page loads later.
 *
 * @param {ServiceWorkerContainer} workers
 */
async function askForControl(workers) {
  const registration = await workers.getRegistration();
  const active = registration?.active;
  // Before the first visit to the app, this can be the worker of another site on the same host.
  const isOurs = active?.scriptURL === new URL('service-worker.js', scriptUrl).href;
  if (isOurs) active.postMessage('claim');
}

try {
  const workers = navigator.serviceWorker;
  workers.addEventListener('message', ({ data }) => {
    if (data === 'outdated') offerReload();
  });
  if (!workers.controller) askForControl(workers).catch(() => {});
} catch {
  // A page on plain http or in a sandbox has no service worker.
}
