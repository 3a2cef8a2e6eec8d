// Keeps all files of the hosted page, so that it works without a network after the first visit.
//
// tools/site/site.mjs writes the list of files before this text. Each file is stored under its name and its checksum.
// So an update loads only what has changed, and a page that is open never gets a file of another version.

const worker = /** @type {any} */ (self);
/** The checksum of each file, as in the attribute `integrity`. @type {Record<string, string>} */
const files = worker.files;
const scope = worker.registration.scope;
/** Pages of other folders have caches of their own. */
const CACHE = `raft-playground ${scope}`;
/** How long a reload waits for the host to say that it has a new version, and then for its files, in milliseconds. */
const PATIENCE = worker.patience;

/** @param {string} name */
const keyOf = (name) => `${scope}${name}?${encodeURIComponent(files[name])}`;

/**
 * The name of a file in the list. Some hosts leave out `.html`, and a folder stands for its index.
 *
 * @param {string} url
 */
function nameOf(url) {
  const path = url.startsWith(scope) ? url.slice(scope.length).replace(/[?#].*/, '') : undefined;
  const names = [path, `${path}index.html`, `${path}.html`];
  return names.find((name) => path !== undefined && Object.hasOwn(files, name ?? ''));
}

async function install() {
  const cache = await caches.open(CACHE);
  const stored = new Set((await cache.keys()).map(({ url }) => url));
  const load = async (/** @type {string} */ name) => {
    // The browser refuses a file with another checksum, for example while the host is being updated. Then the worker is
    // not installed, and the next visit tries again.
    const response = await fetch(scope + name, { cache: 'no-cache', integrity: files[name] });
    if (!response.ok) throw new Error(`${name} is missing`);
    // A copy, because a browser refuses a stored page that was redirected.
    await cache.put(keyOf(name), new Response(response.body, { headers: response.headers }));
  };
  const missing = Object.keys(files).filter((name) => !stored.has(keyOf(name)));
  await Promise.all(missing.map(load));
}

async function activate() {
  const cache = await caches.open(CACHE);
  const keys = new Set(Object.keys(files).map(keyOf));
  for (const { url } of await cache.keys()) if (!keys.has(url)) await cache.delete(url);
  // The page of the first visit needs no reload to work without a network.
  await worker.clients.claim();
}

/** @param {number} millis */
const wait = (millis) => new Promise((done) => setTimeout(done, millis));

/**
 * Whether a new version is ready, after asking the host for one. On a slow network it goes on loading for a later
 * reload.
 */
async function hasUpdate() {
  const { registration } = worker;
  await Promise.race([registration.update().catch(() => {}), wait(PATIENCE.answer)]);
  const { installing } = registration;
  if (installing) {
    const ended = new Promise((done) => installing.addEventListener('statechange', done));
    await Promise.race([ended, wait(PATIENCE.files)]);
  }
  return Boolean(registration.waiting);
}

/**
 * A page that hands over to the new version, and then loads again. It keeps asking, or it could stay blank if no change
 * follows.
 */
const HAND_OVER = `<!doctype html><meta name="color-scheme" content="light dark" /><link rel="icon" href="data:," /><script>
const workers = navigator.serviceWorker;
let timer;
const reload = () => (clearTimeout(timer), location.reload());
async function ask() {
  timer = setTimeout(ask, 2000);
  const { waiting } = await workers.getRegistration();
  if (waiting) waiting.postMessage('activate');
  else reload();
}
workers.oncontrollerchange = reload;
ask();
</script>`;

/**
 * @param {Request} request
 * @param {string} name
 */
async function answer(request, name) {
  const isReload = request.mode === 'navigate' && ['no-cache', 'reload'].includes(request.cache);
  // A new version waits until no page is open. A reload of the only page counts as that.
  if (isReload && (await worker.clients.matchAll()).length <= 1 && (await hasUpdate())) {
    return new Response(HAND_OVER, { headers: { 'content-type': 'text/html' } });
  }
  return (await (await caches.open(CACHE)).match(keyOf(name))) ?? fetch(request);
}

worker.addEventListener('install', (/** @type {any} */ event) => event.waitUntil(install()));
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(activate()));
worker.addEventListener('message', () => worker.skipWaiting());
worker.addEventListener('fetch', (/** @type {any} */ event) => {
  const name = event.request.method === 'GET' ? nameOf(event.request.url) : undefined;
  if (name) event.respondWith(answer(event.request, name));
});
