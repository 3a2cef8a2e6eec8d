// The manual in a browser. www/test/manual.test.js has its links.

import { expect, expectAccessible, test } from './fixtures.js';

test('Copy takes only the commands of a terminal session', async ({ page }) => {
  await page.goto('/docs/why.html');
  await page.evaluate(() => (navigator.clipboard.writeText = async (text) => (window.copied = text)));
  const block = page.locator('.code', { hasText: 'n3 took over' });
  await block.hover();
  await block.getByRole('button', { name: 'Copy' }).click();
  expect(await page.evaluate(() => window.copied)).toBe('raft-playground why rejoin.toml changes');
});

test('on a phone the lists fold, and the page follows the stored theme', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.addInitScript(() => (localStorage['raft-playground.theme'] = 'dark'));
  await page.goto('/docs/');
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(15, 18, 23)');
  await expectAccessible(page);
  const link = page.getByRole('navigation', { name: 'Docs' }).getByRole('link', { name: 'Tutorial' });
  await expect(link).toBeHidden();
  await page.getByText('All pages').click();
  await link.click();
  await page.locator('summary', { hasText: 'On this page' }).click();
  await page.getByRole('navigation', { name: 'On this page' }).getByRole('link', { name: 'Ask why' }).click();
  await expect(page.getByRole('heading', { name: 'Ask why' })).toBeInViewport();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
});
