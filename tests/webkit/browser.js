// Starts WebKit, the engine of Safari and of every browser on an iPhone. Playwright cannot control Debian's WebKit, but
// its own WebDriver can (https://www.w3.org/TR/webdriver2/).

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const PATIENCE = 60_000;
/** Keys that have no character, as WebDriver writes them. */
export const KEYS = { PageUp: '\uE00E', PageDown: '\uE00F' };

function findBinary() {
  const paths = readdirSync('/usr/lib').map((folder) => `/usr/lib/${folder}/webkit2gtk-4.1/MiniBrowser`);
  const found = paths.find((path) => existsSync(path));
  if (!found) throw new Error('WebKit is not installed. Run ./build.sh setup.');
  return found;
}

/** @returns {Promise<number>} */
async function findFreePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  server.close();
  return port;
}

export class WebKit {
  /** @type {import('node:child_process').ChildProcess[]} */
  #processes = [];
  #url = '';

  /** Opens a window of 1280x720 on a screen in memory. */
  static async start() {
    const browser = new WebKit();
    const screen = browser.#spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1280x800x24']);
    const [display] = await once(/** @type {import('node:stream').Readable} */ (screen.stdout), 'data');
    const port = await findFreePort();
    browser.#spawn('WebKitWebDriver', [`--port=${port}`], {
      DISPLAY: `:${String(display).trim()}`,
      LIBGL_ALWAYS_SOFTWARE: '1',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      // The sandbox does not work for root and in most containers. The browser opens only our own page.
      WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1',
    });
    browser.#url = `http://127.0.0.1:${port}`;
    const options = { binary: findBinary(), args: ['--automation'] };
    const request = { capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } } };
    const { sessionId } = await retry(() => browser.#send('session', request));
    browser.#url += `/session/${sessionId}`;
    return browser;
  }

  /** @param {string} command @param {string[]} args @param {Record<string, string>} [variables] */
  #spawn(command, args, variables = {}) {
    const child = spawn(command, args, { env: { ...process.env, ...variables }, stdio: ['ignore', 'pipe', 'ignore'] });
    this.#processes.push(child);
    return child;
  }

  /** @param {string} path @param {unknown} body @returns {Promise<any>} */
  async #send(path, body) {
    const response = await fetch(`${this.#url}/${path}`, { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebKit: ${value.message || value.error}`);
    return value;
  }

  /** @param {string} url */
  async open(url) {
    // The driver may answer while the old page is still there, and that one is ready already.
    await this.run(() => void (document.documentElement.dataset.left = ''));
    await this.#send('url', { url });
    await this.waitFor(() => !('left' in document.documentElement.dataset));
  }

  /** Reloads as the browser's button does. */
  async reload() {
    await this.#send('refresh', {});
  }

  /** Runs a function in the page. @template T @param {() => T} run @returns {Promise<T>} */
  run(run) {
    return this.#send('execute/sync', { script: `return (${run})()`, args: [] });
  }

  /** Waits until a function in the page returns something true. @template T @param {() => T} run @returns {Promise<T>} */
  waitFor(run) {
    return retry(async () => {
      const value = await this.run(run);
      if (!value) throw new Error(`not true after ${PATIENCE / 1000} s: ${run}`);
      return value;
    });
  }

  /** Clicks as a user does, once the element is there. @param {string} selector */
  async click(selector) {
    await retry(async () => {
      const element = await this.#send('element', { using: 'css selector', value: selector });
      await this.#send(`element/${Object.values(element)[0]}/click`, {});
    });
  }

  /** @param {string} key */
  async press(key) {
    const actions = ['keyDown', 'keyUp'].map((type) => ({ type, value: key }));
    await this.#send('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  /** Ends only the processes that `start` has started. */
  async close() {
    await fetch(this.#url, { method: 'DELETE' }).catch(() => {});
    for (const child of this.#processes.reverse()) child.kill();
  }
}

/** @template T @param {() => Promise<T>} attempt @returns {Promise<T>} */
async function retry(attempt) {
  for (const end = Date.now() + PATIENCE; ; await sleep(100)) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}
