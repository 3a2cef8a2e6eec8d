// The built service worker, with a fake host and cache. tests/e2e/site.spec.js runs it in browsers.

import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { listFiles } from '../../tools/shared/output-directory.mjs';
import { findEarlierBuild, integrityOf } from '../../tools/site/earlier-builds.mjs';
import { addServiceWorker } from '../../tools/site/service-worker.mjs';

const SCOPE = 'https://raft.example/play/';
const PICTURE = 'pictures/election-1.svg';
const LESSONS = Array.from({ length: 40 }, (_, number) => [`learn/${number}.html`, `Ü${number}`.padEnd(40_000)]);
const NEEDED = {
  'index.html': 'The app',
  'main.js': 'import("./chunks/lab-AAAAAAAA.js")',
  'chunks/lab-AAAAAAAA.js': 'The Lab',
  'raft_bg.wasm': Buffer.from([0, 255]),
  'docs/pictures/election.3.svg': 'A part of the manual',
  ...Object.fromEntries(LESSONS),
};
const GERMAN = { 'chunks/lab.de-AAAAAAAA.js': 'Das Labor', 'front-de.json': '""', 'learn/de/1.html': 'Eins' };
const CHINESE = {
  'chunks/lab.zh-Hans-AAAAAAAA.js': '实验室',
  'learn/zh-Hans/1.html': '一',
  'search/zh-Hans.json': '[]',
};
const OTHERS = {
  ...GERMAN,
  ...CHINESE,
  [PICTURE]: 'A picture',
  's/election.html': 'A preview',
  's/election-3.html': 'The preview of a scene',
};

class Host {
  folder = fs.mkdtempSync(join(tmpdir(), 'worker-'));
  requests = [];
  /** The network fails after this many more requests. */
  requestsLeft = Infinity;
  open = 0;
  mostOpen = 0;

  async publish(files) {
    for (const [name, content] of Object.entries(files)) {
      fs.mkdirSync(dirname(join(this.folder, name)), { recursive: true });
      fs.writeFileSync(join(this.folder, name), content);
    }
    await addServiceWorker(this.folder);
    this.requests = [];
  }

  async fetch(request, { integrity } = {}) {
    this.open += 1;
    this.mostOpen = Math.max(this.mostOpen, this.open);
    await nextTurn();
    this.open -= 1;
    if (this.requestsLeft === 0) throw new TypeError('offline');
    this.requestsLeft -= 1;

    const name = (request.url ?? request).slice(SCOPE.length);
    this.requests.push(name);
    const path = join(this.folder, name);
    if (!fs.existsSync(path)) return new Response('Not found', { status: 404 });
    const bytes = fs.readFileSync(path);
    if (integrity && integrity !== integrityOf(bytes)) throw new TypeError('another checksum');
    return new Response(bytes, { headers: { 'x-frame-options': 'deny' } });
  }
}

class FakeCache {
  entries = new Map();
  keys = async () => [...this.entries.keys()].map((url) => ({ url }));
  match = async (url) => this.entries.get(url)?.clone();
  put = async (url, response) => void this.entries.set(url, response);
  delete = async (url) => this.entries.delete(url);
  names = () => [...this.entries.keys()].map((url) => url.slice(SCOPE.length, url.indexOf('?'))).sort();
}

/** Installs and activates the host's current worker. `messages` collects what it tells the page. */
async function startWorker(host, cache, { messages = [], active = null, waiting = null, openPages = 1 } = {}) {
  const listeners = {};
  let claimCount = 0;
  const pages = { open: { url: SCOPE, postMessage: (message) => messages.push(message) } };
  runInNewContext(fs.readFileSync(join(host.folder, 'service-worker.js'), 'utf8'), {
    ...{ Response, Headers, URL, crypto, btoa },
    fetch: (...args) => host.fetch(...args),
    caches: { open: async () => cache },
    self: {
      registration: { scope: SCOPE, active, waiting },
      clients: {
        claim: () => (claimCount += 1),
        get: async (id) => pages[id],
        matchAll: async ({ includeUncontrolled } = {}) =>
          includeUncontrolled || claimCount > 0 ? Array(openPages).fill(pages.open) : [],
      },
      addEventListener: (type, listener) => (listeners[type] = listener),
    },
  });
  for (const type of ['install', 'activate']) await new Promise((waitUntil) => listeners[type]({ waitUntil }));
  const background = [];
  const get = (path, mode = 'cors') => {
    const request = { method: 'GET', url: SCOPE + path, mode };
    const waitUntil = (work) => background.push(work);
    return new Promise((respondWith) => listeners.fetch({ request, clientId: 'open', respondWith, waitUntil }));
  };
  const send = (data) => new Promise((waitUntil) => listeners.message({ data, waitUntil }));
  const takesControl = async () => {
    const before = claimCount;
    await send('claim');
    return claimCount > before;
  };
  const read = async (path, mode) => (await get(path, mode)).text();
  return { get, send, messages, takesControl, read, becomesIdle: () => Promise.all(background) };
}

