// Stores the files of the hosted site, so that it works without a network after the first visit.
//
// tools/site/service-worker.mjs writes the lists of files before this text. Each file is stored under its name and its
// checksum. So an update keeps what hasn't changed, and a page that is open never gets a file of another version.
// A translation is stored once the visitor has used it.

/**
 * @typedef {object} Download
 * @property {string[]} names one file, or several
 * @property {string} [pack] the file that contains them, if there are several
 * @property {string} [language] the translation whose readers need them. Without one, every visitor does.
 */

const worker = /** @type {any} */ (self);
/** The checksum of each file, as in the attribute `integrity`. @type {Record<string, string>} */
const files = worker.files;
/** The files to store in advance. The others are stored when a page uses them. @type {Download[]} */
const downloads = worker.downloads;
const scope = worker.registration.scope;
/** Pages of other folders have caches of their own. */
const CACHE = `raft-playground ${scope}`;
/** How long a reload waits for the host to say that it has a new version, and then for its files, in milliseconds. */
const PATIENCE = worker.patience;
/** This leaves connections for the page, and a whole class may be sharing the network. */
const PARALLEL_DOWNLOADS = 3;
/** reload-offer.js listens for this message. */
const OUTDATED = 'outdated';
/** reload-offer.js sends this message from a page that runs without the worker. */
const CLAIM = 'claim';
/** reload-offer.js sends this message from a reloaded page once a new version is ready. */
const RELOADED = 'reloaded';
/** The previous version sends this message to the next one, so it must never change. */
const ACTIVATE = 'activate';
const PREVIEW_PAGE = /^s\/(?<story>\w+)(-(?<scene>\w+))?\.html$/;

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

/**
 * Browsers reject a response for a page if it was redirected, and a copy doesn't show that.
 *
 * @param {Response} response
 */
const copyOf = (response) => new Response(response.body, { headers: response.headers });

/**
 * Fails if the file has another checksum, for example while the host is being updated.
 *
 * @param {string} name
 */
async function fetchVerified(name) {
  const response = await fetch(scope + name, { cache: 'no-cache', integrity: files[name], priority: 'low' });
  if (!response.ok) throw new Error(`${name} is missing`);
  return response;
}

/**
 * @param {Cache} cache
 * @param {Download} download
 */
async function store(cache, { names, pack }) {
  if (!pack || names.length === 1) {
    await cache.put(keyOf(names[0]), copyOf(await fetchVerified(names[0])));
    return;
  }

  const response = await fetchVerified(pack);
  const { files: packed } = await response.json();
  const unpack = (/** @type {string} */ name) => {
    // The security headers that the host adds to every file must also apply to these.
    const headers = new Headers(response.headers);
    for (const header of ['content-length', 'content-encoding', 'etag']) headers.delete(header);
    headers.set('content-type', packed[name].type);
    return new Response(packed[name].text, { headers });
  };
  await Promise.all(names.map((name) => cache.put(keyOf(name), unpack(name))));
}

/**
 * @param {Cache} cache
 * @param {Download[]} wanted
 * @returns {Promise<PromiseRejectedResult | undefined>} a failure, if there was any
 */
async function storeMissing(cache, wanted) {
  const stored = new Set((await cache.keys()).map(({ url }) => url));
  const queue = wanted
    .map(({ names, pack }) => ({ names: names.filter((name) => !stored.has(keyOf(name))), pack }))
    .filter(({ names }) => names.length > 0);
  const drainQueue = async () => {
    for (let next = queue.shift(); next; next = queue.shift()) await store(cache, next);
  };
  // A failed installation ends the worker, so the downloads that can still succeed finish first.
  const loops = Array.from({ length: PARALLEL_DOWNLOADS }, drainQueue);
  const results = await Promise.allSettled(loops);
  return results.find((result) => result.status === 'rejected');
}

/**
 * The translations of which any version has stored a file.
 *
 * @param {Cache} cache
 */
