// Updates of the hosted site. tests/e2e/site.spec.js has the same for Chromium and Firefox.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { staticServer } from '../../tools/shared/serve.mjs';
import { addServiceWorker, registerServiceWorker } from '../../tools/site/service-worker.mjs';
import { WebKit } from './browser.js';

test('a reload brings the new version, whether or not the page has looked for it', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'site-'));
  t.after(() => rm(folder, { recursive: true }));
  await cp('dist', folder, { recursive: true, filter: (path) => !/(pictures|learn|\.map)$/.test(path) });
  await registerServiceWorker(folder);

  async function writeVersion(version) {
    const index = join(folder, 'index.html');
    await writeFile(index, (await readFile(index, 'utf8')).replace(/(og:title" content=")[^"]*/, `$1${version}`));
    await addServiceWorker(folder);
  }
  // A browser checks for updates whenever it likes, and must not read a half-written version.
  let upload = writeVersion('first');
  const files = staticServer(folder);
  const server = createServer((request, response) => upload.then(() => files.emit('request', request, response)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());

  const browser = await WebKit.start();
  t.after(() => browser.close());
  await browser.open(`http://127.0.0.1:${server.address().port}/?story=election&scene=100`);
  await browser.waitFor(() => Boolean(navigator.serviceWorker.controller));

  await (upload = writeVersion('second'));
  await browser.reload();
  await browser.waitFor(() => Boolean(document.querySelector('[data-ready] meta[content="second"]')));

  await (upload = writeVersion('third'));
  await browser.waitFor(async () => Boolean((await (await navigator.serviceWorker.ready).update()).waiting));
  const keptPage = await browser.run(async () => (await fetch('./')).text());
  assert.match(keptPage, /og:title" content="second/);
  await browser.reload();
  await browser.waitFor(() => Boolean(document.querySelector('[data-ready] meta[content="third"]')));
});