async function setUp(t) {
  const host = new Host();
  t.after(() => fs.rmSync(host.folder, { recursive: true }));
  await host.publish({ ...NEEDED, ...OTHERS });
  return { host, cache: new FakeCache() };
}

test('a first visit stores just the needed files, in few requests and three at a time', async (t) => {
  const { host, cache } = await setUp(t);
  const { get } = await startWorker(host, cache);
  assert.deepEqual(cache.names(), Object.keys(NEEDED).sort());
  assert.equal(host.requests.length, 7);
  assert.equal(host.mostOpen, 3);

  host.requestsLeft = 0;
  for (const [name, content] of Object.entries(NEEDED)) {
    assert.deepEqual(Buffer.from(await (await get(name)).arrayBuffer()), Buffer.from(content), name);
  }
  const headers = Object.fromEntries((await get('main.js')).headers);
  assert.deepEqual(headers, { 'content-type': 'text/javascript; charset=utf-8', 'x-frame-options': 'deny' });
});

const namesOf = (...groups) => groups.flatMap(Object.keys).sort();

test('only the visitor’s languages are stored: that of the first page, and any that is used later', async (t) => {
  const { host, cache } = await setUp(t);
  const { send, read, becomesIdle } = await startWorker(host, cache);
  await send({ language: 'en' });
  assert.deepEqual(cache.names(), namesOf(NEEDED));

  await send({ language: 'zh-Hans' });
  assert.deepEqual(cache.names(), namesOf(NEEDED, CHINESE));

  assert.equal(await read('learn/de/1.html', 'navigate'), 'Eins');
  await becomesIdle();
  assert.deepEqual(cache.names(), namesOf(NEEDED, CHINESE, GERMAN));
});

test('an update keeps the visitor’s language, even if all its files have changed', async (t) => {
  const { host, cache } = await setUp(t);
  await (await startWorker(host, cache)).send({ language: 'de' });
  await host.publish(Object.fromEntries(Object.keys(GERMAN).map((name) => [name, 'Neu'])));
  const { read } = await startWorker(host, cache);
  assert.deepEqual(cache.names(), namesOf(NEEDED, GERMAN));

  host.requestsLeft = 0;
  assert.equal(await read('front-de.json'), 'Neu');
});

test('the next visit continues an interrupted download', async (t) => {
  const { host, cache } = await setUp(t);
  host.requestsLeft = 4;
  await assert.rejects(startWorker(host, cache), /offline/);
  host.requestsLeft = 3;
  await startWorker(host, cache);
  assert.deepEqual(cache.names(), Object.keys(NEEDED).sort());
});

test('a worker is not installed from a half-uploaded site', async (t) => {
  const { host, cache } = await setUp(t);
  fs.writeFileSync(join(host.folder, 'index.html'), 'Another app');
  const messages = [];
  await assert.rejects(startWorker(host, cache, { messages }), /checksum/);
  assert.deepEqual(messages, [], 'a reload would not help');
});

test('if an update interrupts the download, only a page without a worker is told', async (t) => {
  for (const active of [null, 'an earlier worker']) {
    const { host, cache } = await setUp(t);
    cache.keys = () => host.publish({ 'index.html': 'A new app' }).then(() => []);
    const messages = [];
    await assert.rejects(startWorker(host, cache, { messages, active }), /checksum/);
    assert.deepEqual(messages, active ? [] : ['outdated']);
  }
});