async function languagesIn(cache) {
  const stored = new Set((await cache.keys()).map(({ url }) => nameOf(url)));
  return downloads.filter(({ names }) => names.some((name) => stored.has(name))).map(({ language }) => language);
}

/** After an error the worker is not installed, and the next visit downloads the rest. */
async function install() {
  const cache = await caches.open(CACHE);
  const languages = await languagesIn(cache);
  const wanted = downloads.filter(({ language }) => !language || languages.includes(language));
  const failure = await storeMissing(cache, wanted);
  if (!failure) return;

  // On a first visit, no earlier worker keeps the files of a new version away from the open pages.
  const isFirstVisit = !worker.registration.active;
  // A wrong checksum alone doesn't prove an update: a host that rewrites pages causes one on every visit.
  if (isFirstVisit && (await compareWithHost()) === 'changed') {
    const pages = await worker.clients.matchAll({ includeUncontrolled: true });
    for (const page of pages) if (page.url.startsWith(scope)) page.postMessage(OUTDATED);
  }
  throw failure.reason;
}

/** A translation waits for this, so that both don't download at once. @type {Promise<unknown>} */
let installation = Promise.resolve();
/** The translations that are being stored. @type {Set<string>} */
const pendingLanguages = new Set();

/**
 * After an error, the next use of the language downloads the rest.
 *
 * @param {string} tag
 */
async function storeLanguage(tag) {
  if (pendingLanguages.has(tag)) return;
  pendingLanguages.add(tag);
  try {
    await Promise.allSettled([installation]);
    const wanted = downloads.filter(({ language }) => language === tag);
    await storeMissing(await caches.open(CACHE), wanted);
  } finally {
    pendingLanguages.delete(tag);
  }
}

/** @returns {Promise<'same' | 'changed' | 'unknown'>} whether the host still has this worker's version */
async function compareWithHost() {
  const response = await fetch(`${scope}service-worker.js`, { cache: 'no-cache' }).catch(() => Response.error());
  if (!response.ok) return 'unknown';
  const script = await response.text();
  return Object.values(files).every((checksum) => script.includes(checksum)) ? 'same' : 'changed';
}

async function activate() {
  const cache = await caches.open(CACHE);
  const keys = new Set(Object.keys(files).map(keyOf));
  for (const { url } of await cache.keys()) if (!keys.has(url)) await cache.delete(url);
  // The page of the first visit needs no reload to work without a network.
  await worker.clients.claim();
}

