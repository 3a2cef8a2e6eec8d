// What a first visit to the hosted site downloads and stores, until its service worker has all that it wants.
//
//   node benches/first-visit.mjs [folder of the hosted site or of the built page] [language]
//
// A built page gets the site's service worker in a temporary copy, since building the whole site takes minutes. The
// server compresses with gzip and answers conditional requests, as hosts do.
import { existsSync } from 'node:fs';
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { openPage } from '../tools/shared/browsers.js';
import { TYPES, fileFor } from '../tools/shared/serve.mjs';
import { visit } from '../tools/shared/visit.mjs';
import { addServiceWorker, registerServiceWorker } from '../tools/site/service-worker.mjs';
import { IS_SMOKE } from './smoke.mjs';

const [folder = 'dist', locale = 'en'] = process.argv.slice(2);
const NOT_COPIED = IS_SMOKE
  ? /(\.map|pictures|learn|docs|scenarios|fast_bg\.wasm|\.(steps\.[\w-]+|de|zh-Hans)-\w+\.js)$/
  : /\.map$/;
const TIME_LIMIT = 500_000;
/** No file changes during a visit. */
const ETAG = '"1"';

/** Runs before the worker's code. The server cannot count this, because the browser opens only six connections. */
const COUNT_OPEN_REQUESTS = `{
  const { fetch } = self;
  let open = 0;
  self.mostOpen = 0;
  self.fetch = (...args) => {
    open += 1;
    self.mostOpen = Math.max(self.mostOpen, open);
    return fetch(...args).finally(() => (open -= 1));
  };
}`;

/** @param {string} site */
function countingServer(site) {
  const traffic = { requests: 0, bytes: 0 };
  const server = createServer(async (request, response) => {
    traffic.requests += 1;
    if (request.headers['if-none-match'] === ETAG) return response.writeHead(304).end();
    const file = fileFor(site, request.url ?? '/') ?? '';
    const content = await readFile(file).catch(() => undefined);
    if (!content) return response.writeHead(404).end();

    const body = gzipSync(file.endsWith('service-worker.js') ? COUNT_OPEN_REQUESTS + content : content);
    traffic.bytes += body.length;
    const headers = { 'content-type': TYPES[extname(file)] ?? '', 'content-encoding': 'gzip', etag: ETAG };
    return response.writeHead(200, headers).end(body);
  });
  return { server, traffic };
}

/** Runs in the page. */
async function measureCache() {
  const [name] = await caches.keys();
  const responses = await (await caches.open(name)).matchAll();
  let bytes = 0;
  for (const response of responses) bytes += (await response.blob()).size;
  return { files: responses.length, bytes };
}

/** @param {string} site an absolute path */
async function measure(site) {
  const { server, traffic } = countingServer(site);
  await visit(server, async (browser, url) => {
    const page = await openPage(browser, { locale });
    await page.goto(url);
    const isDone = () => Boolean(document.documentElement.dataset.ready && navigator.serviceWorker.controller);
    await page.waitForFunction(isDone, undefined, { polling: 500, timeout: TIME_LIMIT });
    const [worker] = page.context().serviceWorkers();
    // The visitor's language can still be on its way.
    while (await worker.evaluate('pendingLanguages.size')) await page.waitForTimeout(200);
    const mostOpen = await worker.evaluate('self.mostOpen');
    const stored = await page.evaluate(measureCache);
    console.log(`bench first_visit_requests requests ours=${traffic.requests} worker_at_once=${mostOpen}`);
    console.log(`bench first_visit_downloaded bytes ours=${traffic.bytes}`);
    console.log(`bench first_visit_stored bytes ours=${stored.bytes} files=${stored.files}`);
  });
}

if (existsSync(join(folder, 'service-worker.js'))) {
  await measure(resolve(folder));
} else {
  const copy = await mkdtemp(join(tmpdir(), 'raft-playground-'));
  try {
    await cp(folder, copy, { recursive: true, filter: (path) => !NOT_COPIED.test(path) });
    await registerServiceWorker(copy);
    await addServiceWorker(copy);
    await measure(copy);
  } finally {
    await rm(copy, { recursive: true });
  }
}