test('an update keeps what release 0.1.5 has stored, unless it has changed', async (t) => {
  const { host, cache } = await setUp(t);
  for (const [name, content] of Object.entries({ ...NEEDED, ...OTHERS })) {
    await cache.put(`${SCOPE}${name}?${encodeURIComponent(integrityOf(content))}`, new Response(content));
  }
  await host.publish({ 'learn/de/1.html': 'Neu', 's/election.html': 'A new preview' });
  const { read } = await startWorker(host, cache);
  assert.equal(await read('learn/de/1.html'), 'Neu');
  assert.equal(await read(PICTURE), 'A picture');
  assert.deepEqual(host.requests, ['learn/de/1.html']);
  assert.ok(!cache.names().includes('s/election.html'));
});

test('pictures and previews are kept once they are used', async (t) => {
  const { host, cache } = await setUp(t);
  const { read } = await startWorker(host, cache);
  host.requestsLeft = 2;
  for (const use of ['online', 'offline']) {
    assert.equal(await read(PICTURE), 'A picture', use);
    assert.equal(await read('s/election?scene=2', 'navigate'), 'A preview', use);
  }
});

test('a picture also arrives if the storage is full', async (t) => {
  const { host, cache } = await setUp(t);
  const { read } = await startWorker(host, cache);
  cache.put = () => Promise.reject(new Error('quota exceeded'));
  assert.equal(await read(PICTURE), 'A picture');
});

test('a late file that has changed or is gone is rejected, and the page is told', async (t) => {
  const { host, cache } = await setUp(t);
  const { get, read, messages } = await startWorker(host, cache);
  // Any other page of the same origin can do this.
  cache.entries.clear();
  await host.publish({ [PICTURE]: 'A new picture', 'main.js': 'A new script' });
  fs.rmSync(join(host.folder, 'chunks/lab-AAAAAAAA.js'));
  for (const name of [PICTURE, 'main.js', 'chunks/lab-AAAAAAAA.js']) {
    assert.equal((await get(name)).type, 'error', name);
    assert.deepEqual(messages.splice(0), ['outdated']);
  }
  assert.equal(await read(PICTURE, 'navigate'), 'A new picture', 'in a tab of its own');
  assert.deepEqual(cache.names(), []);
});

test('a failure of the network or the host is not mistaken for a new version', async (t) => {
  const { host, cache } = await setUp(t);
  const { get, messages } = await startWorker(host, cache);
  host.requestsLeft = 0;
  assert.equal((await get(PICTURE)).type, 'error');
  host.fetch = async () => new Response('Try again later', { status: 503 });
  assert.equal((await get(PICTURE)).status, 503);
  assert.deepEqual(messages, []);
});

test('a link leads to its story even if its preview has changed or cannot be loaded', async (t) => {
  const { host, cache } = await setUp(t);
  const { get } = await startWorker(host, cache);
  const follow = async (link) => (await get(link, 'navigate')).headers.get('location');
  await host.publish({ 's/election-3.html': 'A new preview' });
  assert.equal(await follow('s/election-3.html'), `${SCOPE}?view=stage&story=election&scene=3`);
  host.requestsLeft = 0;
  assert.equal(await follow('s/election?scene=2&event=1&x=y'), `${SCOPE}?view=stage&story=election&scene=2&event=1`);
});

test('the next build recognizes the files of a site by its worker', async (t) => {
  const { host } = await setUp(t);
  const names = listFiles(host.folder);
  assert.deepEqual(await findEarlierBuild(host.folder, names), names);
});

test('after a hard reload, the worker takes control only if the host is known to have its version', async (t) => {
  const { host, cache } = await setUp(t);
  const worker = await startWorker(host, cache);
  assert.equal(await worker.takesControl(), true);

  await host.publish({ 'index.html': 'The new app' });
  assert.equal(await worker.takesControl(), false);

  host.requestsLeft = 0;
  assert.equal(await worker.takesControl(), false);
});

test('a reloaded page gets the waiting version only if no other page is open', async (t) => {
  const { host, cache } = await setUp(t);
  for (const openPages of [1, 2]) {
    const told = [];
    const waiting = { postMessage: (message) => told.push(message) };
    const { send } = await startWorker(host, cache, { waiting, openPages });
    await send('reloaded');
    assert.deepEqual(told, openPages === 1 ? ['activate'] : []);
  }
});
