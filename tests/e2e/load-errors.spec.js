// The page goes on without a part that fails to load, and says what is missing.

import { expect, test } from './fixtures.js';
import { openPage } from './page.js';
import { skipUnlessTranslated } from './translated.js';

/** Fails the requests for scripts with this text. Their names are hashes. */
const failScriptsWith = (page, text) =>
  page.route('**/*.js', async (route) => {
    const response = await route.fetch();
    return (await response.text()).includes(text) ? route.abort() : route.fulfill({ response });
  });

test.beforeEach(({ pageErrors }) => pageErrors.allow(/Failed to load resource/));
test.afterEach(({ page }) => page.unrouteAll({ behavior: 'ignoreErrors' }));

test('menus that fail to load are reported, and Reload brings them back', async ({ page }) => {
  await failScriptsWith(page, 'this view does not support it');
  await openPage(page, '?story=election');
  await expect(page.getByRole('alert')).toHaveText(/^The menus could not be loaded.* reload the page\.$/);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()]);
  await page.waitForSelector('html[data-ready]');
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a translation and a style sheet that fail to load are reported', async ({ page }) => {
  skipUnlessTranslated('de', 'page');
  await failScriptsWith(page, 'Zum Inhalt springen');
  await page.route('**/late.css', (route) => route.abort());
  await openPage(page, '?story=election&lang=de');
  await expect(page.getByRole('alert')).toContainText('A translation could not be loaded');
  await expect(page.getByRole('alert')).toContainText('A style sheet could not be loaded');
  await page.getByRole('button', { name: 'Close' }).click();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a table for screen readers that fails to load is reported', async ({ page }) => {
  await page.route('**/scene-table-*.js', (route) => route.abort());
  await openPage(page, '?story=election');
  await expect(page.getByRole('alert')).toContainText('for screen readers could not be loaded');
});
