// What a user does outside of the repository: starts programs and servers, and opens browsers. All end with the tests.

import { chromium, expect as quickExpect, firefox } from '@playwright/test';
import { STEP_TIMEOUT, browsers, openPage } from '../../tools/shared/browsers.js';
import { cleanups } from './programs.js';

export * from './programs.js';

/** @typedef {import('@playwright/test').Page} Page */

export const expect = quickExpect.configure({ timeout: STEP_TIMEOUT });

/** In Chromium the page rests at its start, because it reduces motion. @param {'chromium' | 'firefox'} [name] */
export async function newPage(name = 'chromium') {
  const { channel, launchOptions } = browsers[name];
  const browser = await { chromium, firefox }[name].launch({ channel, ...launchOptions });
  cleanups.push(() => browser.close());
  return openPage(browser, name === 'chromium' ? { reducedMotion: 'reduce' } : {});
}

/** Undefined while the page reloads. @param {Page} page @returns {Promise<any>} */
export const readView = (page) =>
  page.evaluate(() => /** @type {any} */ (window).raftPlayground.session.view).catch(() => undefined);

/** @param {Page} page */
export const waitUntilReady = (page) => expect(page.locator('html')).toHaveAttribute('data-ready', 'true');

/** Opens the page, whose live cluster has a leader. @param {Page} page @param {string} url */
export async function seeLeader(page, url) {
  await page.goto(url);
  await waitUntilReady(page);
  await expect(page.locator('.stage').getByRole('button', { name: /^n\d, leader/i })).toBeVisible();
}
