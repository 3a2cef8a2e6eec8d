// The hints of the front page end once they are followed.

import { expect, expectAccessible, test } from './fixtures.js';
import { waitUntilReady } from './page.js';

test('after a write, a hint leads to a paused message, and the leader has a menu', async ({ page }) => {
  const press = (name) => page.getByRole('button', { name, exact: true }).press('Enter');
  const hint = page.locator('.hero-hint:visible span');
  await page.goto('/');
  await waitUntilReady(page);
  await press('Pause');
  await press('Write a value');
  await expect(hint).toHaveText(/^Pause, then click a message/);

  const request = page.locator('.stage-figure .message', { hasText: 'client 1→n3' });
  await expect(request).toHaveAttribute('tabindex', '0');
  await expectAccessible(page);
  await request.press('Enter');
  await expect(request).toHaveAttribute('data-selected');
  await page.keyboard.press('Escape');
  await expect(request).toBeFocused();
  await expect(request).not.toHaveAttribute('data-selected');
  await expect(hint).toHaveText(/^Drag a server/);

  await press('Undo');
  await press('Play');
  await page.locator('.stage-figure .head.crown').press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
});
