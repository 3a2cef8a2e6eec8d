import { defineConfig } from '@playwright/test';
import { createServer } from 'node:net';
import { browsers } from '../tools/shared/browsers.js';

/** @returns {Promise<number>} a free port */
function findFreePort() {
  return new Promise((done, fail) => {
    const probe = createServer();
    probe.once('error', fail);
    probe.listen(0, '127.0.0.1', () => {
      const { port } = /** @type {import('node:net').AddressInfo} */ (probe.address());
      probe.close(() => done(port));
    });
  });
}

// Each worker reads this file. The variable gives them all the same port.
process.env.E2E_PORT ??= String(await findFreePort());
const url = `http://127.0.0.1:${process.env.E2E_PORT}/`;

// tools/shell/install-browsers.sh finds it. The full Chromium also works, but is slower.
const { launchOptions } = browsers.chromium;
const executablePath = process.env.HEADLESS_SHELL_BIN ?? launchOptions.executablePath;
const headlessShell = { ...browsers.chromium, launchOptions: { ...launchOptions, executablePath } };

export default defineConfig({
  testMatch: '**/e2e/*.spec.js',
  outputDir: '../target/e2e-results',
  snapshotPathTemplate: 'e2e/snapshots/{arg}-{projectName}{ext}',
  // Tests often wait, so three of them can share two cores.
  workers: 3,
  // A test that fails sometimes must be corrected.
  retries: 0,
  forbidOnly: Boolean(process.env.CI),
  // A slow computer is no reason to fail: what ends a test is one step without progress, long before its whole time is
  // up.
  timeout: 600_000,
  expect: { timeout: 60_000 },
  reporter: [['list']],
  use: { baseURL: url, viewport: { width: 1280, height: 800 }, actionTimeout: 60_000, navigationTimeout: 60_000 },
  webServer: {
    command: `node tools/shared/serve.mjs dist ${process.env.E2E_PORT} --exact`,
    cwd: '..',
    url,
    reuseExistingServer: false,
  },
  // Every test runs in Chromium. Firefox, where a click takes twice as long, runs those whose outcome can depend
  // on the browser: layout, focus, keys, pointer, files, storage and workers.
  projects: [
    { name: 'chromium', use: headlessShell },
    { name: 'firefox', use: browsers.firefox, grep: /@firefox/ },
    // `./build.sh test` installs only Firefox.
    { name: 'tour', testMatch: 'tour/*.spec.js', use: browsers.firefox },
  ],
});