/** After a hard reload, a page has the host's version. It may get this worker's files only if that is the same. */
async function claimIfCurrent() {
  if ((await compareWithHost()) === 'same') await worker.clients.claim();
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

/** A new version waits until no page is open. A reload of the only page counts as that. */
const hasOnlyOnePage = async () => (await worker.clients.matchAll()).length <= 1;

async function handOverIfAlone() {
  if (await hasOnlyOnePage()) worker.registration.waiting?.postMessage(ACTIVATE);
}

/**
 * A page that hands over to the new version, and then loads again. It keeps asking, or it could stay blank if no change
 * follows. A real page is less suitable, because Chromium postpones the handover if a request arrives during it.
 */
const HAND_OVER = `<!doctype html><meta name="color-scheme" content="light dark" /><link rel="icon" href="data:," /><script>
const workers = navigator.serviceWorker;
let timer;
const reload = () => (clearTimeout(timer), location.reload());
async function ask() {
  timer = setTimeout(ask, 2000);
  const { waiting } = await workers.getRegistration();
  if (waiting) waiting.postMessage('${ACTIVATE}');
  else reload();
}
workers.oncontrollerchange = reload;
ask();
</script>`;

/** @param {Response} response */
async function checksumOf(response) {
  const hash = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
  return `sha256-${btoa(String.fromCharCode(...new Uint8Array(hash)))}`;
}

/**
 * Leads to the same place as a preview page; see open-story.js. Shared links and QR codes point to those pages.
 *
 * @param {Record<string, string>} preview the groups of `PREVIEW_PAGE`
 * @param {string} link
 */
function redirectToStory({ story, scene }, link) {
  const url = new URL(`?view=stage&story=${story}`, scope);
  if (scene) url.searchParams.set('scene', scene);
  for (const [option, value] of new URL(link).searchParams) {
    if (['format', 'scene', 'event', 'lang'].includes(option)) url.searchParams.set(option, value);
  }
  return Response.redirect(url);
}

/** @param {string} name of a file */
const translationOf = (name) => downloads.find(({ names }) => names.includes(name))?.language;

/**
 * Pages lead to the reader's language by themselves, even if it was never stored. The English ones always are.
 *
 * @param {string} link to a translated page, whose last folder is its language
 */
function redirectToEnglish(link) {
  const url = new URL(link);
  url.pathname = url.pathname.replace(/[^/]+\/([^/]*)$/, '$1');
  url.searchParams.set('lang', 'en');
  return Response.redirect(url);
}

/**
 * Loads a file that is not in the cache, and keeps it if it belongs to this version.
 *
 * @param {{ request: Request, clientId: string }} event
 * @param {string} name
 * @param {Cache} cache
 */
async function loadLate({ request, clientId }, name, cache) {
  // With the option `integrity`, another checksum would look the same as a missing network.
  const response = await fetch(scope + name, { cache: 'no-cache' }).catch(() => Response.error());
  if (response.ok && (await checksumOf(response)) === files[name]) {
    // If the storage is full, the page still gets its file.
    await cache.put(keyOf(name), copyOf(response.clone())).catch(() => {});
    return copyOf(response);
  }

  if (request.mode === 'navigate') {
    // No page is open yet that could offer a reload.
    const preview = PREVIEW_PAGE.exec(name)?.groups;
    if (preview) return redirectToStory(preview, request.url);
    const isTranslatedPage = name.endsWith('.html') && translationOf(name) !== undefined;
    const isOffline = response.type === 'error';
    return isOffline && isTranslatedPage ? redirectToEnglish(request.url) : fetch(request);
  }

  const hasChanged = response.ok || response.status === 404;
  if (!hasChanged) return response;
  const page = await worker.clients.get(clientId);
  page?.postMessage(OUTDATED);
  return Response.error();
}

/**
 * @param {{ request: Request, clientId: string, waitUntil: (work: Promise<void>) => void }} event
 * @param {string} name
 */
async function answer(event, name) {
  const { request } = event;
  // WebKit never reports these modes, so there reload-offer.js has to notice the reload.
  const isReload = request.mode === 'navigate' && ['no-cache', 'reload'].includes(request.cache);
  if (isReload && (await hasOnlyOnePage()) && (await hasUpdate())) {
    return new Response(HAND_OVER, { headers: { 'content-type': 'text/html' } });
  }
  const cache = await caches.open(CACHE);
  const stored = await cache.match(keyOf(name));
  if (stored) return stored;

  const response = await loadLate(event, name, cache);
  const language = translationOf(name);
  if (language) event.waitUntil(storeLanguage(language));
  return response;
}

worker.addEventListener('install', (/** @type {any} */ event) => {
  installation = install();
  event.waitUntil(installation);
});
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(activate()));
worker.addEventListener('message', (/** @type {any} */ event) => {
  // register-worker.js sends this, because no worker has seen the requests of a first visit.
  if (event.data?.language) event.waitUntil(storeLanguage(event.data.language));
  if (event.data === CLAIM) event.waitUntil(claimIfCurrent());
  if (event.data === RELOADED) event.waitUntil(handOverIfAlone());
  if (event.data === ACTIVATE) event.waitUntil(worker.skipWaiting());
});
worker.addEventListener('fetch', (/** @type {any} */ event) => {
  const name = event.request.method === 'GET' ? nameOf(event.request.url) : undefined;
  if (name) event.respondWith(answer(event, name));
});
