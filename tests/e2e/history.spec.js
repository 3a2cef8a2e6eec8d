// The panel "History": the requests of all clients, and the order in which they took effect.

import { expect, expectAccessible, test } from './fixtures.js';
import { clientRow, openPage, openTab, pause, playScript, readView, sendRequest, waitForLeader } from './page.js';

test('a linearizable history has an order, and a bar leads to its moment', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?speed=1&seed=7');
  await waitForLeader(page);
  const panel = await openTab(page, 'History');
  await expect(panel).toContainText('No client has sent a request yet');
  await sendRequest(page, 'put', 'k', '1');
  await expect(clientRow(page, 'c1')).toContainText('put k 1 → OK');
  await sendRequest(page, 'get', 'k');
  await openTab(page, 'History');
  const bars = page.locator('.bar');
  await expect(page.locator('.verdict')).toContainText('the same 2 answers');
  await expect(bars).toHaveCount(2);
  await expect(bars.nth(1).locator('circle.effect')).toHaveCount(1);
  await expect(page.locator('.bar.contradiction')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await pause(page);
  await expectAccessible(page, { include: '.tabs' });
  await bars.first().focus();
  await page.keyboard.press('ArrowRight');
  await expect(bars.nth(1)).toBeFocused();
  const end = await readView(page, 'now');
  await page.keyboard.press('Enter');
  await expect.poll(() => readView(page, 'now')).toBeLessThan(end);
  await expect(bars).toHaveCount(2);
  await expect(page.locator('.history .now')).toHaveCount(1);
  const sent = await readView(page, 'now');
  await page
    .locator('.panel-history .note')
    .getByRole('button', { name: /answer/i })
    .click();
  await expect.poll(() => readView(page, 'now')).toBeGreaterThan(sent);
});

test('a stale read is marked as a contradiction', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('o');
  const dialog = page.getByRole('dialog', { name: 'Scenarios' });
  await dialog.getByRole('searchbox').fill('stale read');
  await dialog.locator('.scenario').first().click();
  await expect(dialog).toBeHidden();
  await playScript(page);
  await openTab(page, 'History');
  await expect(page.locator('.verdict')).toContainText('Not linearizable:');
  const contradicting = page.locator('.bar.contradiction');
  await expect(contradicting).toHaveCount(2);
  await expect(contradicting.last()).toContainText('get x');
  await expect(page.locator('.history circle.effect')).toHaveCount(0);
  await expectAccessible(page, { include: '.tabs' });
  await contradicting.last().click();
  await expect(contradicting.last()).toHaveAttribute('aria-pressed', 'true');
});

test('the chosen request stays chosen when the history grows', async ({ page }) => {
  const read = () => page.evaluate(() => /** @type {any} */ (window).raftPlayground.session.apply('get c1 k'));
  await openPage(page, '?speed=1&seed=7');
  await openTab(page, 'History');
  await read();
  const bars = page.locator('.bar');
  await bars.first().press('Home');
  await read();
  await expect(bars).toHaveCount(2);
  expect(await bars.first().getAttribute('aria-pressed')).toBe('true');
});
