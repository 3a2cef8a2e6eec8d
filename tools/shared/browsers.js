// How end-to-end tests and benchmarks start the installed browsers. build.sh sets their paths; the defaults are for
// Debian.

/**
 * Chromium reads only the last list of disabled features, so this one repeats those of Playwright that affect a page.
 */
const DISABLED_FEATURES = [
  // Even without a screen, each window would load its address bar as web pages, which costs more than our page does.
  'WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,InitialWebUI,WebUIReloadButton',
  'SpareRendererForSitePerProcess',
  'AvoidUnnecessaryBeforeUnloadCheckSync,BoundaryEventDispatchTracksNodeRemoval,DestroyProfileOnBrowserClose',
  'HttpsUpgrades,MediaRouter,OptimizationHints,PaintHolding,RenderDocument,ThirdPartyStoragePartitioning,Translate',
];

/** @type {Record<'chromium' | 'firefox', import('@playwright/test').PlaywrightTestOptions
 *   & Partial<import('@playwright/test').PlaywrightWorkerOptions>>} */
export const browsers = /** @type {any} */ ({
  chromium: {
    browserName: 'chromium',
    launchOptions: {
      executablePath: process.env.CHROMIUM_BIN ?? '/usr/bin/chromium',
      // The sandbox does not work for root and in most containers. The browser opens only our own page.
      args: [
        '--no-sandbox',
        '--disable-dev-shm-usage',
        '--disable-gpu',
        '--force-color-profile=srgb',
        `--disable-features=${DISABLED_FEATURES.join()}`,
      ],
    },
  },
  firefox: {
    browserName: 'firefox',
    // The installed Firefox, with WebDriver BiDi. package.json says why that holds Playwright back.
    channel: 'moz-firefox',
    launchOptions: {
      executablePath: process.env.FIREFOX_BIN ?? '/usr/bin/firefox-esr',
      // One process serves all pages, so that no test waits for a new one.
      firefoxUserPrefs: {
        'fission.autostart': false,
        'dom.ipc.processCount': 1,
        'dom.ipc.keepProcessesAlive.web': 1,
        'dom.ipc.processPrelaunch.enabled': false,
        'browser.newtab.preload': false,
      },
    },
  },
});

/**
 * How long a script waits for one step of a page, in milliseconds. This only has to end a hang. Playwright's default of
 * 30 s is too short: when test stages share two cores, a step can take six times as long as it does alone.
 */
export const STEP_TIMEOUT = 180_000;

/**
 * Opens a page in a new context, for scripts that don't use Playwright's test runner.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {import('@playwright/test').BrowserContextOptions} [options]
 */
export async function openPage(browser, options) {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(STEP_TIMEOUT);
  return context.newPage();
}
