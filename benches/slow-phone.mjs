// A first visit on a slow phone, for the benchmarks of the front page.
//
// Chromium loads the page with a processor that is 4 times slower, over "Fast 3G" (1.44 Mbit/s, 562 ms for each
// request), without a cache. The server compresses with gzip, as hosts do.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { openPage } from '../tools/shared/browsers.js';
import { TYPES, fileFor } from '../tools/shared/serve.mjs';

const NETWORK = { offline: false, latency: 562.5, downloadThroughput: 180_000, uploadThroughput: 84_375 };
const SLOWDOWN = 4;

/** @param {string} folder of the built page */
export function compressingServer(folder) {
  const base = resolve(folder);
  /** @type {Map<string, Buffer>} */
  const compressed = new Map();
  return createServer(async (request, response) => {
    const file = fileFor(base, request.url ?? '/') ?? '';
    const body = compressed.get(file) ?? (await readFile(file).then(gzipSync, () => undefined));
    if (!body) return response.writeHead(404).end();
    compressed.set(file, body);
    return response
      .writeHead(200, { 'content-type': TYPES[extname(file)] ?? '', 'content-encoding': 'gzip' })
      .end(body);
  });
}

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {{ isSlow: boolean }} phone
 */
export async function openPhone(browser, { isSlow }) {
  const page = await openPage(browser, { viewport: { width: 390, height: 844 } });
  if (isSlow) {
    const cdp = await page.context().newCDPSession(page);
    await cdp.send('Network.enable');
    await cdp.send('Network.emulateNetworkConditions', NETWORK);
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  }
  return page;
}
