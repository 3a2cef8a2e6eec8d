// A host that lets browsers cache every file for ten minutes, as GitHub Pages does. Playwright's routes can't stand in
// for it, because they turn the HTTP cache off.

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname } from 'node:path';
import { TYPES, fileFor } from '../../tools/shared/serve.mjs';

const DIST = new URL('../../dist', import.meta.url).pathname;
const CHECKSUM = /-[A-Z0-9]{8}(?=\.js)/g;

/** Serves a document beside dist/ until the page closes. `redeploy` renames every file that has a checksum. */
export async function openCachingSite(page, content) {
  let build = 1;
  const read = async (url) => {
    if (url === '/') return `<!doctype html><script type="module" src="/raft-playground.js"></script>${content}`;
    const bytes = await readFile(fileFor(DIST, url.replace(`-build${build}`, '')));
    return url.endsWith('.js') ? String(bytes).replace(CHECKSUM, `$&-build${build}`) : bytes;
  };
  const server = createServer(async ({ url }, response) => {
    const body = await read(url).catch(() => undefined);
    const headers = { 'content-type': TYPES[extname(url) || '.html'] ?? 'text/plain', 'cache-control': 'max-age=600' };
    if (body) response.writeHead(200, headers).end(body);
    else response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  page.on('close', () => server.close());
  await page.goto(`http://127.0.0.1:${server.address().port}/`);
  return { redeploy: () => (build += 1) };
}
