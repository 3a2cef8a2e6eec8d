// Opens a built page in Chromium, for tools and benchmarks.
import { chromium } from '@playwright/test';
import { once } from 'node:events';
import { browsers } from './browsers.js';

/**
 * Starts the server on a free port and a browser, and ends both when `use` is done.
 *
 * @template T
 * @param {import('node:http').Server} server
 * @param {(browser: import('@playwright/test').Browser, url: string) => Promise<T>} use `url` ends with a slash
 */
export async function visit(server, use) {
  const browser = await chromium.launch(browsers.chromium.launchOptions);
  try {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
    return await use(browser, `http://127.0.0.1:${port}/`);
  } finally {
    await browser.close();
    server.close();
  }
}
