// Shortcuts do not interfere with controls, text fields or speech input.

import { expect, test } from './fixtures.js';
import { chooseInBar, findInRing, openPage, openPaused, playButton, press, readView } from './page.js';

/** How many events a key press adds. */
async function pressAndCount(page, key) {
  const before = await readView(page, 'steps');
  await page.keyboard.press(key);
  return (await readView(page, 'steps')) - before;
}

test(
  'letters are no shortcuts in a control until Esc, but after a click they are',
  { tag: '@firefox' },
  async ({ page }) => {
    await openPaused(page, 'tab=events');
    for (const control of [
      playButton(page, 'Play'),
      page.getByRole('tab', { name: 'Events' }),
      page.getByRole('searchbox', { name: 'Filter' }),
    ]) {
      await control.focus();
      expect(await pressAndCount(page, 's')).toBe(0);
      await press(page, 'Escape');
      expect(await pressAndCount(page, 's')).toBe(1);
    }

    const nextEvent = page.getByRole('button', { name: 'Next event' });
    const speed = page.locator('.lab-bar').getByRole('combobox', { name: 'Speed' });
    for (const clicked of [
      nextEvent,
      page.getByRole('tab', { name: 'Events' }),
      page.locator('.events li').last(),
      page.locator('.ring-host'),
      page.getByRole('switch', { name: 'Details' }),
    ]) {
      await clicked.click();
      const name = String(clicked);
      const speedBefore = await speed.inputValue();
      for (const key of ['s', 'ArrowRight', 'PageDown']) {
        expect(await pressAndCount(page, key), `${key} after ${name}`).toBe(1);
      }
      for (const key of [',', 'ArrowLeft', 'PageUp']) {
        expect(await pressAndCount(page, key), `${key} after ${name}`).toBe(-1);
      }
      expect(await speed.inputValue()).toBe(speedBefore);
    }
    // Tab continues from the clicked button.
    await nextEvent.click();
    await page.keyboard.press('Tab');
    await expect(speed).toBeFocused();
  },
);

test('a key that closes a dialog is no shortcut as well', async ({ page }) => {
  // This story has three servers.
  await openPage(page, '?view=stage&story=replication');
  const dialog = page.getByRole('dialog');
  await press(page, '/');
  await expect(dialog).toBeVisible();
  // With Ctrl, a digit switches the browser's tab.
  await press(page, 'Control+4', '5');
  await expect.soft(page.locator('.sentence')).toContainText('Which server would win an election now?');
  await expect.soft(page.getByText('There is no server 5')).toHaveCount(0);

  await press(page, '?');
  await expect(dialog).toBeVisible();
  await press(page, '?');
  // A dialog that had opened again would swallow this key.
  await press(page, 'b');
  await expect(page.locator('.black-screen')).toBeVisible();
  await expect(dialog).toHaveCount(0);
});

test('letters can be switched off as shortcuts, also on the next visit', async ({ page }) => {
  await openPaused(page);
  const allowLetters = async (isAllowed) => {
    await chooseInBar(page, 'Keys and legend');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.getByLabel(/Use letters, digits and Space/).setChecked(isAllowed);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  };
  await allowLetters(false);
  await openPaused(page);
  // Speech input types the words that it has heard.
  await findInRing(page, /^n1/).focus();
  const hash = await readView(page, 'hash');
  await page.keyboard.type('next crash spread. 1 2');
  expect(await readView(page, 'hash')).toBe(hash);
  expect(await pressAndCount(page, 'PageDown')).toBe(1);
  await allowLetters(true);
  expect(await pressAndCount(page, 's')).toBe(1);
});
