// Which language a page gets: that of its URL, or else the reader's choice, or else the browser's.

import { expect, expectAccessible, test } from './fixtures.js';
import { chooseInBar, openDocument, openPage, waitUntilReady } from './page.js';

const place = (page, name) => page.locator(`.site-header > nav [data-place="${name}"]`);
const expectLanguage = (page, tag) => expect(page.locator('html')).toHaveAttribute('lang', tag);

/** Follows a link of the header, and expects the page that it ends at. */
async function goToPlace(page, name, url) {
  await place(page, name).click();
  await expect(page).toHaveURL(url);
  await page.waitForLoadState();
}

test('a choice in the app applies to the next visit and to every page, but not to figures', async ({ page }) => {
  await openPage(page, '?story=election');
  await chooseInBar(page, 'Language…');
  await page.getByRole('button', { name: 'Deutsch' }).click();
  await expectLanguage(page, 'de');
  await waitUntilReady(page);

  for (const path of ['/', '/stories/', '/teach/', '/room/', '/room/screen.html']) {
    await page.goto(path);
    await expectLanguage(page, 'de');
  }
  await page.goto('/docs/hosting.html');
  await expectLanguage(page, 'en');
  await expect(place(page, 'learn')).toHaveAttribute('href', '../learn/de/');
  await expect(page.locator('.site-header > nav')).toHaveAttribute('lang', 'de');
  await expectAccessible(page, { include: '.site-header' });

  await page.goto('/frame.html?scenario=election');
  await expect(page.locator('.sentence')).toContainText('Five servers');
  await openDocument(page, '<raft-playground scenario="election"></raft-playground>');
  await expect(page.locator('.sentence')).toContainText('Five servers');
});

test("a choice on a room's phone is remembered", async ({ page }) => {
  await page.goto('/room/');
  await page.getByRole('combobox').selectOption('zh-Hans');
  await expectLanguage(page, 'zh-Hans');
  await page.goto('/room/');
  await expectLanguage(page, 'zh-Hans');
});

test('a language in the URL lasts through the manual and into a new tab, and is then forgotten', async ({ page }) => {
  await openPage(page, '?story=election&lang=de');
  await goToPlace(page, 'docs', '/docs/?lang=de');
  await page.locator('.sidebar a[href$="hosting.html"]').click();
  await expect(page).toHaveURL('/docs/hosting.html?lang=de');
  await goToPlace(page, 'teach', '/teach/de/');
  const opened = page.context().waitForEvent('page');
  await place(page, 'docs').click({ button: 'middle' });
  await expect(await opened).toHaveURL('/docs/?lang=de');

  await page.goto('/teach/');
  await expectLanguage(page, 'en');
});

test('a snippet that is copied in German shows a German figure', async ({ page }) => {
  await openPage(page, '?story=election&scene=1&lang=de');
  await page.keyboard.press('e');
  await page.getByRole('button', { name: /^Einbetten/ }).click();
  const snippets = page.locator('dialog[open] textarea');
  await expect(snippets.nth(0)).toHaveValue(/<raft-playground scenario="election" scene="1" lang="de">/);
  const [, frame] = /src="(.*?)"/.exec(await snippets.nth(1).inputValue());
  await page.goto(frame.replaceAll('&amp;', '&'));
  await expect(page.locator('.sentence')).toContainText('Fünf Server');
});

test.describe('in a German browser', () => {
  test.use({ locale: 'de-CH' });

  test(
    'a lesson follows the browser unless its URL names a language, and Back leaves it',
    { tag: '@firefox' },
    async ({ page }) => {
      await page.goto('/docs/');
      await page.goto('/learn/glossary.html#term');
      await expect(page).toHaveURL('/learn/de/glossary.html#term');
      await expect(page.locator('dt:has(:target)')).toContainText('Amtszeit');
      await page.goBack();
      await expect(page).toHaveURL('/docs/');

      const targets = {
        '/learn/zh-Hans/': '/learn/zh-Hans/',
        '/stories/?q=Wahl&lang=zh_Hans_CN': '/stories/zh-Hans/?q=Wahl',
        '/teach/de/?lang=en': '/teach/?lang=en',
        '/teach/?lang=fr': '/teach/de/',
      };
      for (const [path, target] of Object.entries(targets)) {
        await page.goto(path);
        await expect(page).toHaveURL(target);
      }
    },
  );

  test('English can be chosen, and Back returns to the language that a page had', async ({ page }) => {
    await page.goto('/teach/de/');
    await page.getByRole('link', { name: 'English' }).press('Enter');
    await expect(page).toHaveURL('/teach/');
    await goToPlace(page, 'learn', '/learn/');
    await expectLanguage(page, 'en');

    await page.getByRole('link', { name: '中文' }).click();
    await expect(page).toHaveURL('/learn/zh-Hans/');
    await page.goBack();
    await expect(page).toHaveURL('/learn/');
    await expectLanguage(page, 'en');
    await page.goto('/');
    await expectLanguage(page, 'zh-Hans');
  });

  test('an exercise keeps the language of its URL through a reload', async ({ page }) => {
    await page.goto('/learn/practice.html?lang=en');
    await expect(page).toHaveURL(/seed=1&lang=en$/);
    await page.reload();
    await page.getByRole('link', { name: 'Deutsch' }).click();
    await expect(page).toHaveURL(/\/learn\/de\/practice\.html\?.*seed=1$/);
  });

  test('without storage, English lasts for the visit', async ({ page }) => {
    await page.addInitScript(() => {
      const get = () => {
        throw new DOMException('blocked', 'SecurityError');
      };
      for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get });
    });
    await page.goto('/teach/de/');
    await page.getByRole('link', { name: 'English' }).click();
    await expect(page).toHaveURL('/teach/?lang=en');
    await goToPlace(page, 'docs', '/docs/?lang=en');
    await goToPlace(page, 'learn', '/learn/?lang=en');
    await goToPlace(page, 'lab', /\/\?view=lab&lang=en/);
    await expectLanguage(page, 'en');
  });
});
