// The hints of the front page off their path, and its store and menu. tutorial.spec.js follows the path itself.

import { expect, expectAccessible, test } from './fixtures.js';
import { button, chooseInBar, openPage, waitUntilReady } from './page.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const hinted = (page) => page.locator('[data-hinted]');
const callout = (page) => page.locator('.callout:visible');

/** Opens the front page with captions that need almost no time to be read. */
async function openFast(page) {
  await openPage(page);
  await expect(button(page, 'Hide hints')).toBeVisible();
  await page.evaluate(() => (window.raftPlayground.stage.speed = 20));
}

test('the hint follows Undo, Back and a pause, in which servers have their menus', async ({ page }) => {
  await openFast(page);
  await button(page, 'Write a value').click();
  await expect(hinted(page)).toHaveAccessibleName('Crash the leader');
  await expectAccessible(page);
  await page.getByText('Crash the leader, and see who takes over').click();
  await expect(callout(page)).toHaveText('Click n3 to restart it');
  await callout(page).locator('text').click();
  await expect(hinted(page)).toHaveAccessibleName('Read a value');

  await button(page, 'Undo').click();
  await expect(callout(page)).toHaveText('Click n3 to restart it');
  await button(page, 'Back').click();
  await expect(hinted(page)).toHaveAccessibleName('Play');
  await button(page, 'Play').click();
  await expect(callout(page)).toHaveText('Click n3 to restart it');

  await button(page, 'Pause').click();
  await expect(hinted(page)).toHaveAccessibleName('Play');
  await page.locator('.stage-figure .head.crashed').press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
});

test('hidden hints stay away, also on the next visit, and a story has none', async ({ page }) => {
  await openFast(page);
  await button(page, 'Hide hints').press('Enter');
  await expect(callout(page)).toHaveCount(0);
  await expect(button(page, 'Play')).toBeFocused();

  await page.goto('/?lang=en');
  await expect(callout(page)).toHaveCount(0);
  await waitUntilReady(page);
  await page.locator('.stage-figure .head.crown').click();
  await expect(page.getByRole('menu')).toBeVisible();

  await page.evaluate(() => localStorage.clear());
  await page.goto('/?story=election');
  await waitUntilReady(page);
  await expect(page.locator('.callout, .hint-bubble, .hide-hints')).toHaveCount(0);
});

test('a visitor chooses a key, learns why a write is refused, and deletes the key', async ({ page }) => {
  const dialog = page.getByRole('dialog', { name: 'Choose a key' });
  const key = dialog.getByRole('textbox', { name: 'Key' });
  const stores = page.getByRole('table');
  await openFast(page);
  await button(page, 'Write, read or delete a key…').click();
  await expect(key).toHaveValue('a');
  // A key that the visitor has typed stays, even if it is the suggested one.
  await key.press('a');
  await dialog.getByRole('radio', { name: 'Delete' }).check();
  await expect(key).toHaveValue('a');
  await dialog.getByRole('radio').first().check();
  await key.fill('two words');
  await key.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('Type one word as the key');
  await key.fill('ü'.repeat(33));
  await key.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('up to 64 bytes');
  await key.fill('x');
  await expect(dialog.getByRole('status')).toContainText('Delete x first, or use a free key such as a');
  await expectAccessible(page);
  await key.fill(' color ');
  await dialog.getByRole('textbox', { name: 'Value' }).fill('red');
  await key.press('Enter');
  await expect(page.getByRole('button', { name: /color=red, term 1, committed/ })).toHaveCount(5);

  await chooseInBar(page, 'Write, read or delete a key…');
  await dialog.getByRole('radio', { name: 'Delete' }).check();
  await expect(key).toHaveValue('color');
  await button(dialog, 'Send').click();
  await expect(stores).toContainText('delete color');
});

test('the menu has at most eight items, and the keys of the others still work', async ({ page }) => {
  await openFast(page);
  await button(page, 'More').click();
  await expect(page.getByRole('menu')).toBeVisible();
  expect(await page.getByRole('menuitem').count()).toBeLessThanOrEqual(8);
  await page.keyboard.press('Escape');
  await button(page, 'More').blur();
  await page.keyboard.press('/');
  await expect(page.getByRole('dialog')).toBeVisible();
});
