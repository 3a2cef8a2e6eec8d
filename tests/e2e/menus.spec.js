// The menus of the stage, and the way to the figure by keyboard.

import { expect, test } from './fixtures.js';
import { chooseInBar, openDocument, openPage } from './page.js';
import { isTranslated } from './translated.js';

test('the first Tab offers to skip the header, which leads to the figure and keeps the URL', async ({ page }) => {
  const [tag, name] = isTranslated('de', 'page') ? ['de', 'Zum Inhalt springen'] : ['en', 'Skip to the content'];
  await openPage(page, `?story=election&lang=${tag}`);
  const url = page.url();
  await page.keyboard.press('Tab');
  const link = page.getByRole('link', { name });
  await expect(link).toBeFocused();
  await expect(link).toBeInViewport();
  await page.keyboard.press('Enter');
  await expect(page.locator('.stage-figure')).toBeFocused();
  expect(page.url()).toBe(url);
});

test('More leads to the languages, with a note on who has translated them', async ({ page }) => {
  await openPage(page, '?story=election');
  await chooseInBar(page, 'Language…');
  const dialog = page.getByRole('dialog', { name: 'Language' });
  await expect(dialog).toContainText('Language models made the German and Chinese translations');
  await expect(dialog.getByRole('link')).toHaveAttribute('href', './docs/teaching/translating.html');
  await dialog.getByRole('button', { name: 'Deutsch' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  if (isTranslated('de', 'stories')) await expect(page.locator('.sentence')).toContainText('Fünf Server');
});

const server = (page, id) => page.locator('.stage').getByRole('button', { name: new RegExp(`^${id},`) });

test('a menu gives the focus back to the keyboard, but leaves the keys to shortcuts after a click', async ({
  page,
}) => {
  await openPage(page, '?story=election&scene=6');
  await server(page, 'n2').focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(server(page, 'n2')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.locator('.stage-figure')).toBeFocused();

  await server(page, 'n3').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Pause server' }).click();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Keys and legend' })).toBeVisible();
});

test('an embedded figure keeps the keys after a menu was used with the mouse', async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="election" scene="6" controls="full"></raft-playground>');
  await page.getByRole('button', { name: 'Try it yourself' }).click();
  await server(page, 'n2').click();
  await page.getByRole('menuitem', { name: 'Crash' }).first().click();
  await expect(page.locator('raft-playground:focus-within')).toHaveCount(1);
});

test('a click on Play closes a menu', async ({ page }) => {
  await openPage(page, '?story=election&scene=2');
  await server(page, 'n2').click();
  await expect(page.getByRole('menu')).toBeVisible();
  await page.locator('[data-do="play"]').click();
  await expect(page.getByRole('menu')).toBeHidden();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the menu of a server leaves all servers visible, and lists no keys', async ({ page }) => {
    await openPage(page, '?story=election&scene=6');
    await server(page, 'n2').tap();
    const menu = page.getByRole('menu');
    await expect(menu.getByRole('menuitem').last()).toBeInViewport();
    await expect(menu.locator('kbd:visible')).toHaveCount(0);
    const heads = await page.locator('.stage-heads').boundingBox();
    expect((await menu.boundingBox()).y).toBeGreaterThanOrEqual(heads.y + heads.height);
  });
});
